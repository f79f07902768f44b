/** Says below a notice that its event has changed again, so that nobody relies on an old one. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { EventNotice } from "../../model/chat/event-notice.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { changeSince, isInConflict } from "../../model/events/notice-status.ts";
import { whenText } from "./event-text.ts";
import { useLinkedEvent } from "./use-linked-event.ts";

export function NoticeUpdate({ notice }: { readonly notice: EventNotice }): ReactNode {
  const { found } = useLinkedEvent(notice.note);
  if (found === "reading" || found === "failed") return null;
  if (found !== "none" && isInConflict(notice, found, ownZone()))
    return (
      <p className="text-aside">{t("This event has conflicting changes. Open it to choose.")}</p>
    );
  const change = changeSince(notice, found === "none" ? undefined : found, ownZone());
  if (change === undefined) return null;
  return (
    <p className="text-aside">
      {found === "none"
        ? t("This event was deleted, or is not available to you.")
        : change === "cancelled"
          ? t("It has since been cancelled.")
          : t("This no longer holds. It takes place on {date}.", {
              date: [whenText(change.time), change.place].filter(Boolean).join(" · "),
            })}
    </p>
  );
}
