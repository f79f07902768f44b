/**
 * The stored format of a Yjs room's snapshot: structs grouped by client, with an index. A relay can
 * answer any sync request from it without Yjs and without parsing every struct. Yjs's version 1
 * encoding with zstd is as small as version 2, and decodes ten times faster.
 *
 *   u8 2 ‖ zstd( runs ‖ deletions ‖ structs )
 *
 * `runs` is a list of `client ‖ start ‖ end − start ‖ count ‖ bytes ‖ marks`, `deletions` is a Yjs
 * delete set, and `structs` concatenates the bytes of all runs.
 */
import { promisify } from "node:util";
import { zstdCompressSync, zstdDecompress } from "node:zlib";
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import { Malformed } from "@skein/shared/bytes/malformed.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { Deletions } from "./deletions.ts";
import { batchBytes } from "./merged-updates.ts";
import { type Mark, readDeletions, type StructRun, type Update } from "./update.ts";

export interface Snapshot {
  readonly runs: readonly StructRun[];
  readonly deletions: Deletions;
  /** The approximate memory use. */
  readonly bytes: number;
}

const version = 2;

export function encodeSnapshot({ structs, deletions }: Update): Uint8Array {
  const index = new Writer(4_096).list(structs, (to, run) => {
    to.varint(run.client)
      .varint(run.start)
      .varint(run.end - run.start);
    to.varint(run.count).varint(run.bytes.length);
    to.list(run.marks, (into, { clock, at, before }) => {
      into
        .varint(clock - run.start)
        .varint(at)
        .varint(before);
    });
  });
  const deleted = new Deletions();
  for (const each of deletions) deleted.add(each);
  deleted.write(index);
  const whole = concatBytes(index.finish(), ...structs.map(({ bytes }) => bytes));
  return concatBytes(Uint8Array.of(version), zstdCompressSync(whole));
}

const decompress = promisify(zstdDecompress);

/** Rejects if the snapshot is corrupted, or was written by a newer version. */
export async function decodeSnapshot(stored: Uint8Array): Promise<Snapshot> {
  if (stored[0] !== version) throw new Malformed(`snapshot of version ${stored[0]}`, "version");
  const whole = await decompress(stored.subarray(1));
  const from = new Reader(new Uint8Array(whole.buffer, whole.byteOffset, whole.length));
  const index = from.list(from.remaining, (row) => {
    const [client, start] = [row.varint(), row.varint()];
    const end = start + row.varint();
    const [count, length] = [row.varint(), row.varint()];
    const marks = row.list(row.remaining, (each): Mark => {
      const clock = start + each.varint();
      return { clock, at: each.varint(), before: each.varint() };
    });
    return { client, start, end, count, length, marks };
  });
  const deletions = new Deletions();
  for (const each of readDeletions(from)) deletions.add(each);
  const runs = index.map(({ length, ...run }): StructRun => ({ ...run, bytes: from.raw(length) }));
  from.end();
  return { runs, deletions, bytes: whole.length + runs.length * batchBytes + deletions.bytes };
}
