/** Validates the names of members and spaces, which must be 1 to 256 bytes of UTF-8. */
import { limits } from "../protocol/limits.ts";

/** `empty`: only white space. `not text`: the name contains a lone surrogate. */
export type NameFault = "empty" | "too long" | "not text";

export function nameFault(name: string): NameFault | undefined {
  if (name.trim() === "") return "empty";
  if (!name.isWellFormed()) return "not text";
  return new TextEncoder().encode(name).length > limits.nameBytesMax ? "too long" : undefined;
}
