/** Stands in for `@noble/hashes/argon2.js`. OpenSSL gives the same result many times faster. */
import { argon2Sync } from "node:crypto";

/** @public Imported through the hook in preload.ts. */
export async function argon2idAsync(
  message: string,
  nonce: Uint8Array,
  { m, t, p, dkLen }: Readonly<Record<"m" | "t" | "p" | "dkLen", number>>,
): Promise<Uint8Array> {
  const cost = { memory: m, passes: t, parallelism: p, tagLength: dkLen };
  return new Uint8Array(argon2Sync("argon2id", { message, nonce, ...cost }));
}
