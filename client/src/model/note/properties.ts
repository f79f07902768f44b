/** Reads a note's properties. The YAML text is what is stored: no value is ever converted and written back. */
import { isMap, parseDocument, stringify } from "yaml";
import { tagOf } from "@skein/shared/catalog/note-view.ts";

/** The properties that mean something to Skein. */
export interface KnownProperties {
  readonly title: string | undefined;
  readonly tags: readonly string[];
  /** Other names by which links find the note. */
  readonly aliases: readonly string[];
  readonly createdMs: number | undefined;
  readonly template: boolean;
  readonly archived: boolean;
  readonly icon: string | undefined;
}

/** With the failsafe schema every scalar is a string, so `01234` keeps its zero. */
const options = { schema: "failsafe", logLevel: "error" } as const;

/** The number of the first line that is not valid in a YAML mapping. */
export function invalidLineIn(yaml: string): number | undefined {
  const { errors, contents } = parseDocument(yaml, options);
  if (errors.length > 0) return errors[0]?.linePos?.[0].line ?? 1;
  return contents === null || isMap(contents) ? undefined : 1;
}

/** The text of each top-level property. */
export const entriesIn = (yaml: string): readonly string[] => yaml.split(/\n(?=[^\s#\]}-])/u);

/** By lower-case name. Each is parsed alone, so that an invalid one does not hide the others. */
export function valuesIn(yaml: string): ReadonlyMap<string, unknown> {
  const values = new Map<string, unknown>();
  for (const entry of entriesIn(yaml)) {
    const document = parseDocument(entry, options);
    if (!isMap(document.contents)) continue;
    for (const { key, value } of document.contents.items) {
      const isValid = document.errors.length === 0;
      values.set(String(key).toLowerCase(), isValid ? value?.toJSON() : undefined);
    }
  }
  return values;
}

export function knownProperties(values: ReadonlyMap<string, unknown>): KnownProperties {
  const text = (key: string): string | undefined => {
    const value = values.get(key);
    return typeof value === "string" && value !== "" ? value : undefined;
  };
  const list = (key: string, separator: RegExp): string[] => {
    const value = values.get(key);
    const items: unknown[] = Array.isArray(value) ? value : (text(key)?.split(separator) ?? []);
    return items.flatMap((item) => (typeof item === "string" && item.trim()) || []);
  };
  const tags = ["tags", "tag"].flatMap((key) => list(key, text(key)?.includes(",") ? /,/u : /\s/u));
  const created = ["created", "created at", "createdat", "date created", "created time", "date"];
  return {
    title: text("title"),
    tags: [...new Set(tags.flatMap((tag) => tagOf(tag) ?? []))],
    aliases: ["aliases", "alias"].flatMap((key) => list(key, /,/u)),
    createdMs: timeOf(created.map(text).find((value) => value !== undefined) ?? ""),
    template: text("template")?.toLowerCase() === "true",
    archived: text("archived")?.toLowerCase() === "true",
    icon: text("icon"),
  };
}

const isoTime = /^(\d{4}-\d\d-\d\d)(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)?)?$/u;
const spelledTime =
  /^(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)[a-z]* \d\d?, \d{4}(?: \d\d?:\d\d(?: [AP]M)?)?$/u;

/** Only unambiguous forms: `Date.parse` also finds a date in "Week 12". */
function timeOf(text: string): number | undefined {
  const day = isoTime.exec(text)?.[1];
  const ms = day !== undefined || spelledTime.test(text) ? Date.parse(text) : Number.NaN;
  return ms > 0 && (day === undefined || new Date(day).toJSON().startsWith(day)) ? ms : undefined;
}

export type Property = readonly [name: string, value: string | readonly string[]];

/** Quotes a value that other readers would take for a number, a date, a boolean or null. */
export const textYamlOf = (property: Property): string =>
  stringify(new Map([property]), { ...options, compat: "yaml-1.1", lineWidth: 0 }).trimEnd();

/** Whether a reader that converts the value gets what it says. */
const isExact = (value: Property[1]): boolean =>
  typeof value === "string" &&
  (/^(?:true|false)$/u.test(value) || String(Number(value)) === value || isoTime.test(value));

/** For sources that have properties in another syntax. */
export const yamlOf = (properties: readonly Property[]): string =>
  properties
    .map((property) =>
      isExact(property[1])
        ? stringify(new Map([property]), { ...options, lineWidth: 0 }).trimEnd()
        : textYamlOf(property),
    )
    .join("\n");
