/**
 * Named versions of a note (docs/protocol.md section 4.2, kind `0x41`). A version includes the
 * note's content, because devices prune old states and apply concurrent changes in different
 * orders. It is therefore the same for everyone, and lasts as long as the space's history.
 *
 * A note can be larger than an entry, so a version is split into a "series" of chunks, one per
 * operation. Kind `0x42` renames a version or clears its name. The last writer wins, and the
 * content is kept.
 */
import { namedVersionKind, versionNameKind } from "./note-kinds.ts";
import { encodeSeries, seriesBytes, seriesIn } from "./series.ts";
import { toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { compareStamps, type RawOperation, type Stamp } from "../crdt/crdt.ts";

export const versionNameBytesMax = 200;

export interface NamedVersion {
  readonly name: string;
  /** When the note had this content, by the clock of the device that named it. */
  readonly atMs: number;
  /** A JSON list of ProseMirror nodes. */
  readonly content: string;
}

/** Returns undefined if the note is too long. @param series 8 random bytes. */
export function encodeNamedVersion(
  { name, atMs, content }: NamedVersion,
  series: Uint8Array,
): readonly RawOperation[] | undefined {
  const whole = new Writer(content.length + 64).text(name).varint(atMs).text(content).finish();
  return encodeSeries(namedVersionKind, series, whole);
}

/** @param name empty to clear the name. @param series the version's 8-byte id. */
export const encodeVersionName = (series: Uint8Array, name: string): RawOperation => ({
  kind: versionNameKind,
  payload: new Writer(name.length + 16).fixed(series, seriesBytes).text(name).finish(),
});

export interface FoundVersion<Operation> extends NamedVersion {
  readonly series: Uint8Array;
  /** The operation with its first chunk. */
  readonly operation: Operation;
  /** The operation that set its current name. */
  readonly naming: Operation;
}

/** The versions that are complete and have a name, in the order of `operations`. */
export function namedVersionsIn<Operation extends RawOperation & Stamp>(
  operations: readonly Operation[],
): readonly FoundVersion<Operation>[] {
  const names = namesIn(operations);
  return seriesIn(namedVersionKind, operations).flatMap(({ id, first, whole }) => {
    const version = readVersion(whole);
    const { name, naming } = names.get(toHex(id)) ?? { name: version?.name, naming: first };
    if (version === undefined || name === undefined || name === "") return [];
    return [{ ...version, name, series: id, operation: first, naming }];
  });
}

interface Naming<Operation> {
  readonly name: string;
  readonly naming: Operation;
}

/** The latest rename of each series, by any author. */
function namesIn<Operation extends RawOperation & Stamp>(
  operations: readonly Operation[],
): ReadonlyMap<string, Naming<Operation>> {
  const names = new Map<string, Naming<Operation>>();
  for (const naming of operations) {
    if (naming.kind !== versionNameKind) continue;
    const rename = decode(naming.payload, (reader) => ({
      series: toHex(reader.raw(seriesBytes)),
      name: reader.text(versionNameBytesMax),
    }));
    if (isMalformed(rename)) continue;
    const before = names.get(rename.series);
    if (before !== undefined && compareStamps(before.naming, naming) > 0) continue;
    names.set(rename.series, { name: rename.name, naming });
  }
  return names;
}

function readVersion(bytes: Uint8Array): NamedVersion | undefined {
  const version = decode(bytes, (reader) => ({
    name: reader.text(versionNameBytesMax),
    atMs: reader.varint(),
    content: reader.text(bytes.length),
  }));
  return isMalformed(version) || version.name === "" ? undefined : version;
}
