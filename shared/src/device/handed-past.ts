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
import { type ObjectRef, readObjectRef, writeObjectRef } from "../crypto/sealed-object.ts";
import {
  bytesOfId,
  documentId,
  type DocumentId,
  idBytes,
  replicaId,
  type ReplicaId,
} from "../id/id.ts";
import type { MovedLetters } from "./version-rows.ts";

export interface HandedPast {
  readonly note: DocumentId;
  /** Oldest first. */
  readonly versions: readonly HandedVersion[];
  readonly moved: readonly MovedLetters[];
}

export interface HandedVersion {
  /** The replicas whose updates produced this version from the previous one. */
  readonly by: readonly ReplicaId[];
  /** 0 for the first version that the sharing device knew. */
  readonly fromMs: number;
  readonly toMs: number;
  /** For each replica, the last entry that this version includes. */
  readonly vector: VersionVector;
  /**
   * The device that originally shared this version. Undefined if the sharing device recorded it.
   */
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
export const pastBytesMax = 33_554_432;
/**
 * Limits the expanded size of one object: the characters of every occurrence of a block, plus one
 * for each block, vector row and authorship run.
 */
export const pastLettersMax = 16_777_216;

/** How much of `pastLettersMax` a note's history uses. */
export const lettersOf = ({ versions, moved }: HandedPast): number =>
  versions.reduce(
    (sum, { blocks, vector, letters }) =>
      sum + vector.size + letters.length + blocks.reduce((all, each) => all + each.length + 1, 0),
    moved.length,
  );

/** @param pasts sorted by note id. */
export function encodePasts(pasts: readonly HandedPast[]): Uint8Array<ArrayBuffer> {
  return new Writer().u8(format).list(pasts, writePast).finish();
}

/** The returned strings do not refer to `bytes`. */
export function decodePasts(bytes: Uint8Array): readonly HandedPast[] | Malformed {
  const pasts = decode(bytes, (reader) => {
    readFormat(reader);
    let left = pastLettersMax;
    const spend = (letters: number): void => {
      left -= letters;
      if (left < 0) throw new Malformed("the note history is too large", "size");
    };
    return reader.list(notesMax, (from) => readPast(from, spend));
  });
  if (isMalformed(pasts)) return pasts;
  return equalBytes(encodePasts(pasts), bytes)
    ? pasts
    : new Malformed("the encoding is not canonical");
}

function writePast(writer: Writer, { note, versions, moved }: HandedPast): void {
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
  const placeOf = new Map(replicas.map((replica, at) => [replica, at] as const));
  const place = (replica: ReplicaId): number => placeOf.get(replica) ?? 0;
  /** The index plus one, or 0 for no replica. */
  const behind = (replica: ReplicaId | undefined): number =>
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
        .varint(behind(version.from))
        .list(version.blocks, (each, block) => each.varint(blockAt.get(block) ?? 0))
        .list(version.letters, (each, [count, author]) =>
          each.varint(count).varint(behind(author)),
        );
    })
    .list(moved, (to, { client, clock, length, from }) =>
      to.u64(client).varint(clock).varint(length).u64(from),
    );
}

function readPast(reader: Reader, spend: (letters: number) => void): HandedPast {
  const note = documentId(reader.raw(idBytes.document));
  const replicas = reader.list(replicasMax, (from) => replicaId(from.raw(idBytes.replica)));
  const someone = (place: number) => (place === 0 ? undefined : itemAt(replicas, place - 1));
  const blocks = reader.list(pastBytesMax, (from) => from.text(pastBytesMax));
  const versions = reader.list(versionsMax, (from): HandedVersion => {
    const by = from.list(replicasMax, (each) => itemAt(replicas, each.varint()));
    const [fromMs, toMs] = [from.varint(), from.varint()];
    const vector = new Map(
      from.list(replicasMax, (each) => {
        spend(1);
        return [itemAt(replicas, each.varint()), each.varint()] as const;
      }),
    );
    const teller = someone(from.varint());
    const said = from.list(pastBytesMax, (each) => {
      const block = itemAt(blocks, each.varint());
      spend(block.length + 1);
      return block;
    });
    const letters = from.list(pastBytesMax, (each) => {
      spend(1);
      return [each.varint(), someone(each.varint())] as const;
    });
    return { by, fromMs, toMs, vector, from: teller, blocks: said, letters };
  });
  const moved = reader.list(pastBytesMax, (from) => {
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
export interface PastPack {
  readonly object: ObjectRef;
  readonly notes: readonly PackedNote[];
}

export interface PackedNote {
  readonly note: DocumentId;
  /** A revision that grows when the note changes. Only the sharing device can interpret it. */
  readonly mark: number;
}

const packsMax = 65_536;

export const encodePastIndex = (packs: readonly PastPack[]): Uint8Array<ArrayBuffer> =>
  new Writer()
    .u8(format)
    .list(packs, (to, { object, notes }) =>
      writeObjectRef(to, object).list(notes, (each, { note, mark }) =>
        each.raw(bytesOfId(note)).varint(mark),
      ),
    )
    .finish();

export const decodePastIndex = (bytes: Uint8Array): readonly PastPack[] | Malformed =>
  decode(bytes, (reader) => {
    readFormat(reader);
    return reader.list(packsMax, (from) => ({
      object: readObjectRef(from, pastBytesMax),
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
