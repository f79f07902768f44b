/** WhatsApp's "Export chat", from Android and iOS. Its times have no zone and are read as local. */
import type { SavedMessage } from "../../export/space-file.ts";
import { isWhatsAppName } from "../detect-source.ts";
import { isOfProgram, type Vault } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import { type ChatContext, chatText, type DateOrder, type ImportedChat } from "./chat-export.ts";

/** `31/12/24, 23:59 - ` or `[12/31/24, 11:59:00 PM] `. */
const header =
  /^[\u200E\u200F]*\[?(\d{1,4})[./-] ?(\d\d?)[./-] ?(\d{1,4})\.?,?\s([01]?\d|2[0-3])[:.]([0-5]\d)(?:[:.]([0-5]\d))?(?:\s?([ap])\.?\s?m\.?)?(?:\]|\s[-–])\s/iu;
/** The words around the file name are translated. */
const attachment = /\u200E?<[^<>:\n]+: ([^<>\n]+)>|^\u200E?(.+\.\w+) \([^()\n]+\)/u;

interface Entry {
  readonly stamp: RegExpExecArray;
  text: string;
}

export async function whatsAppChats(vault: Vault, context: ChatContext): Promise<ImportedChat[]> {
  const files = new Map(
    vault.files.filter(({ path }) => !isOfProgram(path)).map((file) => [file.path, file]),
  );
  const texts = [...files.values()].filter(({ path }) => /\.(?:txt|md)$/iu.test(path));
  const chats: ImportedChat[] = [];
  for (const file of texts) {
    const isNamed = isWhatsAppName(file.path);
    if (!/\.txt$/iu.test(file.path) || !(isNamed || texts.length === 1)) continue;
    const entries = entriesOf(await chatText(file, context));
    if (!entries.some(({ text }) => text.includes(": "))) {
      if (isNamed) context.warn(`${file.path} has no messages that Skein can read and is skipped.`);
      continue;
    }
    // Quoted messages may have the other order, so the one that fits more dates wins.
    const fitting = (order: DateOrder) =>
      entries.filter(({ stamp }) => dateOf(stamp, order)).length;
    const lead = fitting("day first") - fitting("month first");
    const known = lead > 0 ? "day first" : "month first";
    const unclear =
      lead === 0 &&
      entries.find(({ stamp: [, a = "", b] }) => a.length < 4 && Number(a) !== Number(b));
    const folder = folderOf(file.path);
    const messageOf = (text: string, date: Date): SavedMessage => {
      const [, author = "", body = ""] =
        /^(?:([^:\n]{1,100}):(?: |$))?\u200E?(.*)/su.exec(text) ?? [];
      const [mention = "", ios, android] = attachment.exec(body) ?? [];
      const name = ios ?? android ?? "";
      const media = files.get(folder === "" ? name : `${folder}/${name}`);
      const at = date.toISOString();
      if (media === undefined) return { at, author, text: body.trimEnd() };
      return {
        at,
        author,
        text: body.replace(mention, "").trim(),
        files: [{ name, size: media.size, path: media.path }],
      };
    };
    const called = nameOf(file.path).startsWith("_chat")
      ? nameOf(folder) || vault.name
      : nameOf(file.path);
    chats.push({
      source: "WhatsApp",
      name: called.replaceAll(/^WhatsApp Chat (?:with|-) |\.txt$/giu, "") || "WhatsApp",
      isPrivate: true,
      ...(unclear && { ambiguousDate: unclear.stamp.slice(1, 4).join("/") }),
      messages(order) {
        const dated: { text: string; readonly date: Date }[] = [];
        for (const { stamp, text } of entries) {
          const [date, last] = [dateOf(stamp, unclear ? order : known), dated.at(-1)];
          if (date !== undefined) dated.push({ text, date });
          else if (last !== undefined) last.text += `\n${stamp[0]}${text}`;
          else dated.push({ text: stamp[0] + text, date: new Date(0) });
        }
        return dated.map(({ text, date }) => messageOf(text, date));
      },
    });
  }
  return chats;
}

/** None unless the text starts with a message. */
function entriesOf(text: string): Entry[] {
  const entries: Entry[] = [];
  for (const line of text.trim().split("\n")) {
    const [stamp, last] = [header.exec(line), entries.at(-1)];
    if (stamp !== null) entries.push({ stamp, text: line.slice(stamp[0].length) });
    else if (last === undefined) break;
    else last.text += `\n${line}`;
  }
  return entries;
}

/** Undefined for a day that does not exist. */
function dateOf(stamp: RegExpExecArray, order: DateOrder): Date | undefined {
  const [a = 0, b = 0, c = 0, hour = 0, minute = 0, second] = stamp.slice(1, 7).map(Number);
  const yearLast = order === "day first" ? ([c, b, a] as const) : ([c, a, b] as const);
  const [year, month, day] = a > 999 ? [a, b, c] : yearLast;
  const buddhistEra = year > 2_400 ? 543 : 0;
  const half = stamp[7]?.toLowerCase();
  const hours = half === undefined ? hour : (hour % 12) + (half === "p" ? 12 : 0);
  const date = new Date(
    year < 100 ? 2_000 + year : year - buddhistEra,
    month - 1,
    day,
    hours,
    minute,
    second || 0,
  );
  return date.getMonth() === month - 1 && date.getDate() === day ? date : undefined;
}
