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

/** Lists the stored names that start with `beginning`, without that prefix. */
export const namesBeside = (owner: Owner, beginning: string): string[] =>
  besideDatabase(owner, beginning, (marks, begin) =>
    keysOf(marks).flatMap((key) => (key.startsWith(begin) ? key.slice(begin.length) : [])),
  ) ?? [];

export function forgetBeside(owner: Owner, name: string): void {
  besideDatabase(owner, name, (marks, key) => marks.removeItem(key));
}
