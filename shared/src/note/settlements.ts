/**
 * Records that a device has settled two edits that crossed (docs/protocol/notes.md#crossed-edits).
 * If several devices settle one crossing at once, one record stands and the others are repeats.
 */
import type * as Y from "yjs";

export interface Settlement {
  /** Names the crossing. It has no spaces. */
  readonly crossing: string;
  /** The Yjs client id of the device that settled it. */
  readonly client: number;
  /** The names of the comments that hold the value that lost. */
  readonly comments: readonly string[];
  /** The number of characters that it deleted. */
  readonly removed: number;
}

export const settlementPrefix = "crossing ";
const form = 1;

export const recordsOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("comments");
const keyOf = ({ crossing, client }: Settlement): string =>
  `${settlementPrefix}${crossing} ${client}`;

export function recordSettlement(doc: Y.Doc, settlement: Settlement): void {
  const { comments, removed } = settlement;
  recordsOf(doc).set(keyOf(settlement), { form, comments, removed });
}

export function forgetSettlement(doc: Y.Doc, settlement: Settlement): void {
  recordsOf(doc).delete(keyOf(settlement));
}

export const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0;

export function settlementsIn(doc: Y.Doc): readonly Settlement[] {
  return [...recordsOf(doc)].flatMap(([key, value]) => {
    if (!key.startsWith(settlementPrefix) || typeof value !== "object" || value === null) return [];
    const [, crossing = "", writer] = key.split(" ");
    const { comments, removed, ...rest } = value as Readonly<Record<string, unknown>>;
    const client = Number(writer);
    if (rest["form"] !== form || !Array.isArray(comments)) return [];
    if (!isCount(client) || !isCount(removed)) return [];
    const names = comments.filter((each) => typeof each === "string");
    return [{ crossing, client, comments: names, removed }];
  });
}

/**
 * The settlements that do not stand, each with the comments that no standing one names. The one that
 * removed most stands, because its comment quotes most.
 */
export function repeatedSettlements(doc: Y.Doc): readonly Settlement[] {
  const ranked = settlementsIn(doc).toSorted(
    (a, b) => b.removed - a.removed || a.client - b.client,
  );
  const groups = [...Map.groupBy(ranked, ({ crossing }) => crossing).values()];
  const standing = new Set(groups.flatMap(([first]) => first?.comments ?? []));
  return groups
    .flatMap((group) => group.slice(1))
    .map((each) => ({ ...each, comments: each.comments.filter((name) => !standing.has(name)) }));
}
