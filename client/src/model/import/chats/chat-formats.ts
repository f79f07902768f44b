/** Recognises which app a chat export is from by its content, even if Skein cannot import it. */
import { isWhatsAppName } from "../detect-source.ts";
import { fileHead, textBytesMax } from "../file-head.ts";
import { isHiddenOrSystemFile, type VaultFile } from "../vault-file.ts";
import { nameOf } from "../vault-map.ts";
import { authorForm } from "./whatsapp-authors.ts";
import { timestampOf } from "./whatsapp-dates.ts";

export type ChatFormat =
  | "WhatsApp"
  | "Telegram"
  | "Telegram HTML"
  | "Slack"
  | "Discord"
  | "other"
  | "archive"
  | "too large";

/** A file has the first format whose name and all of whose contents match. */
// Untranslated: identifiers.
const signatures: readonly (readonly [ChatFormat, name: RegExp, ...contents: RegExp[]])[] = [
  ["Discord", /\.json$/iu, /"guild"\s*:/u, /"channel"\s*:/u, /"messages"\s*:/u],
  ["Discord", /\.json$/iu, /"Timestamp"\s*:/u, /"Contents"\s*:/u, /"Attachments"\s*:/u],
  [
    "Discord",
    /\.csv$/iu,
    /^(?:"?AuthorID\W+Author\W+Date\W+Content|"?ID\W+Timestamp\W+Contents)/mu,
  ],
  ["Discord", /\.txt$/iu, /^={20,}\s+Guild:.*\s+Channel:/mu],
  ["Discord", /\.html?$/iu, /class="?chatlog|\.chatlog__/u],
  ["Telegram HTML", /\.html?$/iu, /class="page_wrap"/u, /class="page_body/u],
  [
    "Telegram",
    /\.json$/iu,
    /"messages"\s*:\s*\[/u,
    /"(?:date_unixtime|from_id|actor_id|personal_chat|saved_messages|(?:private|public)_(?:group|supergroup|channel))"/u,
  ],
  [
    "Telegram",
    /\.json$/iu,
    /^\s*\{\s*"about"\s*:\s*"[^"]*Telegram/u,
    /"(?:personal_information|contacts|chats|left_chats)"\s*:/u,
  ],
  ["Slack", /^\d{4}-\d\d-\d\d\.json$/u, /"ts"\s*:\s*"\d/u],
  [
    "other",
    /\.json$/iu,
    /"messages"\s*:\s*\[/u,
    /"(?:participants|sender_name|sender|creator)"\s*:/u,
  ],
];

/** A cache, because unpacking is slow and several import steps need the format. */
const formats = new WeakMap<VaultFile["open"], ChatFormat | undefined>();

/** Returns undefined if the file is not a chat. */
export async function chatFormatOf(
  file: VaultFile,
  signal: AbortSignal,
): Promise<ChatFormat | undefined> {
  if (file.isChatArchive) return "archive";
  if (!formats.has(file.open)) formats.set(file.open, await detect(file, signal));
  return formats.get(file.open);
}

async function detect(file: VaultFile, signal: AbortSignal): Promise<ChatFormat | undefined> {
  const name = nameOf(file.path);
  const isText = /\.(?:te?xt|md|markdown|mdown)$|^[^.]+$/iu.test(name);
  const possible = signatures.filter(([, form]) => form.test(name));
  if (file.isAttachment || isHiddenOrSystemFile(file.path) || !(isText || possible.length > 0))
    return undefined;
  if (file.size > textBytesMax) return "too large";
  if (name === "_chat.txt") return "WhatsApp";
  const head = await fileHead(file, signal);
  if (isMarkdown(name) && !/whatsapp|^_?chat\./iu.test(name))
    return isOnlyChat(head) ? "WhatsApp" : undefined;
  const [format] = possible.find(([, , ...forms]) => forms.every((form) => form.test(head))) ?? [];
  return format ?? (isText && isWhatsApp(head, isWhatsAppName(name)) ? "WhatsApp" : undefined);
}

export const isMarkdown = (path: string): boolean => /\.(?:md|markdown|mdown)$/iu.test(path);

/** Stricter than `isWhatsApp`, because notes quote chats and journals have dated lines too. */
function isOnlyChat(head: string): boolean {
  const lines = head.trimStart().split("\n");
  if (timestampOf(lines[0] ?? "") === undefined) return false;
  const texts = lines.flatMap((line) => {
    const stamp = timestampOf(line);
    return stamp ? [line.slice(stamp.length)] : [];
  });
  const authored = texts.filter((text) => authorForm.test(text)).length;
  // A large group starts with many notices.
  return authored * 2 >= texts.length || authored >= 20;
}

/** A date in any form, a time and an author. */
const looseMessage =
  /^.{0,40}(?<![:\p{Nd}])\p{Nd}{2,4}[^:\p{Nd}].{0,20}\p{Nd}[:.]\p{Nd}.{0,20}(?:\]|\s[-–]|:)\s[^:]{1,60}:\s/u;
/** A numeric date, a time in any form and an author. */
const datedMessage =
  /^\p{Nd}+([./-])\p{Nd}+\1\p{Nd}+\P{Nd}{1,20}\p{Nd}+\P{Nd}{1,20}\p{Nd}+\P{Nd}{0,20}\s-\s[^:]{1,60}:\s/u;
/** Early Android exports name the month, may omit the year, and may start with the time. */
const namedDay = String.raw`(?:\p{L}+\.?\s\d\d?|\d\d?\.?\s\p{L}+\.?)(?:,?\s\d{4})?`;
const clock = String.raw`\d\d?:\d\d\s?[\p{L}.]{0,5}`;
const earlyMessage = new RegExp(
  String.raw`^(?:${clock},\s${namedDay}|${namedDay},\s${clock})\s-\s[^:]{1,60}:\s`,
  "u",
);

function isWhatsApp(head: string, isNamed: boolean): boolean {
  const lines = head.split("\n").filter((line) => line.trim() !== "");
  const stamps = lines.map(timestampOf);
  const messages = lines.filter((line, at) => {
    const stamp = stamps[at];
    return stamp
      ? /:\s|：/u.test(line.slice(stamp.length))
      : [looseMessage, datedMessage, earlyMessage].some((form) => form.test(line));
  }).length;
  if (messages === 0) return isNamed && stamps[0] !== undefined;
  return isNamed || stamps[0] !== undefined || messages >= 3 || messages * 2 >= lines.length;
}
