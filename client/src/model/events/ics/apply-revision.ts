/** Merges what a file says about an event into its note, and keeps what members changed there. */
import { clipped } from "@skein/shared/catalog/catalog-view.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Content, Element, isEqual, isSame, plainText } from "../../content/content.ts";
import { isProperties } from "../../content/merge-properties.ts";
import { lineageOf } from "../../note/derived-ids.ts";
import type { CalendarEvent } from "../event.ts";
import { descriptionLinesOf, plainLine } from "../event-content.ts";
import { isWithinLimits, propertiesOf, readEvent, withValues } from "../event-properties.ts";
import {
  digestOf,
  type ImportRecord,
  isImportedValue,
  recordsOf,
  recordText,
  type Revision,
} from "../import-record.ts";

export interface FileRevision extends Revision {
  readonly calendar: string | undefined;
  /** By property name. An undefined value removes the property. */
  readonly values: ReadonlyMap<string, string | undefined>;
  /** Only a whole event has it. Otherwise the properties that `values` omits stay as they are. */
  readonly text?: { readonly title: string; readonly description: string };
}

const descriptionDigest = (lines: readonly string[]): string =>
  digestOf("description", lines.join("\n"));

const valuesOf = (event: CalendarEvent): Map<string, readonly string[]> =>
  new Map(
    Array.from(propertiesOf(event), ([name, value]) => [name, event.conflicts?.[name] ?? [value]]),
  );

/** @param event the note's event, unless the note is new. */
export function recordFor(
  note: DocumentId,
  { sequence, stampMs, calendar, values, text }: FileRevision,
  event?: CalendarEvent,
): ImportRecord {
  const [old] = recordsOf(event?.imported);
  const digests = new Set(text ? [] : old?.digests);
  for (const [name, all] of event && !text ? valuesOf(event) : [])
    if (values.has(name)) for (const value of all) digests.delete(digestOf(name, value));
  for (const [name, value] of values) if (value !== undefined) digests.add(digestOf(name, value));
  const lines = text && descriptionLinesOf(text.description);
  if (lines) digests.add(descriptionDigest(lines)).add(digestOf("title", clipped(text.title)));
  return {
    lineage: lineageOf(note),
    calendar: calendar ?? old?.calendar,
    sequence,
    stampMs,
    descriptionLines: lines?.length ?? old?.descriptionLines ?? 0,
    digests,
  };
}

export interface Revised {
  readonly content: Content;
  readonly title: string;
  readonly events: readonly [before: CalendarEvent, after: CalendarEvent];
  /** False if only the record of the import, or the id in the file, has changed. */
  readonly isChanged: boolean;
}

/** Undefined if the note has no event, or could not hold the result. */
export function applyRevision(
  note: DocumentId,
  { content, title }: Pick<Revised, "content" | "title">,
  revision: FileRevision,
): Revised | undefined {
  const at = content.findIndex((block) => isProperties(block) && readEvent(plainText([block])));
  const block = content[at];
  if (!isProperties(block)) return undefined;
  const before = readEvent(plainText([block]))!;
  const records = recordsOf(before.imported);
  const values = mergedValues(before, revision, records);
  values.set("imported", [recordText(recordFor(note, revision, before))]);
  const yaml = withValues(plainText([block]), before, values);
  const after = isWithinLimits(yaml) ? readEvent(yaml) : undefined;
  if (after === undefined) return undefined;
  const { text } = revision;
  const body = content.slice(at + 1);
  const newBody = text
    ? withDescription(body, descriptionLinesOf(text.description), records)
    : body;
  const newTitle = text && isImportedValue(records, "title", title) ? clipped(text.title) : title;
  const hidden = { imported: [], uid: "" };
  const isSameEvent = isEqual({ ...before, ...hidden }, { ...after, ...hidden });
  return {
    content: [
      ...content.slice(0, at),
      new Element(block.name, block.attributes, plainLine(yaml)),
      ...newBody,
    ],
    title: newTitle,
    events: [before, after],
    isChanged: !isSameEvent || newTitle !== title || !isSame(body, newBody),
  };
}

/**
 * Where both changed a property, the member's value applies and the file's is offered. Unchanged
 * values of the file are written again, so that they survive an older import on another device.
 */
function mergedValues(
  event: CalendarEvent,
  { values, text }: FileRevision,
  records: readonly ImportRecord[],
): Map<string, readonly string[]> {
  const current = valuesOf(event);
  const merged = new Map<string, readonly string[]>();
  for (const name of new Set([...(text ? current.keys() : []), ...values.keys()])) {
    const [theirs, all = []] = [values.get(name), current.get(name)];
    const own = all.filter((value) => name !== "uid" && !isImportedValue(records, name, value));
    if (theirs === undefined) {
      if (own.length < all.length) merged.set(name, own);
    } else if (own.length === 0 && all.length > 0) merged.set(name, [theirs]);
    else if (!isImportedValue(records, name, theirs))
      merged.set(name, [...new Set([...own, theirs])]);
  }
  return merged;
}

/** Replaces the imported description. If a member has reworded it, the new one goes below. */
function withDescription(
  body: Content,
  lines: readonly string[],
  records: readonly ImportRecord[],
): Content {
  const written = body.map((block) => plainText([block]));
  const find = (count: number, digests: ReadonlySet<string>): number =>
    written.findIndex((_, at) => digests.has(descriptionDigest(written.slice(at, at + count))));
  const paragraphs = lines.map(
    (line) => body[written.indexOf(line)] ?? new Element("paragraph", {}, plainLine(line)),
  );
  const digest = descriptionDigest(lines);
  if (records.length === 1 && records[0]?.digests.has(digest)) return body;
  for (const { descriptionLines, digests } of records) {
    const at = find(descriptionLines, digests);
    if (at >= 0) return body.toSpliced(at, descriptionLines, ...paragraphs);
  }
  const isThere = lines.every((line) => line === "" || written.includes(line));
  return isThere ? body : [...body, ...paragraphs];
}
