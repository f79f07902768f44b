/** Reads the output of WhatsApp's "Export chat", from Android and iOS. */
import { t } from "../../../language/t.ts";
import type { SavedMessage } from "../../export/space-file.ts";
import { isHiddenOrSystemFile, type Vault, type VaultFile } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import { type ChatContext, chatText, type ImportedChat, mapInSlices } from "./chat-export.ts";
import { chatFormatOf, isMarkdown } from "./chat-formats.ts";
import { withMarkdown } from "./chat-markup.ts";
import { authorForm, authorReader } from "./whatsapp-authors.ts";
import { Timeline, type Timestamp, timestampOf } from "./whatsapp-dates.ts";
import { markerFinder } from "./whatsapp-media.ts";

export async function whatsAppChats(vault: Vault, context: ChatContext): Promise<ImportedChat[]> {
  const own = vault.files.filter(({ path }) => !isHiddenOrSystemFile(path));
  const chats: ImportedChat[] = [];
  for (const [folder, files] of Map.groupBy(own, ({ path }) => folderOf(path))) {
    for (const file of files) {
      if ((await chatFormatOf(file, context.signal)) !== "WhatsApp") continue;
      const called = nameOf(file.path).startsWith("_chat")
        ? nameOf(folder) || vault.name
        : nameOf(file.path);
      const name =
        called.replaceAll(/^WhatsApp\sChat\s(?:with|-)\s|\.(?:txt|md)$/giu, "") || "WhatsApp";
      const chat = await readChat(
        file,
        name,
        files.filter((each) => each !== file),
        context,
      );
      if (isMarkdown(file.path))
        context.warn(
          t(
            '{file} looks like a chat. If it is a note, start it with a heading and leave "chat" and "WhatsApp" out of its name.',
            { file: file.path },
          ),
        );
      if (chat !== undefined) chats.push(chat);
    }
  }
  return chats;
}

async function readChat(
  file: VaultFile,
  name: string,
  media: readonly VaultFile[],
  context: ChatContext,
): Promise<ImportedChat | undefined> {
  const whole = await chatText(file, context);
  if (whole === "") return undefined;
  const lines = whole.trim().split("\n");
  const stamps = await mapInSlices(lines, timestampOf, context.signal);
  const timeline = new Timeline(stamps.filter((stamp) => stamp !== undefined));
  const { orders, ambiguousDate, assumedDate } = timeline;
  const [likely] = orders;
  if (likely === undefined) {
    context.warn(
      t(
        "{file} looks like a WhatsApp chat, but its dates cannot be read. Export it with the phone set to English.",
        { file: file.path },
      ),
    );
    return undefined;
  }
  const timeOf = (stamp: Timestamp, order = likely): Date | undefined =>
    [order, ...orders].reduce<Date | undefined>(
      (time, each) => time ?? timeline.timeOf(stamp, each),
      undefined,
    );
  // A pasted message or a line of a timetable has a timestamp too, but not in the export's form.
  const isQuoted = (line: string, stamp: Timestamp, previous: Timestamp): boolean =>
    stamp.form !== previous.form &&
    (Number(timeOf(stamp)) < Number(timeOf(previous)) - 60_000 ||
      !authorForm.test(line.slice(stamp.length)));

  const entries: { readonly stamp: Timestamp; text: string }[] = [];
  const preface: string[] = [];
  for (const [at, line] of lines.entries()) {
    const [stamp, last] = [stamps[at], entries.at(-1)];
    if (stamp && timeOf(stamp) && !(last && isQuoted(line, stamp, last.stamp)))
      entries.push({ stamp, text: withPlainSpaces(line).slice(stamp.length) });
    else if (last === undefined) preface.push(line);
    else last.text += `\n${line}`;
  }
  const unread = stamps.findIndex(
    (stamp, at) => stamp && /:\s/u.test(lines[at]?.slice(stamp.length) ?? "") && !timeOf(stamp),
  );
  if (unread >= 0)
    context.warn(
      t(
        "{file} has dates that cannot be read, first on line {line}. Those lines stay in the message before them.",
        { file: file.path, line: unread + 1 },
      ),
    );
  const [authored, markerIn] = [
    authorReader(
      entries.map(({ text }) => text),
      name,
    ),
    markerFinder(media),
  ];
  const read = await mapInSlices(
    entries,
    ({ stamp, text }) => {
      const { author, body } = authored(text);
      return { stamp, author, body, marker: markerIn(body) };
    },
    context.signal,
  );
  if (read[0] && preface.length > 0)
    read.unshift({ stamp: read[0].stamp, author: "", body: preface.join("\n"), marker: undefined });

  const markers = read.flatMap(({ marker }) => marker ?? []);
  for (const marker of markers) context.use?.(marker.file);
  // WhatsApp's label, like "(file attached)", is the most frequent. Others are typed text.
  const labels = Map.groupBy(markers, ({ label }) => label);
  const most = [...labels.values()].reduce((count, { length }) => Math.max(count, length), 0);
  return {
    source: "WhatsApp",
    name,
    isPrivate: true,
    ...(ambiguousDate !== undefined && { ambiguousDate, dateOrders: orders }),
    ...(assumedDate !== undefined && { assumedDate, dateOrders: orders }),
    messages: (order) =>
      read.map(({ stamp, author, body, marker }): SavedMessage => {
        const isGenerated = marker && (!marker.label || labels.get(marker.label)?.length === most);
        const { path = "", size = 0 } = marker?.file ?? {};
        return {
          at: timeOf(stamp, orders.includes(order) ? order : likely)?.toISOString() ?? "",
          author,
          text: withMarkdown(
            (isGenerated ? marker.caption : body).replace(/^[\u200E\u200F]+/u, ""),
          ),
          ...(marker && { files: [{ name: nameOf(path), size, path }] }),
        };
      }),
  };
}

/** WhatsApp writes plain spaces around the author, so a line without any was changed when it was copied. */
const withPlainSpaces = (line: string): string =>
  line.includes(" ") ? line : line.replaceAll(/[\u00A0\u202F]/gu, " ");
