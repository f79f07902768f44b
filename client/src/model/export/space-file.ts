/**
 * A space as one JSON file, for people and for other programs: what it says, without keys and history. A
 * note's content has the form in which ProseMirror and Tiptap take a document.
 */
import { expiryDaysMax } from "@skein/shared/crdt/op/expiry.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import {
  type Attributes,
  type Content,
  Element,
  normalized,
  type Piece,
  Text,
} from "../content/content.ts";

export interface SpaceFile {
  readonly format: typeof spaceFormat;
  /** Raised when an older version would read the file wrongly. */
  readonly version: number;
  readonly name: string;
  readonly members: readonly { readonly name: string; readonly role: string }[];
  /** Each behind the one that it is in. */
  readonly folders?: readonly SavedFolder[];
  /** In the order in which the app lists them. */
  readonly notes: readonly SavedNote[];
  readonly channels: readonly SavedChannel[];
}

export interface SavedFolder {
  readonly id: string;
  readonly title: string;
  /** Id of the folder that it is in. */
  readonly parent?: string;
  readonly icon?: string;
  readonly archived?: boolean;
  readonly trashed?: boolean;
}

/** Names are as people called themselves when the file was written, times ISO 8601. */
export interface SavedNote {
  /** By which messages name it: `[Title](note:id)`. */
  readonly id?: string;
  readonly title: string;
  /** Where it lies as Markdown, from the folder of `space.json` on. */
  readonly path?: string;
  /** In the bin. */
  readonly trashed: boolean;
  readonly createdAt: string;
  readonly createdBy: string;
  /** Id of the folder that it is in. */
  readonly parent?: string;
  readonly icon?: string;
  readonly archived?: boolean;
  readonly template?: boolean;
  readonly tags?: readonly string[];
  readonly content: readonly SavedNode[];
  /** Those that stand in the content. */
  readonly files?: readonly NoteFile[];
  readonly comments?: readonly SavedComment[];
}

/** A comment with all that answers it, oldest first. */
export interface SavedComment {
  /** The words that it is about; left out where that is the whole note. */
  readonly about?: string;
  readonly resolved?: boolean;
  readonly messages: readonly SavedMessage[];
}

/** `id`: by which `file` in the content names it. */
export type NoteFile = SavedFile & { readonly id: string };

export interface SavedChannel {
  readonly name: string;
  /** The one that a space has from the start. */
  readonly first?: boolean;
  readonly topic?: string;
  readonly archived?: boolean;
  readonly pinned?: boolean;
  readonly announcementOnly?: boolean;
  /** Counts for what is written there from now on. */
  readonly disappearAfterDays?: number;
  /** Oldest first. */
  readonly messages: readonly SavedMessage[];
}

export interface SavedMessage {
  readonly at: string;
  readonly author: string;
  /** Empty where only files were sent. */
  readonly text: string;
  readonly files?: readonly SavedFile[];
  /** Where the message that it answers stands in its channel, from 0; left out if that is gone. */
  readonly answers?: number;
  /** `text` is a question and its numbered options. */
  readonly poll?: boolean;
  readonly edited?: boolean;
  readonly pinned?: boolean;
  readonly reactions?: readonly { readonly emoji: string; readonly by: readonly string[] }[];
  /** From `at` on. */
  readonly disappearsAfterDays?: number;
}

export interface SavedFile {
  /** As it was sent; on the disk it may have another. */
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** From the folder of `space.json` on, with slashes; left out where nobody in reach had the file. */
  readonly path?: string;
  /** A smaller picture of it, and how large the picture is. */
  readonly preview?: { readonly path: string; readonly width: number; readonly height: number };
}

export interface SavedNode {
  readonly type: string;
  readonly attrs?: Attributes;
  readonly content?: readonly SavedNode[];
  /** Of text alone. */
  readonly text?: string;
  readonly marks?: readonly { readonly type: string; readonly attrs?: Attributes }[];
}

export const spaceFileName = "space.json";
export const spaceFormat = "skein space";
/** 2: messages have files, and may have nothing else. 3: notes have files, too. 4: messages may disappear. */
export const spaceFileVersion = 4;

/** What is wrong with it, if it is no such file. */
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
  return file as unknown as SpaceFile;
}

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

/** Whoever wrote the export is not to choose what else on this disk is read. */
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

/** What a list of nodes says, as JSON; undefined if it is none. */
export function readNodes(json: string): Content | undefined {
  try {
    const nodes: unknown = JSON.parse(json);
    return isListOf(nodes, isNode) ? contentOf(nodes as SavedNode[]) : undefined;
  } catch (error) {
    // Nested deeper than anybody writes.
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
