/** Decides from file names whether a selection without chats is imported as notes, or why not. */
import { slackRoots } from "./chats/slack.ts";
import type { Vault } from "./vault-file.ts";
import { nameOf } from "./vault-map.ts";

export type DetectedSource =
  | { readonly kind: "notes" }
  /** The message names the format and what to do. */
  | { readonly kind: "refused"; readonly message: string };

const noteFile = /\.(?:md|markdown|mdown|txt|x?html?|enex|[ct]sv)$/iu;

export const isWhatsAppName = (path: string): boolean =>
  /(?:^_chat|whatsapp).*\.txt$/iu.test(nameOf(path));

export function detectSource({ files, leftOut }: Vault): DetectedSource {
  const refused = (message: string): DetectedSource => ({ kind: "refused", message });
  const paths = files.map(({ path }) => path);
  if (paths.some((path) => nameOf(path) === "_chat.txt") || slackRoots(paths).length > 0)
    return refused("This contains a Slack or WhatsApp export, which is not imported as notes.");
  if (paths.some((path) => noteFile.test(path))) return { kind: "notes" };
  const [first] = leftOut;
  if (paths.length === 0) {
    return refused(
      first ? `Nothing can be imported: ${nameOf(first.path)} ${first.reason}.` : "It is empty.",
    );
  }
  for (const path of paths) {
    const advice = adviceFor(path) ?? otherFormats.find(([form]) => form.test(path))?.[1];
    if (advice !== undefined) return refused(`${nameOf(path)} ${advice}.`);
  }
  // Pictures and documents alone become attachments, and the report says so.
  return { kind: "notes" };
}

const noteFormats: readonly (readonly [RegExp, string])[] = [
  [/\.(?:one|onepkg|onetoc2)$/iu, "is a OneNote file: convert it to Markdown or HTML first"],
  [/\.jex$/iu, "is a Joplin archive: export from Joplin as Markdown instead"],
  [/\.org$/iu, "is an Org file: convert it to Markdown first, for example with Pandoc"],
  [/\.opml$/iu, "is an OPML outline: export it as Markdown or plain text instead"],
  [
    /\.(?:canvas|base)$/iu,
    "is an Obsidian canvas or base: export it as an image or CSV to see it here",
  ],
  [
    /\.(?:docx?|odt|rtf|pages)$/iu,
    "is a word processor document: save it as HTML to import it as a note",
  ],
  [/\.(?:mht|mhtml|webarchive)$/iu, "is a web archive: save the page as HTML instead"],
];

/** These are ordinary attachments when they come with notes. */
const otherFormats: typeof noteFormats = [
  [/\.(?:xlsx?|ods|numbers)$/iu, "is a spreadsheet: save it as CSV to import it as a table"],
  [/\.(?:7z|rar|tar|t?gz|bz2|xz)$/iu, "is not a zip archive: unpack it and choose the folder"],
  [
    /\.(?:json|edn|xml|sqlite|db)$/iu,
    "holds another app's data: if these are notes, export them as Markdown or HTML",
  ],
];

/** For a file of notes in a format that Skein does not read. */
export const adviceFor = (path: string): string | undefined =>
  noteFormats.find(([form]) => form.test(path))?.[1];
