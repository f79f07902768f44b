/**
 * Encrypts join requests and their replies, for invite links that need approval (docs/protocol.md
 * section 10.4). Such a link contains no key of the space. It opens a *lobby*, a separate space
 * with only registers (signed values, one per device and name). The requester leaves a request
 * there that only members can read, and an owner leaves the reply. So the two need not be online
 * together, and relays see only a space with some registers.
 */
import { concatBytes } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { seedBytes } from "../crypto/access-keys.ts";
import { type Introduction, introductionBytes, verifyIntroduction } from "../crypto/identity.ts";
import { decryptWithKey, encryptToKey } from "../crypto/encrypt-to-key.ts";
import type { AgreementPair, Suite } from "../crypto/suite.ts";
import type { Random } from "../env.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import { isRefusal } from "../log/refusal.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { limits } from "../protocol/limits.ts";
import type { Asked } from "./asked.ts";
import { decodeKeys, encodeKeys, type InviteKeys } from "./invite-bundle.ts";
import type { InviteId } from "./membership-operation.ts";
import { type NewSpace, spaceOfSecret } from "./new-space.ts";

const labels = {
  lobby: "skein/anteroom/1",
  answer: "skein/asking-answer/1",
  answerSecret: "skein/asking-answer-secret/1",
} as const;

/** The name of the requester's register. */
export const requestTopic = "request";
/** The name of the register that holds the reply to a requester. */
export const answerTopic = (asker: ReplicaId): string => `answer/${asker}`;

const format = 1;
const nonceBytes = 12;
const nothing = new Uint8Array(0);

export const lobbyOf = (suite: Suite, secret: Uint8Array): Promise<NewSpace> =>
  spaceOfSecret(suite, secret, labels.lobby);

// The members' secrets for a link are stored as a setting of their space.

export interface LobbyKeys {
  /** The secret from which the lobby is derived. */
  readonly secret: Uint8Array;
  /** The seed of the X25519 pair that decrypts requests. */
  readonly agreementSeed: Uint8Array;
}

const lobbySettingPrefix = "asking/";

export const lobbySetting = (invite: InviteId): string => lobbySettingPrefix + invite;

/** Returns undefined if the setting's key is not that of a link. */
export const inviteOfLobbySetting = (key: string): InviteId | undefined =>
  /^asking\/[0-9a-f]{64}$/.test(key)
    ? (key.slice(lobbySettingPrefix.length) as InviteId)
    : undefined;

export const newLobbyKeys = (random: Random): LobbyKeys => ({
  secret: random.bytes(seedBytes),
  agreementSeed: random.bytes(seedBytes),
});

export const encodeLobbyKeys = ({ secret, agreementSeed }: LobbyKeys): Uint8Array<ArrayBuffer> =>
  new Writer().u8(format).fixed(secret, seedBytes).fixed(agreementSeed, seedBytes).finish();

export const decodeLobbyKeys = (bytes: Uint8Array): LobbyKeys | Malformed =>
  decode(bytes, (reader) => {
    if (reader.u8() !== format)
      throw new Malformed("The approval link's format is unsupported.", "version");
    return { secret: reader.raw(seedBytes).slice(), agreementSeed: reader.raw(seedBytes).slice() };
  });

// Requests

export interface AskingPlace {
  readonly lobby: SpaceTag;
  /** The requester's replica in the lobby. */
  readonly asker: ReplicaId;
}

export interface Request {
  readonly name: string;
  /** The requester's device and replica certificates, which identify who would be admitted. */
  readonly introduction: Uint8Array;
  /** The reply is encrypted with this, so only someone who could read the request can write one. */
  readonly answerSecret: Uint8Array;
}

const requestBytesMax = 1_024;

/** Encrypts a request for the public key `requestKey`. Returns undefined if that key is invalid. */
export async function encryptRequest(
  suite: Suite,
  requestKey: Uint8Array,
  place: AskingPlace,
  { name, introduction, answerSecret }: Request,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const plain = new Writer()
    .fixed(answerSecret, seedBytes)
    .fixed(introduction, introductionBytes)
    .text(name)
    .finish();
  const box = await encryptToKey(suite, requestKey, plain, aadOf(place));
  return (
    box &&
    new Writer().u8(format).fixed(box.ephemeral, publicKeyBytes).bytes(box.encrypted).finish()
  );
}

/** The value that replaces a cancelled request. */
export const noRequest = Uint8Array.of(0);

export interface DecryptedRequest extends Omit<Request, "introduction"> {
  readonly introduction: Introduction;
}

/** Undefined unless this is a valid, signed request. `bytes` may include padding. */
export async function decryptRequest(
  suite: Suite,
  requestKey: AgreementPair,
  place: AskingPlace,
  bytes: Uint8Array,
): Promise<DecryptedRequest | undefined> {
  const box = decode(bytes, (reader) => {
    if (reader.u8() !== format)
      throw new Malformed("The join request's format is unsupported.", "version");
    const ephemeral = reader.raw(publicKeyBytes);
    const encrypted = reader.bytes(requestBytesMax);
    reader.rest();
    return { ephemeral, encrypted };
  });
  if (isMalformed(box)) return undefined;
  const plain = await decryptWithKey(suite, requestKey, box.ephemeral, box.encrypted, aadOf(place));
  const request =
    plain &&
    decode(plain, (reader) => ({
      answerSecret: reader.raw(seedBytes).slice(),
      introduction: reader.raw(introductionBytes),
      name: reader.text(limits.nameBytesMax),
    }));
  if (request === undefined || isMalformed(request) || request.name.trim() === "") return undefined;
  const { lobby, asker } = place;
  const introduction = await verifyIntroduction(suite, lobby, asker, request.introduction);
  return isRefusal(introduction) ? undefined : { ...request, introduction };
}

// Replies

export type RequestAnswer =
  | { readonly kind: "declined" }
  | { readonly kind: "let in"; readonly keys: InviteKeys };

export async function encryptAnswer(
  suite: Suite,
  random: Random,
  place: AskingPlace,
  answerSecret: Uint8Array,
  answer: RequestAnswer,
): Promise<Uint8Array<ArrayBuffer>> {
  const plain =
    answer.kind === "declined"
      ? Uint8Array.of(0)
      : concatBytes(Uint8Array.of(1), encodeKeys(answer.keys));
  const key = await suite.deriveKey(answerSecret, labels.answer, aadOf(place));
  const nonce = random.bytes(nonceBytes);
  const encrypted = await suite.encrypt(key, nonce, plain, nothing);
  return new Writer().u8(format).raw(nonce).bytes(encrypted).finish();
}

/** Undefined unless the reply is from someone who read the request. `bytes` may be padded. */
export async function decryptAnswer(
  suite: Suite,
  place: AskingPlace,
  answerSecret: Uint8Array,
  bytes: Uint8Array,
): Promise<RequestAnswer | undefined> {
  const encrypted = decode(bytes, (reader) => {
    if (reader.u8() !== format)
      throw new Malformed("The reply's format is unsupported.", "version");
    const nonce = reader.raw(nonceBytes);
    const body = reader.bytes(limits.registerBytesMax);
    reader.rest();
    return { nonce, body };
  });
  if (isMalformed(encrypted)) return undefined;
  const key = await suite.deriveKey(answerSecret, labels.answer, aadOf(place));
  const plain = await suite.decrypt(key, encrypted.nonce, encrypted.body, nothing);
  if (plain?.[0] === 0) return { kind: "declined" };
  if (plain?.[0] !== 1) return undefined;
  const keys = decodeKeys(plain.subarray(1));
  return typeof keys === "string" ? undefined : { kind: "let in", keys };
}

const aadOf = ({ lobby, asker }: AskingPlace): Uint8Array<ArrayBuffer> =>
  concatBytes(bytesOfId(lobby), bytesOfId(asker));

/** Derives the reply's secret from the request's seed, which all the requester's devices have. */
export const answerSecretOf = (suite: Suite, { seed }: Pick<Asked, "seed">): Promise<Uint8Array> =>
  suite.deriveBytes(seed, labels.answerSecret, nothing);
