/** Creates and changes events in their notes. Importing this file loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Element, plainText } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import { changeEvent } from "../../model/events/change-event.ts";
import { descriptionText } from "../../model/events/description-text.ts";
import type { CalendarEvent, EventChange } from "../../model/events/event.ts";
import { eventContent, plainLine } from "../../model/events/event-content.ts";
import {
  isWithinLimits,
  readEvent,
  withEvent,
  withValues,
} from "../../model/events/event-properties.ts";
import { dayMs, ownZone } from "../../model/events/event-time.ts";
import { invitedOccurrence } from "../../model/events/occurrences.ts";
import { eventFolderTitle } from "../../model/note/note-labels.ts";
import type { EventResult, NewEvent } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import { changeNote } from "../notes/change-note.ts";
import { announceChange, postCard } from "./announce.ts";
import { eventFolderId } from "./event-folder.ts";

const origin = "event form";
/** Older cards are dropped from the properties, and then rely on the date in their text. */
const invitationRetentionMs = 90 * dayMs;

export async function createEvent(
  space: Space,
  { title, description, ...event }: NewEvent,
): Promise<DocumentId> {
  const { core, catalog } = space;
  const notes = space.notes.loaded;
  // Untranslated: an error for programs.
  if (!core.mayWrite) throw new Error("A read-only member cannot create an event.");
  await catalog.untilCurrent();
  const parent = eventFolderId(space.tag, catalog);
  if (space.catalog.tree.get().get(parent) === undefined)
    await catalog.createNotes([{ id: parent, title: eventFolderTitle, kind: "folder" }]);
  const note = await space.catalog.createNote(title, { parent });
  const { kind } = await changeNote({ core, notes, note }, origin, () =>
    eventContent(event, description),
  );
  // Untranslated: an error for programs.
  if (kind === "refused") throw new Error("The event's note is read-only.");
  return note;
}

export async function readDescription(space: Space, note: DocumentId): Promise<string> {
  const { doc, fragment, close } = await space.notes.loaded.carry(note);
  const live = new LiveContent(doc.getXmlFragment(fragment));
  const text = descriptionText(live.content);
  live.close();
  await close();
  return text;
}

type Refusal = Exclude<EventResult, "saved" | "unannounced">;
type Rewritten = readonly [before: CalendarEvent, after: CalendarEvent];

async function rewrite(
  space: Space,
  note: DocumentId,
  edit: (event: CalendarEvent, yaml: string) => { readonly yaml: string } | Refusal,
): Promise<Rewritten | Refusal> {
  const tree = space.catalog.tree.get();
  if (tree.get(note) === undefined || tree.is("trashed", note)) return "gone";
  let result: Rewritten | Refusal = "gone";
  const { kind } = await changeNote(
    { core: space.core, notes: space.notes.loaded, note },
    origin,
    (blocks) => {
      for (const [at, block] of blocks.entries()) {
        if (!isProperties(block)) continue;
        const yaml = plainText([block]);
        const before = readEvent(yaml);
        if (before === undefined) continue;
        const edited = edit(before, yaml);
        if (typeof edited === "string") {
          result = edited;
          break;
        }
        const after = isWithinLimits(edited.yaml) ? readEvent(edited.yaml) : undefined;
        result = after ? [before, after] : "refused";
        if (after === undefined) break;
        return blocks.with(at, new Element(block.name, block.attributes, plainLine(edited.yaml)));
      }
      return blocks;
    },
    // Concurrent changes then repeat a property instead of mixing its values.
    { wholeWords: true },
  );
  return kind === "refused" ? kind : result;
}

export async function applyChange(
  space: Space,
  note: DocumentId,
  change: EventChange,
): Promise<EventResult> {
  const result = await rewrite(space, note, (event, yaml) => {
    if (change.kind === "choose") {
      const { property, value } = change;
      if (!event.conflicts?.[property]?.includes(value)) return "gone";
      return { yaml: withValues(yaml, event, new Map([[property, [value]]])) };
    }
    const after = changeEvent(event, change);
    return typeof after === "string" ? after : { yaml: withEvent(yaml, event, after) };
  });
  if (typeof result === "string") return result;
  const isTold = await announceChange(space, note, change, result).catch(() => false);
  return isTold ? "saved" : "unannounced";
}

export async function invite(
  space: Space,
  note: DocumentId,
  key: string,
  channel: DocumentId,
): Promise<boolean> {
  const zone = ownZone();
  const current = await rewrite(space, note, (_, yaml) => ({ yaml }));
  const occurrence =
    typeof current === "string" ? undefined : invitedOccurrence(current[0], { keys: [key] }, zone);
  const message = occurrence && (await postCard(space, note, occurrence, channel));
  if (occurrence === undefined || message === undefined) return false;
  const sinceMs = space.core.device.env.clock.now() - invitationRetentionMs;
  await rewrite(space, note, (event, yaml) => {
    const recent = (event.invitations ?? []).filter(
      (each) => (invitedOccurrence(event, each, zone)?.endMs ?? 0) > sinceMs,
    );
    const invitations = [...recent, { channel, message, keys: [occurrence.key] }];
    return { yaml: withEvent(yaml, event, { ...event, invitations }) };
  });
  return true;
}
