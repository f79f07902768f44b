/** Marks Markdown (in Obsidian's dialect) and plain text files for import as notes. */
import { headOf, readForeign } from "../foreign-text.ts";
import type { NoteFormat, SourceAdapter } from "../note-source.ts";

const format: NoteFormat = { head: headOf, read: readForeign, hasInlineTags: true };

export const markdown: SourceAdapter = (files) =>
  files.map((file) =>
    /\.(?:md|markdown|mdown|txt)$/iu.test(file.path) ? { format, ...file } : file,
  );
