/** Updates the note of an earlier import when its file has changed and no member has edited it. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { endsInitialText } from "@skein/shared/note/initial-text.ts";
import { type Content, plainText } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { bindAssignees } from "../../model/tasks/bind-assignees.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { NoteFiles } from "../files/note-files.ts";
import { rosterOf } from "../messages/member-roster.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { contentDigest, importMarkOf, markImport } from "./import-mark.ts";

interface NotePlace {
  readonly core: SpaceCore;
  readonly notes: OpenNotes;
}

export interface EarlierVersion {
  /** The digest of the file that it was last imported from. Releases before 0.6.0 stored none. */
  readonly source: string | undefined;
  readonly isEdited: boolean;
  readonly text: string;
}

export async function readEarlier(
  { core, notes }: NotePlace,
  note: DocumentId,
): Promise<EarlierVersion> {
  const { doc, fragment, readOnly, close } = await notes.carry(note);
  try {
    const live = new LiveContent(doc.getXmlFragment(fragment));
    const [{ content }, mark] = [live, importMarkOf(doc)];
    live.close();
    const isAsImported = mark
      ? mark.content === contentDigest(content)
      : await isInitial(core, note);
    const isEdited = !isAsImported || readOnly.get();
    return { source: mark?.source, isEdited, text: plainText(content) };
  } finally {
    await close();
  }
}

async function isInitial({ device, tag }: SpaceCore, note: DocumentId): Promise<boolean> {
  const { snapshot, updates } = await device.models.document(tag, note);
  const last = updates.at(-1);
  return snapshot === undefined && last !== undefined && endsInitialText(last.payload);
}

/** Whether the file has at least half of the note's words. */
export function resembles(note: string, file: string): boolean {
  const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
  const [old, now] = [wordsOf(note), new Set(wordsOf(file))];
  return old.filter((word) => now.has(word)).length * 2 >= old.length;
}

export interface NewVersion {
  readonly source: string;
  readonly content: Content;
  /** They must already be queued for upload. */
  readonly files: readonly AttachedFile[];
}

export async function updateNote(
  { core, notes }: NotePlace,
  note: DocumentId,
  { source, content, files }: NewVersion,
): Promise<void> {
  for (const file of files) await new NoteFiles(core, note).attach([file]);
  const { doc, fragment, close } = await notes.carry(note);
  try {
    const live = new LiveContent(doc.getXmlFragment(fragment));
    live.put(bindAssignees(content, rosterOf(core)), "import", {
      wholeWords: true,
    });
    markImport(doc, source, live.content);
    live.close();
  } finally {
    await close();
  }
}
