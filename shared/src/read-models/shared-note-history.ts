/**
 * Encodes the version history of notes, which a device shares with devices that join later
 * (docs/protocol.md section 12.9). A snapshot contains no history. Several notes share one object,
 * so thousands of notes do not need thousands of objects. A block that occurs in many versions is
 * stored once.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { type ObjectRef, readObjectRef, writeObjectRef } from "../crypto/encrypted-object.ts";
import {
  bytesOfId,
  documentId,
  type DocumentId,
  idBytes,
  replicaId,
  type ReplicaId,
} from "../id/id.ts";
import type { MovedTextRange } from "./version-rows.ts";

export interface SharedNoteHistory {
  readonly note: DocumentId;
  /** Oldest first. */
  readonly versions: readonly SharedNoteVersion[];
  readonly moved: readonly MovedTextRange[];
}

export interface SharedNoteVersion {
  /** The replicas whose updates produced this version from the previous one. */
  readonly by: readonly ReplicaId[];
  /** 0 for the first version that the sharing device knew. */
  readonly fromMs: number;
  readonly toMs: number;
  /** For each replica, the last entry that this version includes. */
  readonly vector: VersionVector;
  /** The device that first shared this version. Undefined if the sharing device recorded it. */
  readonly from: ReplicaId | undefined;
  /** The content: top-level ProseMirror nodes as JSON. */
  readonly blocks: readonly string[];
  /** Authorship, as runs of characters in document order. The author is undefined if unknown. */
  readonly letters: readonly (readonly [count: number, author: ReplicaId | undefined])[];
}

const format = 1;
const notesMax = 65_536;
const replicasMax = 3_000;
const versionsMax = 4_096;
/** The size limit of one object, which a reader holds in memory whole. */
export const historyBytesMax = 33_554_432;
/**
 * Limits the expanded size of one object: the characters of every occurrence of a block, plus one
 * for each block, vector row and authorship run.
 */
export const historyCharactersMax = 16_777_216;

/** How much of `historyCharactersMax` a note's history uses. */
export const historySizeOf = ({ versions, moved }: SharedNoteHistory): number =>
  versions.reduce(
    (sum, { blocks, vector, letters }) =>
      sum + vector.size + letters.length + blocks.reduce((all, each) => all + each.length + 1, 0),
    moved.length,
  );

/** @param histories sorted by note id. */
export function encodeHistories(histories: readonly SharedNoteHistory[]): Uint8Array<ArrayBuffer> {
  return new Writer().u8(format).list(histories, writeHistory).finish();
}

/** The returned strings do not refer to `bytes`. */
export function decodeHistories(bytes: Uint8Array): readonly SharedNoteHistory[] | Malformed {
  const histories = decode(bytes, (reader) => {
    readFormat(reader);
    let left = historyCharactersMax;
    const spend = (letters: number): void => {
      left -= letters;
      if (left < 0) throw new Malformed("the note history is too large", "size");
    };
    return reader.list(notesMax, (from) => readHistory(from, spend));
  });
  if (isMalformed(histories)) return histories;
  return equalBytes(encodeHistories(histories), bytes)
    ? histories
    : new Malformed("the encoding is not canonical");
}

function writeHistory(writer: Writer, { note, versions, moved }: SharedNoteHistory): void {
  const replicas = [
    ...new Set(
      versions.flatMap(({ by, from, vector, letters }) => [
        ...by,
        ...(from === undefined ? [] : [from]),
        ...vector.keys(),
        ...letters.flatMap(([, author]) => author ?? []),
      ]),
    ),
  ].toSorted();
  const indexByReplica = new Map(replicas.map((replica, at) => [replica, at] as const));
  const place = (replica: ReplicaId): number => indexByReplica.get(replica) ?? 0;
  /** The index plus one, or 0 for no replica. */
  const optionalIndex = (replica: ReplicaId | undefined): number =>
    replica === undefined ? 0 : 1 + place(replica);
  const blocks = [...new Set(versions.flatMap((version) => version.blocks))];
  const blockAt = new Map(blocks.map((block, at) => [block, at] as const));
  writer
    .raw(bytesOfId(note))
    .list(replicas, (to, replica) => to.raw(bytesOfId(replica)))
    .list(blocks, (to, block) => to.text(block))
    .list(versions, (to, version) => {
      const vector = [...version.vector].map(([replica, seq]) => [place(replica), seq] as const);
      to.list(version.by, (each, replica) => each.varint(place(replica)))
        .varint(version.fromMs)
        .varint(version.toMs)
        .list(
          vector.toSorted(([a], [b]) => a - b),
          (each, [replica, seq]) => each.varint(replica).varint(seq),
        )
        .varint(optionalIndex(version.from))
        .list(version.blocks, (each, block) => each.varint(blockAt.get(block) ?? 0))
        .list(version.letters, (each, [count, author]) =>
          each.varint(count).varint(optionalIndex(author)),
        );
    })
    .list(moved, (to, { client, clock, length, from }) =>
      to.u64(client).varint(clock).varint(length).u64(from),
    );
}

function readHistory(reader: Reader, spend: (letters: number) => void): SharedNoteHistory {
  const note = documentId(reader.raw(idBytes.document));
  const replicas = reader.list(replicasMax, (from) => replicaId(from.raw(idBytes.replica)));
  const optionalReplica = (place: number) =>
    place === 0 ? undefined : itemAt(replicas, place - 1);
  const blocks = reader.list(historyBytesMax, (from) => from.text(historyBytesMax));
  const versions = reader.list(versionsMax, (from): SharedNoteVersion => {
    const by = from.list(replicasMax, (each) => itemAt(replicas, each.varint()));
    const [fromMs, toMs] = [from.varint(), from.varint()];
    const vector = new Map(
      from.list(replicasMax, (each) => {
        spend(1);
        return [itemAt(replicas, each.varint()), each.varint()] as const;
      }),
    );
    const sharedBy = optionalReplica(from.varint());
    const content = from.list(historyBytesMax, (each) => {
      const block = itemAt(blocks, each.varint());
      spend(block.length + 1);
      return block;
    });
    const letters = from.list(historyBytesMax, (each) => {
      spend(1);
      return [each.varint(), optionalReplica(each.varint())] as const;
    });
    return { by, fromMs, toMs, vector, from: sharedBy, blocks: content, letters };
  });
  const moved = reader.list(historyBytesMax, (from) => {
    spend(1);
    const [client, clock, length] = [from.u64(), from.varint(), from.varint()];
    return { client, clock, length, from: from.u64() };
  });
  return { note, versions, moved };
}

function itemAt<Item>(items: readonly Item[], at: number): Item {
  const item = items[at];
  if (item === undefined) throw new Malformed(`index ${at} is out of range`);
  return item;
}

/** One object, and the notes whose history it contains. */
export interface HistoryPack {
  readonly object: ObjectRef;
  readonly notes: readonly PackedNote[];
}

export interface PackedNote {
  readonly note: DocumentId;
  /** A revision that grows when the note changes. Only the sharing device can interpret it. */
  readonly mark: number;
}

const packsMax = 65_536;

export const encodeHistoryIndex = (packs: readonly HistoryPack[]): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .list(packs, (to, { object, notes }) =>
      writeObjectRef(to, object).list(notes, (each, { note, mark }) =>
        each.raw(bytesOfId(note)).varint(mark),
      ),
    )
    .finish();

export const decodeHistoryIndex = (bytes: Uint8Array): readonly HistoryPack[] | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    return reader.list(packsMax, (from) => ({
      object: readObjectRef(from, historyBytesMax),
      notes: from.list(notesMax, (each) => ({
        note: documentId(each.raw(idBytes.document)),
        mark: each.varint(),
      })),
    }));
  });

function readFormat(reader: Reader): void {
  const read = reader.u8();
  if (read !== format) throw new Malformed(`history format ${read} is unknown`, "version");
}
