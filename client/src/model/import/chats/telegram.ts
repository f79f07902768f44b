/**
 * Reads Telegram Desktop's JSON export, of one chat or of a whole account.
 * Untranslated: a later import, in any language, recognises messages by their text.
 */
import { t } from "../../../language/t.ts";
import type { SavedFile, SavedMessage } from "../../export/space-file.ts";
import { firstOf, type Json, listOf, recordOf, stringsIn } from "../json.ts";
import { cleanPath, type VaultFile } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import { type ChatContext, type ImportedChat, mapInSlices } from "./chat-export.ts";
import { readTelegramJson } from "./telegram-json.ts";

/** @param files the whole selection, by path. */
export async function telegramChats(
  file: VaultFile,
  files: ReadonlyMap<string, VaultFile>,
  context: ChatContext,
): Promise<ImportedChat[]> {
  const root = await readTelegramJson(file, context);
  const all = [
    root,
    ...["chats", "left_chats"].flatMap((key) => listOf(recordOf(root[key])["list"])),
  ];
  const find = (path: string): VaultFile | undefined => {
    const found = files.get(cleanPath(`./${folderOf(file.path)}/${path}`) ?? "");
    if (found) context.use?.(found);
    return found;
  };
  const chats: ImportedChat[] = [];
  for (const chat of all.map(recordOf)) {
    const list = listOf(chat["messages"]).map(recordOf);
    if (list.length === 0) continue;
    const places = new Map(list.map(({ id }, at) => [id ?? Number.NaN, at] as [unknown, number]));
    const pins = new Set<unknown>(
      list.flatMap((each) => (each["action"] === "pin_message" && each["message_id"]) || []),
    );
    const messages = await mapInSlices(
      list,
      (message): SavedMessage => {
        // A reply can be to a message of another chat, whose ids are unrelated.
        const answers = message["reply_to_peer_id"]
          ? undefined
          : places.get(message["reply_to_message_id"]);
        return {
          ...messageOf(message, find),
          ...(answers !== undefined && { answers }),
          ...(pins.has(message["id"]) && { pinned: true }),
        };
      },
      context.signal,
    );
    chats.push({
      source: "Telegram",
      id: valuesOf(chat["id"]),
      name:
        firstOf(chat, "name") ||
        (chat["type"] === "saved_messages" ? "Saved messages" : "Telegram"),
      isPrivate: true,
      messages: () => messages,
    });
  }
  if (chats.length === 0)
    context.warn(
      t("{file} is a Telegram export that is damaged or has no messages. Export it again.", {
        file: file.path,
      }),
    );
  return chats;
}

function messageOf(message: Json, find: (path: string) => VaultFile | undefined): SavedMessage {
  const files: SavedFile[] = [];
  const absent: string[] = [];
  for (const key of ["photo", "file", "contact_vcard"]) {
    const path = firstOf(message, key);
    if (path === "") continue;
    // In place of a file that it did not download, Telegram writes a sentence in parentheses.
    const name =
      firstOf(message, "file_name") ||
      (path.startsWith("(") ? `A ${key === "photo" ? key : "file"}` : nameOf(path));
    const file = find(path);
    if (file) files.push({ name, size: file.size, path: file.path });
    else absent.push(`${name} is not in the export.`);
  }
  const text = [
    "forwarded_from" in message &&
      `Forwarded from ${firstOf(message, "forwarded_from") || "a deleted account"}:`,
    noticeOf(message),
    textOf(message["text"] ?? message["text_entities"]) ||
      stringsIn(message["rich_message"], ["text", "href"]).join(" "),
    ...detailKeys.map((key) => valuesOf(message[key])),
    ...choicesOf(recordOf(message["poll"] ?? message["todo_list"])),
    ...listOf(message["inline_bot_buttons"]).flatMap(listOf).map(buttonOf),
    ...absent,
    listOf(message["reactions"])
      .map((each) => `${firstOf(each, "emoji") || "Reaction"} ${valuesOf(recordOf(each)["count"])}`)
      .join(", "),
  ];
  // Older exports have only the local time.
  const at = new Date(Number(message["date_unixtime"]) * 1_000 || firstOf(message, "date"));
  return {
    at: at.toJSON(),
    author:
      firstOf(message, "from", "actor") || (message["from"] === null ? "Deleted account" : ""),
    text:
      text.filter(Boolean).join("\n") ||
      (files.length > 0 ? "" : "(A message that Skein cannot show)"),
    files,
  };
}

const detailKeys = [
  "sticker_emoji",
  "contact_information",
  "place_name",
  "address",
  "location_information",
  "game_title",
  "game_description",
  "game_link",
  "invoice_information",
];

/** A scalar, or those directly within a list or an object. */
const valuesOf = (value: unknown): string =>
  [value, ...Object.values(recordOf(value))]
    .filter((each) => typeof each === "number" || (typeof each === "string" && each !== ""))
    .join(", ");

function noticeOf(message: Json): string {
  const action = firstOf(message, "action").replaceAll("_", " ");
  if (action === "") return "";
  const details = ["title", "new_title", "members", "information_text"].map((key) =>
    valuesOf(message[key]),
  );
  const ending = callEndings.get(firstOf(message, "discard_reason"));
  const duration = durationOf(Number(message["duration_seconds"] ?? message["duration"]));
  return `(${[action, ...details, ending, duration].filter(Boolean).join(": ")})`;
}

const callEndings = new Map([
  ["missed", "missed"],
  ["busy", "declined"],
  ["disconnect", "disconnected"],
]);

function durationOf(seconds: number): string {
  if (!(seconds > 0)) return "";
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

/** The data of a button that opens no address means something only to its bot. */
function buttonOf(button: unknown): string {
  const label = firstOf(button, "text");
  const data = firstOf(button, "data", "url");
  return /^(?:https?|tg):\/\//iu.test(data) ? `${label} (${data})` : label && `[${label}]`;
}

const choicesOf = ({ question, title, answers }: Json): string[] => [
  textOf(question ?? title),
  ...listOf(answers)
    .map(recordOf)
    .map(
      ({ text, voters }) => `- ${textOf(text)}${typeof voters === "number" ? ` (${voters})` : ""}`,
    ),
];

/** Text is a string, or a list of strings and formatted parts. */
const textOf = (value: unknown): string =>
  [value]
    .flat()
    .map((part) => (typeof part === "string" ? part : formatted(part)))
    .join("")
    .trim();

const marks = new Map([
  ["bold", "**"],
  ["italic", "_"],
  ["code", "`"],
  ["strikethrough", "~"],
]);

function formatted(part: unknown): string {
  const [type, text] = [firstOf(part, "type"), firstOf(part, "text")];
  if (type === "pre") return `\n\`\`\`${firstOf(part, "language")}\n${text}\n\`\`\`\n`;
  if (type === "blockquote") return `\n${text.replaceAll(/^/gmu, "> ")}\n`;
  if (type === "text_link") return `${text} (${firstOf(part, "href")})`;
  const mark = marks.get(type);
  // Markdown delimiters must be adjacent to the text.
  return mark === undefined ? text : text.replaceAll(/\S(?:.*\S)?/gu, `${mark}$&${mark}`);
}
