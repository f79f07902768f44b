/** Opens a new note with the caret in its title. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { showNotice } from "../../ui/notices.tsx";
import type { AppNavigation } from "./app-context.ts";

/** The note that was just created in this tab. Its title is focused once. */
let fresh: DocumentId | undefined;

export function takeFresh(note: DocumentId): boolean {
  if (fresh !== note) return false;
  fresh = undefined;
  return true;
}

/** Creates and opens a note in a conversation or, with "me", among the user's private notes. */
export function newNoteFor({ app, go }: AppNavigation, tag: SpaceTag, audience?: "me"): void {
  const create = async (): Promise<void> => {
    const audiences = app.space(tag)?.audiences.get();
    // Setting up private notes takes a while, and typing must not reach an open shared note.
    if (audience === "me" && !audiences?.some(({ kind }) => kind === "me"))
      go({ kind: "space", space: tag, list: undefined });
    const space = audience === "me" ? await app.conversations.onlyMe(tag) : tag;
    const note = await app.space(space)?.catalog.createNote("");
    if (space && note) openFresh(go, space, note);
  };
  create().catch(() => showNotice(t("The note could not be created. Please try again.")));
}

export function openFresh(go: AppNavigation["go"], space: SpaceTag, note: DocumentId): void {
  fresh = note;
  go({ kind: "note", space, note });
}
