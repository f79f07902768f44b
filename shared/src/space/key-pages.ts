/** Encodes the pages in which a device publishes content keys that are too old for an invite. */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { contentKeyBytes } from "../crypto/keyring.ts";

const format = 1;
const keysPerPage = 1_024;
const step = 32;
export const archivePagesMax = 64;

/**
 * How many of a device's oldest keys it archives: all but the newest 32 to 63. The archive thus changes every 32
 * rotations, and an invite's 90 keys always include the one that encrypts it.
 */
export const archivedCount = (keyCount: number): number =>
  Math.max(0, Math.floor(keyCount / step) - 1) * step;

export const encodeKeyPage = (keys: readonly Uint8Array[]): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .list(keys, (to, key) => to.fixed(key, contentKeyBytes))
    .finish();

export const keyPages = (keys: readonly Uint8Array[]): Uint8Array[] =>
  Array.from({ length: Math.ceil(keys.length / keysPerPage) }, (_, page) =>
    encodeKeyPage(keys.slice(page * keysPerPage, (page + 1) * keysPerPage)),
  );

/** Accepts the register's padding. The keys are copies. */
export const decodeKeyPage = (bytes: Uint8Array): readonly Uint8Array[] | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== format) throw new Malformed(`Key page format ${read} is unsupported.`, "version");
    const keys = reader.list(keysPerPage, (from) => from.raw(contentKeyBytes).slice());
    if (reader.rest().some((byte) => byte !== 0))
      throw new Malformed("The padding is not all zeros.");
    return keys;
  });
