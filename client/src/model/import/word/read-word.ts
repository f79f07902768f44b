/** Opens a Word file (.docx), which is a zip archive of XML parts and pictures. Loaded lazily, with Mammoth. */
// oxlint-disable-next-line typescript/triple-slash-reference -- other projects compile this file too.
/// <reference path="./mammoth.d.ts" />
import { BlobReader, type FileEntry, ZipReader } from "@zip.js/zip.js/lib/zip-core-native.js";
import { type Document, read } from "mammoth/lib/docx/docx-reader.js";
import { formatBytes } from "../../../language/formatting.ts";
import { t } from "../../../language/t.ts";
import { Unreadable } from "../vault-file.ts";
import type { Loss } from "./losses.ts";
import { ParagraphRoles, type Role } from "./paragraph-roles.ts";
import { type Preparation, preparePart } from "./prepare-part.ts";
import { descendants, parseXml } from "./word-xml.ts";

export { wordNodes, wordText } from "./word-nodes.ts";

export interface WordFile {
  readonly document: Document;
  /** By the index in each paragraph's `roleMark`. */
  readonly roles: readonly Role[];
  readonly losses: ReadonlySet<Loss>;
  /** All files of the archive, by name. */
  readonly entries: ReadonlyMap<string, FileEntry>;
}

/** The most XML that is unpacked for one file. The longest note takes less, and parsing blocks the page. */
const xmlBytesMax = 20_000_000;

/** The content security policy forbids `blob:` workers. */
const unpacking = { checkCrc32: true, useWebWorkers: false };

/** zip.js rejects an entry that is larger than it declares. */
export const unpack = async (entry: FileEntry): Promise<Blob> =>
  new Blob([await entry.arrayBuffer(unpacking)]);

/** Rejects with `Unreadable`. */
export async function readWord(file: Blob): Promise<WordFile> {
  // Old files and encrypted new ones share a container format that begins with these bytes.
  if (new Uint8Array(await file.slice(0, 4).arrayBuffer()).join() === "208,207,17,224") {
    throw new Unreadable(
      t("is protected by a password or has an old format: save it as .docx without a password", {
        context: "remark after a file name",
      }),
    );
  }
  try {
    const listed = await new ZipReader(new BlobReader(file), {
      filenameValidation: "tolerant",
      strictness: "tolerant",
    }).getEntries();
    const files = listed.filter((entry): entry is FileEntry => !entry.directory);
    return await readEntries(new Map(files.map((entry) => [entry.filename, entry])));
  } catch (error) {
    if (error instanceof Unreadable) throw error;
    throw new Unreadable(
      t("is damaged or is not a Word file: open it in Word and save it again", {
        context: "remark after a file name",
      }),
      { cause: error },
    );
  }
}

async function readEntries(entries: WordFile["entries"]): Promise<WordFile> {
  const counted = new Set<FileEntry>();
  let bytesLeft = xmlBytesMax;
  const textOf = async (name: string): Promise<string> => {
    const entry = entries.get(name);
    if (entry === undefined) return "";
    if (!counted.has(entry)) bytesLeft -= entry.uncompressedSize;
    counted.add(entry);
    if (bytesLeft >= 0) return (await unpack(entry)).text();
    throw new Unreadable(
      t("has more than {size} of text and formatting: split it into smaller documents", {
        size: formatBytes(xmlBytesMax),
        context: "remark after a file name",
      }),
    );
  };
  const losses = new Set<Loss>();
  const roles: Role[] = [];
  const styles = parseXml(await textOf("word/styles.xml"));
  const counter = new ParagraphRoles(styles, parseXml(await textOf("word/numbering.xml")));
  const preparation: Preparation = {
    roles: counter,
    lose: (loss) => losses.add(loss),
    addParagraph: (paragraph) => roles.push(counter.next(paragraph)) - 1,
  };
  const prepared = async (name: string): Promise<string> => {
    const text = await textOf(name);
    const isBody = /<w:(?:document|footnotes|endnotes)[\s>]/u.test(text);
    return isBody ? preparePart(text, preparation) : text;
  };
  const { value: document, messages } = await read({
    exists: (name) => entries.has(name),
    // A picture is unpacked only when it is stored.
    read: (name, encoding) => (encoding === undefined ? name : prepared(name)),
  });
  // Word always writes the prefix `w:`. With another, `preparePart` has not removed hidden text.
  // Untranslated: `readWord` replaces the message.
  if (roles.length === 0 && document.children.length > 0) throw new Error("Unknown XML prefix.");
  if (document.comments.length > 0) losses.add("comments");
  for (const { message } of messages) {
    const ignored = /^An unrecognised element was ignored: (.*)|^A w:sym/u.exec(message);
    const loss = ignored && lossOf(ignored[1] ?? "");
    if (loss) losses.add(loss);
  }
  for (const name of entries.keys()) {
    if (!/^word\/(?:header|footer)\d*\.xml$/u.test(name)) continue;
    const shown = descendants(parseXml(await textOf(name)), "w:t", "w:drawing", "w:pict");
    if (shown.length > 0) losses.add("headers");
  }
  return { document, roles, losses, entries };
}

/** Elements that only format or mark something, or that `preparePart` has reported. */
const harmless =
  /Pr(?:Ex)?$|Range(?:Start|End)$|^w:(?:perm|tblGrid|altChunk|separator|continuation)|OLEObject$|[:}](?:stroke|fill|path|lock|anchorlock|wrap|border\w+)$/u;

function lossOf(element: string): Loss | undefined {
  if (harmless.test(element)) return undefined;
  return element.startsWith("v:") ? "drawings" : "unknown";
}
