/** Interface text for the presence and sync status of members and devices. */
import type { DeviceRow, MemberRow } from "../../runtime/api/members.ts";
import { formatTimeAgo } from "../../ui/time-words.ts";
import { counted } from "../../model/text/list-words.ts";

export function presenceText(
  { presence, lastSeen, isMe }: Pick<MemberRow, "presence" | "lastSeen" | "isMe">,
  nowMs: number,
): string {
  if (isMe) return "You";
  if (presence === "online") return "Online";
  if (presence === "away") return "Away";
  if (lastSeen === undefined) return "Offline";
  return `Last seen ${formatTimeAgo(lastSeen.atMs, nowMs)}`;
}

/** For the sync panel. It also names the member who last heard from an offline device. */
export function devicePresenceText(
  device: Pick<DeviceRow, "presence" | "lastSeen">,
  nowMs: number,
): string {
  const text = presenceText({ ...device, isMe: false }, nowMs);
  const via = device.presence === "offline" ? device.lastSeen?.via : undefined;
  return via === undefined ? text : `${text} via ${via}`;
}

/** Lowercases the first character for use inside a sentence. Names in the text keep their case. */
export const inSentence = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

const pathLabels = {
  direct: "directly connected",
  relay: "through the relay",
  "other devices": "through other devices",
} as const;

/** Names each kind of connection that the devices use, once. Empty if none is connected. */
export function connectionPathText(devices: readonly Pick<DeviceRow, "path">[]): string {
  const paths = new Set(devices.flatMap(({ path }) => path ?? []));
  return [...paths].map((path) => pathLabels[path]).join(" and ");
}

/** Describes how far a device is behind this one, based only on what it has reported. */
export function syncLagText({ behind, isThis }: Pick<DeviceRow, "behind" | "isThis">): string {
  if (isThis) return "This device";
  if (behind === undefined) return "No sync status yet";
  const { count, of } = behind;
  if (of === "everybody") return count === 0 ? "Up to date" : `${counted(count, "change")} behind`;
  return count === 0
    ? "Has all your changes"
    : `Missing ${counted(count, "change")} from this device`;
}

/** @public Former names, for programs written against earlier releases. */
export {
  presenceText as presenceWords,
  connectionPathText as pathWords,
  syncLagText as behindWords,
};
