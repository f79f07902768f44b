/** Records in a note what an import wrote there, so that a later one can tell if members changed it. */
import type * as Y from "yjs";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import { type Content, isEmptyLine, keyOf } from "../../model/content/content.ts";

const key = "imported";

export interface ImportMark {
  /** The digest of the file. */
  readonly source: string;
  /** The digest of the content that the file gave. */
  readonly content: string;
}

export const textDigest = (text: string): string =>
  toHex(sha256(new TextEncoder().encode(text)).subarray(0, 8));

/** It ignores empty lines, which an editor adds by itself. */
export const contentDigest = (content: Content): string =>
  textDigest(keyOf(content.filter((piece) => !isEmptyLine(piece))));

export function markImport(doc: Y.Doc, source: string, content: Content): void {
  doc.getMap("meta").set(key, `1 ${source} ${contentDigest(content)}`);
}

export function importMarkOf(doc: Y.Doc): ImportMark | undefined {
  const value = doc.getMap("meta").get(key);
  const [version, source, content] = typeof value === "string" ? value.split(" ") : [];
  return version === "1" && source && content ? { source, content } : undefined;
}
