/** Groups the unseen changes to notes into the lines of *Unread*. Pure. */
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { ChangeSize } from "./change-size.ts";

export interface NoteNews {
  /**
   * `imported`: it was added together with others. `edited in trash`: an edit crossed its move to
   * the trash, and the user made one of the two. `suggested`: it has open suggestions. `crossed`:
   * they come from a crossing of the user's own edit, and `by` is the other side. `restored`: like
   * `crossed`, but one side restored a version.
   */
  readonly kind:
    | "added"
    | "imported"
    | "changed"
    | "trashed"
    | "edited in trash"
    | "suggested"
    | "crossed"
    | "restored";
  readonly note: DocumentId;
  readonly by: readonly MemberId[];
  /** By the author's clock. */
  readonly atMs: number;
  /** Undefined if it is not measured yet, or this device lacks the earlier text. */
  readonly size?: ChangeSize | undefined;
  /** The names of the suggestions, oldest first. */
  readonly suggestions?: readonly string[];
}

export interface NewsLine {
  /** `rows` are those of one list. `imported` and `added` are one member's new notes. */
  readonly kind: "note" | "rows" | "imported" | "added";
  /** Unique in a space, and the name under which the line is marked as read. */
  readonly scope: string;
  /** The note or list that the line opens. */
  readonly note: DocumentId | undefined;
  readonly by: readonly MemberId[];
  readonly atMs: number;
  readonly items: readonly NoteNews[];
}

/** Scripts and folder sync add notes one at a time. More than these by one member are one line. */
const addedLinesMax = 20;

/** Muting a note does not hide what happened to the user's own edits. */
export const isOwnCrossing = (kind: NoteNews["kind"] | undefined): boolean =>
  kind === "crossed" || kind === "restored";

export const groupScope = (
  kind: "rows" | "trash" | NoteNews["kind"],
  of: string | undefined,
): string => `${kind}-${of ?? ""}`;

/** Newest first. */
export function newsLines(tree: NoteTree, news: readonly NoteNews[]): NewsLine[] {
  const imported = new Set(news.filter(({ kind }) => kind === "imported").map(({ note }) => note));
  const added = Map.groupBy(
    news.filter(({ kind, note }) => kind === "added" && tree.listOf(note) === undefined),
    ({ by }) => by[0],
  );
  const lineOf = (item: NoteNews): Pick<NewsLine, "kind" | "scope" | "note"> => {
    const { kind, note, by, suggestions } = item;
    if (suggestions !== undefined) return { kind: "note", scope: groupScope(kind, note), note };
    if (kind === "edited in trash") return { kind: "note", scope: groupScope("trash", note), note };
    const list = tree.listOf(note);
    if (list !== undefined && !(kind === "imported" && imported.has(list)))
      return { kind: "rows", scope: groupScope("rows", list), note: list };
    if (
      kind === "imported" ||
      (kind === "added" && (added.get(by[0])?.length ?? 0) > addedLinesMax)
    )
      return { kind, scope: groupScope(kind, by[0]), note: undefined };
    return { kind: "note", scope: note, note };
  };
  const lines = new Map<string, NewsLine & { by: MemberId[]; items: NoteNews[] }>();
  for (const item of news.toSorted((a, b) => b.atMs - a.atMs)) {
    const head = lineOf(item);
    const line = lines.get(head.scope) ?? { ...head, atMs: item.atMs, by: [], items: [] };
    lines.set(head.scope, line);
    line.items.push(item);
    line.by.push(...item.by.filter((member) => !line.by.includes(member)));
  }
  return [...lines.values()];
}

/** The notes of these lines, and the folders and lists above them. */
export function markedNotes(tree: NoteTree, lines: readonly NewsLine[]): Set<DocumentId> {
  const marked = new Set<DocumentId>();
  for (const { note } of lines.flatMap(({ items }) => items)) {
    let at: DocumentId | undefined = note;
    for (; at !== undefined && !marked.has(at); at = tree.parentOf(at)) marked.add(at);
  }
  return marked;
}
