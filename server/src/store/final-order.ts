/** Recognizes the stored order that deletes a space for everyone: its snapshot digest is all zeros. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";

/** After the version, suite, space tag and number. */
const digestOffset = 26;
export const finalDigest: Uint8Array = new Uint8Array(32);

export const orderDigestSql: string = `substr(orders.bytes, ${digestOffset + 1}, ${finalDigest.length})`;

export const isFinalOrder = (order: Uint8Array): boolean =>
  equalBytes(order.subarray(digestOffset, digestOffset + finalDigest.length), finalDigest);
