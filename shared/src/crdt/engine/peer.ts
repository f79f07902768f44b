/**
 * Derives peer ids (docs/protocol.md section 4.3): the Yjs client id or Automerge actor of an
 * editing session. An id depends on the replica, the document and the writer session's nonce. So no
 * member can write under another's id, and a restored profile never reuses one.
 */
import { Malformed } from "../../bytes/malformed.ts";
import type { Reader } from "../../bytes/reader.ts";
import { toHex } from "../../bytes/bytes.ts";
import { Writer } from "../../bytes/writer.ts";
import { bytesOfId, type DocumentId, type ReplicaId } from "../../id/id.ts";

/** The part of a cipher suite that derivation needs: `H(label, x)`. */
export interface LabelledHash {
  hash(label: string, ...parts: readonly Uint8Array[]): Uint8Array;
}

/** How a payload refers to its peer. Together with the log, it determines the peer's seed. */
export interface PeerReference {
  /** The number of entries back to the one that opened the writer session, or 0 for this entry. */
  readonly distance: number;
  /** The zero-based index among that session's peers for the document. */
  readonly counter: number;
}

const label = "skein/peer/1";
const u32Max = 0xffff_ffff;

/** The 32 bytes from which both engines' ids are taken. `sessionNonce` is 16 bytes. */
export function peerSeed(
  suite: LabelledHash,
  replica: ReplicaId,
  document: DocumentId,
  sessionNonce: Uint8Array,
  counter: number,
): Uint8Array {
  const counted = new Writer(16).u32(counter).finish();
  return suite.hash(label, bytesOfId(replica), bytesOfId(document), sessionNonce, counted);
}

/** The seed's first 53 bits, the most that a number and a Yjs varint hold exactly. */
export function yjsClientId(seed: Uint8Array): number {
  const view = new DataView(seed.buffer, seed.byteOffset, seed.byteLength);
  return view.getUint32(0) * 0x20_0000 + (view.getUint32(4) >>> 11);
}

/** 16 bytes in lower-case hexadecimal, as Automerge writes actors. */
export const automergeActor = (seed: Uint8Array): string => toHex(seed.subarray(0, 16));

export const writePeer = (writer: Writer, peer: PeerReference): Writer =>
  writer.varint(peer.distance).varint(peer.counter);

/** Throws `Malformed` for invalid input. */
export function readPeer(reader: Reader): PeerReference {
  const distance = reader.varint();
  const counter = reader.varint();
  if (distance > u32Max || counter > u32Max) throw new Malformed("peer beyond 32 bits");
  return { distance, counter };
}
