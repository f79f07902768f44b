/** Rewrites the properties of the event in a note, also in the trash. Importing this file loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Element, plainText } from "../../model/content/content.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { plainLine } from "../../model/events/event-content.ts";
import { isWithinLimits, readEvent } from "../../model/events/event-properties.ts";
import type { EventResult } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import { changeNote } from "../notes/change-note.ts";

export const origin = "event form";

export type Refusal = Exclude<EventResult, "saved" | "unannounced">;
export type Rewritten = readonly [before: CalendarEvent, after: CalendarEvent];

export async function rewriteEvent(
  space: Space,
  note: DocumentId,
  edit: (event: CalendarEvent, yaml: string) => { readonly yaml: string } | Refusal,
  { despiteLock = false } = {},
): Promise<Rewritten | Refusal> {
  if (space.catalog.tree.get().get(note) === undefined) return "gone";
  let result: Rewritten | Refusal = "gone";
  const { kind } = await changeNote(
    {
      core: space.core,
      notes: { carry: (id) => space.notes.loaded.carry(id, { despiteLock }) },
      note,
    },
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
