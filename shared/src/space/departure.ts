/** The value of the personal setting `departure/<space tag>` (docs/protocol/lifecycle.md). */
import { Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { bytesOfId, idBytes, replicaId, spaceTag, type SpaceTag } from "../id/id.ts";

const format = 1;
/** These fit a setting. The changes of an omitted log count as unseen, so they are kept. */
const rowsMax = 400;

export interface Departure {
  /** An owner deleted the space. Otherwise the user chose to leave. */
  readonly isDeleted: boolean;
  /** How far the device had applied the user's logs, in each left space without other members. */
  readonly seen: ReadonlyMap<SpaceTag, VersionVector>;
}

export function encodeDeparture({ isDeleted, seen }: Departure): Uint8Array {
  const rows = [...seen].flatMap(([tag, vector]) =>
    Array.from(vector, ([log, seq]) => ({ tag, log, seq })),
  );
  return new Writer()
    .u8(format)
    .u8(Number(isDeleted))
    .list(rows.slice(0, rowsMax), (to, { tag, log, seq }) =>
      to.raw(bytesOfId(tag)).raw(bytesOfId(log)).varint(seq),
    )
    .finish();
}

export const decodeDeparture = (bytes: Uint8Array): Departure | Malformed =>
  decode(bytes, (reader) => {
    if (reader.u8() !== format)
      throw new Malformed("the departure was written by a newer version", "version");
    const isDeleted = reader.u8() !== 0;
    const rows = reader.list(rowsMax, (row) => ({
      tag: spaceTag(row.raw(idBytes.space)),
      log: replicaId(row.raw(idBytes.replica)),
      seq: row.varint(),
    }));
    const seen = new Map<SpaceTag, VersionVector>();
    for (const [tag, logs] of Map.groupBy(rows, (row) => row.tag))
      seen.set(tag, new Map(logs.map(({ log, seq }) => [log, seq])));
    return { isDeleted, seen };
  });
