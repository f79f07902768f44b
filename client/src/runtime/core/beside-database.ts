/**
 * A page that goes away cannot wait for its database. What that has no time for is written beside it, at once, for
 * the next page; and goes with its space.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Device } from "./device.ts";
import type { Marks } from "../../platform/ports.ts";

interface Owner {
  readonly device: Pick<Device, "name" | "platform">;
  readonly tag: SpaceTag;
}

/** All of them, before any is removed: that numbers the others anew. */
export const keysOf = (marks: Marks): string[] =>
  Array.from({ length: marks.length }, (_, at) => marks.key(at) ?? "");

/** What the keys of all spaces begin with. @param device its name. */
export const besidePlaceOf = (device: string): string => `${device}/draft/`;

/** Undefined where there is no such place. @param name for a draft its channel. */
export function besideDatabase<T>(
  { device, tag }: Owner,
  name: string,
  act: (marks: Marks, key: string) => T,
): T | undefined {
  try {
    const { marks } = device.platform;
    return marks && act(marks, `${besidePlaceOf(device.name)}${tag}/${name}`);
  } catch {
    // Full, or forbidden: then the database alone has it.
    return undefined;
  }
}

/** Of all that lies there under a name that begins so, the rest of that name. */
export const namesBeside = (owner: Owner, beginning: string): string[] =>
  besideDatabase(owner, beginning, (marks, begin) =>
    keysOf(marks).flatMap((key) => (key.startsWith(begin) ? key.slice(begin.length) : [])),
  ) ?? [];

export function forgetBeside(owner: Owner, name: string): void {
  besideDatabase(owner, name, (marks, key) => marks.removeItem(key));
}
