/**
 * Signs, encodes and orders presence updates. A presence update is a device's signed update of its own presence,
 * which any device can forward but none can alter (docs/protocol.md section 6.1). The greatest
 * (incarnation, version) wins, as in SWIM (Das, Gupta and Motivala, DSN 2002). The incarnation is a
 * number that grows when the device returns, and each change or renewal increments the version.
 */
import { compareBytes } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { SigningKey, Suite } from "../crypto/suite.ts";
import {
  bytesOfId,
  documentId,
  type DocumentId,
  idBytes,
  replicaId,
  type ReplicaId,
  type SpaceTag,
} from "../id/id.ts";
import { signatureBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";

const presenceUpdateLabel = "skein/presence/1";

/**
 * The maximum incarnation and version; greater values are malformed. A device starts from the wall
 * clock in ms or from its last known value, so an honest one stays far below this.
 */
export const presenceUpdateCountMax = 2 ** 48 - 1;

export const presenceUpdateBytesMax = idBytes.replica + 7 + 7 + 1 + 1 + idBytes.document + 1 + 64;

export type PresenceStatus = "online" | "away" | "left";

export interface PresenceUpdateContent {
  readonly replica: ReplicaId;
  readonly incarnation: number;
  readonly version: number;
  readonly status: PresenceStatus;
  /** The open document, if any. */
  readonly where: DocumentId | undefined;
  readonly typing: boolean;
}

export interface PresenceUpdate extends PresenceUpdateContent {
  readonly signature: Uint8Array;
}

export async function signPresenceUpdate(
  suite: Suite,
  key: SigningKey,
  space: SpaceTag,
  content: PresenceUpdateContent,
): Promise<PresenceUpdate> {
  const signature = await suite.sign(
    key,
    presenceUpdateLabel,
    presenceUpdateMessage(space, content),
  );
  return { ...content, signature };
}

/** @param publicKey the signing key of the replica that the presence update is about. */
export const verifyPresenceUpdate = (
  suite: VerifyingSuite,
  publicKey: Uint8Array,
  space: SpaceTag,
  presenceUpdate: PresenceUpdate,
): Promise<boolean> =>
  suite.verify(
    publicKey,
    presenceUpdateLabel,
    presenceUpdateMessage(space, presenceUpdate),
    presenceUpdate.signature,
  );

/**
 * Returns a positive number if `a` is newer. Different presence updates with the same version are ordered by
 * their bytes, so that all devices choose the same one.
 */
export function comparePresenceUpdates(a: PresenceUpdate, b: PresenceUpdate): number {
  if (a.incarnation !== b.incarnation) return a.incarnation - b.incarnation;
  if (a.version !== b.version) return a.version - b.version;
  return compareBytes(presenceUpdateBytes(a), presenceUpdateBytes(b));
}

export function writePresenceUpdate(writer: Writer, presenceUpdate: PresenceUpdate): void {
  writeContent(writer, presenceUpdate);
  writer.fixed(presenceUpdate.signature, signatureBytes);
}

/** Throws `Malformed`; the signature is a copy. */
export function readPresenceUpdate(reader: Reader): PresenceUpdate {
  const replica = replicaId(reader.raw(idBytes.replica));
  const incarnation = readCount(reader);
  const version = readCount(reader);
  const status = statusByNumber.get(reader.u8());
  if (status === undefined) throw new Malformed("The presence status is unknown.");
  const where = reader.flag() ? documentId(reader.raw(idBytes.document)) : undefined;
  const typing = reader.flag();
  const signature = reader.raw(signatureBytes).slice();
  return { replica, incarnation, version, status, where, typing, signature };
}

const numberOfStatus: Readonly<Record<PresenceStatus, number>> = { online: 1, away: 2, left: 3 };

const statusByNumber = new Map<number, PresenceStatus>([
  [1, "online"],
  [2, "away"],
  [3, "left"],
]);

const presenceUpdateMessage = (
  space: SpaceTag,
  content: PresenceUpdateContent,
): Uint8Array<ArrayBuffer> => {
  const writer = new Writer().raw(bytesOfId(space));
  writeContent(writer, content);
  return writer.finish();
};

function presenceUpdateBytes(presenceUpdate: PresenceUpdate): Uint8Array<ArrayBuffer> {
  const writer = new Writer(presenceUpdateBytesMax);
  writePresenceUpdate(writer, presenceUpdate);
  return writer.finish();
}

function writeContent(writer: Writer, content: PresenceUpdateContent): void {
  const { replica, incarnation, version, status, where, typing } = content;
  if (Math.max(incarnation, version) > presenceUpdateCountMax) {
    throw new RangeError(`Incarnation ${incarnation} or version ${version} is too large.`);
  }
  writer
    .raw(bytesOfId(replica))
    .varint(incarnation)
    .varint(version)
    .u8(numberOfStatus[status])
    .u8(where === undefined ? 0 : 1);
  if (where !== undefined) writer.raw(bytesOfId(where));
  writer.u8(typing ? 1 : 0);
}

function readCount(reader: Reader): number {
  const count = reader.varint();
  if (count > presenceUpdateCountMax)
    throw new Malformed(`Presence counter ${count} is too large.`);
  return count;
}
