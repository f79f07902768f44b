/** Filters, sorts, groups and totals the rows of a view. After a change it reads only changed rows. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { t } from "../../language/t.ts";
import { sameValue } from "../../platform/observable.ts";
import { type CellCache, type ColumnCells, searchTextOf } from "./cell-cache.ts";
import { readCell, withInferredType } from "./cells.ts";
import { referenceTo } from "./conditions.ts";
import { type Compiled, Compiler, Unsupported } from "./expressions/compile.ts";
import { isList, isTruthy, isTyped, textOf, TooCostly, type Value } from "./expressions/values.ts";
import {
  type Cell,
  type CellValue,
  type Column,
  type ColumnId,
  type Definition,
  type Filter,
  type Group,
  type Problem,
  type Row,
  type Total,
  totalKinds,
  type View,
  type ViewResult,
} from "./list.ts";
import { NoteScope, type Notes, type Place } from "./note-scope.ts";
import {
  compareKeys,
  groupKeyOf,
  laneValuesOf,
  noKey,
  type SortKey,
  sortKeyOf,
} from "./ordering.ts";
import { Sorter } from "./sorter.ts";
import { totalOf } from "./totals.ts";

/** The budget of each filter, formula or summary. A step takes well under a microsecond. */
const baseSteps = 200_000;
const stepsPerRow = 500;

/** What is known about a row for as long as it is unchanged. */
interface Entry {
  readonly row: Row;
  /** The results that depend on nothing but the row. */
  results: Map<Compiled, Value> | undefined;
  /** The row with its computed cells. */
  shown: Row;
  keys: readonly SortKey[] | undefined;
}

interface Run {
  readonly notes: Notes;
  readonly place: Place;
  readonly problems: Problem[];
}

export class ViewQuery {
  /** Whether the last result may change with time. */
  usesClock = false;
  /** With the types that the last result inferred. */
  definition: Definition;
  readonly #definition: Definition;
  readonly #view: View;
  readonly #search: string;
  readonly #compiler: Compiler;
  readonly #sorter: Sorter<Entry>;
  readonly #compiled = new Map<string, Compiled | Unsupported>();
  #entries = new WeakMap<Row, Entry>();
  #cache: CellCache | undefined;
  #cells: readonly ColumnCells[] = [];
  #visible: readonly Column[] = [];

  constructor(definition: Definition, view: View, search = "") {
    this.#definition = this.definition = definition;
    this.#view = view;
    this.#search = searchTextOf(search.trim());
    this.#compiler = new Compiler(definition.formulas);
    this.#sorter = new Sorter(view.sort.map(({ isDescending }) => isDescending));
  }

  /** @param rows in their manual order. */
  run(rows: readonly Row[], notes: Notes, place: Place): ViewResult {
    const view = this.#view;
    if (notes.cells !== this.#cache) this.#entries = new WeakMap();
    this.#cache = notes.cells;
    this.usesClock = false;
    const run: Run = { notes, place, problems: [] };
    const all = rows.map((row) => this.#entryOf(row));
    const unfiltered = this.#filtered(all, this.#definition.filters, run);
    const filtered = this.#filtered(unfiltered, view.filters, run);
    this.#compute(filtered, run);
    if (this.#updateColumns(unfiltered, notes.cells))
      for (const entry of all) entry.keys = undefined;
    const shown = this.#sorted(this.#found(filtered)).slice(0, view.limit);
    const totals = this.#totals(shown, run);
    return {
      view,
      columns: this.#visible,
      rows: shown.map((entry) => entry.shown),
      unfilteredCount: unfiltered.length,
      groups: this.#groups(shown, run),
      totals,
      problems: [...new Map(run.problems.map((problem) => [problem.source, problem])).values()],
    };
  }

  #entryOf(row: Row): Entry {
    let entry = this.#entries.get(row);
    if (entry === undefined) {
      entry = { row, shown: row, results: undefined, keys: undefined };
      this.#entries.set(row, entry);
    }
    return entry;
  }

  #cellsOf(id: ColumnId | undefined): ColumnCells | undefined {
    return this.#cells.find(({ column }) => column.id === id);
  }

  /** Calls `apply` with the compiled expression. Undefined, with a problem, if either fails. */
  #attempt<T>(
    part: Problem["part"],
    filter: Filter,
    rowCount: number,
    { notes, place, problems }: Run,
    apply: (compiled: Compiled, scope: NoteScope) => T,
  ): T | undefined {
    const source = typeof filter === "string" ? filter : JSON.stringify(filter);
    const steps = baseSteps + stepsPerRow * rowCount;
    const scope = new NoteScope(notes, place, this.#definition.columns, steps);
    try {
      const known = getOrInsert(this.#compiled, source, () => this.#compiler.filter(filter));
      if (known instanceof Unsupported) throw known;
      return apply(known, scope);
    } catch (error) {
      const failure =
        error instanceof TooCostly ? new Unsupported(source, t("It is too complex.")) : error;
      if (!(failure instanceof Unsupported)) throw failure;
      this.#compiled.set(source, failure);
      problems.push({ part, source: failure.source, reason: failure.message });
      return undefined;
    } finally {
      this.usesClock ||= scope.usesClock;
    }
  }

  /** A filter that cannot be applied leaves no rows. */
  #filtered(entries: readonly Entry[], filters: readonly Filter[], run: Run): readonly Entry[] {
    if (filters.length === 0) return entries;
    for (const source of filters.filter(testsOnlyExtension)) {
      const allowsNotes = this.#attempt("filter", source, 1, run, (compiled, scope) =>
        isTruthy(compiled({ scope, note: scope.host })),
      );
      if (allowsNotes === false)
        run.problems.push({
          part: "filter",
          source,
          reason: t("Views show notes, not attachments."),
        });
    }
    const filter = filters.length === 1 ? (filters[0] ?? "") : { and: filters };
    const matching = this.#attempt("filter", filter, entries.length, run, (compiled, scope) =>
      entries.filter((entry) => isTruthy(evaluate(compiled, entry, scope))),
    );
    return matching ?? [];
  }

  /** Fills in the computed columns that the view uses. */
  #compute(entries: readonly Entry[], run: Run): void {
    const { columns, sort, groupBy, dateColumn, totals } = this.#view;
    const sorted = [...sort, groupBy].map((each) => each?.column);
    const used = new Set([...columns, ...sorted, dateColumn, ...Object.keys(totals)]);
    for (const { id, isComputed } of this.#definition.columns) {
      if (!isComputed || !used.has(id)) continue;
      const values = this.#attempt(
        "formula",
        referenceTo(id),
        entries.length,
        run,
        (compiled, scope) =>
          entries.map((entry) => cellValueOf(evaluate(compiled, entry, scope), scope)),
      );
      for (const [at, entry] of entries.entries()) {
        const value = values?.[at] ?? "";
        if (sameValue(value, entry.shown.cells.get(id) ?? "")) continue;
        entry.shown = { ...entry.row, cells: new Map(entry.shown.cells).set(id, value) };
        entry.keys = undefined;
      }
    }
  }

  /** Returns true if a column has changed. */
  #updateColumns(entries: readonly Entry[], cache: CellCache): boolean {
    const rows = entries.map(({ shown }) => shown);
    const cells = this.#definition.columns.map((column) =>
      cache.of(column.isUntyped ? withInferredType(column, rows) : column),
    );
    if (cells.every((each, at) => each === this.#cells[at])) return false;
    this.#cells = cells;
    this.definition = { ...this.#definition, columns: cells.map(({ column }) => column) };
    this.#visible = this.#view.columns.flatMap((id) => this.#cellsOf(id)?.column ?? []);
    return true;
  }

  #found(entries: readonly Entry[]): readonly Entry[] {
    if (this.#search === "") return entries;
    const searched = this.#view.columns.flatMap((id) => this.#cellsOf(id) ?? []);
    return entries.filter(({ shown }) =>
      searched.some((cells) => cells.searchText(shown).includes(this.#search)),
    );
  }

  #sorted(entries: readonly Entry[]): readonly Entry[] {
    const columns = this.#view.sort.map(({ column }) => this.#cellsOf(column));
    if (columns.length === 0) return entries;
    for (const entry of entries)
      entry.keys ??= columns.map((cells) =>
        cells === undefined ? noKey : sortKeyOf(cells.cell(entry.shown), cells.column),
      );
    return this.#sorter.sort(entries);
  }

  #groups(entries: readonly Entry[], run: Run): Group[] | undefined {
    const { groupBy, layout } = this.#view;
    const cells = this.#cellsOf(groupBy?.column);
    if (cells === undefined || groupBy === undefined) return undefined;
    const [{ column }, { roster }] = [cells, run.notes.cells];
    const groups = new Map<string, { readonly cell: Cell; readonly members: Entry[] }>();
    const groupOf = (cell: Cell) =>
      getOrInsert(groups, groupKeyOf(cell), () => ({ cell, members: [] }));
    if (layout === "board")
      for (const value of laneValuesOf(column)) groupOf(readCell(value, column, roster));
    for (const entry of entries) groupOf(cells.cell(entry.shown)).members.push(entry);
    return Array.from(groups.values(), (group) => ({
      ...group,
      key: sortKeyOf(group.cell, column),
    }))
      .sort((a, b) => compareKeys(a.key, b.key, groupBy.isDescending))
      .map(({ cell, members }) => ({
        value: cell.isChecked?.toString() ?? cell.value,
        label: cell.text,
        rows: members.map(({ shown }) => shown),
        totals: this.#totals(members, run),
      }));
  }

  #totals(entries: readonly Entry[], run: Run): Map<ColumnId, Total> {
    const totals = new Map<ColumnId, Total>();
    for (const [id, name] of Object.entries(this.#view.totals)) {
      const column = this.#cellsOf(id);
      if (column === undefined) continue;
      const kind = totalKinds.find((each) => each.toLowerCase() === name.toLowerCase());
      const cells = entries.map(({ shown }) => column.cell(shown));
      const custom = this.#definition.summaries.get(name);
      const total =
        kind !== undefined && custom === undefined
          ? totalOf(kind, cells)
          : this.#summary(name, custom ?? `${name}()`, cells, run);
      if (total !== undefined) totals.set(id, total);
    }
    return totals;
  }

  #summary(kind: string, source: string, cells: readonly Cell[], run: Run): Total | undefined {
    return this.#attempt("total", source, cells.length, run, (compiled, scope) => {
      const values = cells.map(
        ({ number, isChecked, text }) => number ?? isChecked ?? (text || null),
      );
      const value = compiled({ scope, note: scope.host, locals: new Map([["values", values]]) });
      return {
        kind,
        value: typeof value === "number" ? value : textOf(value, scope) || undefined,
        skipped: 0,
      };
    });
  }
}

/** Such a filter has the same result for every note. */
const testsOnlyExtension = (filter: Filter): filter is string =>
  typeof filter === "string" && /^!?file\.ext\b[^&|]*$/u.test(filter);

function evaluate(compiled: Compiled, entry: Entry, scope: NoteScope): Value {
  const known = entry.results?.get(compiled);
  if (known !== undefined) return known;
  scope.begin(entry.row.id);
  const value = compiled({ scope, note: entry.row.id });
  if (!scope.isVolatile) (entry.results ??= new Map<Compiled, Value>()).set(compiled, value);
  return value;
}

function cellValueOf(value: Value, scope: NoteScope): CellValue {
  const spelled = (item: Value): string =>
    isTyped(item) && "note" in item ? `[[${textOf(item, scope)}]]` : textOf(item, scope);
  return isList(value) ? value.map(spelled) : spelled(value);
}
