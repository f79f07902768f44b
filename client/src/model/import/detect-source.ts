/** Decides from file names whether a selection without chats is imported as notes, or why not. */
import { t } from "../../language/t.ts";
import { fileRemark } from "./file-remarks.ts";
import { slackRoots } from "./chats/slack.ts";
import type { Vault } from "./vault-file.ts";
import { nameOf } from "./vault-map.ts";

export type DetectedSource =
  | { readonly kind: "notes" }
  /** The message names the format and what to do. */
  | { readonly kind: "refused"; readonly message: string };

const noteFile = /\.(?:md|markdown|mdown|txt|x?html?|enex|docx|base|[ct]sv)$/iu;

export const isWhatsAppName = (path: string): boolean =>
  /(?:^_chat|whatsapp).*\.txt$/iu.test(nameOf(path));

export function detectSource({ files, leftOut }: Vault): DetectedSource {
  const refused = (message: string): DetectedSource => ({ kind: "refused", message });
  const paths = files.map(({ path }) => path);
  if (paths.some((path) => nameOf(path) === "_chat.txt") || slackRoots(paths).length > 0)
    return refused(t("This contains a Slack or WhatsApp export, which is not imported as notes."));
  if (paths.some((path) => noteFile.test(path))) return { kind: "notes" };
  const [first] = leftOut;
  if (paths.length === 0) {
    return refused(
      first
        ? t("Nothing can be imported: {problem}.", {
            problem: fileRemark(nameOf(first.path), first.reason),
          })
        : t("It is empty."),
    );
  }
  for (const path of paths) {
    const advice = adviceFor(path) ?? otherFormats.find(([form]) => form.test(path))?.[1];
    if (advice !== undefined) return refused(`${fileRemark(nameOf(path), advice)}.`);
  }
  // Pictures and documents alone become attachments, and the report says so.
  return { kind: "notes" };
}

const noteFormats: readonly (readonly [RegExp, string])[] = [
  [
    /\.(?:one|onepkg|onetoc2)$/iu,
    t("is a OneNote file: convert it to Markdown or HTML first", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.jex$/iu,
    t("is a Joplin archive: export from Joplin as Markdown instead", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.org$/iu,
    t("is an Org file: convert it to Markdown first, for example with Pandoc", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.opml$/iu,
    t("is an OPML outline: export it as Markdown or plain text instead", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.canvas$/iu,
    t("is an Obsidian canvas: export it as an image to see it here", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.(?:doc|odt|rtf|pages)$/iu,
    t("is a word processor document: save it as .docx to import it as a note", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.[ct]sv$/iu,
    t("came with notes, so it is an attachment: import it alone to get a list", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.(?:mht|mhtml|webarchive)$/iu,
    t("is a web archive: save the page as HTML instead", { context: "remark after a file name" }),
  ],
];

/** These are ordinary attachments when they come with notes. */
const otherFormats: typeof noteFormats = [
  [
    /\.(?:xlsx?|ods|numbers)$/iu,
    t("is a spreadsheet: save it as CSV to import it as a list", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.(?:7z|rar|tar|t?gz|bz2|xz)$/iu,
    t("is not a zip archive: unpack it and choose the folder", {
      context: "remark after a file name",
    }),
  ],
  [
    /\.(?:json|edn|xml|sqlite|db)$/iu,
    t("holds another app's data: if these are notes, export them as Markdown or HTML", {
      context: "remark after a file name",
    }),
  ],
];

/** For a file of notes in a format that Skein does not read. */
export const adviceFor = (path: string): string | undefined =>
  noteFormats.find(([form]) => form.test(path))?.[1];
