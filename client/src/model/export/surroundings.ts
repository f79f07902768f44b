/**
 * The context of an imported text: the notes and files that its links point to. Pasted Markdown has
 * no such context.
 */
import type { Token } from "markdown-it";
import type { FileAttributes } from "../note/note-file.ts";

export type Found =
  | { readonly kind: "note"; readonly note: string; readonly title: string }
  | { readonly kind: "file"; readonly file: FoundFile };

type FoundFile = Pick<FileAttributes, "file" | "name"> &
  Partial<Pick<FileAttributes, "pictureWidth" | "pictureHeight">>;

export interface Surroundings {
  /**
   * Resolves an address relative to the text, or a `[[name]]`. The empty name means the text
   * itself.
   */
  readonly find: (address: string, isName: boolean) => Found | undefined;
  /** Reports content that was kept as source text, or that changed its form. */
  readonly remark?: (kind: "kept" | "changed", words: string) => void;
  /** If true, a file in mid-sentence leaves its label there and is placed after the paragraph. */
  readonly keepsSentences?: boolean;
  /** Lets a Markdown dialect edit the block tokens before their inline content is parsed. */
  readonly prepare?: (tokens: readonly Token[]) => void;
}

/** The markdown-it `env` object for one text. */
export interface Environment {
  readonly surroundings?: Surroundings;
}
