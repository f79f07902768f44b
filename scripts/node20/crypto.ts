/** Stands in for `node:crypto`, which has no `hash` before Node 20.12. */
import crypto, { type BinaryLike } from "node:crypto";

export * from "node:crypto";

/** @public */
export const hash =
  (crypto as Partial<typeof crypto>).hash ??
  ((name: string, data: BinaryLike, encoding: BufferEncoding | "buffer" = "hex"): unknown => {
    const digest = crypto.createHash(name).update(data).digest();
    return encoding === "buffer" ? digest : digest.toString(encoding);
  });
