/**
 * What stands around a text that comes from elsewhere: the notes and files that its addresses lead to. Markdown
 * that somebody pastes has nothing around it.
 */
import type { FileAttributes } from "../note/note-file.ts";

export type Found =
  | { readonly kind: "note"; readonly note: string; readonly title: string }
  | { readonly kind: "file"; readonly file: FoundFile };

type FoundFile = Pick<FileAttributes, "file" | "name"> &
  Partial<Pick<FileAttributes, "pictureWidth" | "pictureHeight">>;

export interface Surroundings {
  /** Of an address relative to the text, as a link has it, or of a name as `[[name]]` has it. */
  readonly find: (address: string, isName: boolean) => Found | undefined;
}

/** Where markdown-it carries it: the environment of one text. */
export interface Environment {
  readonly surroundings?: Surroundings;
}
