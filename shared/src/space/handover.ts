/**
 * Delivers a private conversation's keys to selected members of its parent space. It works like an
 * invite that only the chosen devices can decrypt (docs/protocol.md section 10.1), and is published
 * in a register, a value outside the sender's log. Other members see only that it exists and an
 * upper bound on the number of recipients. Relays see neither.
 */
import { compareBytes } from "../bytes/bytes.ts";
import { Writer } from "../bytes/writer.ts";
import { decryptWithKey, encryptToKey } from "../crypto/encrypt-to-key.ts";
import type { AgreementPair, Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import {
  type Box,
  boxesMax,
  codeBytes,
  type Handover,
  plainBytes,
  encryptedBytes,
} from "./handover-format.ts";
import { type InviteKeys, decryptKeys, encryptKeys } from "./invite-bundle.ts";
import { newInviteToken } from "./invite-link.ts";
import { numberOfSpaceKind, type SpaceKind } from "./membership-operation.ts";

/** The space and sender. They are authenticated, so nobody can claim another's handover. */
export interface HandoverPlace {
  readonly space: SpaceTag;
  readonly from: ReplicaId;
}

const kinds = ["private", "direct"] as const;

export type ConversationKind = Extract<SpaceKind, "private" | "direct">;

export interface HandedOver {
  readonly kind: ConversationKind;
  readonly keys: InviteKeys;
}

/** @param recipients the devices' agreement keys, at most `boxesMax`. */
export async function encryptHandover(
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
    const box = await encryptToKey(suite, recipient, plain, aadOf(place));
    if (box !== undefined) boxes.push(box);
  }
  // Pad with decoys to a power of two, which hides the exact number cheaply.
  while (boxes.length < boxesMax && !Number.isInteger(Math.log2(boxes.length || 3))) {
    const { publicKey: ephemeral } = await suite.newAgreementPair();
    boxes.push({ ephemeral, encrypted: random.bytes(encryptedBytes) });
  }
  boxes.sort((a, b) => compareBytes(a.ephemeral, b.ephemeral));
  return { boxes, keys: await encryptKeys(suite, random, token, keys) };
}

/** Returns undefined if the handover is for other devices or is corrupted. */
export async function decryptHandover(
  suite: Suite,
  place: HandoverPlace,
  recipient: AgreementPair,
  { boxes, keys }: Handover,
): Promise<HandedOver | undefined> {
  for (const { ephemeral, encrypted } of boxes) {
    const plain = await decryptWithKey(suite, recipient, ephemeral, encrypted, aadOf(place));
    if (plain?.length !== plainBytes) continue;
    const [secretAt, kindAt] = [codeBytes, plainBytes - 1];
    const token = { code: plain.subarray(0, secretAt), secret: plain.subarray(secretAt, kindAt) };
    const kind = kinds.find((each) => numberOfSpaceKind[each] === plain[kindAt]);
    if (kind === undefined) continue;
    const opened = await decryptKeys(suite, token, keys);
    if (typeof opened !== "string") return { kind, keys: opened };
  }
  return undefined;
}

const aadOf = ({ space, from }: HandoverPlace): Uint8Array<ArrayBuffer> =>
  new Writer(32).raw(bytesOfId(space)).raw(bytesOfId(from)).finish();
