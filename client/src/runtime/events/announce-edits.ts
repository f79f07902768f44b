/** Tells those who are going about changes that did not come from an event's form. Loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Content, plainText } from "../../model/content/content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { readEvent } from "../../model/events/event-properties.ts";
import { dayOf } from "../../model/events/event-time.ts";
import { successorOf } from "../../model/events/moved-keys.ts";
import { firstKey } from "../../model/events/occurrences.ts";
import type { OpenSpace } from "../app-core/open-space.ts";
import { readTasks } from "../tasks/read-tasks.ts";
import { announceChange } from "./announce.ts";

const cancelled = (event: CalendarEvent): CalendarEvent => ({ ...event, isCancelled: true });

const announce = (
  space: OpenSpace,
  note: DocumentId,
  before: CalendarEvent,
  after: CalendarEvent,
): Promise<boolean> =>
  announceChange(space, note, { kind: "cancel", scope: "all", key: firstKey(before) }, [
    before,
    after,
  ]);

/** Call once the notes have entered or left the trash. Returns false if a reply was refused. */
export async function announceTrash(
  space: OpenSpace,
  notes: readonly DocumentId[],
  isTrashed: boolean,
): Promise<boolean> {
  let isTold = true;
  for (const note of notes) {
    const event = (await readTasks(space.core, note))?.[3];
    if (event?.invitations === undefined) continue;
    const [before, after] = isTrashed ? [event, cancelled(event)] : [cancelled(event), event];
    isTold = (await announce(space, note, before, after)) && isTold;
  }
  return isTold;
}

const eventOf = (content: Content): CalendarEvent | undefined =>
  content.filter(isProperties).flatMap((block) => readEvent(plainText([block])) ?? [])[0];

/** Call after a program has changed a note's text, which may hold an event's properties. */
export async function announceEdit(
  space: OpenSpace,
  note: DocumentId,
  contents: readonly [before: Content, after: Content],
): Promise<void> {
  const before = eventOf(contents[0]);
  if (before?.invitations === undefined) return;
  const after = eventOf(contents[1]) ?? cancelled(before);
  // Unlike the form, a program does not move the cards along with a series.
  const invitations = before.invitations.map((card) => ({
    ...card,
    keys: card.keys.map((key) => successorOf(after, key, before, dayOf(after.when.start))),
  }));
  await announce(space, note, before, { ...after, invitations });
}
