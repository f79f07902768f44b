/**
 * Announces members' new devices until it is dismissed. It appears above every channel and
 * conversation, because a device that only reads would not show up in any of them.
 */
import type { ReactNode } from "react";
import { MonitorSmartphone, X } from "lucide-react";
import { t } from "../../language/t.ts";
import type { FurtherDevice } from "../../engine/api/members.ts";
import { formatNames } from "../../language/formatting.ts";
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

/**
 * The notice for new devices. It is usually a linked phone, but is the only sign of stolen keys.
 */
function furtherDevicesWords(members: readonly FurtherDevice[]) {
  const isMine = members.some(({ isMe }) => isMe);
  const names = [
    ...(isMine ? [t("You")] : []),
    ...members.flatMap(({ name, isMe }) => (isMe ? [] : name)),
  ];
  return {
    title:
      isMine && names.length === 1
        ? t("You are using a new device.")
        : t("{count, plural, =1 {{names} is} other {{names} are}} using a new device.", {
            names: formatNames(names),
            count: names.length,
          }),
    advice: isMine
      ? t("If you did not add it, someone else has your keys.")
      : t(
          "It can read everything they can. If in doubt, ask them outside Skein whether it is theirs.",
        ),
  };
}
