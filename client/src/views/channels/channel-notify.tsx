/** The menu entries that set a channel's notification level. */
import { AtSign, Bell, BellOff, Check } from "lucide-react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import {
  deviceKey,
  deviceNotifiesOf,
  levelKey,
  levelValue,
  type NotifyLevel,
} from "../../model/settings/notify-settings.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { partsOf } from "../../runtime/conversations/api.ts";

const levels: readonly { readonly level: Exclude<NotifyLevel, "left">; readonly label: string }[] =
  [
    { level: "all", label: t("Notify of all messages") },
    { level: "mentions", label: t("Notify of mentions only") },
    { level: "none", label: t("Mute") },
  ];

const icons = { all: Bell, mentions: AtSign, none: BellOff };

export function useNotifyEntries({ id, notify }: ChannelRow): readonly MenuEntry[] {
  const space = useSpace();
  const { app, show } = useAppNavigation();
  const choose = (level: NotifyLevel) => {
    attempt(
      Promise.all(
        partsOf(app, space, id).map((part) =>
          app.setSetting(levelKey(part.space.tag, part.id), levelValue(level)),
        ),
      ),
      t("That could not be saved. Please try again."),
    );
    const me = app.me.get();
    const isOff =
      me !== undefined && deviceNotifiesOf(app.setting(deviceKey(me.device)).get()) === "off";
    if (level !== "none" && isOff)
      showNotice(t("Notifications are off on this device."), {
        label: t("Settings"),
        run: () => show({ kind: "settings", section: "notifications" }),
      });
  };
  return levels.map(({ level, label }) => {
    const Icon = icons[level];
    const isCurrent = level === notify;
    return {
      id: level,
      label,
      isCurrent,
      icon: <Icon aria-hidden />,
      ...(isCurrent && { aside: <Check aria-hidden /> }),
      onAction: () => choose(level),
    };
  });
}
