/**
 * Writes the initial content of a newly created note to the log, without opening the note. Loads
 * Yjs.
 */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { type NoteOperation, NoteSession } from "@skein/shared/note/note-session.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { anchorImportedComments, type ImportedComment } from "./saved-comments.ts";
import { markImport } from "./import-mark.ts";
import { noteEntries } from "../../engine/core/note-entries.ts";
import type { NotePeer, NotePeers } from "../../engine/core/note-peers.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { NoteFiles } from "../files/note-files.ts";
import { rosterOf } from "../messages/member-roster.ts";
import { bindAssignees } from "../../model/tasks/bind-assignees.ts";

export interface FirstText {
  readonly content: Content;
  /** The embedded files. They must already be queued for upload with `SpaceFiles.say`. */
  readonly files: readonly AttachedFile[];
  /** Comments that are already written and need anchors in the text. */
  readonly said?: readonly ImportedComment[];
  /** The digest of its file, if a later import may update the note. */
  readonly source?: string | undefined;
}

/** Resolves once everything is committed. */
export async function writeFirstText(
  core: SpaceCore,
  peers: NotePeers,
  note: DocumentId,
  { content, files, said = [], source }: FirstText,
): Promise<void> {
  const operations: NoteOperation<NotePeer>[] = [];
  let damage: string | undefined;
  const session: NoteSession<NotePeer> = new NoteSession<NotePeer>({
    clock: core.device.env.clock,
    nextPeer: () => peers.next(note),
    emit: (effect) => {
      if (effect.kind === "persist") {
        operations.push(...effect.operations);
        session.persisted();
      } else if (effect.kind === "omitted") damage = effect.reasons.join("; ");
      else if (effect.kind === "ended") damage = effect.reason;
    },
  });
  const live = new LiveContent(noteContent(session.doc));
  live.put(bindAssignees(content, rosterOf(core)), undefined);
  if (source !== undefined) markImport(session.doc, source, live.content);
  live.close();
  anchorImportedComments(session.doc, said);
  markInitialText(session.doc);
  session.flush();
  session.close();
  // Untranslated: an error for developers.
  if (damage !== undefined) throw new Error(`The text cannot be stored in a note: ${damage}`);
  // Let the entries share a commit, because an import writes many notes at once.
  const [, ...written] = await Promise.all([
    new NoteFiles(core, note).attach(files, true),
    ...noteEntries(operations).map((build) => core.append(note, build, { shares: true })),
  ]);
  const seq = written.at(-1)?.head.to;
  const resumable = session.resumable();
  if (resumable !== undefined && seq !== undefined)
    peers.giveBack(note, resumable.peer, resumable.clock, seq);
}
