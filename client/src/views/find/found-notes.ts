/** Tells the events among the search results from other notes. */
import { CalendarDays, FileText, type LucideIcon } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";

export interface NoteLook {
  readonly Icon: LucideIcon;
  /** The label of a match in the title. */
  readonly kind: string;
  /** The label of a match in the text. */
  readonly textKind: string;
}

/** Includes archived events, which search also finds. Omits an audience that cannot be read. */
export async function eventNotesIn(
  audiences: readonly NoteAudience[],
): Promise<ReadonlySet<DocumentId>> {
  const read = await Promise.allSettled(
    audiences.map(async ({ space }) => (await space.events()).readAll()),
  );
  return new Set(
    read.flatMap((each) => (each.status === "fulfilled" ? [...(each.value?.keys() ?? [])] : [])),
  );
}

export const lookOf = (note: DocumentId, events: ReadonlySet<DocumentId>): NoteLook =>
  events.has(note)
    ? { Icon: CalendarDays, kind: t("Event"), textKind: t("In an event") }
    : { Icon: FileText, kind: t("Note"), textKind: t("In a note") };
