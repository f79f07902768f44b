/** Reads a note's to-do items, event and properties from the database. Importing this file loads Yjs. */
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { eventIn } from "../../model/events/event-content.ts";
import { repeatedLines } from "../../model/events/repeated-lines.ts";
import { factsIn } from "../../model/lists/note-facts.ts";
import { concurrentCopies } from "../../model/tasks/concurrent-copies.ts";
import { finishedTasksIn, openTasksIn } from "../../model/tasks/task-elements.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { IndexedNote } from "./stored-tasks.ts";

const decoder = new TextDecoder();
/** A cheap test: a Yjs update that creates an element contains its name and attributes as text. */
const isRelevant = (update: Uint8Array): boolean =>
  /taskItem|codeBlock|noteLink/u.test(decoder.decode(update));

/**
 * Undefined while part of the note has not arrived.
 * @param onCopies called if concurrent ticks or imports have left something twice.
 */
export async function readTasks(
  { device, tag }: SpaceCore,
  note: DocumentId,
  onCopies?: () => void,
): Promise<IndexedNote | undefined> {
  const { snapshot, updates, upTo, pending } = await device.models.document(tag, note);
  if (pending) return undefined;
  if (snapshot === undefined && !updates.some(({ payload }) => isRelevant(payload)))
    return [upTo, []];
  const session = new NoteSession({
    clock: device.env.clock,
    // Damage is reported when the note is opened.
    emit: () => {},
    snapshot: snapshot?.bytes,
    tail: new NoteAuthors(device.suite, note).authored(updates),
  });
  const tasks = openTasksIn(noteContent(session.doc));
  const finished = finishedTasksIn(noteContent(session.doc));
  const event = eventIn(noteContent(session.doc));
  const lines = event?.imported ? repeatedLines(noteContent(session.doc)) : [];
  if (lines.length + concurrentCopies(noteContent(session.doc)).length > 0) onCopies?.();
  const facts = factsIn(noteContent(session.doc));
  session.close();
  return [upTo, tasks, finished, event, facts];
}
