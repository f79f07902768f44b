/** Removes the position from MPEG-4 audio. Its other tags, such as the title, are content. */
import { blanked, type Box, childrenOf, type Patch, patched } from "./boxes.ts";

/** The boxes that can hold tags, with the number of bytes before their first child. */
const containers = new Map([
  ["moov", 0],
  ["trak", 0],
  ["udta", 0],
  ["meta", 4],
  ["ilst", 0],
]);
/** QuickTime's and 3GPP's position, and XMP. */
const located = /^(©xyz|loci|XMP_|uuid)$/;

async function locationPatches(file: Blob, parent?: Pick<Box, "body" | "end">): Promise<Patch[]> {
  const patches: Patch[] = [];
  for await (const box of childrenOf(file, parent)) {
    const skipped = containers.get(box.type);
    if (located.test(box.type)) patches.push(...blanked(box));
    else if (skipped !== undefined)
      patches.push(...(await locationPatches(file, { body: box.body + skipped, end: box.end })));
  }
  return patches;
}

export async function cleanAudio(file: Blob): Promise<Blob> {
  const patches = await locationPatches(file);
  return patches.length === 0 ? file : patched(file, patches);
}
