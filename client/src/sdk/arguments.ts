/** The argument rules of the Node SDK's methods. */
import { clipped } from "@skein/shared/catalog/catalog-view.ts";
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import { isDay, isZone, lengthDaysMax } from "../model/events/event-time.ts";
import { columnTypes } from "../model/lists/list.ts";
import type { FullSkein, FullSpace } from "./types.ts";
import {
  amount,
  baseDeviceSignatures,
  baseSpaceSignatures,
  flag,
  isString,
  label,
  object,
  oneOf,
  optional,
  options,
  rule,
  signal,
  text,
  wait,
  type Rule,
  type Rules,
  type Signatures,
} from "./checks.ts";

const listOf =
  (item: Rule): Rule =>
  (value, name) =>
    Array.from(array(value, name) as unknown[], (each, at) => item(each, `${name}[${at}]`));

const array = rule("an array", Array.isArray);
const emoji = rule("an emoji", (value) => isString(value) && isEmoji(value));
const file = rule(
  "a File",
  (value) => value instanceof Blob && "name" in value && isString(value.name),
);

const message: Rule = (value, name) => {
  const { id, channel } = object(value, name) as Record<string, unknown>;
  return { id: text(id, `${name}.id`), channel: text(channel, `${name}.channel`) };
};

/** Rejects unknown fields, because a misspelt one would lose what it holds. */
const fields =
  (required: Rules, others: Rules): Rule =>
  (value, name) => {
    const given = object(value, name) as Record<string, unknown>;
    for (const [key, check] of Object.entries(required)) check(given[key], key);
    const known = oneOf(...Object.keys({ ...required, ...others }));
    for (const key of Object.keys(given)) known(key, key);
    return options(others)(given, name);
  };

const textUpTo = (unitsMax: number): Rule =>
  rule(
    `a string of at most ${unitsMax} characters`,
    (value) => isString(value) && value.length <= unitsMax,
  );
const date = rule("a valid Date", (value) => value instanceof Date && !Number.isNaN(+value));
const calendarOptions: Rules = {
  channel: text,
  zone: rule("a time zone such as Europe/Berlin", (value) => isString(value) && isZone(value)),
};
const calendarImport = {
  text,
  options: optional(
    fields({}, { from: date, includePrivate: flag, cancelMissing: flag, ...calendarOptions }),
  ),
};
const eventOptions: Rules = {
  start: rule(
    "a Date in the years 1001 to 9998",
    (value) =>
      value instanceof Date && value.getUTCFullYear() > 1000 && value.getUTCFullYear() < 9999,
  ),
  end: date,
  day: rule("a day such as 2027-03-02", (value) => isString(value) && isDay(value)),
  days: rule(
    `a whole number from 1 to ${lengthDaysMax}`,
    (value) => Number.isInteger(value) && Number(value) > 0 && Number(value) <= lengthDaysMax,
  ),
  place: textUpTo(1_000),
  repeat: text,
  description: textUpTo(100_000),
  ...calendarOptions,
};

const cell = rule(
  "a string, a finite number, a boolean, an array of strings or null",
  (value) =>
    value === null ||
    typeof value === "boolean" ||
    Number.isFinite(value) ||
    [value].flat().every(isString),
);
const cells: Rule = (value, name) => {
  for (const [key, each] of Object.entries(object(value, name) as object)) cell(each, key);
  return value;
};
const rowTitle = rule(
  "text of at most 1,024 bytes",
  (value) => isString(value) && clipped(value) === value,
);
const row = fields({}, { title: rowTitle, cells });

export const deviceSignatures: Signatures<FullSkein> = {
  ...baseDeviceSignatures,
  credential: { options: wait },
};

export const spaceSignatures: Signatures<FullSpace> = {
  ...baseSpaceSignatures,
  channels: {},
  createChannel: { name: label, options: options({ members: listOf(text) }) },
  startConversation: { members: listOf(text) },
  requests: {},
  acceptRequests: { member: text },
  send: {
    channel: text,
    text,
    options: options({ replyTo: text, files: listOf(file), keepLocation: flag, key: label }),
  },
  editMessage: { message, text },
  deleteMessage: { message },
  react: { message, emoji },
  unreact: { message, emoji },
  messages: { channel: text, options: options({ limit: amount, before: text }) },
  thread: { message },
  subscribe: { options: options({ channel: text, name: label, signal }) },
  changes: { options: wait },
  search: { query: text, options: wait },
  waitFor: { message, level: oneOf("sent", "delivered", "read"), options: wait },
  markRead: { message },
  download: { message, index: amount, options: wait },
  notes: {},
  trashedNotes: {},
  createNote: { title: label, markdown: optional(text) },
  readNote: { note: text },
  updateNote: {
    note: text,
    markdown: rule(
      "a string or a function",
      (value) => isString(value) || typeof value === "function",
    ),
    options: options({ base: text, overwrite: flag }),
  },
  renameNote: { note: text, title: label },
  moveNote: { note: text, folder: listOf(label) },
  trashNote: { note: text },
  restoreNote: { note: text },
  createList: {
    title: label,
    columns: listOf(fields({ name: label, type: oneOf(...columnTypes) }, {})),
  },
  readList: { list: text, options: options({ view: text }) },
  addRows: { list: text, rows: listOf(row) },
  updateRow: { row: text, change: row },
  createEvent: { event: fields({ title: label }, eventOptions) },
  importCalendar: calendarImport,
  previewCalendar: calendarImport,
  events: { range: fields({ from: date, to: date }, { ...calendarOptions, signal }) },
};
