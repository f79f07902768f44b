/**
 * Records moved text: characters that a writer deletes, and later inserts again in one step, as
 * cutting and pasting does. Edits that others make to it meanwhile can then follow it.
 */
import { lineRepairOrigin } from "@skein/shared/note/lines.ts";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import * as Y from "yjs";
import { adjoining } from "./authorship.ts";
import { type CharId, type CopiedRange, entriesOf, isText, piecesIn } from "./cuts.ts";

/** Editors repair the text around the copies in `copies`, which is right only for a line split. */
const keyPrefix = "moved ";
/** People delete a few other things between cutting and pasting. */
const stepsMax = 8;
/** Shorter text is often written by chance, so it counts only if nothing is inserted with it. */
const distinctiveLength = 12;
const searchesMax = 10_000;

interface Passage {
  readonly text: string;
  readonly parts: readonly (CharId & { readonly length: number })[];
}

export function recordMoves(doc: Y.Doc, pieces: readonly CopiedRange[]): void {
  for (const [key, value] of entriesOf(pieces)) doc.getMap("meta").set(keyPrefix + key, value);
}

/** A writer can only record its own copies. */
const piecesUnder = (
  records: Y.Map<unknown>,
  prefix: string,
  keys: Iterable<string | null>,
): readonly CopiedRange[] =>
  [...keys].flatMap((key) => {
    const pieces = key?.startsWith(prefix)
      ? piecesIn(key.slice(prefix.length), records.get(key))
      : [];
    return pieces.filter(({ copy }) => copy.client === records._map.get(key ?? "")?.id.client);
  });

/** All recorded copies, including those of line splits. */
export function copiesIn(doc: Y.Doc): readonly CopiedRange[] {
  const [splits, meta] = [noteCopies(doc), doc.getMap("meta")];
  return [...piecesUnder(splits, "", splits.keys()), ...piecesUnder(meta, keyPrefix, meta.keys())];
}

/** The moves that a transaction records. */
export function movesBy({ doc, changed }: Y.Transaction): readonly CopiedRange[] {
  const meta = doc.getMap("meta");
  return piecesUnder(meta, keyPrefix, changed.get(meta as never) ?? []);
}

/** Records the moves that local edits make from now on. */
export function trackMoves(doc: Y.Doc): void {
  let cuts: Set<Passage>[] = [];
  doc.on("afterTransaction", (transaction) => {
    const { local, changed } = transaction;
    const origin: unknown = transaction.origin;
    // After an undo the text is back, so pasting it makes a second one.
    if (origin instanceof Y.UndoManager) cuts = [];
    else if (local && origin !== lineRepairOrigin && !changed.has(noteCopies(doc) as never)) {
      const inserted = insertedBy(transaction);
      const cut = cutsBy(transaction, inserted);
      if (cut.size > 0) cuts = [cut, ...cuts].slice(0, stepsMax);
      const pieces = cuts.length > 0 ? pasted(passagesOf(inserted), cuts) : [];
      if (pieces.length > 0) doc.transact(() => recordMoves(doc, pieces));
    }
  });
}

function insertedBy({ doc, beforeState, afterState }: Y.Transaction): ReadonlySet<Y.Item> {
  const [from = 0, to = 0] = [beforeState.get(doc.clientID), afterState.get(doc.clientID)];
  const structs = doc.store.clients.get(doc.clientID) ?? [];
  const written =
    from < to
      ? structs.slice(Y.findIndexSS(structs, from), Y.findIndexSS(structs, to - 1) + 1)
      : [];
  return new Set(
    written.filter(
      (each): each is Y.Item => each instanceof Y.Item && !each.deleted && isText(each),
    ),
  );
}

/** The text that was deleted without anything being written in its place. */
function cutsBy(transaction: Y.Transaction, inserted: ReadonlySet<Y.Item>): Set<Passage> {
  const deleted = new Set<Y.Item>();
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (item) => {
    if (item instanceof Y.Item && isText(item)) deleted.add(item);
  });
  if (deleted.size === 0) return new Set();
  const ranges = adjoining(new Set([...deleted, ...inserted])).filter((items) =>
    items.every((item) => deleted.has(item)),
  );
  return new Set(passagesOf(new Set(ranges.flat())));
}

const passagesOf = (items: ReadonlySet<Y.Item>): readonly Passage[] =>
  adjoining(items)
    .map((range) => ({
      text: range.map(({ content }) => (content as Y.ContentString).str).join(""),
      parts: range.map(({ id: { client, clock }, length }) => ({ client, clock, length })),
    }))
    .filter(({ text }) => text.trim().length > 1);

/** Removes from `cuts` the passages that it finds. */
function pasted(
  inserted: readonly Passage[],
  cuts: readonly Set<Passage>[],
): readonly CopiedRange[] {
  const byText = Map.groupBy(inserted, ({ text }) => text.trim());
  // Each insertion's text, with the ranges that are already a copy blanked out.
  const rest = new Map(inserted.map((each) => [each, each.text]));
  let searches = 0;
  return cuts.flatMap((step) =>
    [...step].flatMap((cut) => {
      const sought = cut.text.trim();
      const has = (each: Passage): boolean => rest.get(each)?.includes(sought) === true;
      const maySearch =
        sought.length >= distinctiveLength && (searches += inserted.length) <= searchesMax;
      const found = byText.get(sought)?.find(has) ?? (maySearch ? inserted.find(has) : undefined);
      const text = found && rest.get(found);
      if (found === undefined || text === undefined) return [];
      const match = text.includes(cut.text) ? cut.text : sought;
      step.delete(cut);
      rest.set(
        found,
        text.replace(match, () => "\0".repeat(match.length)),
      );
      const charsFrom = (passage: Passage, at: number): readonly CharId[] =>
        charsOf(passage).slice(at, at + match.length);
      return rangesOf(
        charsFrom(cut, cut.text.indexOf(match)),
        charsFrom(found, text.indexOf(match)),
      );
    }),
  );
}

const charsOf = ({ parts }: Passage): readonly CharId[] =>
  parts.flatMap(({ client, clock, length }) =>
    Array.from({ length }, (_, at) => ({ client, clock: clock + at })),
  );

/** Pairs each character with the copy at the same index, and joins consecutive pairs. */
export function rangesOf(
  sources: readonly (CharId | undefined)[],
  copies: readonly CharId[],
): readonly CopiedRange[] {
  const pieces: CopiedRange[] = [];
  for (const [at, source] of sources.entries()) {
    const [copy, last] = [copies[at], pieces.at(-1)];
    if (source === undefined || copy === undefined) continue;
    const isNext =
      last?.client === source.client &&
      last.clock + last.length === source.clock &&
      last.copy.clock + last.length === copy.clock;
    if (isNext) pieces[pieces.length - 1] = { ...last, length: last.length + 1 };
    else pieces.push({ client: source.client, clock: source.clock, length: 1, copy });
  }
  return pieces;
}
