/** Removes metadata from JPEG XL and JPEG 2000 files (ISO/IEC 18181-2 and 15444-1, annex I). */
import { boxesIn } from "./boxes.ts";
import { type Bytes, joined } from "./bytes.ts";

const listedBox = /^(ftyp|JXL |jxl[cpli]|jhgm|jP {2}|jp2[hc]|rreq|jpch|jplh)$/;

export async function cleanJpegBoxes(bytes: Bytes): Promise<Bytes> {
  const boxes = await boxesIn(new Blob([bytes]), undefined, listedBox);
  return joined(boxes.map(({ start, end }) => bytes.subarray(start, end)));
}
