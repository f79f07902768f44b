/** Interface text for the presence and sync status of members and devices. */
import { formatList } from "../../language/format.ts";
import { language, t } from "../../language/t.ts";
import type { DeviceRow } from "../../engine/api/members.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { presenceText } from "./member-presence-text.ts";

/** For the sync panel. It also names the member who last heard from an offline device. */
export function devicePresenceText(
  device: Pick<DeviceRow, "presence" | "lastSeen">,
  nowMs: number,
): string {
  const { presence, lastSeen } = device;
  if (presence !== "offline" || lastSeen?.via === undefined)
    return presenceText({ ...device, isMe: false }, nowMs);
  return t("Last seen {timeAgo} via {source}", {
    timeAgo: formatTimeAgo(lastSeen.atMs, nowMs),
    source: lastSeen.via,
  });
}

/** Lowercases the first character of English text, for use inside a sentence. */
export const inSentence = (text: string): string =>
  language === "en" ? text.charAt(0).toLowerCase() + text.slice(1) : text;

const pathLabels = {
  direct: t("directly connected"),
  relay: t("through the server"),
  "other devices": t("through other devices"),
} as const;

/** Names each kind of connection that the devices use, once. Empty if none is connected. */
export function connectionPathText(devices: readonly Pick<DeviceRow, "path">[]): string {
  const paths = new Set(devices.flatMap(({ path }) => path ?? []));
  return formatList([...paths].map((path) => pathLabels[path]));
}

/** Describes how far a device is behind this one, based only on what it has reported. */
export function syncLagText({ behind, isThis }: Pick<DeviceRow, "behind" | "isThis">): string {
  if (isThis) return t("This device");
  if (behind === undefined) return t("No sync status yet");
  const { count, of } = behind;
  if (of === "everybody")
    return count === 0
      ? t("Up to date")
      : t("{count, plural, one {# change} other {# changes}} behind", { count });
  return count === 0
    ? t("Has all your changes")
    : t("Missing {count, plural, one {# change} other {# changes}} from this device", { count });
}
