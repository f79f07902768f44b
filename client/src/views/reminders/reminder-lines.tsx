/** Due reminders, on a device that shows no notifications. Each stays until it is opened or closed. */
import { type ReactNode, useState } from "react";
import { AlarmClock, X } from "lucide-react";
import { t } from "../../language/t.ts";
import { placeOf } from "../../model/places/place.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";
import type { ReminderNotice } from "../../runtime/reminders/api.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { useReminders } from "./use-reminders.ts";
import "./reminder-lines.css";

/** More lines would leave a phone no room for the page. */
const shownMax = 2;
const unitsMax = 200;

export function ReminderLines(): ReactNode {
  const { go } = useAppNavigation();
  const reminders = useReminders();
  const notices = useMaybeObservable(reminders?.state)?.notices ?? [];
  const dismiss = ({ id }: ReminderNotice): void => reminders?.dismiss(id);
  const open = (notice: ReminderNotice): void => {
    dismiss(notice);
    go(placeOf(notice.path));
  };
  return notices.length > 0 && <NoticeLines notices={notices} onOpen={open} onDismiss={dismiss} />;
}

interface NoticeLinesProps {
  readonly notices: readonly ReminderNotice[];
  readonly onOpen: (notice: ReminderNotice) => void;
  readonly onDismiss: (notice: ReminderNotice) => void;
}

export function NoticeLines({ notices, onOpen, onDismiss }: NoticeLinesProps): ReactNode {
  const [isExpanded, setExpanded] = useState(false);
  const shown = isExpanded ? notices : notices.slice(-shownMax);
  return (
    <div className="reminder-lines">
      {shown.map((notice) => (
        <BarLine key={notice.id}>
          <AlarmClock size={16} aria-hidden />
          <span className="trouble-words" translate="no">
            {t("Reminder: {text}", {
              text: withOrderedDigits(notice.text.slice(0, unitsMax).toWellFormed()),
            })}
          </span>
          <Button size="small" onPress={() => onOpen(notice)}>
            {t("Show")}
          </Button>
          <IconButton label={t("Dismiss")} onPress={() => onDismiss(notice)}>
            <X aria-hidden />
          </IconButton>
        </BarLine>
      ))}
      {shown.length < notices.length && (
        <BarLine>
          <Button size="small" onPress={() => setExpanded(true)}>
            {t("Show more ({count})", { count: notices.length - shown.length })}
          </Button>
        </BarLine>
      )}
    </div>
  );
}
