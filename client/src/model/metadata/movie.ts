/** Removes tags and dates from the tracks of an ISO base media file, without moving its samples. */
import { blanked, bodyOf, type Box, boxesIn, childrenOf, type Patch, zeros } from "./boxes.ts";
import { textAt } from "./bytes.ts";

/** The boxes that stay, by their parent. */
const listed: Readonly<Record<string, RegExp>> = {
  moov: /^(mvhd|trak|mvex|iods)$/,
  trak: /^(tkhd|tref|tapt|edts|mdia)$/,
  mdia: /^(mdhd|hdlr|minf)$/,
  moof: /^(mfhd|traf)$/,
};
const datedHeader = /^(mvhd|tkhd|mdhd)$/;
/** Picture, transparency, sound and time code. The samples of other tracks can hold a route. */
const listedHandler = /^(vide|pict|auxv|soun|tmcd)$/;

/** Undefined if the samples of a track would have to be removed too. */
async function moviePatches(file: Blob, parent: Box): Promise<Patch[] | undefined> {
  const patches: Patch[] = [];
  for await (const box of childrenOf(file, parent)) {
    if (!listed[parent.type]?.test(box.type)) patches.push(...blanked(box));
    else if (datedHeader.test(box.type)) {
      const dateBytes = (await bodyOf(file, box)).getUint8(0) === 1 ? 8 : 4;
      patches.push(zeros(box.body + 4, box.body + 4 + 2 * dateBytes));
    } else if (box.type === "hdlr") {
      const { buffer } = await bodyOf(file, box);
      if (!listedHandler.test(textAt(new Uint8Array(buffer), 8, 4))) return undefined;
    } else if (box.type in listed) {
      const inner = await moviePatches(file, box);
      if (inner === undefined) return undefined;
      patches.push(...inner);
    }
  }
  return patches;
}

/**
 * The patches for a whole file, and where its last needed box ends. What follows is a trailer.
 * @param alsoListed a top-level box that the caller cleans.
 */
export async function filePatches(
  file: Blob,
  alsoListed?: string,
): Promise<{ readonly patches: Patch[]; readonly end: number } | undefined> {
  const isListed = ({ type }: Box): boolean =>
    type === alsoListed || /^(ftyp|mdat|moov|moof|sidx|mfra)$/.test(type);
  const boxes = await boxesIn(file, undefined, /^/);
  const needed = boxes.slice(0, boxes.findLastIndex(isListed) + 1);
  const patches: Patch[] = [];
  for (const box of needed) {
    if (!isListed(box)) patches.push(...blanked(box));
    if (!(box.type in listed)) continue;
    const inner = await moviePatches(file, box);
    if (inner === undefined) return undefined;
    patches.push(...inner);
  }
  return { patches, end: needed.at(-1)?.end ?? 0 };
}
