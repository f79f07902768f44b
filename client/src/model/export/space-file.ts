/**
 * The JSON export of a space, for people and other programs. It has the content, without the
 * space's keys or history. Notes use the ProseMirror and Tiptap document format.
 */
import { expiryDaysMax } from "@skein/shared/crdt/op/expiry.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import { fileLabelBytesMax, spaceFileBytesMax } from "@skein/shared/space/space-file.ts";
import {
  type Attributes,
  type Content,
  Element,
  normalized,
  type Piece,
  Text,
} from "../content/content.ts";
import type { SavedPlace } from "../suggestions/portable.ts";

export interface SpaceFile {
  readonly format: typeof spaceFormat;
  /** Raised when an older version would read the file wrongly. */
  readonly version: number;
  readonly name: string;
  readonly members: readonly { readonly name: string; readonly role: string }[];
  /** Each folder comes after its parent. */
  readonly folders?: readonly SavedFolder[];
  /** In the order in which the app lists them. */
  readonly notes: readonly SavedNote[];
  readonly channels: readonly SavedChannel[];
  readonly documents?: readonly SavedDocument[];
  readonly files?: readonly SavedProgramFile[];
}

/** A file that a program added to the space. */
export interface SavedProgramFile extends SavedFile {
  /** The id by which documents refer to it: a hash of the encrypted content. */
  readonly id: string;
  readonly type: string;
  /** In hex. It encrypts only this file, and gives it the same id again. Absent without `path`. */
  readonly key?: string;
}

/** A document that a program stores in the space. */
export interface SavedDocument {
  readonly name: string;
  readonly format: "yjs" | "automerge";
  /** A Yjs update, or what `Automerge.load` reads. Relative to the folder of `space.json`. */
  readonly path: string;
}

export interface SavedFolder {
  readonly id: string;
  readonly title: string;
  /** The id of the parent folder. */
  readonly parent?: string;
  readonly icon?: string;
  readonly archived?: boolean;
  readonly trashed?: boolean;
}

/** Names are those at the time of the export. Times are ISO 8601. */
export interface SavedNote {
  /** The id used in links: `[Title](note:id)`. */
  readonly id?: string;
  readonly title: string;
  /** The path of its Markdown file, relative to the folder of `space.json`. */
  readonly path?: string;
  readonly trashed: boolean;
  readonly createdAt: string;
  readonly createdBy: string;
  /** The id of the parent folder. */
  readonly parent?: string;
  readonly icon?: string;
  readonly archived?: boolean;
  readonly template?: boolean;
  readonly tags?: readonly string[];
  readonly content: readonly SavedNode[];
  /** The files that the content references. */
  readonly files?: readonly NoteFile[];
  readonly comments?: readonly SavedComment[];
}

/** A comment thread, oldest message first. */
export interface SavedComment {
  /** The quoted text. Absent for a comment on the whole note. */
  readonly about?: string;
  readonly resolved?: boolean;
  /** Set if the thread is about a suggested change. It may then have no messages. */
  readonly suggestion?: SavedSuggestion;
  readonly messages: readonly SavedMessage[];
}

export interface SavedSuggestion {
  readonly at: string;
  readonly author: string;
  /** Empty for an addition. */
  readonly replaced: string;
  /** The suggested text. Its marks are keyed by their type. */
  readonly runs: readonly {
    readonly text: string;
    readonly marks: Readonly<Record<string, unknown>>;
  }[];
  /** A resolved suggestion was declined unless this is true. */
  readonly accepted?: boolean;
  /** Absent if its line has been deleted. */
  readonly place?: SavedPlace;
}

/** `id` matches the `file` attribute of nodes in the content. */
export type NoteFile = SavedFile & { readonly id: string };

export interface SavedChannel {
  readonly name: string;
  /** True for the channel that a space is created with. */
  readonly first?: boolean;
  readonly topic?: string;
  readonly archived?: boolean;
  readonly pinned?: boolean;
  readonly announcementOnly?: boolean;
  /** The lifetime of messages sent from now on. */
  readonly disappearAfterDays?: number;
  /** Oldest first. */
  readonly messages: readonly SavedMessage[];
}

export interface SavedMessage {
  readonly at: string;
  readonly author: string;
  /** Empty if the message has only files. */
  readonly text: string;
  readonly files?: readonly SavedFile[];
  /** The zero-based index of the parent message in this channel. Absent if that was deleted. */
  readonly answers?: number;
  /** If true, `text` is a question followed by numbered options. */
  readonly poll?: boolean;
  /** These two describe a poll. */
  readonly allowsSeveral?: boolean;
  readonly isClosed?: boolean;
  readonly edited?: boolean;
  readonly pinned?: boolean;
  readonly reactions?: readonly { readonly emoji: string; readonly by: readonly string[] }[];
  /** Counted from `at`. */
  readonly disappearsAfterDays?: number;
}

export interface SavedFile {
  /** The original name. The exported file may have a different one. */
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /**
   * Relative to the folder of `space.json`, with forward slashes. Absent if no reachable device had
   * the file.
   */
  readonly path?: string;
  /** The thumbnail's path, and the image's dimensions. */
  readonly preview?: { readonly path: string; readonly width: number; readonly height: number };
}

export interface SavedNode {
  readonly type: string;
  readonly attrs?: Attributes;
  readonly content?: readonly SavedNode[];
  /** Present only on text nodes. */
  readonly text?: string;
  readonly marks?: readonly { readonly type: string; readonly attrs?: Attributes }[];
}

export const spaceFileName = "space.json";
export const spaceFormat = "skein space";
/** 2: messages have files, and may have nothing else. 3: notes have files, too. 4: messages may disappear. */
export const spaceFileVersion = 4;

/** Parses and validates an export. Returns a description of the problem if it is invalid. */
export function readSpaceFile(text: string): SpaceFile | string {
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch (error) {
    return `it is not valid JSON: ${error instanceof Error ? error.message : String(error)}`;
  }
  if (!isRecord(file) || file["format"] !== spaceFormat) return "it does not contain a Skein space";
  if (typeof file["version"] !== "number" || file["version"] > spaceFileVersion) {
    return "it was written by a newer version of Skein";
  }
  const isPlaced = (note: Readonly<Record<string, unknown>>): boolean =>
    [note["parent"] ?? "", note["icon"] ?? ""].every((each) => typeof each === "string") &&
    [note["archived"] ?? true, note["template"] ?? true].every((each) => each === true) &&
    isListOf(note["tags"] ?? [], (tag) => typeof tag === "string");
  const isFolder = (folder: unknown): boolean =>
    hasTexts(folder, "id", "title") && isPlaced(folder) && (folder["trashed"] ?? true) === true;
  const isNote = (note: unknown): boolean =>
    hasTexts(note, "title", "createdAt", "createdBy") &&
    isPlaced(note) &&
    typeof note["trashed"] === "boolean" &&
    isListOf(note["content"], isNode) &&
    isListOf(note["files"] ?? [], (file) => hasTexts(file, "id") && isFile(file)) &&
    typeof (note["path"] ?? "") === "string" &&
    isListOf(note["comments"] ?? [], isComment);
  const isMessage = (message: unknown): boolean =>
    hasTexts(message, "at", "author", "text") &&
    isListOf(message["files"] ?? [], isFile) &&
    Number.isInteger(message["answers"] ?? 0) &&
    isDays(message["disappearsAfterDays"] ?? 1);
  const isComment = (comment: unknown): boolean =>
    isRecord(comment) &&
    typeof (comment["about"] ?? "") === "string" &&
    (comment["resolved"] ?? true) === true &&
    (comment["suggestion"] === undefined || isSuggestion(comment["suggestion"])) &&
    isListOf(comment["messages"], isMessage);
  const isChannel = (channel: unknown): boolean =>
    hasTexts(channel, "name") &&
    ["string", "undefined"].includes(typeof channel["topic"]) &&
    ["boolean", "undefined"].includes(typeof channel["archived"]) &&
    ["boolean", "undefined"].includes(typeof channel["pinned"]) &&
    ["boolean", "undefined"].includes(typeof channel["announcementOnly"]) &&
    isDays(channel["disappearAfterDays"] ?? 1) &&
    isListOf(channel["messages"], isMessage);
  if (!hasTexts(file, "name") || nameFault(String(file["name"])) !== undefined)
    return "its space has no name";
  if (!isListOf(file["folders"] ?? [], isFolder)) return "a folder in it is damaged";
  if (!isListOf(file["notes"], isNote)) return "a note in it is damaged";
  if (!isListOf(file["channels"], isChannel)) return "a channel in it is damaged";
  if (!isListOf(file["documents"] ?? [], isDocument)) return "a document in it is damaged";
  if (!isListOf(file["files"] ?? [], isProgramFile)) return "a file in it is damaged";
  return file as unknown as SpaceFile;
}

function isSuggestion(suggestion: unknown): boolean {
  if (!hasTexts(suggestion, "at", "author", "replaced")) return false;
  const { runs, place } = suggestion;
  return (
    isListOf(runs, (run) => hasTexts(run, "text") && isRecord(run["marks"])) &&
    (place === undefined ||
      (hasTexts(place, "before", "text", "after") && Number.isInteger(place["offset"])))
  );
}

const isProgramFile = (file: unknown): boolean =>
  hasTexts(file, "id", "type") &&
  isFile(file) &&
  Number(file["size"]) <= spaceFileBytesMax &&
  [file["name"], file["type"]].every(
    (text) => new Blob([String(text)]).size <= fileLabelBytesMax,
  ) &&
  (file["key"] === undefined || isKey(file["key"]));

const isKey = (key: unknown): boolean => typeof key === "string" && /^[\da-f]{64}$/u.test(key);

const isDocument = (document: unknown): boolean =>
  hasTexts(document, "name", "format") &&
  ["yjs", "automerge"].includes(String(document["format"])) &&
  isWithin(document["path"]);

const isDays = (days: unknown): boolean =>
  Number.isInteger(days) && Number(days) > 0 && Number(days) <= expiryDaysMax;

function isFile(file: unknown): boolean {
  if (!hasTexts(file, "name") || typeof file["size"] !== "number") return false;
  const { path, preview } = file;
  if (preview !== undefined) {
    const isSide = (side: unknown) =>
      Number.isInteger(side) && Number(side) > 0 && Number(side) <= 0xff_ff;
    if (!hasTexts(preview, "path") || !isWithin(preview["path"])) return false;
    if (!isSide(preview["width"]) || !isSide(preview["height"])) return false;
  }
  return path === undefined || isWithin(path);
}

/**
 * Whether a path stays inside the export. Its author must not be able to make the importer read
 * other files.
 */
const isWithin = (path: unknown): boolean =>
  typeof path === "string" &&
  !/[\\:\0]/u.test(path) &&
  path.split("/").every((part) => !["", ".", ".."].includes(part));

function isNode(node: unknown): node is SavedNode {
  if (!hasTexts(node, "type")) return false;
  const { text, attrs = {}, content = [], marks = [] } = node;
  const isMark = (mark: unknown): boolean =>
    hasTexts(mark, "type") && isRecord(mark["attrs"] ?? {});
  return (
    (text === undefined || typeof text === "string") &&
    isRecord(attrs) &&
    isListOf(marks, isMark) &&
    isListOf(content, isNode)
  );
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const hasTexts = (
  value: unknown,
  ...names: readonly string[]
): value is Readonly<Record<string, unknown>> =>
  isRecord(value) && names.every((name) => typeof value[name] === "string");

const isListOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

// Content

export const nodesOf = (content: Content): SavedNode[] =>
  content.flatMap((piece): SavedNode[] => {
    if (piece instanceof Element) {
      const { name, attributes, children } = piece;
      const inside = children.length === 0 ? {} : { content: nodesOf(children) };
      return [{ type: name, ...attrsOf(attributes), ...inside }];
    }
    return piece.runs.map(({ text, marks }) => {
      const names = Object.keys(marks).toSorted();
      const saved = names.map((type) => ({ type, ...attrsOf(marks[type]) }));
      return { type: "text", text, ...(saved.length > 0 && { marks: saved }) };
    });
  });

/** Parses a JSON array of nodes. Returns undefined if it is invalid. */
export function readNodes(json: string): Content | undefined {
  try {
    const nodes: unknown = JSON.parse(json);
    return isListOf(nodes, isNode) ? contentOf(nodes as SavedNode[]) : undefined;
  } catch (error) {
    // A RangeError means that the nesting overflowed the stack.
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined;
    throw error;
  }
}

export const contentOf = (nodes: readonly SavedNode[]): Content => normalized(nodes.map(pieceOf));

function pieceOf({ type, attrs, content, text, marks }: SavedNode): Piece {
  if (text === undefined) return new Element(type, attrs ?? {}, contentOf(content ?? []));
  const values = (marks ?? []).map((mark) => [mark.type, mark.attrs ?? {}] as const);
  return new Text(text === "" ? [] : [{ text, marks: Object.fromEntries(values) }]);
}

const attrsOf = (values: unknown): { readonly attrs?: Attributes } =>
  isRecord(values) && Object.keys(values).length > 0 ? { attrs: values } : {};
