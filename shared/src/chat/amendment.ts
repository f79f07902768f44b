/**
 * Encodes and decodes amendments to messages, such as edits, deletions and reactions
 * (docs/protocol.md section 4.2). crdt/op/amendment.ts defines their meaning. App versions that do
 * not know these kinds store them unapplied, and show the original message.
 */
import { fromHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { OpId, RawOperation, Stamp, Understood } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import { type Expiry, expiryDaysMax } from "../crdt/op/expiry.ts";
import { idBytes, replicaId } from "../id/id.ts";
import { limits } from "../protocol/limits.ts";
import { encodeText, type TextRefusal } from "./message-text.ts";

const kinds = {
  edit: 0x31,
  delete: 0x32,
  react: 0x33,
  unreact: 0x34,
  answer: 0x35,
  pin: 0x36,
  unpin: 0x37,
  expire: 0x39,
  erase: 0x3a,
  repost: 0x3c,
  state: 0x3d,
  attest: 0x3e,
} as const satisfies Record<Amendment["kind"], number>;

const eraseFileKind = 0x3b;

export const isAmendment = (kind: number): boolean =>
  (kind >= kinds.edit && kind <= kinds.unpin) || (kind >= kinds.expire && kind <= kinds.attest);

const factBytesMax = 2_048;
/** Small, because an attestation outlives the deletion of its message, as a reaction does. */
const attestationBytesMax = 64;

/** The most additions of one emoji that a removal can list: one per device, with a margin. */
export const observedMax = 64;

export type EditDraft = { readonly kind: "ready"; readonly operation: RawOperation } | TextRefusal;

/** Builds an edit operation. `timeMs` is the author's wall clock, for display only. */
export function draftEdit(message: Stamp, text: string, timeMs: number): EditDraft {
  const utf8 = encodeText(text);
  if ("kind" in utf8) return utf8;
  return { kind: "ready", operation: encodeAmendment({ kind: "edit", message, timeMs, text }) };
}

export function encodeAmendment(op: Amendment): RawOperation {
  const writer = new Writer();
  if (op.kind === "expire") {
    const payload = writer.varint(op.writtenMs).varint(op.days).finish();
    return { kind: kinds.expire, payload };
  }
  if (op.kind === "state") {
    const payload = writer.u8(op.back).varint(op.topic).bytes(op.data).finish();
    return { kind: kinds.state, payload };
  }
  writeStamp(writer, op.message);
  if (op.kind === "attest") writer.bytes(op.data);
  if (op.kind === "erase" && op.isFile) return { kind: eraseFileKind, payload: writer.finish() };
  if (op.kind === "edit" || op.kind === "repost") writer.varint(op.timeMs).text(op.text);
  if (op.kind === "react" || op.kind === "unreact") writer.text(op.emoji);
  if (op.kind === "unreact") writer.list(op.observed.slice(-observedMax), writeId);
  if (op.kind === "erase") writer.varint(op.timeMs).list(op.parent ? [op.parent] : [], writeStamp);
  return { kind: kinds[op.kind], payload: writer.finish() };
}

/** The expiry of the operation's entry, if this is a valid *expire* operation. */
export function expiryOf(raw: RawOperation): Expiry | undefined {
  if (raw.kind !== kinds.expire) return undefined;
  const { op } = { op: undefined, ...understandAmendment(raw) };
  return op?.kind === "expire" ? op : undefined;
}

/** Decodes an operation whose kind satisfies `isAmendment`. */
export function understandAmendment(raw: RawOperation): Understood<Amendment> {
  const op = decode(raw.payload, (reader) => readAmendment(raw.kind, reader));
  return isMalformed(op) ? { kind: "void", reason: op.message } : { kind: "known", op };
}

export function amendmentOf(raw: RawOperation): Amendment | undefined {
  const understood = isAmendment(raw.kind) ? understandAmendment(raw) : undefined;
  return understood?.kind === "known" ? understood.op : undefined;
}

function readAmendment(kind: number, reader: Reader): Amendment {
  if (kind === kinds.expire) {
    const [writtenMs, days] = [reader.varint(), reader.varint()];
    if (days === 0 || days > expiryDaysMax) throw new Malformed(`a message of ${days} days`);
    return { kind: "expire", writtenMs, days };
  }
  if (kind === kinds.state) {
    const back = reader.u8();
    if (back === 0) throw new Malformed("a fact without a post");
    return {
      kind: "state",
      back,
      topic: reader.varint(),
      data: reader.bytes(factBytesMax).slice(),
    };
  }
  const message = readStamp(reader);
  switch (kind) {
    case kinds.edit:
    case kinds.repost: {
      const timeMs = reader.varint();
      const text = reader.text(limits.postBytesMax);
      if (text === "") throw new Malformed("an edit without text");
      return { kind: kind === kinds.edit ? "edit" : "repost", message, timeMs, text };
    }
    case kinds.delete:
      return { kind: "delete", message };
    case kinds.erase:
      return {
        kind: "erase",
        message,
        timeMs: reader.varint(),
        parent: reader.list(1, readStamp)[0],
      };
    case eraseFileKind:
      return { kind: "erase", message, timeMs: 0, parent: undefined, isFile: true };
    case kinds.react:
      return { kind: "react", message, emoji: readEmoji(reader) };
    case kinds.unreact: {
      const emoji = readEmoji(reader);
      return { kind: "unreact", message, emoji, observed: reader.list(observedMax, readId) };
    }
    case kinds.answer:
      return { kind: "answer", message };
    case kinds.attest:
      return { kind: "attest", message, data: reader.bytes(attestationBytesMax).slice() };
    case kinds.pin:
      return { kind: "pin", message };
    case kinds.unpin:
      return { kind: "unpin", message };
    default:
      throw new Malformed(`no amendment is of kind ${kind}`);
  }
}

const writeStamp = (writer: Writer, { lamport, id }: Stamp): void =>
  writeId(writer.varint(lamport), id);

const readStamp = (reader: Reader): Stamp => ({ lamport: reader.varint(), id: readId(reader) });

function writeId(writer: Writer, { replica, seq, index }: OpId): void {
  writer.fixed(fromHex(replica), idBytes.replica).varint(seq).u8(index);
}

const readId = (reader: Reader): OpId => ({
  replica: replicaId(reader.raw(idBytes.replica)),
  seq: reader.varint(),
  index: reader.u8(),
});

function readEmoji(reader: Reader): string {
  const emoji = reader.text(emojiBytesMax);
  if (!isEmoji(emoji)) throw new Malformed("a reaction that is no emoji");
  return emoji;
}

/** The longest emoji, families and regional flags, take about 40 bytes. */
const emojiBytesMax = 64;

/** Inclusive code point ranges of emoji components: keycap characters, joiners and tags. */
const partRanges: readonly (readonly [number, number])[] = [
  [0x23, 0x23],
  [0x2a, 0x2a],
  [0x30, 0x39],
  [0x20_0d, 0x20_0d],
  [0x20_e3, 0x20_e3],
  [0xfe_0f, 0xfe_0f],
  [0xe_00_20, 0xe_00_7f],
];
const symbolRanges: readonly (readonly [number, number])[] = [
  [0xa9, 0xa9],
  [0xae, 0xae],
  [0x20_3c, 0x20_3c],
  [0x20_49, 0x20_49],
  [0x20_e3, 0x20_e3],
  [0x21_00, 0x21_4f],
  [0x21_90, 0x2b_ff],
  [0x30_30, 0x30_30],
  [0x30_3d, 0x30_3d],
  [0x32_97, 0x32_99],
  [0x1_f0_00, 0x1_fb_ff],
];

/**
 * Whether `text` is allowed as a reaction. It uses fixed ranges instead of the engine's Unicode
 * tables, because all devices must agree, even about a newly added emoji.
 */
export function isEmoji(text: string): boolean {
  const points = Array.from(text, (character) => character.codePointAt(0) ?? 0);
  const isIn = (ranges: typeof symbolRanges) => (point: number) =>
    ranges.some(([first, last]) => point >= first && point <= last);
  const [isPart, isSymbol] = [isIn(partRanges), isIn(symbolRanges)];
  return (
    new TextEncoder().encode(text).length <= emojiBytesMax &&
    points.some(isSymbol) &&
    points.every((point) => isPart(point) || isSymbol(point))
  );
}
