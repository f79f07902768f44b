/** Writes a new definition, and changes an existing one. */
import { t } from "../../language/t.ts";
import { listFilter } from "./base-block.ts";
import {
  definitionLengthMax,
  listOf,
  mapOf,
  positionOf,
  readBase,
  type Tree,
  textIn,
  viewIdsOf,
} from "./base-yaml.ts";
import {
  columnIdOf,
  columnIdsFor,
  defaultViewId,
  filtersIn,
  propertiesIn,
  readDefinition,
  viewsMax,
} from "./definition.ts";
import {
  type Column,
  type ColumnId,
  columnsMax,
  type Definition,
  type DefinitionChange,
  type Filter,
  type NewColumn,
  type Sort,
  titleColumn,
  type View,
  type ViewSettings,
} from "./list.ts";
import { type Path, type TextEdit, UneditableYaml, YamlEditor, yamlText } from "./yaml-editor.ts";

const mapping = (fields: Readonly<Record<string, Tree | undefined>>): Map<string, Tree> =>
  new Map(
    Object.entries(fields).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
  );

const filterTree = (filter: Filter): Tree =>
  typeof filter === "string"
    ? filter
    : new Map(Object.entries(filter).map(([key, all]) => [key, all.map(filterTree)]));

const sortTree = ({ column, isDescending }: Sort): Tree =>
  mapping({ property: column, direction: isDescending ? "DESC" : "ASC" });

const unlessEmpty = <T>(items: readonly T[] | undefined): readonly T[] | undefined =>
  items?.length ? items : undefined;

const distinctChoices = (labels: readonly string[] = []): string[] =>
  [...new Set(labels)].filter((label) => label !== "");

const columnTree = ({ label, type, format, choices }: NewColumn): Map<string, Tree> =>
  mapping({ displayName: label, type, format, choices: unlessEmpty(distinctChoices(choices)) });

/** The settings that are one value each. */
const singleFields = (view: Partial<ViewSettings>) =>
  [
    ["layout", "type", view.layout === "board" ? "kanban" : (view.layout ?? "table")],
    ["name", "name", view.name],
    ["sort", "sort", unlessEmpty(view.sort)?.map(sortTree)],
    ["groupBy", "groupBy", view.groupBy && sortTree(view.groupBy)],
    ["dateColumn", "dateProperty", view.dateColumn],
    ["limit", "limit", view.limit?.toString()],
  ] as const;

const byColumn = (values: Readonly<Record<ColumnId, string | number>> = {}): Map<string, Tree> =>
  new Map(Object.entries(values).map(([column, value]) => [column, String(value)]));

function viewTree(
  id: string,
  view: Partial<ViewSettings>,
  all: readonly ColumnId[],
): Map<string, Tree> {
  const filters = unlessEmpty(view.filters);
  const [totals, widths] = [byColumn(view.totals), byColumn(view.widths)];
  return mapping({
    id,
    ...Object.fromEntries(singleFields(view).map(([, key, value]) => [key, value])),
    filters: filters && filterTree({ and: filters }),
    order: unlessEmpty(view.columns) ?? all,
    summaries: totals.size > 0 ? totals : undefined,
    columnSize: widths.size > 0 ? widths : undefined,
  });
}

export interface NewDefinition {
  readonly titleLabel?: string | undefined;
  readonly columns: readonly NewColumn[];
  readonly views?: readonly Partial<ViewSettings>[] | undefined;
}

/** The block of a new list. Its columns get the ids that `columnIdsFor` returns. */
export function definitionYaml({ titleLabel, columns, views }: NewDefinition): string {
  const ids = columnIdsFor(columns);
  const properties = new Map(columns.map((column, at) => [ids[at] ?? "", columnTree(column)]));
  const title =
    titleLabel === undefined ? [] : [[titleColumn, mapping({ displayName: titleLabel })] as const];
  return yamlText(
    mapping({
      filters: filterTree({ and: [listFilter] }),
      properties:
        title.length + properties.size > 0 ? new Map([...title, ...properties]) : undefined,
      views: (unlessEmpty(views) ?? [{ name: t("Table") }]).map((view, at) =>
        viewTree(at === 0 ? defaultViewId : `view ${at + 1}`, view, [titleColumn, ...ids]),
      ),
    }),
  );
}

export type DefinitionEdit =
  | {
      readonly kind: "edited";
      readonly text: string;
      readonly edits: readonly TextEdit[];
      readonly id?: string;
    }
  | { readonly kind: "gone" | "invalid" | "too large" };

/** @param newId a random id, for a view that is added. */
export function changeDefinition(
  yaml: string,
  change: DefinitionChange,
  newId: string,
): DefinitionEdit {
  const [base, definition] = [readBase(yaml), readDefinition(yaml)];
  if (base === undefined || definition === undefined) return { kind: "invalid" };
  const editor = new YamlEditor(yaml);
  try {
    const result = new DefinitionWriter(editor, base, definition).apply(change, newId);
    if (typeof result === "string") return { kind: result };
    const { text, edits } = editor;
    if (readDefinition(text) === undefined) throw new UneditableYaml();
    return { kind: "edited", text, edits, ...result };
  } catch (error) {
    if (!(error instanceof UneditableYaml)) throw error;
    return { kind: editor.text.length > definitionLengthMax ? "too large" : "invalid" };
  }
}

type Outcome = { readonly id?: string } | "gone" | "too large";

const nextPosition = (siblings: Iterable<Tree>): string =>
  String([...siblings].reduce((most: number, tree) => Math.max(most, positionOf(tree)), 0) + 1);

class DefinitionWriter {
  readonly #editor: YamlEditor;
  readonly #base: ReadonlyMap<string, Tree>;
  readonly #definition: Definition;
  /** By id, including removed ones. */
  readonly #storedViews: Map<string, Tree>;

  constructor(editor: YamlEditor, base: ReadonlyMap<string, Tree>, definition: Definition) {
    this.#editor = editor;
    this.#base = base;
    this.#definition = definition;
    const views = listOf(base.get("views"));
    this.#storedViews = new Map(viewIdsOf(views).map((id, at) => [id, views[at] ?? ""]));
  }

  apply(change: DefinitionChange, newId: string): Outcome {
    const { columns, views } = this.#definition;
    switch (change.kind) {
      case "add column":
        return this.#addColumn(change.column, change.view);
      case "add view":
        return this.#addView(change.view, newId);
      case "restore column":
        this.#editor.set([...this.#columnPath(change.column), "removed"], undefined);
        return {};
      case "restore view":
        if (!this.#storedViews.has(change.view)) return "gone";
        this.#editor.set(["views", change.view, "removed"], undefined);
        return {};
      case "change view":
      case "remove view": {
        const view = views.find(({ id }) => id === change.view);
        if (view === undefined) return "gone";
        if (change.kind === "change view") this.#changeView(view, change.set);
        else this.#editor.set([...this.#viewPath(view), "removed"], "true");
        return {};
      }
      case "rename column":
      case "retype column":
      case "remove column":
      case "add choice":
      case "rename choice":
      case "set choices": {
        const column = columns.find(({ id }) => id === change.column);
        return column === undefined ? "gone" : this.#changeColumn(column, change);
      }
    }
  }

  #columnPath(id: ColumnId): Path {
    const names = [...mapOf(this.#base.get("properties")).keys()];
    return ["properties", names.findLast((name) => columnIdOf(name) === id) ?? id];
  }

  #addColumn(column: NewColumn, shownIn: string | undefined): Outcome {
    const { columns, views } = this.#definition;
    if (columns.length > columnsMax) return "too large";
    const properties = propertiesIn(this.#base);
    // A removed column's id is not used again, because rows still have its values.
    const [id = ""] = columnIdsFor(
      [column],
      [...properties.keys(), ...columns.map((each) => each.id)],
    );
    const tree = columnTree(column).set("position", nextPosition(properties.values()));
    this.#editor.set(["properties", id], tree);
    for (const view of views)
      if (view.layout === "table" || view.id === shownIn)
        this.#changeView(view, { columns: [...view.columns, id] });
    return { id };
  }

  #changeColumn({ id, choices }: Column, change: DefinitionChange): Outcome {
    const path = this.#columnPath(id);
    const values = choices.map(({ value }) => value);
    const set = (key: string, value: string | undefined): void =>
      this.#editor.set([...path, key], value);
    const setChoices = (all: readonly string[]): void =>
      this.#editor.setItems([...path, "choices"], distinctChoices(all));
    if (change.kind === "rename column") set("displayName", change.label);
    else if (change.kind === "remove column") set("removed", "true");
    else if (change.kind === "set choices") setChoices(change.values);
    else if (change.kind === "retype column") {
      set("type", change.type);
      set("format", change.format);
      if (change.choices?.length) setChoices([...values, ...change.choices]);
    } else if (change.kind === "rename choice") {
      if (!values.includes(change.value)) return "gone";
      this.#editor.set([...path, "labels", change.value], change.label);
    } else if (change.kind === "add choice") {
      const known = choices.find(({ label }) => label === change.label);
      if (known !== undefined) return { id: known.value };
      // A renamed choice may have this label as its value.
      let value = change.label;
      for (let number = 2; values.includes(value); number++) value = `${change.label} ${number}`;
      setChoices([...values, value]);
      this.#editor.set(
        [...path, "labels", value],
        value === change.label ? undefined : change.label,
      );
      return { id: value };
    }
    return {};
  }

  #addView(view: Partial<ViewSettings>, id: string): Outcome {
    const { columns, views } = this.#definition;
    if (views.length >= viewsMax) return "too large";
    // The default table would disappear once a view is stored.
    if (views[0]?.id === defaultViewId) this.#viewPath(views[0]);
    const all = columns.map((column) => column.id);
    const position = nextPosition(this.#storedViews.values());
    this.#editor.addView(viewTree(id, view, all).set("position", position));
    return { id };
  }

  /** Stores the view's id if it was only implied. A stored default would undo a concurrent change. */
  #viewPath({ id }: View): Path {
    const path = ["views", id];
    if (!this.#storedViews.has(id)) {
      this.#storedViews.set(id, mapping({ id }));
      this.#editor.addView(mapping({ id }));
    }
    this.#editor.set([...path, "id"], id);
    this.#editor.set([...path, "removed"], undefined);
    return path;
  }

  #changeView(view: View, set: Partial<ViewSettings>): void {
    const path = this.#viewPath(view);
    const stored = mapOf(this.#storedViews.get(view.id));
    const isChanged = (setting: keyof ViewSettings): boolean =>
      setting in set && JSON.stringify(set[setting]) !== JSON.stringify(view[setting]);
    for (const [setting, key, value] of singleFields(set))
      if (isChanged(setting)) this.#editor.set([...path, key], value);
    if (isChanged("columns")) {
      // A removed column stays, so that restoring it shows it again.
      const removed = listOf(stored.get("order"))
        .map((name) => columnIdOf(textIn(name)))
        .filter(
          (id) =>
            ![...this.#definition.columns.map((each) => each.id), ...(set.columns ?? [])].includes(
              id,
            ),
        );
      const order = [...(set.columns ?? []), ...removed];
      this.#editor.setItems([...path, "order"], order, (name) => columnIdOf(textIn(name)));
    }
    if (isChanged("filters")) this.#setFilters(path, stored.get("filters"), set.filters ?? []);
    for (const [setting, key] of [
      ["totals", "summaries"],
      ["widths", "columnSize"],
    ] as const) {
      if (!isChanged(setting)) continue;
      const [before, after] = [byColumn(view[setting]), byColumn(set[setting])];
      const names = [...mapOf(stored.get(key)).keys()];
      for (const column of new Set([...before.keys(), ...after.keys()])) {
        const name = names.findLast((each) => columnIdOf(each) === column) ?? column;
        if (before.get(column) !== after.get(column))
          this.#editor.set([...path, key, name], after.get(column));
      }
    }
  }

  #setFilters(view: Path, stored: Tree | undefined, filters: readonly Filter[]): void {
    const path = [...view, "filters"];
    for (const key of mapOf(stored).keys())
      if (key !== "and") this.#editor.set([...path, key], undefined);
    const keyOf = (tree: Tree): string => JSON.stringify(filtersIn(tree));
    this.#editor.setItems([...path, "and"], filters.map(filterTree), keyOf);
  }
}
