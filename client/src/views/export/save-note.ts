/** Converts one note to Markdown, HTML, Word or plain text, using only the data on this device. */
import { DOMSerializer } from "@tiptap/pm/model";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { readPictureKind } from "../../model/files/picture-format.ts";
import { isPicture } from "../../model/files/voice.ts";
import { hideCells } from "../../model/lists/hidden-cells.ts";
import { removedColumnsOf } from "../../runtime/api/removed-columns.ts";
import { textColours, markerColours } from "../../model/note/colour-marks.ts";
import type { Space } from "../../engine/space.ts";
import { pathOf } from "../../model/places/place.ts";
import { exportArchive } from "./export-archive.ts";
import { fileNames, splitName } from "../../model/export/file-names.ts";
import { addressIn } from "../../model/export/message-markdown.ts";
import { noteFileText } from "../../model/export/note-head.ts";
import { documentOf, noteMarkdown, noteNodes } from "../../model/export/note-markdown.ts";
import type { Addresses } from "../../model/export/write-source.ts";
import { nodesOf, type SavedNode } from "../../model/export/space-file.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { withPlainMentions } from "../../model/export/plain-mentions.ts";
import type { WordPicture } from "../../model/export/write-word.ts";
import { wordPicture } from "./word-picture.ts";
import { rosterOf } from "../../runtime/api/roster.ts";

export interface SavedAs {
  readonly name: string;
  readonly blob: Blob;
  /** The number of attachments that are not on this device. They appear by name only. */
  readonly missing: number;
}

interface Read {
  readonly title: string;
  readonly content: Content;
  /** The attachments, by the key that the note's content uses for them. */
  readonly files: ReadonlyMap<string, AttachedFile>;
}

/** Reads the live document, so the latest keystrokes are included. */
async function read(space: Space, id: DocumentId): Promise<Read> {
  const removed = await removedColumnsOf(space, id);
  const note = await space.notes.open(id);
  try {
    const live = new LiveContent(note.doc.getXmlFragment(note.fragment));
    const content = withPlainMentions(
      hideCells(live.content, removed),
      (member) => rosterOf(space).get(member)?.name,
      (member) => rosterOf(space).get(member)?.label,
    );
    live.close();
    const files = new Map<string, AttachedFile>();
    for (const name of new Set(fileNamesIn(nodesOf(content)))) {
      const file = await note.files.find(name);
      if (file !== undefined) files.set(name, file);
    }
    return { title: space.catalog.tree.get().get(id)?.title ?? "", content, files };
  } finally {
    await note.close();
  }
}

const fileNamesIn = (nodes: readonly SavedNode[]): string[] =>
  nodes.flatMap(({ type, attrs, content = [] }) =>
    type === "file" ? [String(attrs?.["file"])] : fileNamesIn(content),
  );

/** Returns a URL that opens the note for members of its space. */
export const addressOfNote = (space: Space, id: string): string =>
  `${location.origin}${location.pathname}#${pathOf({ kind: "note", space: space.tag, note: id as DocumentId })}`;

/** Markdown for the clipboard. Note links use the `note:` scheme, which Skein reads on paste. */
export async function copiedMarkdown(space: Space, id: DocumentId): Promise<string> {
  const { title, content, files } = await read(space, id);
  return noteMarkdown(title, content, {
    note: (other) => `note:${other}`,
    file: (name) => addressIn(files.get(name)?.name ?? "file"),
  });
}

/** Returns a Markdown file, or a zip that also holds the note's attachments. */
export async function savedMarkdown(space: Space, id: DocumentId): Promise<SavedAs> {
  const { title, content, files } = await read(space, id);
  const spaceFiles = await space.files();
  const nameFor = fileNames();
  const name = nameFor(title);
  const localFiles = new Map<string, { readonly path: string; readonly blob: Blob }>();
  for (const [key, file] of files) {
    const blob = await wholeOf(spaceFiles, file);
    const [called, ending] = splitName(file.name);
    if (blob) localFiles.set(key, { path: `files/${nameFor(called, "files", ending)}`, blob });
  }
  const addresses: Addresses = {
    self: id,
    wikiName: (other) => space.catalog.tree.get().get(other as DocumentId)?.title,
    note: (other) => addressOfNote(space, other),
    file: (key) => {
      const path = localFiles.get(key)?.path;
      return path === undefined ? undefined : addressIn(path);
    },
  };
  const note = space.catalog.tree.get().get(id);
  const text = note
    ? noteFileText(note, content, addresses)
    : noteMarkdown(title, content, addresses);
  const missing = files.size - localFiles.size;
  if (localFiles.size === 0) {
    return { name: `${name}.md`, blob: new Blob([text], { type: "text/markdown" }), missing };
  }
  const { archive } = await exportArchive(name, async (target) => {
    await target.write(`${name}.md`, text);
    for (const { path, blob } of localFiles.values()) await target.write(path, chunksOf(blob));
  });
  return { name: `${name}.zip`, blob: archive, missing };
}

async function* chunksOf(blob: Blob): AsyncGenerator<Uint8Array> {
  yield new Uint8Array(await blob.arrayBuffer());
}

const wholeOf = (files: SpaceFiles, { object }: AttachedFile): Promise<Blob | undefined> =>
  files.open(object, "application/octet-stream");

export async function savedText(space: Space, id: DocumentId): Promise<SavedAs> {
  const { title, content } = await read(space, id);
  const nodes = noteNodes(content, { note: (other) => `note:${other}`, file: (key) => key });
  const document = documentOf(nodes);
  const text = document.textBetween(0, document.content.size, "\n", ({ type, attrs }) => {
    if (type.name === "hardBreak") return "\n";
    return type.name === "file" ? `[${String(attrs["name"])}]` : "";
  });
  const blob = new Blob([`${title}\n\n${text}\n`], { type: "text/plain" });
  return { name: `${fileNames()(title)}.txt`, blob, missing: 0 };
}

/** Returns a Word file with the pictures. Other attachments appear by name. */
export async function savedWord(space: Space, id: DocumentId): Promise<SavedAs> {
  const { title, content, files } = await read(space, id);
  const spaceFiles = await space.files();
  const pictures = new Map<string, WordPicture>();
  let missing = 0;
  for (const [key, file] of files) {
    if (!isPicture(file) || file.preview === undefined) continue;
    // The preview stands in for a format such as HEIC, and for an original that is not downloaded.
    const picture =
      (await wordPicture(await wholeOf(spaceFiles, file))) ??
      (await wordPicture(await wholeOf(spaceFiles, { ...file, object: file.preview.object })));
    if (picture === undefined) missing++;
    else pictures.set(key, picture);
  }
  const nodes = noteNodes(content, {
    note: (other) => addressOfNote(space, other),
    file: (key) => key,
  });
  const { writeWord } = await import("../../model/export/write-word.ts");
  const blob = await writeWord(title, nodes, pictures);
  return { name: `${fileNames()(title)}.docx`, blob, missing };
}

const style = `body{max-width:42rem;margin:3rem auto;padding:0 1rem;font:1rem/1.6 system-ui,sans-serif}
img{max-width:100%}pre{overflow:auto;padding:1rem;background:#f4f4f4}blockquote,[data-callout]{margin:1rem 0;padding-left:1rem;border-left:3px solid #999}
[data-callout]::before{content:attr(aria-label);font-weight:600}table{border-collapse:collapse}td,th{padding:.3rem .6rem;border:1px solid #999}figcaption{color:#555}
${[...markerColours.keys()].map((color) => `mark[data-color=${color}]{background:${color}}`).join("")}
${[...textColours.keys()].map((color) => `span[data-color=${color}]{color:${color}}`).join("")}`;

/** Returns a self-contained HTML file with the images inlined. */
export async function savedPage(space: Space, id: DocumentId): Promise<SavedAs> {
  const { title, content, files } = await read(space, id);
  const spaceFiles = await space.files();
  const nodes = noteNodes(content, {
    note: (other) => addressOfNote(space, other),
    file: (key) => key,
  });
  const page = document.implementation.createHTMLDocument(title);
  const noteDocument = documentOf(nodes);
  const heading = page.createElement("h1");
  heading.textContent = title;
  const body = DOMSerializer.fromSchema(noteDocument.type.schema).serializeFragment(
    noteDocument.content,
    {
      document: page,
    },
  );
  page.body.append(heading, body);
  let missing = 0;
  for (const place of page.querySelectorAll<HTMLElement>("[data-file]")) {
    const { file: key = "", name = "", alt = "", caption = "" } = place.dataset;
    const file = files.get(key);
    const blob = file && (await wholeOf(spaceFiles, file));
    const picture = blob && (await imageDataUrl(blob));
    if (blob === undefined) missing++;
    const figure = page.createElement("figure");
    if (picture === undefined) figure.textContent = name;
    else
      figure.append(Object.assign(page.createElement("img"), { src: picture, alt: alt || name }));
    if (caption !== "") {
      figure.append(Object.assign(page.createElement("figcaption"), { textContent: caption }));
    }
    place.replaceWith(figure);
  }
  const head = `<meta charset="utf-8"><style>${style}</style>${page.head.innerHTML}`;
  const text = `<!doctype html>\n<html><head>${head}</head><body>${page.body.innerHTML}</body></html>\n`;
  const name = `${fileNames()(title)}.html`;
  return { name, blob: new Blob([text], { type: "text/html" }), missing };
}

/** Returns a data URL, but only for displayable image formats that cannot contain scripts. */
async function imageDataUrl(blob: Blob): Promise<string | undefined> {
  const kind = await readPictureKind(blob);
  if (kind === undefined) return undefined;
  return new Promise((done, failed) => {
    const reader = new FileReader();
    const end = () =>
      typeof reader.result === "string"
        ? done(reader.result)
        : failed(reader.error ?? new Error(t("The image could not be read.")));
    reader.addEventListener("loadend", end);
    reader.readAsDataURL(new Blob([blob], { type: kind.type }));
  });
}
