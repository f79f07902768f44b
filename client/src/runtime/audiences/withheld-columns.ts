/**
 * Remembers which columns a move withheld, so that late changes to them are withheld too. The moved
 * list cannot tell, because it has no trace of them, and the original may be erased.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { ColumnId } from "../../model/lists/list.ts";
import { type NoteRef, siblingsOf } from "./note-ref.ts";
import { readRecords, recordWithheld, type Withheld } from "./records.ts";

/** The record outlasts the erasure of its list, so it has no names. */
export const columnDigest = (suite: Suite, column: ColumnId): string =>
  toHex(suite.hash("skein/withheld-column", new TextEncoder().encode(column)).subarray(0, 4));

export const nothingWithheld: Withheld = { cells: [], columns: [] };

export const united = (all: readonly Withheld[]): Withheld => ({
  cells: [...new Set(all.flatMap(({ cells }) => cells))],
  columns: [...new Set(all.flatMap(({ columns }) => columns))],
});

export const withholdsAny = ({ cells, columns }: Withheld): boolean =>
  cells.length + columns.length > 0;

/** The same for a row of that list. */
export const forRow = ({ columns }: Withheld): Withheld => ({ cells: columns, columns: [] });

export const withheldFrom = async ({ space, note }: NoteRef): Promise<Withheld> =>
  (await readRecords(space.core)).withheld.get(note) ?? nothingWithheld;

/**
 * What the moves from an original to `to` have withheld.
 * @param from the original, a late row of it, or a private note with its late changes.
 * @param isLateRow `to` is the list that `from` joins.
 */
export async function withheldOnTheWay(
  held: OpenSpaces,
  from: NoteRef,
  to: DocumentId,
  isLateRow: boolean,
): Promise<Withheld> {
  const own = await readRecords(from.space.core);
  const others = siblingsOf(held, from.space).map(({ core }) => readRecords(core));
  const records = [own, ...(await Promise.all(others))];
  const moves = records.flatMap((each) => each.moves);
  const start = isLateRow ? from.space.catalog.tree.get().get(from.note)?.parent : from.note;
  const path = new Set([to]);
  for (const note of path) {
    if (note === start || note === own.lateEdits.get(from.note)) break;
    for (const move of moves) if (move.note === note) path.add(move.original);
  }
  path.delete(to);
  const found = united(
    [...path].flatMap((note) => records.flatMap(({ withheld }) => withheld.get(note) ?? [])),
  );
  return united([
    isLateRow ? forRow(found) : found,
    own.withheld.get(from.note) ?? nothingWithheld,
  ]);
}

/** Also replaces the record of an earlier move, if the original was restored since. */
export async function rememberWithheld(
  { space: { core } }: Pick<NoteRef, "space">,
  notes: readonly { readonly original: DocumentId; readonly withheld: Withheld }[],
): Promise<void> {
  const known = (await readRecords(core)).withheld;
  await Promise.all(
    notes
      .filter(({ original, withheld }) => withholdsAny(withheld) || known.has(original))
      .map(({ original, withheld }) => recordWithheld(core, original, withheld)),
  );
}
