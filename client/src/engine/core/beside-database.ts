/**
 * Per-space values in `localStorage` (`Marks`). A closing page cannot wait for IndexedDB, so it
 * writes urgent data here synchronously for the next page. The values are deleted with their space.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Device } from "./device.ts";
import type { Marks } from "../../platform/ports.ts";

interface Owner {
  readonly device: Pick<Device, "name" | "platform">;
  readonly tag: SpaceTag;
}

/** Lists all keys up front, because removing one renumbers the others. */
export const keysOf = (marks: Marks): string[] =>
  Array.from({ length: marks.length }, (_, at) => marks.key(at) ?? "");

/** Lists the keys that start with `prefix`, without that prefix. */
export const namesUnder = (marks: Marks, prefix: string): string[] =>
  keysOf(marks).flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));

/** Deletes a committed backup, unless its page has added edits or another tab was faster. */
export function removeIfUnchanged(marks: Marks, key: string, text: string | null): boolean {
  const isUnchanged = marks.getItem(key) === text;
  if (isUnchanged) marks.removeItem(key);
  return isUnchanged;
}

/** The key prefix shared by all spaces. `device` is the device's name. */
export const besidePlaceOf = (device: string): string => `${device}/draft/`;

/**
 * Runs `act` with the full key for `name`, which for a draft is its channel. Undefined if the
 * storage is unavailable.
 */
export function besideDatabase<T>(
  { device, tag }: Owner,
  name: string,
  act: (marks: Marks, key: string) => T,
): T | undefined {
  try {
    const { marks } = device.platform;
    return marks && act(marks, `${besidePlaceOf(device.name)}${tag}/${name}`);
  } catch {
    // The storage is full or blocked, so only the database has the value.
    return undefined;
  }
}

export const namesBeside = (owner: Owner, beginning: string): string[] =>
  besideDatabase(owner, beginning, namesUnder) ?? [];

export function forgetBeside(owner: Owner, name: string): void {
  besideDatabase(owner, name, (marks, key) => marks.removeItem(key));
}
