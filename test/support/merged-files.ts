/** The text half of `skein sync` for one file in several folders, without devices or a disk. */
import type { Context } from "@skein/client/headless/sync/context.ts";
import { FolderLinks } from "@skein/client/headless/sync/links.ts";
import { mergedSave } from "@skein/client/headless/sync/merged-save.ts";
import { NextText } from "@skein/client/headless/sync/next-text.ts";
import type { Base, Earlier, NoteRecord } from "@skein/client/headless/sync/records.ts";
import { withChanges } from "@skein/client/headless/sync/shared-spelling.ts";
import type { Spelling } from "@skein/client/headless/sync/spelling.ts";
import type { Conflict } from "@skein/client/model/content/conflicts.ts";
import { type Content, textOfRuns } from "@skein/client/model/content/content.ts";

const nothing = { all: () => [], get: () => undefined, at: () => undefined };
const context = { records: nothing, attachments: nothing, listing: { files: new Map() } };
const links = new FolderLinks(context as unknown as Context, new Map());
const record = { id: "0123456789abcdef", path: "A.md" } as unknown as NoteRecord;

export type Suggested = readonly [replaced: string, text: string];

export class SharedNote {
  content: Content = [];
  spelling: Spelling = new Map();
  readonly conflicts: Conflict[] = [];
  readonly suggestions: Suggested[] = [];

  /** Merges a text that was edited from `base` and saved over `latest`, and returns the file's new base. */
  save(text: string, base?: Base, latest?: Base, earlier?: readonly Earlier[]): Base {
    const saved = links.baseOf(text, new Map(), record.path, base);
    const edit = mergedSave(links, { ...record, base, earlier }, saved, this, [], { latest });
    const respelled = edit.respell(this.spelling);
    this.content = edit.content;
    this.spelling = withChanges(this.spelling, respelled.changes);
    this.conflicts.push(...(edit.conflicts ?? []));
    for (const { from, to, runs } of edit.losses.changes)
      this.suggestions.push([edit.losses.text.slice(from, to), textOfRuns(runs)]);
    return respelled.base;
  }

  /** What the sync writes to a file with this base, or to a new file. */
  written(base?: Base): Base {
    return new NextText(links, { ...record, base }, this.content, this.spelling).base;
  }
}

/** Folders A and B edit a file and sync in that order. `texts` has A, B and a folder that joins later. */
export function editedApart(
  original: string,
  inA: string,
  inB: string,
): { readonly texts: readonly string[]; readonly conflicts: readonly (Suggested | Conflict)[] } {
  const note = new SharedNote();
  const [first, second] = [note.save(original), note.written()];
  const [a, b] = [note.save(inA, first), note.save(inB, second)];
  return {
    texts: [a, b, undefined].map((base) => note.written(base).text),
    conflicts: [...note.suggestions, ...note.conflicts],
  };
}
