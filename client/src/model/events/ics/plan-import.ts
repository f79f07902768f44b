/** Decides what a calendar file adds to a space, and how it changes the events that are there. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { lineageOf } from "../../note/derived-ids.ts";
import type { CalendarEvent } from "../event.ts";
import { propertiesOf } from "../event-properties.ts";
import { dayOf, onDay, spanOf, timeText } from "../event-time.ts";
import {
  compareRevisions,
  type ImportRecord,
  isImportedValue,
  recordsOf,
} from "../import-record.ts";
import { comingOccurrences, nextOccurrence, occurrenceOf, placeAt } from "../occurrences.ts";
import { type FileRevision, recordFor } from "./apply-revision.ts";
import { allUidsOf } from "./exported-ids.ts";
import type { FailedEvent, FileEvent, ReadCalendar } from "./read-calendar.ts";

export interface HeldEvent {
  readonly note: DocumentId;
  readonly title: string;
  readonly event: CalendarEvent;
  /** It is in another audience of the user's agenda, which the import must not change. */
  readonly isElsewhere?: boolean;
  /** It is in the folder that has the name of the file's calendar. */
  readonly isInFolder?: boolean;
}

/** An event of the file, or one that the file omits. */
export type PlannedEvent = Pick<HeldEvent, "title" | "event"> & Partial<Pick<FileEvent, "source">>;

interface PlannedRevision {
  readonly read: PlannedEvent;
  /** Devices that import while they are apart each add a note. */
  readonly notes: readonly (readonly [DocumentId, FileRevision])[];
}

export interface PlanOptions {
  readonly nowMs: number;
  readonly fromMs: number;
  readonly zone: string;
  readonly includesPrivate: boolean;
  /** By default, only if the file is clearly a later export of the same calendar. */
  readonly cancelsMissing?: boolean | undefined;
}

interface Held extends HeldEvent {
  readonly uid: string;
  readonly records: readonly ImportRecord[];
}

/** The id of an event that has no usable `UID` is its fingerprint, or ends with it. */
const keyOf = (uid: string): string => /#([\da-f]{24})$/u.exec(uid)?.[1] ?? uid;

/** The `UID` of the series that a later stretch or a single occurrence belongs to. */
const baseOf = (uid: string): string => uid.replace(/#[^#]*$/u, "");

const sequenceOf = ({ records }: Held): number => records[0]?.sequence ?? 0;
const stampOf = ({ records }: Held): number => records[0]?.stampMs ?? 0;

/** Call `take` for each event of the file, and then `finish`. */
export class ImportPlan {
  readonly added: { readonly read: FileEvent; readonly revision: FileRevision }[] = [];
  readonly revised: PlannedRevision[] = [];
  readonly failed: FailedEvent[] = [];
  readonly skipped: Record<"known" | "past" | "private" | "missing", PlannedEvent[]> = {
    known: [],
    past: [],
    private: [],
    missing: [],
  };
  /** Whether the file omits upcoming events of its calendar, which are then cancelled or skipped. */
  omitsEvents = false;
  readonly #file: ReadCalendar;
  readonly #options: PlanOptions;
  readonly #held: readonly Held[];
  readonly #byKey: ReadonlyMap<string, readonly Held[]>;
  readonly #byBase: ReadonlyMap<string, readonly Held[]>;
  /** The ids and lineages under which the agenda's own events are exported. */
  readonly #exported: ReadonlySet<string>;
  readonly #matched = new Set<Held>();
  /** The events that the file has a revision of, new or not. */
  readonly #covered = new Set<Held>();
  /** The events of earlier exports that the file replaces. It cancels upcoming ones by omission. */
  readonly #listed: ReadonlySet<Held>;
  readonly #isOutdated: boolean;
  /** By `UID`, the file's series. */
  readonly #series = new Map<string, FileEvent>();

  constructor(file: ReadCalendar, events: readonly HeldEvent[], options: PlanOptions) {
    this.#file = file;
    this.#options = options;
    const lineages = new Set(events.map(({ note }) => lineageOf(note)));
    this.#held = events.flatMap((each) => {
      const { uid, imported } = each.event;
      const records = recordsOf(imported);
      const { lineage = "" } = records[0] ?? {};
      const isDuplicate = lineage !== lineageOf(each.note) && lineages.has(lineage);
      return uid === undefined || isDuplicate ? [] : { ...each, uid, records };
    });
    this.#byKey = Map.groupBy(this.#held, ({ uid }) => keyOf(uid));
    this.#byBase = Map.groupBy(this.#held, ({ uid }) => baseOf(uid));
    const uids = events.flatMap(({ note, event }) =>
      allUidsOf(note, event).filter((uid) => uid !== event.uid),
    );
    this.#exported = new Set([...lineages, ...uids]);
    const earlier = this.#held.filter(
      ({ records, isElsewhere }) => file.id && records[0]?.calendar === file.id && !isElsewhere,
    );
    const upcoming = earlier.filter(({ event }) => this.#isUpcoming(event));
    const shared = earlier.filter(({ uid }) => this.#isInFile(uid)).length;
    const missing = upcoming.filter(({ uid }) => !this.#isInFile(uid)).length;
    // Unrelated calendars, and exports of a part, can have the same name.
    const isSameCalendar = shared > 0 && shared >= missing;
    this.#isOutdated = isSameCalendar && earlier.some((each) => stampOf(each) > file.stampMs);
    const { cancelsMissing } = options;
    const isLater = cancelsMissing ?? (isSameCalendar && !this.#isOutdated);
    const all = cancelsMissing ? this.#held.filter((each) => this.#isOfCalendar(each)) : earlier;
    this.#listed = new Set(isLater ? all : []);
  }

  /**
   * How many of the file's events were imported here. Zero if it is mostly another calendar: a
   * personal one can have an event that was also shared.
   */
  get importedCount(): number {
    const { size } = this.#covered;
    const isSameCalendar = [...this.#covered].some((held) => this.#isOfCalendar(held));
    return isSameCalendar || size >= this.added.length ? size : 0;
  }

  take(read: FileEvent | FailedEvent): void {
    if ("reason" in read) return void this.failed.push(read);
    const { event, source } = read;
    const series = source.startIn && this.#seriesOf(read);
    const all = series ?? this.#notesOf(read);
    const here = all.filter(({ isElsewhere }) => !isElsewhere);
    const isOwn = this.#exported.has(source.lineage ?? (all.length === 0 ? event.uid : ""));
    for (const each of all) this.#matched.add(each);
    if (isOwn) return void this.skipped.known.push(read);
    for (const each of here) this.#covered.add(each);
    // A cancellation reveals nothing.
    const isHarmless = event.isCancelled === true && here.length > 0;
    if (source.isPrivate && !this.#options.includesPrivate && !isHarmless)
      return void this.skipped.private.push(read);
    if (!source.startIn) this.#series.set(source.uid, read);
    if (all.length === 0) return this.#add(read);
    const revisions = (here.length > 0 ? here : all).flatMap((held) => {
      const revision = series ? this.#forOccurrence(read, held) : this.#forEvent(read, held);
      return revision && isNews(held, revision) ? [[held.note, revision] as const] : [];
    });
    if (revisions.length === 0) this.skipped.known.push(read);
    else if (here.length > 0) this.revised.push({ read, notes: revisions });
    else {
      const reason = t(
        "This event is elsewhere in your agenda. Import the file there to update it.",
      );
      this.failed.push({ title: read.title, reason });
    }
  }

  /** Cancels the events that the file has dropped. */
  finish(): void {
    const dropped = this.#held
      .filter((held) => !this.#matched.has(held) && !held.isElsewhere && !held.event.isCancelled)
      .filter((held) => this.#isReplaced(held) || this.#isMissing(held))
      .map((held) => [held, this.#cancellation(held, this.#file.ended.get(held.uid))] as const)
      // A member has restored it since.
      .filter(([held, revision]) => isNews(held, revision));
    for (const [held] of dropped) if (this.#isReplaced(held)) this.#covered.add(held);
    this.omitsEvents = dropped.some(([held]) => !this.#isReplaced(held));
    for (const twins of Map.groupBy(dropped, ([{ uid }]) => uid).values()) {
      const [read] = twins[0]!;
      const notes = twins
        .filter(([held]) => this.#isReplaced(held) || this.#listed.has(held))
        .map(([{ note }, revision]) => [note, revision] as const);
      if (notes.length > 0) this.revised.push({ read, notes });
      else this.skipped.missing.push(read);
    }
  }

  #add(read: FileEvent): void {
    const { fromMs, zone } = this.#options;
    const { event } = read;
    const isPast =
      spanOf(event.when, zone).startMs < fromMs &&
      comingOccurrences(event, fromMs, zone, 1).length === 0;
    if (isPast) this.skipped.past.push(read);
    // A later export no longer has it.
    else if (this.#isOutdated && this.#isUpcoming(event)) this.skipped.known.push(read);
    else this.added.push({ read, revision: this.#whole(read) });
  }

  #notesOf({ title, event, source }: FileEvent): readonly Held[] {
    const exact = this.#byKey.get(keyOf(event.uid));
    if (exact !== undefined) return exact;
    if (event.uid !== source.uid && !source.isAmbiguous) return [];
    // Its fingerprint has changed, or it has gained or lost one.
    const others = (this.#byBase.get(source.uid) ?? []).filter(
      (held) =>
        (held.uid === source.uid || keyOf(held.uid) !== held.uid) &&
        !this.#matched.has(held) &&
        !this.#file.fingerprints.has(keyOf(held.uid)),
    );
    const found = others.find((held) => {
      if (!source.isAmbiguous && others.every(({ uid }) => uid === held.uid)) return true;
      const had = (name: string, value: string, current: string): boolean =>
        value === current || isImportedValue(held.records, name, value);
      const isSameTime = had("when", timeText(event.when), timeText(held.event.when));
      const isSameTitle = had("title", title, held.title);
      if (source.sequence > sequenceOf(held)) return isSameTitle || isSameTime;
      return isSameTitle && (isSameTime || source.sequence < sequenceOf(held));
    });
    return others.filter(({ uid }) => uid === found?.uid);
  }

  /** The notes of the series that a lone occurrence belongs to, unless the file has dropped it. */
  #seriesOf({ source }: FileEvent): readonly Held[] | undefined {
    const stretches = (this.#byBase.get(source.uid) ?? []).filter(({ event }) => event.repeat);
    const own = stretches.filter(({ event }) =>
      occurrenceOf(event, dayOf(source.startIn!(event.when)), "UTC"),
    );
    const all = own.length > 0 ? own : this.#byKey.get(source.uid);
    const isDropped = (held: Held): boolean =>
      held.event.isCancelled
        ? this.#isOfCalendar(held) && this.#file.stampMs >= stampOf(held)
        : this.#listed.has(held) && this.#isUpcoming(held.event);
    return all?.every(isDropped) ? undefined : all;
  }

  #whole({ title, description, event, source }: FileEvent): FileRevision {
    const { stampMs, id: calendar } = this.#file;
    const text = { title, description };
    return { sequence: source.sequence, stampMs, calendar, values: propertiesOf(event), text };
  }

  #forEvent(read: FileEvent, held: Held): FileRevision | undefined {
    const [revision, [record]] = [this.#whole(read), held.records];
    if (record && compareRevisions(revision, record) < 0) return undefined;
    if (this.#isOutdated && held.event.isCancelled) return undefined;
    // A cancellation need not repeat the event's details.
    return read.event.isCancelled ? this.#cancellation(held, revision.sequence) : revision;
  }

  #forOccurrence({ title, event, source }: FileEvent, held: Held): FileRevision | undefined {
    const key = dayOf(source.startIn!(held.event.when));
    const [time, { place = "" }] = [timeText(event.when), event];
    // Occurrences are revised independently, so only a change of this one can be newer.
    const isChanged = key in { ...held.event.exceptions, ...held.event.places };
    if (source.sequence < sequenceOf(held) || (isChanged && this.#file.stampMs < stampOf(held)))
      return undefined;
    const isUsual = time === timeText(onDay(held.event.when, key));
    const isOwnTitle = title !== held.title && !isImportedValue(held.records, "title", title);
    const values = new Map<string, string | undefined>();
    if (event.isCancelled) values.set(`except ${key}`, "cancelled");
    else {
      values.set(`except ${key}`, isUsual ? undefined : time);
      values.set(`place ${key}`, place && place !== placeAt(held.event, key) ? place : undefined);
      values.set(`title ${key}`, title && isOwnTitle ? title : undefined);
    }
    return this.#partial(held, values);
  }

  #cancellation(held: Held, sequence?: number): FileRevision {
    return this.#partial(held, new Map([["cancelled", "true"]]), sequence);
  }

  #partial(held: Held, values: FileRevision["values"], sequence = sequenceOf(held)): FileRevision {
    const stampMs = Math.max(this.#file.stampMs, stampOf(held));
    return { sequence, stampMs, calendar: undefined, values };
  }

  /** Whether the file ends its series, or has the series without it as a separate event. */
  #isReplaced(held: Held): boolean {
    const { uid, event } = held;
    const { stampMs, ended, uids } = this.#file;
    const base = uids.has(uid) ? uid : baseOf(uid);
    const series = keyOf(uid) === uid ? this.#series.get(base) : undefined;
    const sequence = ended.get(base) ?? series?.source.sequence;
    if (sequence === undefined) return false;
    // The series and a single occurrence count their revisions separately.
    if (series && !event.repeat) {
      const times = Object.values(series.event.exceptions ?? {});
      const isIncluded = times.some(
        (time) => time !== "cancelled" && time.start === event.when.start,
      );
      return isIncluded || stampMs >= stampOf(held);
    }
    return (
      compareRevisions(
        { sequence, stampMs },
        { sequence: sequenceOf(held), stampMs: stampOf(held) },
      ) >= 0
    );
  }

  #isInFile(uid: string): boolean {
    const { uids, fingerprints } = this.#file;
    return keyOf(uid) === uid
      ? uids.has(uid) || uids.has(baseOf(uid))
      : fingerprints.has(keyOf(uid));
  }

  #isOfCalendar({ records, isInFolder, isElsewhere }: Held): boolean {
    const { id, isComplete } = this.#file;
    const isListed = id !== undefined && records[0]?.calendar === id;
    return isComplete && !isElsewhere && (isListed || isInFolder === true);
  }

  /** For an event that nothing in the file has matched. */
  #isMissing(held: Held): boolean {
    const { uid, event } = held;
    // The file may still have it, in an event that could not be read.
    const isUnread =
      this.failed.length > 0 && this.#isInFile(uid) && !this.#series.has(baseOf(uid));
    return this.#isOfCalendar(held) && !isUnread && this.#isUpcoming(event);
  }

  #isUpcoming(event: CalendarEvent): boolean {
    return nextOccurrence(event, this.#options.nowMs, this.#options.zone) !== undefined;
  }
}

/** A later stamp alone is no news: many programs stamp every export. */
function isNews({ note, event, records, isElsewhere }: Held, revision: FileRevision): boolean {
  const [old] = records;
  if (old === undefined && isElsewhere) return timeText(event.when) !== revision.values.get("when");
  if (old === undefined || records.length > 1) return true;
  const { digests, sequence, calendar } = recordFor(note, revision, event);
  const isSame =
    digests.size === old.digests.size && [...digests].every((each) => old.digests.has(each));
  return !isSame || (!isElsewhere && (sequence > old.sequence || calendar !== old.calendar));
}
