/**
 * Recognizes an owner's command ("order") to delete a space. It is stored like a command to prune
 * logs up to a snapshot, but with a snapshot digest of all zeros.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";

/** After the version, suite, space tag and number. */
const digestOffset = 26;
export const finalDigest: Uint8Array = new Uint8Array(32);

export const orderDigestSql: string = `substr(orders.bytes, ${digestOffset + 1}, ${finalDigest.length})`;

export const isFinalOrder = (order: Uint8Array): boolean =>
  equalBytes(order.subarray(digestOffset, digestOffset + finalDigest.length), finalDigest);
