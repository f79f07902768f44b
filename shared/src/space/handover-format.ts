/** The bytes of a register of handovers. handover.ts encrypts and decrypts their contents. */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { limits } from "../protocol/limits.ts";

export interface Handover {
  /** One encrypted token per recipient device, mixed with decoys. */
  readonly boxes: readonly Box[];
  /** The keys, encrypted as in an invite. */
  readonly keys: Uint8Array;
}

export interface Box {
  readonly ephemeral: Uint8Array;
  readonly encrypted: Uint8Array;
}

const format = 1;
export const codeBytes = 8;
const secretBytes = 16;
const ephemeralBytes = 32;
export const plainBytes = codeBytes + secretBytes + 1;
export const encryptedBytes = plainBytes + 16;
/** The limit on recipient devices per handover. */
export const boxesMax = 512;
const handoversMax = 256;
/** The capacity of a register, less room for padding. */
const plainBytesMax = 56_000;

/** Encodes as many handovers as fit in a register, preferring earlier ones. */
export function encodeHandovers(handovers: readonly Handover[]): Uint8Array<ArrayBuffer> {
  let room = plainBytesMax;
  const fitting = handovers.slice(0, handoversMax).filter((handover) => {
    const size = sizeOf(handover);
    if (size > room) return false;
    room -= size;
    return true;
  });
  return new Writer()
    .u8(format)
    .list(fitting, (to, { boxes, keys }) =>
      to
        .list(boxes, (into, { ephemeral, encrypted }) =>
          into.fixed(ephemeral, ephemeralBytes).fixed(encrypted, encryptedBytes),
        )
        .bytes(keys),
    )
    .finish();
}

export const decodeHandovers = (bytes: Uint8Array): readonly Handover[] | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== format) throw new Malformed(`Handover format ${read} is unsupported.`, "version");
    const handovers = reader.list(handoversMax, (from) => ({
      boxes: from.list(boxesMax, (box) => ({
        ephemeral: box.raw(ephemeralBytes).slice(),
        encrypted: box.raw(encryptedBytes).slice(),
      })),
      keys: from.bytes(limits.inviteBytesMax).slice(),
    }));
    const size = handovers.reduce((sum, handover) => sum + sizeOf(handover), 0);
    if (size > plainBytesMax)
      throw new Malformed(`Handovers of ${size} bytes are too large.`, "size");
    if (reader.rest().some((byte) => byte !== 0))
      throw new Malformed("The padding is not all zeros.");
    return handovers;
  });

/** An upper bound on the encoded size. */
const sizeOf = ({ boxes, keys }: Handover): number =>
  boxes.length * (ephemeralBytes + encryptedBytes) + keys.length + 8;
