/** The argument rules of the Node SDK's methods. */
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import type { FullSkein, FullSpace } from "./full-types.ts";
import {
  amount,
  baseDeviceSignatures,
  baseSpaceSignatures,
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
    options: options({ replyTo: text, files: listOf(file), key: label }),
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
    options: options({ base: text }),
  },
  renameNote: { note: text, title: label },
  moveNote: { note: text, folder: listOf(label) },
  trashNote: { note: text },
  restoreNote: { note: text },
};
