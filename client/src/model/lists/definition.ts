/** Reads the columns and views in a `base` block (docs/protocol/lists.md). */
import { t } from "../../language/t.ts";
import { listFilter } from "./base-block.ts";
import {
  isRemoved,
  listOf,
  mapOf,
  positionOf,
  readBase,
  textIn,
  type Tree,
  viewIdsOf,
} from "./base-yaml.ts";
import {
  type Column,
  type ColumnId,
  columnsMax,
  type ColumnType,
  columnTypes,
  type Definition,
  type Filter,
  type NewColumn,
  type Row,
  type Sort,
  titleColumn,
  type View,
} from "./list.ts";
import { columnOfKey, keyOfColumn } from "./row-properties.ts";

export const viewsMax = 100;
/** The id of the table that a definition without views has. */
export const defaultViewId = "table";

/** A bare name is a property. */
export const columnIdOf = (name: string): ColumnId =>
  /^(?:note|file|formula)\./u.test(name) ? name : columnOfKey(name);

/** Properties that would change a note's title, tags or kind when it is read from a file. */
const reservedKeys = "title tags tag aliases alias template archived icon when".split(" ");
const keyLengthMax = 60;

/** Derives each id from the label, so that the properties of an exported row are readable. */
export function columnIdsFor(
  columns: readonly Pick<NewColumn, "label">[],
  used: Iterable<ColumnId> = [],
): ColumnId[] {
  const taken = new Set([...reservedKeys.map(columnOfKey), ...used].map((id) => id.toLowerCase()));
  return columns.map(({ label }) => {
    // Untranslated: a stored key.
    const words = label.normalize("NFC").match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}_-]*/gu) ?? ["Column"];
    const stem = columnOfKey(Array.from(words.join(" ")).slice(0, keyLengthMax).join("").trim());
    let id = stem;
    for (let number = 2; taken.has(id.toLowerCase()); number++) id = `${stem} ${number}`;
    taken.add(id.toLowerCase());
    return id;
  });
}

/** The settings of each column, including removed ones. `status` and `note.status` are one. */
export function propertiesIn(base: Tree): Map<ColumnId, ReadonlyMap<string, Tree>> {
  const properties = new Map<ColumnId, ReadonlyMap<string, Tree>>();
  for (const [name, settings] of mapOf(mapOf(base).get("properties"))) {
    const id = columnIdOf(name);
    properties.set(id, new Map([...(properties.get(id) ?? []), ...mapOf(settings)]));
  }
  return properties;
}

/** A filter of an unknown shape becomes its key, which is then reported as unsupported. */
export function filtersIn(tree: Tree | undefined): Filter[] {
  if (tree === undefined || typeof tree === "string") return tree ? [tree] : [];
  if (!(tree instanceof Map)) return listOf(tree).flatMap(filtersIn);
  return [...mapOf(tree)].flatMap(([key, value]): Filter[] => {
    const each = (Array.isArray(value) ? listOf(value) : [value]).flatMap((item) => {
      const all = filtersIn(item);
      const isGroup = all.length > 1 || (all.length === 1 && mapOf(item).has("and"));
      return isGroup ? [{ and: all }] : all;
    });
    if (key === "and") return each;
    if (key === "or") return each.length > 0 ? [{ or: each }] : [];
    if (key === "not") return each.length > 0 ? [{ not: each }] : [];
    return [`${key}: ${textIn(value)}`];
  });
}

const textsIn = (tree: Tree | undefined): Map<string, string> =>
  new Map(Array.from(mapOf(tree), ([key, value]) => [key, textIn(value)]));

function sortIn(tree: Tree | undefined): Sort[] {
  const fields = mapOf(tree);
  const name = textIn(fields.get("property") ?? fields.get("column") ?? tree);
  const isDescending = textIn(fields.get("direction")).toUpperCase() === "DESC";
  return name === "" ? [] : [{ column: columnIdOf(name), isDescending }];
}

const fileTypes = new Map<ColumnId, ColumnType>([
  ["file.ctime", "date"],
  ["file.mtime", "date"],
]);

function labelOf(id: ColumnId): string {
  if (id === titleColumn) return t("Name");
  if (id === "file.ctime") return t("Created");
  return id === "file.mtime" ? t("Modified") : id.slice(id.indexOf(".") + 1);
}

function columnOf(id: ColumnId, settings: ReadonlyMap<string, Tree> = new Map()): Column {
  const isProperty = keyOfColumn(id) !== undefined;
  const stated = columnTypes.find((type) => isProperty && type === settings.get("type"));
  const type = id === titleColumn ? "text" : (stated ?? fileTypes.get(id));
  const labels = textsIn(settings.get("labels"));
  const values = listOf(settings.get("choices")).map(textIn).filter(Boolean);
  return {
    id,
    label: settings.has("displayName") ? textIn(settings.get("displayName")) : labelOf(id),
    type: type ?? "text",
    format: (["point", "comma", "dmy", "mdy"] as const).find((is) => is === settings.get("format")),
    choices: values.map((value) => ({ value, label: labels.get(value) || value })),
    isComputed: !isProperty && id !== titleColumn,
    ...(type === undefined && { isUntyped: true }),
  };
}

function viewOf(
  id: string,
  fields: ReadonlyMap<string, Tree>,
  defaultColumns: readonly ColumnId[],
  exists: (column: ColumnId) => boolean,
): View {
  const text = (key: string): string => textIn(fields.get(key));
  const sorts = (trees: readonly (Tree | undefined)[]): Sort[] =>
    trees.flatMap(sortIn).filter(({ column }) => exists(column));
  const byColumn = (key: string): (readonly [ColumnId, string])[] =>
    [...textsIn(fields.get(key))]
      .map(([name, value]) => [columnIdOf(name), value] as const)
      .filter(([column, value]) => value !== "" && exists(column));
  const ordered = listOf(fields.get("order")).map(textIn).filter(Boolean).map(columnIdOf);
  const columns = [...new Set(fields.has("order") ? ordered : defaultColumns)].filter(exists);
  const widths = byColumn("columnSize").map(([column, width]) => [column, Number(width)] as const);
  return {
    id,
    name: text("name") || t("Table"),
    layout:
      text("type") === "kanban" ? "board" : text("type") === "calendar" ? "calendar" : "table",
    // Without the title, a row could not be opened.
    columns: columns.includes(titleColumn) ? columns : [titleColumn, ...columns],
    filters: filtersIn(fields.get("filters")),
    sort: sorts(listOf(fields.get("sort"))),
    groupBy: sorts([fields.get("groupBy")])[0],
    dateColumn: sorts([fields.get("dateProperty")])[0]?.column,
    totals: Object.fromEntries(byColumn("summaries")),
    widths: Object.fromEntries(widths.filter(([, width]) => width > 0 && width < 10_000)),
    limit: /^[1-9]\d*$/u.test(text("limit")) ? Number(text("limit")) : undefined,
  };
}

/** Undefined if the text is not a valid mapping, or exceeds a limit. */
export function readDefinition(yaml: string): Definition | undefined {
  const base = readBase(yaml);
  if (base === undefined) return undefined;
  const properties = propertiesIn(base);
  const exists = (id: ColumnId): boolean => id === titleColumn || !isRemoved(properties.get(id));
  const declared = [...properties.keys()].toSorted(
    (a, b) => positionOf(properties.get(a)) - positionOf(properties.get(b)),
  );
  const filters = filtersIn(base.get("filters"));
  const isList = filters.includes(listFilter);
  const stored = listOf(base.get("views"));
  const current = viewIdsOf(stored)
    .map((id, at) => ({ id, fields: mapOf(stored[at]) }))
    .filter(({ fields }) => !isRemoved(fields))
    .toSorted((a, b) => positionOf(a.fields) - positionOf(b.fields));
  const views = (current.length > 0 ? current : [{ id: defaultViewId, fields: new Map() }]).map(
    ({ id, fields }) => viewOf(id, fields, isList ? declared : [], exists),
  );
  const formulas = textsIn(base.get("formulas"));
  const used = views.flatMap(({ columns, sort, groupBy, dateColumn }) => [
    ...columns,
    ...[...sort, groupBy].flatMap((each) => each?.column ?? []),
    ...(dateColumn === undefined ? [] : [dateColumn]),
  ]);
  const computed = Array.from(formulas.keys(), (name) => `formula.${name}`);
  const ids = [...new Set([titleColumn, ...declared, ...used, ...computed])].filter(exists);
  // Concurrent additions can pass the limits at which changes are refused.
  if (ids.length > 2 * columnsMax || views.length > 2 * viewsMax) return undefined;
  const list = textIn(base.get("list"));
  return {
    columns: ids.map((id) => columnOf(id, properties.get(id))),
    removed: declared.filter((id) => !exists(id)).map((id) => columnOf(id, properties.get(id))),
    views,
    filters: filters.filter((filter) => filter !== listFilter),
    formulas,
    summaries: textsIn(base.get("summaries")),
    isList,
    root: textIn(base.get("root")) || undefined,
    ...(list && { embeds: { list, view: textIn(base.get("view")) || undefined } }),
  };
}

/** Columns for the values of a row that never had one. */
export function otherColumnsOf(row: Row, { columns, removed }: Definition): Column[] {
  return [...row.cells]
    .filter(([id, value]) => value.length > 0 || row.conflicts.has(id))
    .filter(([id]) => ![...columns, ...removed].some((column) => column.id === id))
    .map(([id]) => columnOf(id));
}

/** The definition of a note that has rows but no block: a column for each of their properties. */
export function impliedYaml(rows: readonly Row[]): string {
  const ids = [...new Set(rows.flatMap(({ cells }) => [...cells.keys()]))].slice(0, columnsMax);
  const properties = ids.map((id) => `  ${JSON.stringify(id)}: {}`);
  return ["filters:", "  and:", `    - ${listFilter}`, "properties:", ...properties].join("\n");
}
