/**
 * When a person wants to be told of messages, as it stands among their settings: docs/protocol.md section 4.2.
 * What a value says that this version does not know counts as not set.
 */
import type { DeviceId, DocumentId, SpaceTag } from "@skein/shared/id/id.ts";

/** Of one channel. `none` is muted: it is also counted more quietly. `left`: nor does it stand in their list. */
export type NotifyLevel = "all" | "mentions" | "none" | "left";

export const levelKey = (space: SpaceTag, channel: DocumentId): string =>
  `notify/${space}/${channel}`;

export function levelOf(value: string | undefined): NotifyLevel {
  const level = value?.slice(2);
  const isKnown = level === "mentions" || level === "none" || level === "left";
  return isKnown && value?.startsWith("1 ") === true ? level : "all";
}

export const levelValue = (level: NotifyLevel): string => (level === "all" ? "" : `1 ${level}`);

/** Of one device: whether it notifies at all, and whether others who see its screen may read what was said. */
export type DeviceNotifies = "off" | "names" | "text";

export const deviceKey = (device: DeviceId): string => `notify/device/${device}`;

export function deviceNotifiesOf(value: string | undefined): DeviceNotifies {
  if (value === "1 text") return "text";
  return value === "1 names" ? "names" : "off";
}

export const deviceValue = (notifies: DeviceNotifies): string =>
  notifies === "off" ? "" : `1 ${notifies}`;

/** By the clock on the wall, "22:00" for one; the end may lie in the next morning. */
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

/** @param now "HH:MM". From a time to the same time is the whole day. */
export function isQuietAt(quiet: QuietHours | undefined, now: string): boolean {
  if (quiet === undefined) return false;
  const { from, to } = quiet;
  return from < to ? from <= now && now < to : now >= from || now < to;
}
