/** Reads and overwrites the boxes of an ISO base media file (ISO/IEC 14496-12, 4.2). */
import { type Bytes, bytesOfText, textAt } from "./bytes.ts";

export interface Box {
  readonly type: string;
  /** Offsets in the file. `body` follows the header. */
  readonly start: number;
  readonly body: number;
  readonly end: number;
}

/** Bytes that replace as many others. */
export interface Patch {
  readonly at: number;
  readonly bytes: Bytes;
}

type Body = Pick<Box, "body" | "end">;

export const bodyOf = async (file: Blob, { body, end }: Body): Promise<DataView<ArrayBuffer>> =>
  new DataView(await file.slice(body, end).arrayBuffer());

/** @param parent undefined for the file itself. */
export async function* childrenOf(file: Blob, parent?: Body): AsyncGenerator<Box> {
  const limit = Math.min(parent?.end ?? Infinity, file.size);
  for (let start = parent?.body ?? 0; start + 8 <= limit;) {
    const view = await bodyOf(file, { body: start, end: start + 16 });
    const isLong = view.getUint32(0) === 1;
    const size = isLong ? Number(view.getBigUint64(8)) : view.getUint32(0) || limit - start;
    if (size < 8) return;
    const type = textAt(new Uint8Array(view.buffer), 4, 4);
    yield { type, start, body: start + (isLong ? 16 : 8), end: Math.min(start + size, limit) };
    start += size;
  }
}

export async function boxesIn(file: Blob, parent: Body | undefined, type: RegExp): Promise<Box[]> {
  const found: Box[] = [];
  for await (const box of childrenOf(file, parent)) if (type.test(box.type)) found.push(box);
  return found;
}

/** Rejects with a `RangeError` if there is none. */
export async function find(file: Blob, parent: Body | undefined, type: string): Promise<Box> {
  for await (const box of childrenOf(file, parent)) if (box.type === type) return box;
  // Untranslated: an error for developers.
  throw new RangeError(`The file has no ${type} box.`);
}

export const zeros = (at: number, end: number): Patch => ({ at, bytes: new Uint8Array(end - at) });

/** Readers skip a `free` box. */
export const renamedFree = ({ start }: Box): Patch => ({
  at: start + 4,
  bytes: bytesOfText("free"),
});

/** Empties a box. It keeps its size, because other boxes hold offsets. */
export const blanked = (box: Box): Patch[] => [renamedFree(box), zeros(box.body, box.end)];

/** @param patches must not overlap. */
export function patched(file: Blob, patches: readonly Patch[]): Blob {
  const parts: BlobPart[] = [];
  let copiedTo = 0;
  for (const { at, bytes } of patches.toSorted((a, b) => a.at - b.at)) {
    parts.push(file.slice(copiedTo, at), bytes);
    copiedTo = at + bytes.length;
  }
  return new Blob([...parts, file.slice(copiedTo)]);
}
