/** The only part of push-preferences.ts that the first paint needs. */
import type { PushPreferences } from "./push-preferences.ts";

/** Undefined for an empty register, an unknown format or invalid content. */
export function decodePreferences(bytes: Uint8Array): PushPreferences | undefined {
  try {
    const json = new TextDecoder().decode(bytes.filter((byte) => byte !== 0));
    const { format, ...preferences } = JSON.parse(json) as PushPreferences & { format: unknown };
    const { version, muted, mentionsOnly, signedOut, quiet, target } = preferences;
    const isValid =
      format === 1 &&
      typeof version === "number" &&
      typeof quiet === "string" &&
      (preferences.filter === undefined || isHex(preferences.filter, 64)) &&
      [muted, mentionsOnly, signedOut].every((list) => Array.isArray(list)) &&
      (target === undefined ||
        (isHex(target.id, 16) && isHex(target.key, 32) && typeof target.timeZone === "string"));
    return isValid ? preferences : undefined;
  } catch {
    return undefined;
  }
}

const isHex = (value: unknown, bytes: number): boolean =>
  typeof value === "string" && value.length === 2 * bytes && /^[0-9a-f]+$/.test(value);
