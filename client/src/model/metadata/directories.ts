/** Reads and copies the directories of a TIFF structure, which Exif uses too (TIFF 6.0, section 2). */
import { type Bytes, viewOf } from "./bytes.ts";

export type Range = readonly [start: number, end: number];

export interface Field {
  readonly tag: number;
  /** The offset of its entry in the directory. */
  readonly at: number;
  readonly value: Range;
  /** Empty unless its values are 16-bit or 32-bit integers. */
  readonly numbers: readonly number[];
}

export interface Directory {
  readonly at: number;
  readonly fields: readonly Field[];
  /** The offset of the next page's directory, or 0. */
  readonly next: number;
}

export const headerBytes = 8;
const entryBytes = 12;
/** By field type. */
const typeBytes: readonly number[] = [0, 1, 1, 2, 4, 8, 1, 1, 2, 4, 8, 4, 8, 4];
const integerTypes: ReadonlySet<number> = new Set([3, 4, 13]);

const isLittleEndian = (tiff: Bytes): boolean => tiff[0] === 0x49;

/**
 * Reads the first directory, and those whose offsets `linksOf` returns. What lies beyond the end of
 * the data is left out.
 */
export function readDirectories(
  tiff: Bytes,
  linksOf: (directory: Directory) => readonly number[],
): Directory[] {
  if (tiff.length < headerBytes) return [];
  const directories: Directory[] = [];
  const offsets = new Set([viewOf(tiff).getUint32(4, isLittleEndian(tiff))]);
  for (const at of offsets) {
    const directory = readDirectory(tiff, at);
    if (directory === undefined) continue;
    directories.push(directory);
    for (const link of linksOf(directory)) offsets.add(link);
  }
  return directories;
}

function readDirectory(tiff: Bytes, start: number): Directory | undefined {
  if (start < headerBytes || start + 2 > tiff.length) return undefined;
  const [view, order] = [viewOf(tiff), isLittleEndian(tiff)];
  const end = start + 2 + entryBytes * view.getUint16(start, order);
  if (end + 4 > tiff.length) return undefined;
  const fields: Field[] = [];
  for (let at = start + 2; at < end; at += entryBytes) {
    const [type, count] = [view.getUint16(at + 2, order), view.getUint32(at + 4, order)];
    const width = typeBytes[type] ?? 0;
    const from = width * count > 4 ? view.getUint32(at + 8, order) : at + 8;
    if (from + width * count > tiff.length) continue;
    const numbers = Array.from({ length: integerTypes.has(type) ? count : 0 }, (_, index) =>
      width === 2
        ? view.getUint16(from + 2 * index, order)
        : view.getUint32(from + 4 * index, order),
    );
    const value = [from, from + width * count] as const;
    fields.push({ tag: view.getUint16(at, order), at, value, numbers });
  }
  return { at: start, fields, next: view.getUint32(end, order) };
}

export const numbersOf = ({ fields }: Directory, tags: readonly number[]): number[] =>
  fields.flatMap(({ tag, numbers }) => (tags.includes(tag) ? numbers : []));

export const rangeOf = ({ at, fields }: Directory): Range => [
  at,
  at + 2 + entryBytes * fields.length + 4,
];

/** Writes a directory and its values to the offsets that they have in `tiff`. */
export function copyDirectory(tiff: Bytes, { at, fields, next }: Directory, target: Bytes): void {
  const [view, order] = [viewOf(target), isLittleEndian(tiff)];
  view.setUint16(at, fields.length, order);
  for (const [index, field] of fields.entries()) {
    const [start, end] = field.value;
    target.set(tiff.subarray(field.at, field.at + entryBytes), at + 2 + entryBytes * index);
    if (end - start > 4) target.set(tiff.subarray(start, end), start);
  }
  view.setUint32(at + 2 + entryBytes * fields.length, next, order);
}
