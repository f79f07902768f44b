/**
 * Reads and writes the edit lists of an MP4 or MOV file (ISO/IEC 14496-12, 8.6.6). A lossless trim
 * leaves every frame in the file, and lists the parts to play. Mediabunny reads only where the
 * first part starts.
 */
import { bodyOf, type Box, boxesIn, find, type Patch, patched, renamedFree } from "./boxes.ts";

/** One part of a track's timeline, in seconds. */
export interface Edit {
  /** Where it starts in the track's media. Undefined for a pause. */
  readonly start: number | undefined;
  /** Its length on the timeline. 0 means the rest of the media. */
  readonly seconds: number;
  readonly rate: number;
}

/** By track id. */
export type EditLists = ReadonlyMap<number, readonly Edit[]>;

const rateUnit = 0x1_00_00;
/** A version 0 list, which every player reads, has signed 32-bit times. */
const ticksMax = 0x7f_ff_ff_ff;

/**
 * Returns the edit lists, and the file with them disabled, in which packets have their media times.
 */
export async function takeEditLists(file: Blob): Promise<{ lists: EditLists; unedited: Blob }> {
  const movie = await find(file, undefined, "moov");
  const movieScale = await idOrScale(file, await find(file, movie, "mvhd"));
  const lists = new Map<number, readonly Edit[]>();
  const patches: Patch[] = [];
  for (const track of await boxesIn(file, movie, /^trak$/)) {
    const [edits] = await boxesIn(file, track, /^edts$/);
    const [list] = edits ? await boxesIn(file, edits, /^elst$/) : [];
    if (edits === undefined || list === undefined) continue;
    const { id, mediaScale } = await describeTrack(file, track);
    lists.set(id, decodeList(await bodyOf(file, list), movieScale, mediaScale));
    patches.push(renamedFree(edits));
  }
  return { lists, unedited: patched(file, patches) };
}

/** @param file its `moov` box must come last, so that no packet moves. */
export async function withEditLists(file: Blob, lists: EditLists): Promise<Blob> {
  const movie = await find(file, undefined, "moov");
  const movieHeader = await find(file, movie, "mvhd");
  const movieScale = await idOrScale(file, movieHeader);
  const tracks: Blob[] = [];
  let longest = 0;
  for (const track of await boxesIn(file, movie, /^trak$/)) {
    const { id, header, media, mediaScale } = await describeTrack(file, track);
    const edits = lists.get(id) ?? [];
    const ticks = edits.reduce((sum, { seconds }) => sum + Math.round(seconds * movieScale), 0);
    longest = Math.max(longest, ticks);
    const list = box("edts", [box("elst", [encodeList(edits, movieScale, mediaScale)])]);
    const mediaBox = file.slice(media.start, media.end);
    tracks.push(box("trak", [await withDuration(file, header, ticks), list, mediaBox]));
  }
  const header = await withDuration(file, movieHeader, longest);
  return new Blob([file.slice(0, movie.start), box("moov", [header, ...tracks])]);
}

function decodeList(view: DataView, movieScale: number, mediaScale: number): Edit[] {
  const width = view.getUint8(0) === 1 ? 8 : 4;
  const edits: Edit[] = [];
  for (let at = 8; edits.length < view.getUint32(4); at += 2 * width + 4) {
    const ticks = width === 8 ? Number(view.getBigUint64(at)) : view.getUint32(at);
    const start = width === 8 ? Number(view.getBigInt64(at + 8)) : view.getInt32(at + 4);
    edits.push({
      start: start < 0 ? undefined : start / mediaScale,
      seconds: ticks / movieScale,
      rate: view.getInt32(at + 2 * width) / rateUnit,
    });
  }
  return edits;
}

function encodeList(edits: readonly Edit[], movieScale: number, mediaScale: number): ArrayBuffer {
  const numbers = edits.flatMap(({ start, seconds, rate }) => [
    seconds * movieScale,
    start === undefined ? -1 : start * mediaScale,
    rate * rateUnit,
  ]);
  return integers([0, edits.length, ...numbers]);
}

function integers(numbers: readonly number[]): ArrayBuffer {
  const view = new DataView(new ArrayBuffer(4 * numbers.length));
  for (const [at, number] of numbers.entries()) {
    // Untranslated: an error for developers.
    if (!(number <= ticksMax)) throw new RangeError("The video is too long for an edit list.");
    view.setInt32(4 * at, Math.round(number));
  }
  return view.buffer;
}

async function describeTrack(
  file: Blob,
  track: Box,
): Promise<{ id: number; header: Box; media: Box; mediaScale: number }> {
  const [header, media] = [await find(file, track, "tkhd"), await find(file, track, "mdia")];
  const mediaScale = await idOrScale(file, await find(file, media, "mdhd"));
  return { id: await idOrScale(file, header), header, media, mediaScale };
}

/** The number after a header's two dates: the id in `tkhd`, ticks per second in `mvhd` and `mdhd`. */
async function idOrScale(file: Blob, header: Box): Promise<number> {
  const view = await bodyOf(file, header);
  return view.getUint32(view.getUint8(0) === 1 ? 20 : 12);
}

async function withDuration(file: Blob, header: Box, ticks: number): Promise<Blob> {
  const view = await bodyOf(file, header);
  const reserved = header.type === "tkhd" ? 4 : 0;
  if (view.getUint8(0) === 1) view.setBigUint64(24 + reserved, BigInt(ticks));
  else view.setUint32(16 + reserved, ticks);
  return box(header.type, [view.buffer]);
}

function box(type: string, parts: BlobPart[]): Blob {
  const body = new Blob(parts);
  return new Blob([integers([8 + body.size]), type, body]);
}
