/**
 * The first text of a note that was just made on this device, put into the log without anybody having the note
 * open. Loads Yjs.
 */
import { encodeFile, type AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { type NoteOperation, NoteSession } from "@skein/shared/note/note-session.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { placeSaid, type SaidComment } from "./saved-comments.ts";
import { noteEntries } from "../notes/note-entries.ts";
import type { NotePeer, NotePeers } from "../notes/note-peers.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { rosterOf } from "../messages/member-roster.ts";
import { bindAssignees } from "../../model/tasks/bind-assignees.ts";

export interface FirstText {
  readonly content: Content;
  /** Those that stand in it; `SpaceFiles.say` was told of them. */
  readonly files: readonly AttachedFile[];
  /** Comments on it that are there already. */
  readonly said?: readonly SaidComment[];
}

/** Resolves once all of it is committed. */
export async function writeFirstText(
  core: SpaceCore,
  peers: NotePeers,
  note: DocumentId,
  { content, files, said = [] }: FirstText,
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
  live.close();
  placeSaid(session.doc, said);
  markInitialText(session.doc);
  session.flush();
  session.close();
  if (damage !== undefined) throw new Error(`a text that fits no note: ${damage}`);
  // There is no message that they belong to.
  const attached = files.map((file) => encodeFile({ ...file, back: 1, standsIn: false }));
  const builds = noteEntries(operations, attached);
  // Many notes may come at once.
  const written = builds.map((build) => core.append(note, build, { shares: true }));
  const seq = (await Promise.all(written)).at(-1)?.head.to;
  const resumable = session.resumable();
  if (resumable !== undefined && seq !== undefined)
    peers.giveBack(note, resumable.peer, resumable.clock, seq);
}
