/** A Slack export: lists of users and conversations, and for each conversation a folder with a JSON file a day. */
import type { SavedMessage } from "../../export/space-file.ts";
import { stringOf } from "../../note/source-syntax.ts";
import { isOfProgram, type Vault } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import { type ChatContext, chatText, type ImportedChat } from "./chat-export.ts";

type Json = Readonly<Record<string, unknown>>;
const recordOf = (value: unknown): Json =>
  typeof value === "object" && value !== null ? (value as Json) : {};
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const firstOf = (value: unknown, ...keys: readonly string[]): string =>
  keys.map((key) => stringOf(recordOf(value)[key])).find(Boolean) ?? "";

export async function slackChats(vault: Vault, context: ChatContext): Promise<ImportedChat[]> {
  const files = new Map(vault.files.map((file) => [file.path, file]));
  if (!files.has("channels.json") && !files.has("users.json")) return [];
  const read = async (path: string): Promise<Json[]> => {
    const file = files.get(path);
    const text = file === undefined ? "[]" : await chatText(file, context);
    try {
      return (JSON.parse(text) as unknown[]).map(recordOf);
    } catch {
      context.warn(`${path} is not a valid JSON list and is skipped.`);
      return [];
    }
  };
  const channels = await read("channels.json");
  const hidden = [
    ...(await read("groups.json")),
    ...(await read("mpims.json")),
    ...(await read("dms.json")),
  ];
  const names = new Map(
    [...(await read("users.json")), ...channels].map((each) => [
      each["id"],
      firstOf(each["profile"], "real_name") || firstOf(each, "real_name", "name"),
    ]),
  );
  const nameFor = (id: unknown): string => names.get(id) || stringOf(id);
  // Slack itself exports only links. Export tools store each file under its id.
  const uploads = new Map(
    vault.files.map((file) => [/\/(F[A-Z\d]+)[/-][^/]+$/u.exec(file.path)?.[1], file]),
  );

  const messageOf = (message: Json, parent: number | undefined): SavedMessage => {
    const attached = listOf(message["files"] ?? (message["file"] && [message["file"]])).map(
      (file) => ({
        name: firstOf(file, "name", "title") || "A deleted file",
        // The query holds an access token.
        link: firstOf(file, "permalink", "url_private").replace(/\?.*/su, ""),
        upload: uploads.get(firstOf(file, "id")),
      }),
    );
    const own = firstOf(message, "text");
    // A rich text block repeats the message's text.
    const blocks = listOf(message["blocks"]).filter(
      (block) => own === "" || firstOf(block, "type") !== "rich_text",
    );
    const extras = listOf(message["attachments"]).map(
      (each) => textsIn(each).join("\n") || firstOf(each, "fallback"),
    );
    const lines = [own, ...textsIn(blocks).filter((text) => text !== own), ...extras].map((text) =>
      plainOf(withMarkdown(text), nameFor),
    );
    const absent = attached.flatMap(({ name, link, upload }) =>
      upload ? [] : [`${name} is not in the export. ${link}`.trim()],
    );
    const reactions = listOf(message["reactions"]).map(
      (each) =>
        `:${firstOf(each, "name")}: ${listOf(recordOf(each)["users"]).map(nameFor).join(", ")}`,
    );
    return {
      at: new Date(Number(message["ts"]) * 1_000).toJSON(),
      author:
        names.get(message["user"]) ||
        firstOf(message["user_profile"], "real_name") ||
        firstOf(message, "username", "user"),
      text: [...lines, ...absent, ...reactions].filter(Boolean).join("\n"),
      files: attached.flatMap(({ name, upload }) =>
        upload ? [{ name, size: upload.size, path: upload.path }] : [],
      ),
      ...(parent !== undefined && { answers: parent }),
    };
  };

  const days = [...files.keys()].filter(
    (path) => /\/\d{4}-\d\d-\d\d\.json$/u.test(path) && !isOfProgram(path),
  );
  const chats: ImportedChat[] = [];
  for (const [folder, paths] of Map.groupBy(days, folderOf)) {
    const all: Json[][] = [];
    for (const path of paths) all.push(await read(path));
    const sorted = all.flat().toSorted((a, b) => Number(a["ts"]) - Number(b["ts"]));
    const places = new Map(sorted.map(({ ts }, at) => [ts, at]));
    const isThis = ({ name, id }: Json) => name === folder || id === folder;
    const [open, closed] = [channels.find(isThis), hidden.find(isThis)];
    const about = closed ?? open ?? {};
    chats.push({
      source: "Slack",
      name:
        firstOf(about, "name") ||
        listOf(about["members"]).map(nameFor).join(", ") ||
        nameOf(folder),
      topic: firstOf(about["topic"], "value") || firstOf(about["purpose"], "value"),
      // Public only if the export says so.
      isPrivate: about !== open || about["is_private"] === true,
      messages: () =>
        sorted.map((each) =>
          messageOf(
            each,
            each["thread_ts"] && each["thread_ts"] !== each["ts"]
              ? places.get(each["thread_ts"])
              : undefined,
          ),
        ),
    });
  }
  return chats;
}

/** Slack's fences have no language, and one star means bold. */
const withMarkdown = (text: string): string =>
  text
    .replaceAll(
      /\n?```\n?(.+?)\n?```\n?|`[^`\n]+`|(?<!\S)(\*[^\s*](?:[^*\n]*[^\s*])?\*)(?![\w*])/gsu,
      (whole, code?: string, bold?: string) => {
        if (code !== undefined) return `\n\`\`\`\n${code}\n\`\`\`\n`;
        return bold === undefined ? whole : `*${bold}*`;
      },
    )
    .trim();

const textKey = /^(?:text|pretext|title|title_link|value|footer|url|image_url)$/u;

const textsIn = (value: unknown): string[] =>
  Object.entries(recordOf(value)).flatMap(([key, inner]) =>
    textKey.test(key) && typeof inner === "string" ? [inner] : textsIn(inner),
  );

/** Resolves `<@U1>`, `<#C1|name>` and `<https://…|label>`. Slack escapes every other `<`, also in code. */
const plainOf = (text: string, nameFor: (id: string) => string): string =>
  text
    .replaceAll(
      /<([@#!]|(?=\w+:))([^<>|]+)(?:\|([^<>]*))?>/gu,
      (_, sign: string, target: string, label?: string) => {
        if (sign !== "")
          return `${sign === "#" ? "#" : "@"}${label?.replace(/^@/u, "") || nameFor(target)}`;
        return label && !target.endsWith(label) ? `${label} (${target})` : target;
      },
    )
    .replaceAll("&lt;", "<")
    .replaceAll("&gt;", ">")
    .replaceAll("&amp;", "&");
