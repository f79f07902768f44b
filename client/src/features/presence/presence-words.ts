/** Interface text for the presence and sync status of members and devices. */
import type { DeviceRow, MemberRow } from "../../runtime/api/members.ts";
import { agoWords } from "../../ui/time-words.ts";
import { counted } from "../../model/text/list-words.ts";

export function presenceWords(
  { presence, lastSeen, isMe }: Pick<MemberRow, "presence" | "lastSeen" | "isMe">,
  nowMs: number,
): string {
  if (isMe) return "You";
  if (presence === "online") return "Online";
  if (presence === "away") return "Away";
  if (lastSeen === undefined) return "Offline";
  const via = lastSeen.via === undefined ? "" : ` via ${lastSeen.via}`;
  return `Last seen ${agoWords(lastSeen.atMs, nowMs)}${via}`;
}

/** Lowercases the first character for use inside a sentence. Names in the text keep their case. */
export const inSentence = (words: string): string => words.charAt(0).toLowerCase() + words.slice(1);

const wordsOfPath = {
  direct: "directly connected",
  relay: "through the relay",
  "other devices": "through other devices",
} as const;

/**
 * Describes how the devices are connected, naming each kind of connection once. Empty if none is
 * connected.
 */
export function pathWords(devices: readonly Pick<DeviceRow, "path">[]): string {
  const paths = new Set(devices.flatMap(({ path }) => path ?? []));
  return [...paths].map((path) => wordsOfPath[path]).join(" and ");
}

/** Describes how far a device is behind this one, based only on what it has reported. */
export function behindWords({ behind, isThis }: Pick<DeviceRow, "behind" | "isThis">): string {
  if (isThis) return "This device";
  if (behind === undefined) return "No sync status yet";
  const { count, of } = behind;
  if (of === "everybody") return count === 0 ? "Up to date" : `${counted(count, "change")} behind`;
  return count === 0
    ? "Has all your changes"
    : `Missing ${counted(count, "change")} from this device`;
}
