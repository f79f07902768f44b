/** The views' interface to the events in the notes of one space. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CalendarEvent, EventChange, Schedule } from "../../model/events/event.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import type { TaskList } from "../tasks/api.ts";

export interface NewEvent extends Schedule {
  readonly title: string;
  readonly place?: string | undefined;
  /** Plain text, which becomes the note's body. */
  readonly description?: string | undefined;
}

/**
 * `unannounced`: it was saved, but those who are going could not be told.
 * `gone`: the event or occurrence no longer exists. `refused`: the note is read-only here.
 * `overlaps`: the following occurrences would start before the previous one.
 */
export type EventResult = "saved" | "unannounced" | "gone" | "refused" | "overlaps";

export interface CalendarImport {
  readonly added: number;
  /** Events that the file changed or cancelled. */
  readonly updated: number;
  /** Events that are already there in this revision or a newer one. */
  readonly known: number;
  /** Events that ended before `fromMs`. */
  readonly past: number;
  /** Events that the file marks as private, which were left out. */
  readonly private: number;
  /** Upcoming events of the same calendar that the file omits, which were kept. */
  readonly missing: number;
  /** Each event that could not be read, with a sentence that says why. */
  readonly failed: readonly { readonly title: string; readonly reason: string }[];
}

export interface PreviewedEvent {
  readonly title: string;
  /** For an updated event, the result, which includes members' changes. */
  readonly event: CalendarEvent;
  /** Set if an existing event is updated. */
  readonly before?: CalendarEvent;
  /** The file marks it as private. */
  readonly isPrivate: boolean;
}

/** The events behind each count of an import. */
export interface CalendarPreview
  extends
    Record<Exclude<keyof CalendarImport, "failed">, readonly PreviewedEvent[]>,
    Pick<CalendarImport, "failed"> {
  /** Whether `cancelsMissing` makes a difference. */
  readonly omitsEvents: boolean;
}

export interface CalendarImportOptions {
  readonly fromMs: number;
  /** The user's time zone. */
  readonly zone: string;
  /** The folder's name, if the calendar has none. */
  readonly name?: string | undefined;
  /** Shares the events that the file marks as private. Private notes always get them. */
  readonly includesPrivate?: boolean | undefined;
  /** An import into private notes skips the events that the agenda of these spaces shows. */
  readonly agenda?: readonly Space[] | undefined;
  /**
   * Cancels the upcoming events of the same calendar that the file omits. By default, only if the
   * file is clearly a later export of it.
   */
  readonly cancelsMissing?: boolean | undefined;
  readonly onProgress?: (done: number, total: number) => void;
}

export interface SpaceEvents {
  /** The tasks and events of listed notes, brought up to date once. */
  read(): Promise<TaskList>;
  /** Like `read`, for every event, including archived and trashed ones. */
  readAll(): Promise<ReadonlyMap<DocumentId, CalendarEvent>>;
  /** One note's event. It does not wait for the other notes to be indexed. */
  watch(note: DocumentId): Observable<CalendarEvent | "reading" | "none" | "failed">;
  /** The note's text without its properties and formatting, but with its links' addresses. */
  description(note: DocumentId): Promise<string>;
  /** Resolves once `read` includes it. Rejects if the user cannot write. */
  create(event: NewEvent): Promise<DocumentId>;
  /** Posts a card for an occurrence in a channel of this space. False if that was refused. */
  invite(note: DocumentId, key: string, channel: DocumentId): Promise<boolean>;
  /** Also replies to the cards of the changed occurrences, mentioning those who are going. */
  change(note: DocumentId, change: EventChange): Promise<EventResult>;
  /** Tells the chat what an edit of a note's properties did to its event. False if that was refused. */
  announceProperties(note: DocumentId, before: string, after: string): Promise<boolean>;
  /** How many of a file's events were imported here, or 0 if it is mostly another calendar. */
  countImported(text: string, options: CalendarImportOptions): Promise<number>;
  /** What `importCalendar` would do now. It writes nothing, and rejects as the import would. */
  previewCalendar(text: string, options: CalendarImportOptions): Promise<CalendarPreview>;
  /** Replies to the cards of changed events. Rejects with a `CalendarError` if the text is refused. */
  importCalendar(text: string, options: CalendarImportOptions): Promise<CalendarImport>;
}
