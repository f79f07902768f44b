/** Finds each note's file for `skein sync`, even after a move: by inode, path or similar text. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { likeness } from "../../model/content/places.ts";
import { nameOf } from "../../model/import/vault-map.ts";
import { wordSet } from "./align.ts";
import { isNotePath } from "./paths.ts";
import type { Listing, NoteRecord } from "./records.ts";

const likenessMin = 0.5;
const comparisonsMax = 250_000;

/** @param texts the content, by path, of the files that match no record by inode or path. */
export function locateFiles(
  records: readonly NoteRecord[],
  { files }: Listing,
  texts: ReadonlyMap<string, string> = new Map(),
): Map<DocumentId, string> {
  const located = new Map<DocumentId, string>();
  const free = new Set([...files.keys()].filter(isNotePath));
  const match = (
    among: readonly NoteRecord[],
    candidates: (record: NoteRecord) => readonly string[] | undefined,
  ): void => {
    for (const record of among) {
      if (located.has(record.id)) continue;
      const path = candidates(record)?.find((each) => free.delete(each));
      if (path !== undefined) located.set(record.id, path);
    }
  };
  const live = records.filter(({ gone }) => !gone);
  const byIdentity = Map.groupBy(free, (path) => files.get(path)?.identity);
  // Hard links share an identity, and so do all files on some network drives.
  const sameFile = ({ identity }: NoteRecord): string[] | undefined =>
    byIdentity.get(identity)?.length === 1 ? byIdentity.get(identity) : undefined;
  match(live, sameFile);
  match(live, ({ path }) => [path]);
  match(records, sameFile);
  match(records, ({ path, base }) => (base && texts.get(path) === base.text ? [path] : []));

  const readable = [...free].filter((path) => texts.get(path)?.trim());
  const byText = Map.groupBy(readable, (path) => texts.get(path));
  const byName = Map.groupBy(readable, nameOf);
  const resembling = (
    among: readonly NoteRecord[],
    candidates: (record: NoteRecord) => readonly string[],
  ): void => {
    const missing = among.filter(({ id }) => !located.has(id));
    if (missing.reduce((sum, record) => sum + candidates(record).length, 0) > comparisonsMax)
      return;
    const words = new Map(
      Array.from(new Set(missing.flatMap(candidates)), (path) => [
        path,
        wordSet(texts.get(path) ?? ""),
      ]),
    );
    const pairs = missing.flatMap((record) => {
      const own = wordSet(candidates(record).length > 0 ? (record.base?.text ?? "") : "");
      return candidates(record).map((path) => ({
        record,
        path,
        score: likeness(own, words.get(path)),
      }));
    });
    for (const { record, path, score } of pairs.sort((a, b) => b.score - a.score))
      if (score >= likenessMin) match([record], () => [path]);
  };
  resembling(live, ({ path }) => byName.get(nameOf(path)) ?? []);
  match(live, ({ base }) => byText.get(base?.text));
  // Notes from one template are alike, so a trashed one returns only under its own name.
  resembling(records, ({ path }) => byName.get(nameOf(path)) ?? []);
  resembling(live, () => readable);
  return located;
}
