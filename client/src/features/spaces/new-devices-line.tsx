/**
 * Announces members' new devices until it is dismissed. It appears above every channel and
 * conversation, because a device that only reads would not show up in any of them.
 */
import type { ReactNode } from "react";
import { MonitorSmartphone, X } from "lucide-react";
import { t } from "../../language/t.ts";
import { furtherDevicesWords } from "../../runtime/api/problem-text.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";

export function NewDevicesLine(): ReactNode {
  const { show } = useAppNavigation();
  const space = useSpace();
  const members = useObservable(space.people.furtherDevices);
  if (members.length === 0) return null;
  const { title, advice } = furtherDevicesWords(members);
  return (
    <BarLine>
      <MonitorSmartphone size={16} aria-hidden />
      <span className="trouble-words">
        <b>{title}</b> {advice}
      </span>
      {members.some(({ isMe }) => isMe) && (
        <Button size="small" onPress={() => show({ kind: "settings", section: "devices" })}>
          {t("Your devices")}
        </Button>
      )}
      <IconButton
        label={t("Close")}
        onPress={() => attempt(space.people.knowDevices(), t("That could not be saved."))}
      >
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}
