import type { Opening } from "./idb-kv.ts";

/** Thrown when the device's database cannot be opened. `kind` gives the reason. */
export class CannotOpenDatabase extends Error {
  override readonly name = "CannotOpenDatabase";
  readonly kind: Exclude<Opening["kind"], "open">;
  constructor(kind: Exclude<Opening["kind"], "open">, detail: string) {
    super(detail);
    this.kind = kind;
  }
}
