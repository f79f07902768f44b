/** Validates the name of a user, space or private channel. */
import { nameFault } from "@skein/shared/space/name.ts";

export function assertName(name: string): void {
  const fault = nameFault(name);
  // Untranslated: an error for developers.
  if (fault !== undefined) throw new RangeError(`The name is ${fault}.`);
}
