/**
 * A notice is a signed value in which a device offers a snapshot and gives its verdicts on other
 * devices' snapshots (docs/protocol.md section 12.2). The newest version wins.
 *
 *     format ‖ published? u8 [digest 32 ‖ root ref ‖ entries] ‖ list(digest 32 ‖ agrees u8) ‖ wants u8
 */
import { Malformed } from "../../bytes/malformed.ts";
import { decode, type Reader } from "../../bytes/reader.ts";
import { Writer } from "../../bytes/writer.ts";
import { type ObjectRef, readObjectRef, writeObjectRef } from "../../crypto/encrypted-object.ts";
import { hashBytes } from "../../log/entry.ts";

const format = 1;
/** Enough verdicts for the snapshots that a device may still load. */
export const verdictsMax = 16;

export interface Published {
  /** The canonical digest (manifest.ts). */
  readonly digest: Uint8Array;
  /** The manifest, which lists the snapshot's parts. */
  readonly root: ObjectRef;
  /** How many entries it covers, of all logs together. */
  readonly entries: number;
}

export interface Verdict {
  readonly digest: Uint8Array;
  /** Whether replaying the entries here gave the same digest. A correct snapshot always does. */
  readonly agrees: boolean;
}

export interface SnapshotNotice {
  readonly published: Published | undefined;
  /** Newest last. */
  readonly verdicts: readonly Verdict[];
  /** Asks for a new snapshot, because the device lacks pruned entries and no offer suits it. */
  readonly wants: boolean;
}

export const noNotice: SnapshotNotice = { published: undefined, verdicts: [], wants: false };

export function encodeNotice({
  published,
  verdicts,
  wants,
}: SnapshotNotice): Uint8Array<ArrayBuffer> {
  if (verdicts.length > verdictsMax)
    throw new RangeError(`${verdicts.length} verdicts are too many`);
  const writer = new Writer().u8(format).u8(published === undefined ? 0 : 1);
  if (published !== undefined) {
    writer.fixed(published.digest, hashBytes);
    writeObjectRef(writer, published.root);
    writer.varint(published.entries);
  }
  return writer
    .list(verdicts, (to, { digest, agrees }) => to.fixed(digest, hashBytes).u8(agrees ? 1 : 0))
    .u8(wants ? 1 : 0)
    .finish();
}

/** Padding may follow the notice. The returned arrays are copies. */
export const decodeNotice = (bytes: Uint8Array): SnapshotNotice | Malformed =>
  decode(bytes, (reader) => {
    const read = reader.u8();
    if (read !== format) throw new Malformed(`notice format ${read} is unknown`, "version");
    const published = reader.flag() ? readPublished(reader) : undefined;
    const verdicts = reader.list(verdictsMax, (from) => ({
      digest: from.raw(hashBytes).slice(),
      agrees: from.flag(),
    }));
    const wants = reader.flag();
    if (reader.rest().some((byte) => byte !== 0)) throw new Malformed("the padding is not zero");
    return { published, verdicts, wants };
  });

const readPublished = (reader: Reader): Published => ({
  digest: reader.raw(hashBytes).slice(),
  root: readObjectRef(reader),
  entries: reader.varint(),
});
