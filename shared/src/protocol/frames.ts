/**
 * The binary layout of every frame type in docs/protocol.md section 8: its number, writer and
 * reader. For any input, a reader returns a well-formed frame or throws `Malformed`. A writer
 * throws `RangeError` for a frame that a reader would reject, which is a bug in the sender.
 */
import { Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import type { Writer } from "../bytes/writer.ts";
import {
  blobId,
  type BlobId,
  bytesOfId,
  epochId,
  idBytes,
  registerName,
  replicaId,
  type ReplicaId,
  spaceTag,
} from "../id/id.ts";
import { framedBlobBytesMax, readBlobIds, writeBlobIds } from "../log/blob.ts";
import { digestBytes } from "../log/digest.ts";
import { hashBytes, signatureBytes } from "../log/entry.ts";
import { registerHeadBytes } from "../log/register.ts";
import { publicKeyBytes } from "../log/replica-key.ts";
import { pruneCommandBytesMax } from "../log/prune-command.ts";
import { accessCertificateBytes } from "./access-certificate.ts";
import { accessNonceBytes, numberOfMode, readMode } from "./access.ts";
import { type Code, isCode } from "./codes.ts";
import { assertBodyLength, assertDistance, readDistance, readItems, writeItems } from "./items.ts";
import { limits } from "./limits.ts";
import type { Frame, HeadRow, Party, VersionRow } from "./messages.ts";
import { ephemeralHeadBytes } from "./ephemeral.ts";
import { inboxLimits } from "../log/addressed.ts";

export type FrameType = Frame["type"];
export type FrameByType = { readonly [F in Frame as F["type"]]: F };

interface Layout<F extends Frame> {
  /** The first byte of the frame. */
  readonly number: number;
  readonly write: (writer: Writer, frame: F) => void;
  readonly read: (reader: Reader) => F;
}

/** The sizes of an invite's code hash and of a register's hash in `versions`. */
const codeHashBytes = 16;
const shortHashBytes = 8;

/**
 * `greet` and `bye` have the same layout in every protocol version. Version 1 reads this byte as the
 * lowest version that the sender speaks, and therefore goes on to read the reason for its refusal.
 */
const greetFormat = 1;

export const layouts: { readonly [T in FrameType]: Layout<FrameByType[T]> } = {
  greet: {
    number: 0x01,
    write(writer, frame) {
      writer
        .u8(greetFormat)
        .u8(frame.version)
        .u8(numberOfParty[frame.party])
        .u8(frame.durable ? 1 : 0)
        .fixed(frame.nonce, accessNonceBytes)
        .varint(frame.capabilities);
    },
    read(reader) {
      if (reader.u8() !== greetFormat) throw new Malformed("unknown greeting format", "version");
      return {
        type: "greet",
        version: reader.u8(),
        party: readParty(reader),
        durable: readFlag(reader),
        nonce: reader.raw(accessNonceBytes),
        capabilities: reader.varint(),
      };
    },
  },

  hello: {
    number: 0x02,
    write(writer, frame) {
      assertList(frame.certificates, 1, limits.certificatesMax);
      assertList(frame.replicas, 0, limits.proofsMax);
      writer
        .varint(frame.space)
        .raw(bytesOfId(frame.tag))
        .u8(numberOfMode[frame.mode])
        .list(frame.certificates, (to, certificate) => {
          to.fixed(certificate, accessCertificateBytes);
        })
        .fixed(frame.proof, signatureBytes)
        .list(frame.replicas, (to, { publicKey, proof }) => {
          to.fixed(publicKey, publicKeyBytes).fixed(proof, signatureBytes);
        });
    },
    read(reader) {
      const space = reader.varint();
      const tag = spaceTag(reader.raw(idBytes.space));
      const mode = readMode(reader);
      const certificates = reader.list(limits.certificatesMax, (from) =>
        from.raw(accessCertificateBytes),
      );
      if (certificates.length === 0) throw new Malformed("hello without a certificate");
      const proof = reader.raw(signatureBytes);
      const replicas = reader.list(limits.proofsMax, (from) => ({
        publicKey: from.raw(publicKeyBytes),
        proof: from.raw(signatureBytes),
      }));
      return { type: "hello", space, tag, mode, certificates, proof, replicas };
    },
  },

  welcome: {
    number: 0x03,
    write(writer, frame) {
      assertList(frame.present, 0, limits.presentMax);
      writer
        .varint(frame.yourSpace)
        .varint(frame.mySpace)
        .u32(frame.certificate)
        .list(frame.present, (to, replica) => to.raw(bytesOfId(replica)));
    },
    read: (reader) => ({
      type: "welcome",
      yourSpace: reader.varint(),
      mySpace: reader.varint(),
      certificate: reader.u32(),
      present: reader.list(limits.presentMax, readReplica),
    }),
  },

  leave: {
    number: 0x04,
    write(writer, frame) {
      writer.varint(frame.yourSpace).u16(frame.code).varint(frame.retryAfterMs);
      writeDetail(writer, frame.detail);
    },
    read: (reader) => ({
      type: "leave",
      yourSpace: reader.varint(),
      code: readCode(reader),
      retryAfterMs: reader.varint(),
      detail: reader.text(limits.detailBytesMax),
    }),
  },

  bye: {
    number: 0x05,
    write(writer, frame) {
      writer.u16(frame.code).varint(frame.retryAfterMs);
      writeDetail(writer, frame.detail);
    },
    read: (reader) => ({
      type: "bye",
      code: readCode(reader),
      retryAfterMs: reader.varint(),
      detail: reader.text(limits.detailBytesMax),
    }),
  },

  ping: {
    number: 0x06,
    write: (writer, frame) => writer.varint(frame.token),
    read: (reader) => ({ type: "ping", token: reader.varint() }),
  },

  pong: {
    number: 0x07,
    write: (writer, frame) => writer.varint(frame.token),
    read: (reader) => ({ type: "pong", token: reader.varint() }),
  },

  digest: {
    number: 0x10,
    write(writer, frame) {
      writer.varint(frame.space).fixed(frame.logs, digestBytes).fixed(frame.registers, digestBytes);
    },
    read: (reader) => ({
      type: "digest",
      space: reader.varint(),
      logs: reader.raw(digestBytes),
      registers: reader.raw(digestBytes),
    }),
  },

  heads: {
    number: 0x11,
    write(writer, frame) {
      assertList(frame.heads, 0, limits.rowsMax);
      writer.varint(frame.space).fixed(frame.since, digestBytes).list(frame.heads, writeHead);
    },
    read: (reader) => ({
      type: "heads",
      space: reader.varint(),
      since: reader.raw(digestBytes),
      heads: reader.list(limits.rowsMax, readHead),
    }),
  },

  alias: {
    number: 0x12,
    write(writer, frame) {
      writer
        .varint(frame.log)
        .varint(frame.space)
        .raw(bytesOfId(frame.replica))
        .raw(bytesOfId(frame.epoch))
        .fixed(frame.publicKey, publicKeyBytes);
    },
    read: (reader) => ({
      type: "alias",
      log: reader.varint(),
      space: reader.varint(),
      replica: readReplica(reader),
      epoch: epochId(reader.raw(idBytes.epoch)),
      publicKey: reader.raw(publicKeyBytes),
    }),
  },

  entry: {
    number: 0x13,
    write(writer, frame) {
      assertDistance(frame.seq, frame.distance);
      assertBodyLength(frame.encrypted.length);
      writer
        .varint(frame.log)
        .varint(frame.seq)
        .varint(frame.distance)
        .raw(frame.encrypted)
        .fixed(frame.signature, signatureBytes);
    },
    read(reader) {
      const log = reader.varint();
      const seq = readSeq(reader);
      const distance = readDistance(reader, seq);
      const length = reader.remaining - signatureBytes;
      if (length < 0) throw new Malformed("entry without a signature");
      if (length > limits.bodyBytesMax) throw new Malformed(`a body of ${length} bytes`, "size");
      const encrypted = reader.raw(length);
      return {
        type: "entry",
        log,
        seq,
        distance,
        encrypted,
        signature: reader.raw(signatureBytes),
      };
    },
  },

  entries: {
    number: 0x14,
    write(writer, frame) {
      writer.varint(frame.log).varint(frame.first);
      writeItems(writer, frame.first, frame.items);
      writer.fixed(frame.signature, signatureBytes);
    },
    read(reader) {
      const log = reader.varint();
      const first = readSeq(reader);
      const items = readItems(reader, first);
      return { type: "entries", log, first, items, signature: reader.raw(signatureBytes) };
    },
  },

  want: {
    number: 0x15,
    write(writer, frame) {
      assertSeq(frame.first);
      assertOrder(frame.first, frame.last);
      writer
        .varint(frame.space)
        .raw(bytesOfId(frame.replica))
        .varint(frame.first)
        .varint(frame.last)
        .u8(frame.form === "hashes" ? 1 : 0);
    },
    read(reader) {
      const space = reader.varint();
      const replica = readReplica(reader);
      const first = readSeq(reader);
      const last = reader.varint();
      if (last < first) throw new Malformed(`entries ${first} to ${last} wanted`);
      const form = readFlag(reader) ? "hashes" : "entries";
      return { type: "want", space, replica, first, last, form };
    },
  },

  stored: {
    number: 0x16,
    write(writer, frame) {
      assertList(frame.logs, 0, limits.rowsMax);
      writer.list(frame.logs, (to, { yourLog, seq }) => {
        assertSeq(seq);
        to.varint(yourLog).varint(seq);
      });
    },
    read: (reader) => ({
      type: "stored",
      logs: reader.list(limits.rowsMax, (row) => ({ yourLog: row.varint(), seq: readSeq(row) })),
    }),
  },

  versions: {
    number: 0x17,
    write(writer, frame) {
      assertList(frame.rows, 0, limits.rowsMax);
      writer.varint(frame.space).list(frame.rows, writeVersion);
    },
    read: (reader) => ({
      type: "versions",
      space: reader.varint(),
      rows: reader.list(limits.rowsMax, readVersion),
    }),
  },

  news: {
    number: 0x1d,
    write(writer, frame) {
      assertList(frame.heads, 0, limits.newsMax);
      assertList(frame.versions, 0, limits.newsMax);
      writer.varint(frame.space).list(frame.heads, writeHead).list(frame.versions, writeVersion);
    },
    read: (reader) => ({
      type: "news",
      space: reader.varint(),
      heads: reader.list(limits.newsMax, readHead),
      versions: reader.list(limits.newsMax, readVersion),
    }),
  },

  inbox: {
    number: 0x1e,
    write(writer, frame) {
      assertList(frame.senders, 0, inboxLimits.sendersMax);
      writer.varint(frame.space).raw(bytesOfId(frame.name));
      writer.list(frame.senders, (to, sender) => to.raw(bytesOfId(sender)));
      writeShortHashes(writer, frame.hashes);
    },
    read: (reader) => ({
      type: "inbox",
      space: reader.varint(),
      name: registerName(reader.raw(idBytes.register)),
      senders: reader.list(inboxLimits.sendersMax, (from) => replicaId(from.raw(idBytes.replica))),
      hashes: readShortHashes(reader),
    }),
  },

  missing: {
    number: 0x1f,
    write(writer, frame) {
      writeShortHashes(writer.varint(frame.space).u8(frame.listAgain ? 1 : 0), frame.hashes);
    },
    read: (reader) => ({
      type: "missing",
      space: reader.varint(),
      listAgain: readFlag(reader),
      hashes: readShortHashes(reader),
    }),
  },

  register: {
    number: 0x18,
    write(writer, frame) {
      assertEncrypted(frame.register.length, registerHeadBytes, limits.registerBytesMax);
      writer.varint(frame.space).fixed(frame.publicKey, publicKeyBytes).raw(frame.register);
    },
    read: (reader) => ({
      type: "register",
      space: reader.varint(),
      publicKey: reader.raw(publicKeyBytes),
      register: readEncrypted(reader, registerHeadBytes, limits.registerBytesMax),
    }),
  },

  ephemeral: {
    number: 0x19,
    write(writer, frame) {
      assertEncrypted(frame.ephemeral.length, ephemeralHeadBytes, limits.ephemeralBytesMax);
      writer.varint(frame.space).fixed(frame.publicKey, publicKeyBytes).raw(frame.ephemeral);
    },
    read: (reader) => ({
      type: "ephemeral",
      space: reader.varint(),
      publicKey: reader.raw(publicKeyBytes),
      ephemeral: readEncrypted(reader, ephemeralHeadBytes, limits.ephemeralBytesMax),
    }),
  },

  hashes: {
    number: 0x1a,
    write(writer, frame) {
      assertSeq(frame.first);
      assertList(frame.hashes, 0, limits.hashesMax);
      writer
        .varint(frame.space)
        .raw(bytesOfId(frame.replica))
        .varint(frame.first)
        .list(frame.hashes, (to, hash) => to.fixed(hash, hashBytes));
    },
    read: (reader) => ({
      type: "hashes",
      space: reader.varint(),
      replica: readReplica(reader),
      first: readSeq(reader),
      hashes: reader.list(limits.hashesMax, (from) => from.raw(hashBytes)),
    }),
  },

  fork: {
    number: 0x1b,
    write(writer, frame) {
      assertSeq(frame.seq);
      writer
        .varint(frame.space)
        .raw(bytesOfId(frame.replica))
        .varint(frame.seq)
        .fixed(frame.hash, hashBytes);
    },
    read: (reader) => ({
      type: "fork",
      space: reader.varint(),
      replica: readReplica(reader),
      seq: readSeq(reader),
      hash: reader.raw(hashBytes),
    }),
  },

  branch: {
    number: 0x1c,
    write(writer, frame) {
      assertSeq(frame.seq);
      assertSeq(frame.from);
      writer
        .varint(frame.space)
        .fixed(frame.publicKey, publicKeyBytes)
        .varint(frame.seq)
        .fixed(frame.hash, hashBytes)
        .varint(frame.from)
        .fixed(frame.base, hashBytes);
    },
    read: (reader) => ({
      type: "branch",
      space: reader.varint(),
      publicKey: reader.raw(publicKeyBytes),
      seq: readSeq(reader),
      hash: reader.raw(hashBytes),
      from: readSeq(reader),
      base: reader.raw(hashBytes),
    }),
  },

  invite: {
    number: 0x20,
    write(writer, frame) {
      assertMost(frame.preview.length, limits.inviteBytesMax);
      assertMost(frame.keys.length, limits.inviteBytesMax);
      writer
        .varint(frame.space)
        .varint(frame.request)
        .fixed(frame.codeHash, codeHashBytes)
        .varint(frame.expiresMs)
        .varint(frame.uses)
        .bytes(frame.preview)
        .bytes(frame.keys);
    },
    read: (reader) => ({
      type: "invite",
      space: reader.varint(),
      request: reader.varint(),
      codeHash: reader.raw(codeHashBytes),
      expiresMs: reader.varint(),
      uses: reader.varint(),
      preview: reader.bytes(limits.inviteBytesMax),
      keys: reader.bytes(limits.inviteBytesMax),
    }),
  },

  uninvite: {
    number: 0x21,
    write(writer, frame) {
      writer.varint(frame.space).varint(frame.request).fixed(frame.codeHash, codeHashBytes);
    },
    read: (reader) => ({
      type: "uninvite",
      space: reader.varint(),
      request: reader.varint(),
      codeHash: reader.raw(codeHashBytes),
    }),
  },

  done: {
    number: 0x22,
    write(writer, frame) {
      writer.varint(frame.request).u16(frame.code);
      writeDetail(writer, frame.detail);
    },
    read(reader) {
      const [request, code] = [reader.varint(), readAnswerCode(reader)];
      return { type: "done", request, code, detail: reader.text(limits.detailBytesMax) };
    },
  },

  keep: {
    number: 0x23,
    write: (writer, frame) => writeBlobs(writer, frame),
    read: (reader) => ({ type: "keep", ...readBlobs(reader) }),
  },

  lacking: {
    number: 0x24,
    write: (writer, frame) => writeBlobs(writer, frame),
    read: (reader) => ({ type: "lacking", ...readBlobs(reader) }),
  },

  get: {
    number: 0x25,
    write(writer, frame) {
      writer.varint(frame.space).varint(frame.request).raw(bytesOfId(frame.blob));
    },
    read: (reader) => ({
      type: "get",
      space: reader.varint(),
      request: reader.varint(),
      blob: blobId(reader.raw(idBytes.blob)),
    }),
  },

  blob: {
    number: 0x26,
    write(writer, frame) {
      assertMost(frame.bytes.length, framedBlobBytesMax);
      writer
        .varint(frame.space)
        .varint(frame.request)
        .u8(frame.isAnswer ? 1 : 0)
        .bytes(frame.bytes);
    },
    read(reader) {
      const [space, request, isAnswer] = [reader.varint(), reader.varint(), readFlag(reader)];
      return { type: "blob", space, request, isAnswer, bytes: reader.bytes(framedBlobBytesMax) };
    },
  },

  kept: {
    number: 0x27,
    write(writer, frame) {
      writer.varint(frame.space).varint(frame.request).u16(frame.code);
    },
    read: (reader) => ({
      type: "kept",
      space: reader.varint(),
      request: reader.varint(),
      code: readAnswerCode(reader),
    }),
  },

  command: {
    number: 0x28,
    write(writer, frame) {
      assertMost(frame.command.length, pruneCommandBytesMax);
      writer.varint(frame.space).varint(frame.request).bytes(frame.command);
    },
    read(reader) {
      const [space, request] = [reader.varint(), reader.varint()];
      return { type: "command", space, request, command: reader.bytes(pruneCommandBytesMax) };
    },
  },

  rotation: {
    number: 0x29,
    write(writer, frame) {
      assertMost(frame.rotation.length, pruneCommandBytesMax);
      writer.varint(frame.yourSpace).bytes(frame.rotation);
    },
    read: (reader) => ({
      type: "rotation",
      yourSpace: reader.varint(),
      rotation: reader.bytes(pruneCommandBytesMax),
    }),
  },
};

interface BlobList {
  readonly space: number;
  readonly request: number;
  readonly blobs: readonly BlobId[];
}

function writeBlobs(writer: Writer, { space, request, blobs }: BlobList): void {
  assertList(blobs, 0, limits.blobsMax);
  writeBlobIds(writer.varint(space).varint(request), blobs);
}

const readBlobs = (reader: Reader): BlobList => ({
  space: reader.varint(),
  request: reader.varint(),
  blobs: readBlobIds(reader),
});

// Readers of single fields

const numberOfParty: Readonly<Record<Party, number>> = { relay: 1, device: 2 };

const readReplica = (reader: Reader): ReplicaId => replicaId(reader.raw(idBytes.replica));

function readParty(reader: Reader): Party {
  const number = reader.u8();
  if (number === numberOfParty.relay) return "relay";
  if (number === numberOfParty.device) return "device";
  throw new Malformed(`party ${number}`);
}

function readFlag(reader: Reader): boolean {
  const number = reader.u8();
  if (number > 1) throw new Malformed(`${number} where 0 or 1 must stand`);
  return number === 1;
}

function readCode(reader: Reader): Code {
  const code = reader.u16();
  if (!isCode(code)) throw new Malformed(`code ${code}`);
  return code;
}

/** 0 means success. */
function readAnswerCode(reader: Reader): Code | 0 {
  const code = reader.u16();
  if (code !== 0 && !isCode(code)) throw new Malformed(`code ${code}`);
  return code;
}

function readSeq(reader: Reader): number {
  const seq = reader.varint();
  if (seq === 0) throw new Malformed("seq 0");
  return seq;
}

/** Reads the rest of the frame as the header and body of a register or ephemeral message. */
function readEncrypted(reader: Reader, headBytes: number, bodyBytesMax: number): Uint8Array {
  const length = reader.remaining - headBytes;
  if (length < 0) throw new Malformed("shorter than its head");
  if (length > bodyBytesMax) {
    throw new Malformed(`a body of ${length} bytes where ${bodyBytesMax} are the most`, "size");
  }
  return reader.rest();
}

// Checks on outgoing frames

/** Truncates a long reason. It is only for humans, and must not prevent a session from ending. */
function writeDetail(writer: Writer, detail: string): void {
  const bytes = new TextEncoder().encode(detail);
  let length = Math.min(bytes.length, limits.detailBytesMax);
  // Do not cut inside a UTF-8 character. Continuation bytes begin with the bits 10.
  while (length < bytes.length && ((bytes[length] ?? 0) & 0xc0) === 0x80) length--;
  writer.bytes(bytes.subarray(0, length));
}

function assertSeq(seq: number): void {
  if (seq < 1) throw new RangeError(`Sequence number ${seq} is below 1.`);
}

function assertOrder(low: number, high: number): void {
  if (low > high) throw new RangeError(`${low} must not exceed ${high}.`);
}

// Rows of `heads`, `versions` and `news`

function writeHead(to: Writer, row: HeadRow): void {
  assertHead(row.from, row.to);
  to.raw(bytesOfId(row.replica)).varint(row.from).varint(row.to).fixed(row.hash, hashBytes);
}

function readHead(reader: Reader): HeadRow {
  const replica = readReplica(reader);
  const from = readSeq(reader);
  const to = readSeq(reader);
  if (from > to + 1) throw new Malformed(`a log from ${from} to ${to}`);
  return { replica, from, to, hash: reader.raw(hashBytes) };
}

function writeVersion(to: Writer, row: VersionRow): void {
  to.raw(bytesOfId(row.replica))
    .raw(bytesOfId(row.name))
    .varint(row.number)
    .fixed(row.hash8, shortHashBytes);
}

const readVersion = (reader: Reader): VersionRow => ({
  replica: readReplica(reader),
  name: registerName(reader.raw(idBytes.register)),
  number: reader.varint(),
  hash8: reader.raw(shortHashBytes),
});

function assertHead(from: number, to: number): void {
  assertSeq(from);
  assertSeq(to);
  assertOrder(from, to + 1);
}

function assertMost(length: number, most: number): void {
  if (length > most) throw new RangeError(`Length ${length} exceeds the limit of ${most}.`);
}

function assertList(items: readonly unknown[], least: number, most: number): void {
  if (items.length < least)
    throw new RangeError(`The list has ${items.length} items but needs ${least}.`);
  assertMost(items.length, most);
}

function assertEncrypted(length: number, headBytes: number, bodyBytesMax: number): void {
  assertOrder(headBytes, length);
  assertMost(length - headBytes, bodyBytesMax);
}

function writeShortHashes(writer: Writer, hashes: readonly Uint8Array[]): void {
  assertList(hashes, 0, inboxLimits.registersMax);
  writer.list(hashes, (to, hash) => to.fixed(hash, shortHashBytes));
}

function readShortHashes(reader: Reader): readonly Uint8Array[] {
  return reader.list(inboxLimits.registersMax, (from) => from.raw(shortHashBytes));
}
