/** Values that all of a user's devices derive alike, and that neither a relay nor another member can. */
import { concatBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";

/** Keyed with the personal space's original content key, which rotations leave in place. */
function personalHash({ core }: PersonalSettings, label: string, text: string): Uint8Array {
  const original = core.record.get().contentKeys.slice(0, 1);
  return core.device.suite.hash(label, concatBytes(...original, new TextEncoder().encode(text)));
}

/** Authorizes scheduled pushes to the user's subscriptions in a space. */
export const scheduleSecretOf = (personal: PersonalSettings, space: SpaceTag): string =>
  toHex(personalHash(personal, "skein/push-schedule/1", space));

/** Names one alert of a reminder, so that each device shows it once. */
export const reminderIdOf = (personal: PersonalSettings, subject: string, dueMs: number): string =>
  toHex(personalHash(personal, "skein/reminder/1", `${subject} ${dueMs}`).subarray(0, 16));

/** Names a scheduled push by its content, so that an unchanged one is not uploaded again. */
export const rowIdOf = (personal: PersonalSettings, content: string): string =>
  toHex(personalHash(personal, "skein/push-row/1", content).subarray(0, 16));
