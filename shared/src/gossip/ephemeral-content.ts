/**
 * Encodes the plaintext of ephemeral messages (docs/protocol.md section 6). Any
 * member can send arbitrary bytes, so the decoder returns an error value for invalid input.
 */
import type { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import {
  bytesOfId,
  documentId,
  type DocumentId,
  epochId,
  type EpochId,
  idBytes,
  replicaId,
  type ReplicaId,
} from "../id/id.ts";
import type { EncryptedToKey } from "../crypto/encrypt-to-key.ts";
import { hashBytes } from "../log/entry.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { limits } from "../protocol/limits.ts";
import { ephemeralPlainBytesMax } from "../sync/encrypted-ephemeral.ts";
import { readSignal, type Signal, writeSignal } from "../protocol/signal.ts";
import { type Connections, readConnections, writeConnections } from "./connections.ts";
import { type Gossip, readGossip, writeGossip } from "./gossip.ts";
import { readReceiptPart, type ReceiptPart, writeReceiptPart } from "./receipt-part.ts";
import { readPresenceUpdate, type PresenceUpdate, writePresenceUpdate } from "./presence-update.ts";
import { readShownState, type ShownState, writeShownState } from "./shown-state.ts";

export type EphemeralContent =
  | { readonly kind: "presence"; readonly presenceUpdates: readonly PresenceUpdate[] }
  /** The cursors in one note, encoded by y-protocols and opaque here. */
  | { readonly kind: "awareness"; readonly document: DocumentId; readonly update: Uint8Array }
  /** Sets up a connection between two devices. */
  | { readonly kind: "signal"; readonly signal: Signal }
  /** A `signal` for one of the space's conversations, encoded as in sync/hand-code.ts. */
  | { readonly kind: "carried"; readonly code: Uint8Array }
  /** A voice or video call's signal, encoded as in protocol/call-signal.ts. */
  | { readonly kind: "call"; readonly code: Uint8Array }
  /** How far the sender has received and read the recipient's logs. */
  | { readonly kind: "receipts"; readonly parts: readonly ReceiptPart[] }
  /** A locked-out device's request for the current keys, with its identity certificates. */
  | KeyRequest
  | KeyContent
  | GossipContent
  | ConnectionsContent
  | ShownContent
  /** A kind from a later version, which must be ignored. */
  | { readonly kind: "unknown"; readonly number: number };

export interface KeyRequest {
  readonly kind: "keyRequest";
  /** The hashes of the sender's access certificates, newest first. */
  readonly certificates: readonly Uint8Array[];
  readonly operations: readonly RawOperation[];
}

export type KeyContent = LackOfKeys | GivenKeys;

/** Reports that these logs continue under keys that the sender has not received. */
export interface LackOfKeys {
  readonly kind: "lack";
  /** Counts from 1. */
  readonly attempt: number;
  readonly logs: readonly { readonly replica: ReplicaId; readonly epoch: EpochId }[];
}

/** Content keys, encrypted for the device that lacks them. */
export interface GivenKeys extends EncryptedToKey {
  readonly kind: "keys";
}

export type GossipContent =
  /** A liveness check. The reply has the same number. */
  | { readonly kind: "probe"; readonly number: number; readonly gossip: Gossip }
  | { readonly kind: "answer"; readonly number: number; readonly gossip: Gossip }
  /** An indirect probe: the recipient probes `replica`, and replies if that succeeds. */
  | {
      readonly kind: "errand";
      readonly number: number;
      readonly replica: ReplicaId;
      readonly gossip: Gossip;
    }
  | { readonly kind: "gossip"; readonly gossip: Gossip };

export type ConnectionsContent =
  /** Requests the recipient's list of connections. */
  | { readonly kind: "inquiry" }
  | { readonly kind: "connections"; readonly connections: Connections };

export type ShownContent =
  /** Requests the recipient's document digests, starting at offset `from`. */
  | { readonly kind: "comparison"; readonly from: number }
  | { readonly kind: "shown"; readonly state: ShownState };

const numberOfKind = {
  presence: 1,
  awareness: 2,
  signal: 3,
  probe: 4,
  answer: 5,
  errand: 6,
  gossip: 7,
  inquiry: 30,
  connections: 31,
  comparison: 32,
  shown: 33,
  receipts: 8,
  keyRequest: 9,
  lack: 10,
  keys: 11,
  carried: 12,
  call: 14,
} as const;

/** Throws a `RangeError` if the content does not fit in one message. */
export function encodeEphemeralContent(
  content: Exclude<EphemeralContent, { kind: "unknown" }>,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(numberOfKind[content.kind]);
  switch (content.kind) {
    case "presence":
      writer.list(content.presenceUpdates, writePresenceUpdate);
      break;
    case "awareness":
      writer.raw(bytesOfId(content.document)).raw(content.update);
      break;
    case "signal":
      writeSignal(writer, content.signal);
      break;
    case "carried":
    case "call":
      writer.raw(content.code);
      break;
    case "receipts":
      writer.list(content.parts, writeReceiptPart);
      break;
    case "keyRequest":
      writer
        .list(content.certificates, (to, hash) => to.fixed(hash, hashBytes))
        .list(content.operations, (to, { kind, payload }) => to.varint(kind).bytes(payload));
      break;
    case "lack":
      writer
        .varint(content.attempt)
        .list(content.logs, (to, { replica, epoch }) =>
          to.raw(bytesOfId(replica)).raw(bytesOfId(epoch)),
        );
      break;
    case "keys":
      writer.fixed(content.ephemeral, publicKeyBytes).bytes(content.encrypted);
      break;
    case "errand":
      writer.varint(content.number).raw(bytesOfId(content.replica));
      writeGossip(writer, content.gossip);
      break;
    case "probe":
    case "answer":
      writer.varint(content.number);
      writeGossip(writer, content.gossip);
      break;
    case "gossip":
      writeGossip(writer, content.gossip);
      break;
    case "connections":
      writeConnections(writer, content.connections);
      break;
    case "comparison":
      writer.varint(content.from);
      break;
    case "shown":
      writeShownState(writer, content.state);
      break;
    case "inquiry":
  }
  if (writer.length > ephemeralPlainBytesMax) {
    throw new RangeError(`An ephemeral message of ${writer.length} bytes is too large.`);
  }
  return writer.finish();
}

/** The returned updates are views of `bytes`, not copies. */
export const decodeEphemeralContent = (bytes: Uint8Array): EphemeralContent | Malformed =>
  decode(bytes, (reader): EphemeralContent => {
    const number = reader.u8();
    switch (number) {
      case numberOfKind.presence:
        // In practice the size of the message limits the list.
        return {
          kind: "presence",
          presenceUpdates: reader.list(ephemeralPlainBytesMax, readPresenceUpdate),
        };
      case numberOfKind.awareness: {
        const document = documentId(reader.raw(idBytes.document));
        return { kind: "awareness", document, update: reader.rest() };
      }
      case numberOfKind.signal:
        return { kind: "signal", signal: readSignal(reader) };
      case numberOfKind.carried:
        return { kind: "carried", code: reader.rest() };
      case numberOfKind.call:
        return { kind: "call", code: reader.rest() };
      case numberOfKind.probe:
        return { kind: "probe", number: reader.varint(), gossip: readGossip(reader) };
      case numberOfKind.answer:
        return { kind: "answer", number: reader.varint(), gossip: readGossip(reader) };
      case numberOfKind.errand: {
        const asked = reader.varint();
        const replica = replicaId(reader.raw(idBytes.replica));
        return { kind: "errand", number: asked, replica, gossip: readGossip(reader) };
      }
      case numberOfKind.receipts:
        return { kind: "receipts", parts: reader.list(ephemeralPlainBytesMax, readReceiptPart) };
      case numberOfKind.keyRequest: {
        const certificates = reader.list(limits.certificatesMax, (from) => from.raw(hashBytes));
        const operations = reader.list(limits.operationsMax, (from) => ({
          kind: from.varint(),
          payload: from.bytes(ephemeralPlainBytesMax),
        }));
        return { kind: "keyRequest", certificates, operations };
      }
      case numberOfKind.lack: {
        const attempt = reader.varint();
        const logs = reader.list(limits.rowsMax, (from) => ({
          replica: replicaId(from.raw(idBytes.replica)),
          epoch: epochId(from.raw(idBytes.epoch)),
        }));
        return { kind: "lack", attempt, logs };
      }
      case numberOfKind.keys: {
        const ephemeral = reader.raw(publicKeyBytes).slice();
        return { kind: "keys", ephemeral, encrypted: reader.bytes(ephemeralPlainBytesMax).slice() };
      }
      case numberOfKind.gossip:
        return { kind: "gossip", gossip: readGossip(reader) };
      case numberOfKind.inquiry:
        return { kind: "inquiry" };
      case numberOfKind.connections:
        return { kind: "connections", connections: readConnections(reader) };
      case numberOfKind.comparison:
        return { kind: "comparison", from: reader.varint() };
      case numberOfKind.shown:
        return { kind: "shown", state: readShownState(reader) };
      default:
        reader.rest();
        return { kind: "unknown", number };
    }
  });
