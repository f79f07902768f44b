/**
 * What stands inside a whisper once it is open: docs/protocol.md section 6. Everybody in a space may
 * whisper anything, so a decoder answers an error value for whatever it cannot read.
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
import type { SealedToKey } from "../crypto/sealing-to-key.ts";
import { hashBytes } from "../log/entry.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { limits } from "../protocol/limits.ts";
import { whisperPlainBytesMax } from "../sync/sealed-whisper.ts";
import { readSignal, type Signal, writeSignal } from "../protocol/signal.ts";
import { type Connections, readConnections, writeConnections } from "./connections.ts";
import { type Gossip, readGossip, writeGossip } from "./gossip.ts";
import { readReceiptPart, type ReceiptPart, writeReceiptPart } from "./receipt-part.ts";
import { readRumour, type Rumour, writeRumour } from "./rumour.ts";
import { readShownState, type ShownState, writeShownState } from "./shown-state.ts";

export type WhisperContent =
  | { readonly kind: "presence"; readonly rumours: readonly Rumour[] }
  /** Cursors in one note, as y-protocols encodes them; not looked into here. */
  | { readonly kind: "awareness"; readonly document: DocumentId; readonly update: Uint8Array }
  /** Sets up a connection between two devices. */
  | { readonly kind: "signal"; readonly signal: Signal }
  /** The same for a conversation of the space: its whisper, as people would carry it (sync/hand-code.ts). */
  | { readonly kind: "carried"; readonly code: Uint8Array }
  /** How far the sender has, and has read, what the receiver's person wrote. */
  | { readonly kind: "receipts"; readonly parts: readonly ReceiptPart[] }
  /** From who holds earlier keys of the space alone: who they are, as the first entry of a log says it. */
  | Plea
  | KeyContent
  | GossipContent
  | ConnectionsContent
  | ShownContent
  /** Of a later version: to be ignored. */
  | { readonly kind: "unknown"; readonly number: number };

export interface Plea {
  readonly kind: "plea";
  /** Hashes of the access certificates that they hold, newest first. */
  readonly certificates: readonly Uint8Array[];
  readonly operations: readonly RawOperation[];
}

export type KeyContent = LackOfKeys | GivenKeys;

/** "These logs go on under keys that nobody has given me." */
export interface LackOfKeys {
  readonly kind: "lack";
  /** 1 for the first time. */
  readonly attempt: number;
  readonly logs: readonly { readonly replica: ReplicaId; readonly epoch: EpochId }[];
}

/** Content keys, sealed to the device that lacks them. */
export interface GivenKeys extends SealedToKey {
  readonly kind: "keys";
}

export type GossipContent =
  /** "Are you there?" The answer names the same number. */
  | { readonly kind: "probe"; readonly number: number; readonly gossip: Gossip }
  | { readonly kind: "answer"; readonly number: number; readonly gossip: Gossip }
  /** "Ask `replica` for me, and answer if it does." */
  | {
      readonly kind: "errand";
      readonly number: number;
      readonly replica: ReplicaId;
      readonly gossip: Gossip;
    }
  | { readonly kind: "gossip"; readonly gossip: Gossip };

export type ConnectionsContent =
  /** "With whom are you connected?" */
  | { readonly kind: "inquiry" }
  | { readonly kind: "connections"; readonly connections: Connections };

export type ShownContent =
  /** "What do you show?", from that number of documents on. */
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
  plea: 9,
  lack: 10,
  keys: 11,
  carried: 12,
} as const;

/** Throws a `RangeError` for more than a whisper holds. */
export function encodeWhisperContent(
  content: Exclude<WhisperContent, { kind: "unknown" }>,
): Uint8Array<ArrayBuffer> {
  const writer = new Writer().u8(numberOfKind[content.kind]);
  switch (content.kind) {
    case "presence":
      writer.list(content.rumours, writeRumour);
      break;
    case "awareness":
      writer.raw(bytesOfId(content.document)).raw(content.update);
      break;
    case "signal":
      writeSignal(writer, content.signal);
      break;
    case "carried":
      writer.raw(content.code);
      break;
    case "receipts":
      writer.list(content.parts, writeReceiptPart);
      break;
    case "plea":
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
      writer.fixed(content.ephemeral, publicKeyBytes).bytes(content.sealed);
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
  if (writer.length > whisperPlainBytesMax) {
    throw new RangeError(`${writer.length} bytes to whisper`);
  }
  return writer.finish();
}

/** Updates are views of `bytes`. */
export const decodeWhisperContent = (bytes: Uint8Array): WhisperContent | Malformed =>
  decode(bytes, (reader): WhisperContent => {
    const number = reader.u8();
    switch (number) {
      case numberOfKind.presence:
        // The whisper's length is the limit.
        return { kind: "presence", rumours: reader.list(whisperPlainBytesMax, readRumour) };
      case numberOfKind.awareness: {
        const document = documentId(reader.raw(idBytes.document));
        return { kind: "awareness", document, update: reader.rest() };
      }
      case numberOfKind.signal:
        return { kind: "signal", signal: readSignal(reader) };
      case numberOfKind.carried:
        return { kind: "carried", code: reader.rest() };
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
        return { kind: "receipts", parts: reader.list(whisperPlainBytesMax, readReceiptPart) };
      case numberOfKind.plea: {
        const certificates = reader.list(limits.certificatesMax, (from) => from.raw(hashBytes));
        const operations = reader.list(limits.operationsMax, (from) => ({
          kind: from.varint(),
          payload: from.bytes(whisperPlainBytesMax),
        }));
        return { kind: "plea", certificates, operations };
      }
      case numberOfKind.lack: {
        const attempt = reader.varint();
        const logs = reader.list(limits.logsMax, (from) => ({
          replica: replicaId(from.raw(idBytes.replica)),
          epoch: epochId(from.raw(idBytes.epoch)),
        }));
        return { kind: "lack", attempt, logs };
      }
      case numberOfKind.keys: {
        const ephemeral = reader.raw(publicKeyBytes).slice();
        return { kind: "keys", ephemeral, sealed: reader.bytes(whisperPlainBytesMax).slice() };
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
