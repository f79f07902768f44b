/** What people did with lists. Each text that they write in a cell or a label is unique. */
import type { Act } from "./history.ts";
import type { Note } from "./model.ts";
import { Register } from "./register.ts";
import type { Verdict } from "./verdict.ts";

/** Nobody edits `fixed`, whose text counts as a line of its note. */
export const columnNames = ["fixed", "size", "colour", "state", "owner", "due"] as const;
export type Columns = Readonly<Record<(typeof columnNames)[number], string>>;

export const editedColumns = ["size", "colour", "state"] as const;
export const choices = ["Open", "Waiting"] as const;

export interface Entry {
  readonly act: Act;
  readonly value: string;
  readonly counts: () => Verdict;
  /** An entry that was made on another device while the two could not reach each other. */
  readonly rival?: Act | undefined;
}

/** A cell, or the label of a column or choice. */
export class Field {
  readonly #entries: Entry[] = [];
  readonly #register = new Register<string | undefined>(undefined);
  readonly #initial: string;
  readonly #moved: { readonly from: Field; readonly act: Act } | undefined;

  constructor(initial = "", moved?: { readonly from: Field; readonly act: Act }) {
    this.#initial = initial;
    this.#moved = moved;
  }

  movedBy(act: Act): Field {
    return new Field(this.#initial, { from: this, act });
  }

  write(entry: Entry): void {
    this.#entries.push(entry);
    this.#register.write(entry.act, entry.value, entry.counts);
  }

  /** What people wrote in this very field, and not in one that it was moved from. */
  get entries(): readonly Entry[] {
    return this.#entries;
  }

  /** The values that it may show. An edit that missed a move can be merged at any time. */
  get possible(): string[] {
    const own = this.#register.final.map((value) => value ?? this.#initial);
    return [...own, ...(this.#moved ? this.#moved.from.#ever : [])];
  }

  get #ever(): string[] {
    const own = this.#entries.map(({ value }) => value);
    return [...own, ...(this.#moved ? this.#moved.from.#ever : [])];
  }

  /** The values that a cell must show or offer, because nobody who wrote later can have seen them. */
  get due(): string[] {
    if (this.#entries.length === 0) return this.#isWhollyMoved ? (this.#moved?.from.due ?? []) : [];
    return this.#entries
      .filter(({ act }, at) => this.#entries.slice(at + 1).every(({ rival }) => rival === act))
      .filter(({ counts }) => counts() === "yes")
      .map(({ value }) => value);
  }

  get #isWhollyMoved(): boolean {
    const moved = this.#moved;
    return moved?.from.entries.every(({ act }) => moved.act.sees.has(act)) === true;
  }
}

export const movedFields = <Name extends string>(
  fields: Readonly<Record<Name, Field>>,
  act: Act,
): Record<Name, Field> =>
  Object.fromEntries(
    Object.entries<Field>(fields).map(([name, field]) => [name, field.movedBy(act)]),
  ) as Record<Name, Field>;

export interface PlannedRow {
  readonly note: Note;
  readonly cells: Readonly<Record<(typeof editedColumns)[number], Field>>;
}

export interface PlannedList {
  readonly note: Note;
  readonly columns: Columns;
  readonly rows: PlannedRow[];
  /** Of the column `size`, of the column `state`, and of the first choice. */
  readonly labels: Readonly<Record<"size" | "state" | "choice", Field>>;
}

/** Each of the lists' notes and rows, with its cells or labels. */
export const fieldsByNote = (lists: readonly PlannedList[]): Map<Note, Field[]> =>
  new Map(
    lists.flatMap(({ note, labels, rows }): [Note, Field[]][] => [
      [note, Object.values(labels)],
      ...rows.map((row): [Note, Field[]] => [row.note, Object.values(row.cells)]),
    ]),
  );
