/**
 * Recognizes an owner's command to delete a space. It is stored like a command to prune
 * logs up to a snapshot, but with a snapshot digest of all zeros.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";

/** After the version, suite, space tag and number. */
const digestOffset = 26;
export const finalDigest: Uint8Array = new Uint8Array(32);

export const commandDigestSql: string = `substr(orders.bytes, ${digestOffset + 1}, ${finalDigest.length})`;

export const isFinalCommand = (command: Uint8Array): boolean =>
  equalBytes(command.subarray(digestOffset, digestOffset + finalDigest.length), finalDigest);
