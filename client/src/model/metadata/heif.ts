/** Removes metadata from HEIC and AVIF files (ISO/IEC 23008-12). No picture data moves. */
import { blanked, bodyOf, type Box, boxesIn, find } from "./boxes.ts";
import { type Bytes, bytesOfText, joined, textAt, viewOf } from "./bytes.ts";
import type { Range } from "./directories.ts";
import { cleanExif } from "./exif.ts";
import { filePatches } from "./movie.ts";

const unlistedInMeta = /^(?!hdlr|dinf|pitm|iloc|iinf|iref|iprp|idat|grpl|ipro)/;
/** Properties with a description, a date or a maker's data. The others say how to show a picture. */
const describingProperty = /^(udes|altt|crtt|mdft|uuid)$/;
/** The other items are pictures, or are made of pictures. */
const metadataItem = /^(Exif|mime|uri )$/;
const emptyXmp = bytesOfText('<x:xmpmeta xmlns:x="adobe:ns:meta/"/>');

interface Item {
  readonly type: string;
  readonly extents: readonly Range[];
}

export async function cleanHeif(heif: Bytes): Promise<Bytes | undefined> {
  const file = new Blob([heif]);
  const outer = await filePatches(file, "meta");
  if (outer === undefined) return undefined;
  const meta = afterVersion(await find(file, undefined, "meta"));
  const properties = await find(file, await find(file, meta, "iprp"), "ipco");
  const dropped = [
    ...(await boxesIn(file, meta, unlistedInMeta)),
    ...(await boxesIn(file, properties, describingProperty)),
  ];
  const cleaned = heif.slice(0, outer.end);
  for (const { at, bytes } of [...outer.patches, ...dropped.flatMap(blanked)])
    cleaned.set(bytes, at);
  // Without an animation, only items need this data. An editor can leave old metadata between them.
  if ((await boxesIn(file, undefined, /^moov$/)).length === 0)
    for (const { body, end } of await boxesIn(file, undefined, /^mdat$/))
      cleaned.fill(0, body, end);

  for (const { type, extents } of await itemsOf(file, meta)) {
    const data = joined(extents.map((extent) => heif.subarray(...extent)));
    const kept = metadataItem.test(type) ? cleanItem(type, data) : data;
    let at = 0;
    for (const [start, end] of extents) cleaned.set(kept.subarray(at, (at += end - start)), start);
  }
  return cleaned;
}

/** The result has the same length. */
function cleanItem(type: string, data: Bytes): Bytes {
  const cleaned = new Uint8Array(data.length);
  if (type === "mime" && data.length >= emptyXmp.length) cleaned.fill(0x20).set(emptyXmp);
  if (type !== "Exif" || data.length < 4) return cleaned;
  // The item begins with the length of a prefix.
  const start = 4 + viewOf(data).getUint32(0);
  if (start > data.length) return cleaned;
  cleaned.set(data.subarray(0, Math.min(start, 10)));
  cleaned.set(cleanExif(data.subarray(start)), start);
  return cleaned;
}

const afterVersion = (box: Box, more = 0): Box => ({ ...box, body: box.body + 4 + more });

/** ISO/IEC 14496-12, 8.11.6. */
async function typesOf(file: Blob, meta: Box): Promise<Map<number, string>> {
  const list = await find(file, meta, "iinf");
  const countBytes = (await bodyOf(file, list)).getUint8(0) === 0 ? 2 : 4;
  const types = new Map<number, string>();
  for (const entry of await boxesIn(file, afterVersion(list, countBytes), /^infe$/)) {
    const view = await bodyOf(file, entry);
    const isLong = view.getUint8(0) > 2;
    const id = isLong ? view.getUint32(4) : view.getUint16(4);
    types.set(id, textAt(new Uint8Array(view.buffer), isLong ? 10 : 8, 4));
  }
  return types;
}

/** ISO/IEC 14496-12, 8.11.3. An item that lies within another item has no data of its own. */
async function itemsOf(file: Blob, meta: Box): Promise<Item[]> {
  const types = await typesOf(file, meta);
  const [inline] = await boxesIn(file, meta, /^idat$/);
  const view = await bodyOf(file, await find(file, meta, "iloc"));
  let at = 0;
  const read = (bytes: number): number => {
    let number = 0;
    for (let left = bytes; left > 0; left--) number = number * 256 + view.getUint8(at++);
    return number;
  };
  const [version, , first, second] = [read(1), read(3), read(1), read(1)];
  const [offsetBytes, lengthBytes, baseBytes] = [first >> 4, first & 15, second >> 4];
  const [indexBytes, idBytes] = [version > 0 ? second & 15 : 0, version < 2 ? 2 : 4];
  const items: Item[] = [];
  for (let count = read(idBytes); count > 0; count--) {
    const [id, method] = [read(idBytes), version > 0 ? read(2) & 15 : 0];
    const [, base, extentCount] = [read(2), read(baseBytes), read(2)];
    const source = (method === 1 ? inline : undefined) ?? { body: 0, end: file.size };
    const extents = Array.from({ length: extentCount }, (): Range => {
      const [, offset, length] = [read(indexBytes), read(offsetBytes), read(lengthBytes)];
      const start = source.body + base + offset;
      return [start, length === 0 ? source.end : start + length];
    });
    if (method < 2) items.push({ type: types.get(id) ?? "", extents });
  }
  return items;
}
