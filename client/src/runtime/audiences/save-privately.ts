/** Saves text that must not enter a shared note as one of the user's private notes. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import { onlyMe } from "../conversations/only-me.ts";
import { copyFiles } from "./copy-files.ts";
import { copyOrigin, withPair } from "./note-pair.ts";
import type { NoteRef } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

interface PrivateCopy {
  /** The note that has the text's files. */
  readonly from: NoteRef;
  /** Must be the same on a retry, which then finds the note. */
  readonly id: DocumentId;
  readonly title: string;
  /** Default: the content of `from`. */
  readonly content?: Content;
}

/** Undefined if the user has deleted that private note. */
export async function savePrivately(
  held: OpenSpaces,
  { from, id, title, content }: PrivateCopy,
): Promise<NoteRef | undefined> {
  const space = held.space(await onlyMe(held, from.space.within ?? from.space.tag));
  if (!space) return undefined;
  const to = { space, note: id };
  await space.core.ready;
  await space.catalog.catchUp();
  if (space.catalog.deleted.get().has(id)) return undefined;
  if (space.catalog.tree.get().get(id)) return to;
  await withPair(from, to, async ({ text }, kept) => {
    const saved = content ?? text.content;
    await copyFiles(from, to, saved);
    kept.text.put(saved, copyOrigin);
    await kept.commit();
    await space.catalog.createNotes([{ id, title }]);
  });
  return to;
}
