/**
 * The `imported` property (docs/protocol/events.md). It says which revision of an event a file gave
 * last, and has a digest of each of its values, so that a member's change can be told from them.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";

export interface Revision {
  readonly sequence: number;
  /** When its file was written, or 0. */
  readonly stampMs: number;
}

export interface ImportRecord extends Revision {
  /** Of the imported note. A duplicate of that note has another. */
  readonly lineage: string;
  /** Identifies the whole calendar that listed it, if one did. */
  readonly calendar: string | undefined;
  readonly descriptionLines: number;
  readonly digests: ReadonlySet<string>;
}

export const digestOf = (name: string, value: string): string =>
  toHex(sha256(new TextEncoder().encode(`${name}: ${value}`)).subarray(0, 4));

const recordPattern =
  /^1 ([\da-f]{12}) ([\da-f]{8}|-) (\d{1,15}) (\d{1,15}) (\d{1,5}) ([\da-f]+)$/u;

function parseRecord(text: string): ImportRecord | undefined {
  const [, lineage, calendar, sequence, stamp, lines, digests = ""] =
    recordPattern.exec(text) ?? [];
  if (lineage === undefined) return undefined;
  return {
    lineage,
    calendar: calendar === "-" ? undefined : calendar,
    sequence: Number(sequence),
    stampMs: Number(stamp) * 1_000,
    descriptionLines: Number(lines),
    digests: new Set(digests.match(/.{8}/gu)),
  };
}

export function recordText(record: ImportRecord): string {
  const { lineage, calendar = "-", sequence, stampMs, descriptionLines, digests } = record;
  const sorted = [...digests].sort().join("");
  return [1, lineage, calendar, sequence, stampMs / 1_000, descriptionLines, sorted].join(" ");
}

export const compareRevisions = (a: Revision, b: Revision): number =>
  a.sequence - b.sequence || a.stampMs - b.stampMs;

/** Whether one of the imports gave a property this value. */
export function isImportedValue(
  records: readonly ImportRecord[],
  name: string,
  value: string,
): boolean {
  const digest = digestOf(name, value);
  return records.some(({ digests }) => digests.has(digest));
}

/** Newest first. There are several after devices imported while they were apart. */
export const recordsOf = (texts: readonly string[] = []): ImportRecord[] =>
  texts.flatMap((text) => parseRecord(text) ?? []).sort((a, b) => compareRevisions(b, a));

/** The properties with a value that only an older import gave, each with its other values. */
export function withoutOlderImports(
  values: ReadonlyMap<string, readonly string[]>,
): Map<string, string[]> {
  const [newest, ...older] = recordsOf(values.get("imported"));
  if (newest === undefined || older.length === 0) return new Map();
  const changed = [...values].flatMap(([name, all]): [string, string[]][] => {
    const rest = all.filter(
      (value) => isImportedValue([newest], name, value) || !isImportedValue(older, name, value),
    );
    // Without a time, the note would be no event.
    return rest.length === all.length || (name === "when" && rest.length === 0)
      ? []
      : [[name, rest]];
  });
  return new Map(changed);
}
