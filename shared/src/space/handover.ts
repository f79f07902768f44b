/**
 * Delivers a private conversation's keys to selected members of its parent space. It works like an
 * invite that only the chosen devices can decrypt (docs/protocol.md section 10.1), and is published
 * in a register, a value outside the sender's log. Other members see only that it exists and an
 * upper bound on the number of recipients. Relays see neither.
 */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { openWithKey, sealToKey } from "../crypto/sealing-to-key.ts";
import type { AgreementPair, Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";
import { type InviteKeys, openKeys, sealKeys } from "./invite-bundle.ts";
import { newInviteToken } from "./invite-link.ts";
import { numberOfSpaceKind, type SpaceKind } from "./membership-operation.ts";

export interface Handover {
  /** One encrypted token per recipient device, mixed with decoys. */
  readonly boxes: readonly Box[];
  /** The keys, encrypted as in an invite. */
  readonly keys: Uint8Array;
}

interface Box {
  readonly ephemeral: Uint8Array;
  readonly sealed: Uint8Array;
}

/** The space and sender. They are authenticated, so nobody can claim another's handover. */
export interface HandoverPlace {
  readonly space: SpaceTag;
  readonly from: ReplicaId;
}

const kinds = ["private", "direct"] as const;

const format = 1;
const codeBytes = 8;
const secretBytes = 16;
const ephemeralBytes = 32;
const plainBytes = codeBytes + secretBytes + 1;
const sealedBytes = plainBytes + 16;
/** The limit on recipient devices per handover. */
export const boxesMax = 512;
const handoversMax = 256;
/** The capacity of a register, less room for padding. */
const plainBytesMax = 56_000;

export type ConversationKind = Extract<SpaceKind, "private" | "direct">;

export interface HandedOver {
  readonly kind: ConversationKind;
  readonly keys: InviteKeys;
}

/** @param recipients the devices' agreement keys, at most `boxesMax`. */
export async function sealHandover(
  suite: Suite,
  random: Random,
  place: HandoverPlace,
  recipients: readonly Uint8Array[],
  { kind, keys }: HandedOver,
): Promise<Handover> {
  const token = newInviteToken(random);
  const plain = new Writer(plainBytes)
    .raw(token.code)
    .raw(token.secret)
    .u8(numberOfSpaceKind[kind])
    .finish();
  const boxes: Box[] = [];
  for (const recipient of recipients) {
    const box = await sealToKey(suite, recipient, plain, aadOf(place));
    if (box !== undefined) boxes.push(box);
  }
  // Pad with decoys to a power of two, which hides the exact number cheaply.
  while (boxes.length < boxesMax && !Number.isInteger(Math.log2(boxes.length || 3))) {
    const { publicKey: ephemeral } = await suite.newAgreementPair();
    boxes.push({ ephemeral, sealed: random.bytes(sealedBytes) });
  }
  boxes.sort((a, b) => compareBytes(a.ephemeral, b.ephemeral));
  return { boxes, keys: await sealKeys(suite, random, token, keys) };
}

/** Returns undefined if the handover is for other devices or is corrupted. */
export async function openHandover(
  suite: Suite,
  place: HandoverPlace,
  recipient: AgreementPair,
  { boxes, keys }: Handover,
): Promise<HandedOver | undefined> {
  for (const { ephemeral, sealed } of boxes) {
    const plain = await openWithKey(suite, recipient, ephemeral, sealed, aadOf(place));
    if (plain?.length !== plainBytes) continue;
    const [secretAt, kindAt] = [codeBytes, plainBytes - 1];
    const token = { code: plain.subarray(0, secretAt), secret: plain.subarray(secretAt, kindAt) };
    const kind = kinds.find((each) => numberOfSpaceKind[each] === plain[kindAt]);
    if (kind === undefined) continue;
    const opened = await openKeys(suite, token, keys);
    if (typeof opened !== "string") return { kind, keys: opened };
  }
  return undefined;
}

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
        .list(boxes, (into, { ephemeral, sealed }) =>
          into.fixed(ephemeral, ephemeralBytes).fixed(sealed, sealedBytes),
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
        sealed: box.raw(sealedBytes).slice(),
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
  boxes.length * (ephemeralBytes + sealedBytes) + keys.length + 8;

const aadOf = ({ space, from }: HandoverPlace): Uint8Array<ArrayBuffer> =>
  new Writer(32).raw(bytesOfId(space)).raw(bytesOfId(from)).finish();

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  for (const [index, byte] of a.entries()) {
    const other = b[index] ?? 0;
    if (byte !== other) return byte - other;
  }
  return 0;
}
