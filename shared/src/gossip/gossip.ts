/**
 * Encodes the messages with which replicas reconcile presence (docs/protocol.md section 6.2). A
 * presence update is a signed presence update. A mention gives only the version of the sender's presence update for a
 * replica. The receiver replies with its newer presence update, or requests the sender's by returning its
 * own older mention. This follows van Renesse et al., Efficient Reconciliation and Flow Control for
 * Anti-Entropy Protocols (LADIS 2008), with one value per participant.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, replicaId, type ReplicaId } from "../id/id.ts";
import {
  readPresenceUpdate,
  type PresenceUpdate,
  presenceUpdateCountMax,
  writePresenceUpdate,
} from "./presence-update.ts";

/** The version of a replica's presence that the sender has. */
export interface Mention {
  readonly replica: ReplicaId;
  /** The sender's newest presence update: its run of the app and its version. Both 0 request one. */
  readonly incarnation: number;
  readonly version: number;
  /**
   * Seconds since an unresponsive replica was last seen, or undefined if it is present. This is
   * second-hand, so direct contact with the replica overrides it.
   */
  readonly silentS: number | undefined;
}

/**
 * Replicas are grouped into buckets by the first six bits of their ids. With 1,000 replicas a
 * bucket has about 16, so finding a difference is cheap.
 */
export const bucketCount = 64;

export interface Gossip {
  /**
   * The XOR of the fingerprints (`printOf`) of all present replicas, including the sender. Either
   * one number for all, to test for equality, or one per bucket, to locate differences.
   */
  readonly prints: readonly number[];
  /** The buckets for which `mentions` lists every present replica. */
  readonly whole: readonly number[];
  readonly mentions: readonly Mention[];
  readonly presenceUpdates: readonly PresenceUpdate[];
}

/** About 136 years. */
export const silenceSMax = 2 ** 32 - 2;
export const mentionBytesMax = idBytes.replica + 7 + 7 + 5;

const countMax = 16_384;

export function writeGossip(
  writer: Writer,
  { prints, whole, mentions, presenceUpdates }: Gossip,
): void {
  writer
    .list(prints, (to, print) => to.u32(print))
    .list(whole, (to, bucket) => to.u8(bucket))
    .list(mentions, writeMention)
    .list(presenceUpdates, writePresenceUpdate);
}

/** Throws `Malformed`. */
export function readGossip(reader: Reader): Gossip {
  const prints = reader.list(bucketCount, (from) => from.u32());
  if (prints.length !== 1 && prints.length !== bucketCount) {
    throw new Malformed(`The gossip has ${prints.length} fingerprints, not 1 or ${bucketCount}.`);
  }
  const whole = reader.list(bucketCount, (from) => from.u8());
  if (whole.some((bucket) => bucket >= bucketCount))
    throw new Malformed("The gossip names an unknown bucket.");
  // In practice the size of the message limits these lists.
  const mentions = reader.list(countMax, readMention);
  return { prints, whole, mentions, presenceUpdates: reader.list(countMax, readPresenceUpdate) };
}

/** Combines the fingerprints of all buckets. */
export const joinedPrint = (prints: readonly number[]): number =>
  prints.reduce((all, print) => all ^ print, 0) >>> 0;

export const bucketOf = (replica: ReplicaId): number =>
  Number.parseInt(replica.slice(0, 2), 16) >>> 2;

/** A 32-bit fingerprint of a presence update's replica and version, mixed with the MurmurHash3 finalizer. */
export function printOf(replica: ReplicaId, incarnation: number, version: number): number {
  const start = mix(Number.parseInt(replica.slice(0, 8), 16));
  return mix(mix(start ^ (incarnation % 0x1_0000_0000)) ^ (version % 0x1_0000_0000)) >>> 0;
}

function mix(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x85eb_ca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35);
  return mixed ^ (mixed >>> 16);
}

function writeMention(writer: Writer, { replica, incarnation, version, silentS }: Mention): void {
  const silence = silentS === undefined ? 0 : Math.min(Math.floor(silentS), silenceSMax) + 1;
  writer.raw(bytesOfId(replica)).varint(incarnation).varint(version).varint(silence);
}

function readMention(reader: Reader): Mention {
  const replica = readReplica(reader);
  const [incarnation, version, silence] = [reader.varint(), reader.varint(), reader.varint()];
  if (Math.max(incarnation, version) > presenceUpdateCountMax || silence > silenceSMax + 1) {
    throw new Malformed(`A mention is out of range: ${incarnation}, ${version}, ${silence}.`);
  }
  return { replica, incarnation, version, silentS: silence === 0 ? undefined : silence - 1 };
}

const readReplica = (reader: Reader): ReplicaId => replicaId(reader.raw(idBytes.replica));
