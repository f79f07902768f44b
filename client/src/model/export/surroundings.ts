/**
 * What stands around a text that comes from elsewhere: the notes and files that its addresses lead to. Markdown
 * that somebody pastes has nothing around it.
 */
import type { Token } from "markdown-it";
import type { FileAttributes } from "../note/note-file.ts";

export type Found =
  | { readonly kind: "note"; readonly note: string; readonly title: string }
  | { readonly kind: "file"; readonly file: FoundFile };

type FoundFile = Pick<FileAttributes, "file" | "name"> &
  Partial<Pick<FileAttributes, "pictureWidth" | "pictureHeight">>;

export interface Surroundings {
  /** Of an address relative to the text, or of a name as `[[name]]` has it. The empty name is the text itself. */
  readonly find: (address: string, isName: boolean) => Found | undefined;
  /** Reports content that was kept as source text, or that changed its form. */
  readonly remark?: (kind: "kept" | "changed", words: string) => void;
  /** A file in the middle of a sentence leaves its words there and follows the paragraph. */
  readonly keepsSentences?: boolean;
  /** Lets a Markdown dialect edit the block tokens before their inline content is parsed. */
  readonly prepare?: (tokens: readonly Token[]) => void;
}

/** Where markdown-it carries it: the environment of one text. */
export interface Environment {
  readonly surroundings?: Surroundings;
}
