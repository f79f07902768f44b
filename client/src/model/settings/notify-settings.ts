/**
 * Encodes a user's notification preferences as personal settings (docs/protocol.md section 4.2). A
 * value that this version does not understand counts as unset.
 */
import type { DeviceId, DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

/** `none` mutes a channel and dims its unread count. `left` also hides it from the user's list. */
export type NotifyLevel = "all" | "mentions" | "none" | "left";

export const levelKey = (space: SpaceTag, channel: DocumentId): string =>
  `notify/${space}/${channel}`;

export function levelOf(value: string | undefined): NotifyLevel {
  const level = value?.slice(2);
  const isKnown = level === "mentions" || level === "none" || level === "left";
  return isKnown && value?.startsWith("1 ") === true ? level : "all";
}

export const levelValue = (level: NotifyLevel): string => (level === "all" ? "" : `1 ${level}`);

/** Whether a device shows notifications, and whether they include the message text. */
export type DeviceNotifies = "off" | "names" | "text";

export const deviceKey = (device: DeviceId): string => `notify/device/${device}`;

export function deviceNotifiesOf(value: string | undefined): DeviceNotifies {
  if (value === "1 text") return "text";
  return value === "1 names" ? "names" : "off";
}

export const deviceValue = (notifies: DeviceNotifies): string =>
  notifies === "off" ? "" : `1 ${notifies}`;

/** Local times such as "22:00". The end may be on the next morning. */
export interface QuietHours {
  readonly from: string;
  readonly to: string;
}

export const quietKey = "notify/quiet";

const time = "(?:[01]\\d|2[0-3]):[0-5]\\d";
const hours = new RegExp(`^1 (${time}) (${time})$`, "u");

export function quietHoursOf(value: string | undefined): QuietHours | undefined {
  const [, from, to] = hours.exec(value ?? "") ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}

export const quietValue = (quiet: QuietHours | undefined): string =>
  quiet === undefined ? "" : `1 ${quiet.from} ${quiet.to}`;

/** @param now "HH:MM". Equal start and end times mean the whole day. */
export function isQuietAt(quiet: QuietHours | undefined, now: string): boolean {
  if (quiet === undefined) return false;
  const { from, to } = quiet;
  return from < to ? from <= now && now < to : now >= from || now < to;
}
