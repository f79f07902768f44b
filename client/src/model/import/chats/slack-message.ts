/**
 * Converts one message of a Slack export, with its blocks, attachments, files and reactions.
 * Untranslated: a later import, in any language, recognises messages by their text.
 */
import type { SavedMessage } from "../../export/space-file.ts";
import { stringOf } from "../../note/source-syntax.ts";
import { firstOf, type Json, listOf, recordOf, stringsIn } from "../json.ts";
import type { VaultFile } from "../vault-file.ts";
import { withMarkdown } from "./chat-markup.ts";

/**
 * @param names of users, bots and channels, by id.
 * @param uploadOf finds a file by its id.
 */
export function slackMessage(
  message: Json,
  names: ReadonlyMap<unknown, string>,
  uploadOf: (id: string) => VaultFile | undefined,
): SavedMessage {
  const nameFor = (id: unknown): string => names.get(id) || stringOf(id);
  const attachments = listOf(message["attachments"]).map(recordOf);
  const files = [message, ...attachments]
    .flatMap((each) => listOf(each["files"] ?? (each["file"] && [each["file"]])))
    .map((file) => ({
      file: recordOf(file),
      name: firstOf(file, "name", "title") || "A deleted file",
      upload: uploadOf(firstOf(file, "id")),
    }));
  const own = firstOf(message, "text") || firstOf(message["comment"], "comment");
  // A rich text block repeats the message's text.
  const blocks = listOf(message["blocks"]).filter(
    (block) => own === "" || firstOf(block, "type") !== "rich_text",
  );
  const lines = [
    own,
    ...stringsIn(blocks, textKeys).filter((text) => text !== own),
    ...attachments.map((each) => attachmentText(each, nameFor)),
  ].map((text) => plainOf(withMarkdown(text), nameFor));
  const absent = files.flatMap(({ file, name, upload }) => (upload ? [] : fileText(file, name)));
  const reactions = listOf(message["reactions"]).map(
    (each) =>
      `:${firstOf(each, "name")}: ${listOf(recordOf(each)["users"]).map(nameFor).join(", ")}`,
  );
  const user = firstOf(message, "user") || firstOf(message["comment"], "user");
  return {
    at: new Date(Number(message["ts"]) * 1_000).toJSON(),
    author:
      names.get(user) ||
      firstOf(message["user_profile"], "real_name") ||
      firstOf(message, "username") ||
      firstOf(message["bot_profile"], "name") ||
      nameFor(user || firstOf(message, "bot_id")),
    text: withoutTokens([...lines, ...absent, ...reactions].filter(Boolean).join("\n")),
    files: files.flatMap(({ name, upload }) =>
      upload ? [{ name, size: upload.size, path: upload.path }] : [],
    ),
  };
}

/** In the order in which Slack shows them. */
const textKeys = [
  "pretext",
  "author_name",
  "title",
  "title_link",
  "text",
  "value",
  "fields",
  "url",
  "image_url",
  "footer",
];

function attachmentText(attachment: Json, nameFor: (id: unknown) => string): string {
  const { files: _, message_blocks: repeated, ...shown }: Record<string, unknown> = attachment;
  const author = firstOf(shown, "author_name", "author_subname") || nameFor(shown["author_id"]);
  const isForwarded = shown["is_share"] === true || shown["is_msg_unfurl"] === true;
  if (isForwarded) shown["author_name"] = author ? `Forwarded from ${author}:` : "Forwarded:";
  const parts = [shown, !shown["text"] && repeated];
  const texts = stringsIn(parts, textKeys).filter(Boolean);
  if (texts.every((text) => text === shown["author_name"])) texts.push(firstOf(shown, "fallback"));
  return texts.join("\n");
}

/** Describes a file that the export mentions but does not contain. */
function fileText(file: Json, name: string): string[] {
  const outside =
    file["is_external"] === true || file["mode"] === "external"
      ? firstOf(file, "external_url", "url_private", "url")
      : "";
  if (outside !== "") return [`${name}: ${outside}`];
  // The query holds an access token.
  const link = firstOf(file, "permalink", "url_private").replace(/\?.*/su, "");
  const text = firstOf(file, "plain_text", "preview");
  if (text === "") return [`${name} is not in the export. ${link}`.trim()];
  const isWhole =
    "plain_text" in file ||
    (file["mode"] === "snippet" && !file["lines_more"] && !file["preview_is_truncated"]);
  return [name, "```", text, "```", isWhole ? "" : `The rest is not in the export. ${link}`.trim()];
}

const withoutTokens = (text: string): string =>
  text.replaceAll(
    /([?&])\w+=xox[a-z]-[\w-]+(&?)/gu,
    (_, before: string, after: string) => after && before,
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
