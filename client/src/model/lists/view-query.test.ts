import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it } from "vitest";
import { Roster } from "../chat/roster.ts";
import { CellCache } from "./cell-cache.ts";
import { conditionOf, filterOf, operatorsFor } from "./conditions.ts";
import { readDefinition } from "./definition.ts";
import type { CellValue, Row, ViewSettings } from "./list.ts";
import { ViewQuery } from "./view-query.ts";

const definition = readDefinition(`
formulas:
  twice: price * 2
  loop: formula.loop
summaries:
  Rough: values.mean().round(0)
properties:
  price: { type: number, format: comma }
  due date: { type: date, format: dmy }
  status: { type: choice, choices: [open, doing, done], labels: { open: To do } }
  paid: { type: checkbox }
views:
  - order: [price, status]
`)!;

const idOf = (at: number) => String(at).padStart(16, "0") as DocumentId;
const table: [string, Record<string, CellValue>][] = [
  ["Zucchini", { price: "1.234,50", "due date": "03/04/2027", status: "done", paid: "true" }],
  ["Äpfel", { price: "0,10", "due date": "04/03/2027", status: "open", see: "[[Zucchini]]" }],
  ["bean 10", { price: "ask", kinds: ["dwarf", "runner"], year: "2024" }],
  ["Bean 9", { price: "0,20", status: "done", year: "987" }],
  ["Cress", {}],
];
const rows = table.map(([title, cells], at): Row => ({
  id: idOf(at),
  title,
  icon: undefined,
  createdMs: 0,
  cells: new Map(Object.entries(cells).map(([key, value]) => [`note.${key}`, value])),
  conflicts: new Map(),
}));
const tree = new NoteTree([
  noteOf(idOf(9), { kind: "folder", title: "Beds" }),
  ...rows.map(({ id, title }, at) => ({
    ...noteOf(id, { title, "#veg/green": at === 4 }),
    parent: at < 2 ? idOf(9) : undefined,
  })),
]);
const notes = {
  tree,
  cells: new CellCache(new Roster([])),
  nowMs: new Date(2027, 2, 4, 12).getTime(),
  rowOf: (id: DocumentId) => rows[Number(id)],
  linksOf: (id: DocumentId) => (id === idOf(4) ? [idOf(0)] : []),
  changedMs: () => undefined,
};
const place = { host: idOf(0), root: undefined };

const queryOf = (set: Partial<ViewSettings>, search?: string) =>
  new ViewQuery(definition, { ...definition.views[0]!, ...set }, search);
const run = (set: Partial<ViewSettings>, search?: string) =>
  queryOf(set, search).run(rows, notes, place);
const titles = (result: { rows: readonly Row[] }) => result.rows.map(({ title }) => title).join();
const by = (column: string, isDescending = false) => ({ column, isDescending });

it.each([
  ["price > 1000", "Zucchini"],
  ["formula.twice == 0.4", "Bean 9"],
  ['note["due date"] == today()', "Äpfel"],
  ['note["due date"] > now() + "3 weeks" && paid', "Zucchini"],
  ['(note["due date"] - today()).days == 30', "Zucchini"],
  ['date("2027-01-31") + "1M" == "2027-02-28" && status != "done" && price', "Äpfel,bean 10"],
  ['kinds.containsAny("runner", "x")', "bean 10"],
  ['kinds.filter(value.startsWith("d")).length == 1', "bean 10"],
  [`note["due date"].format("YY-MM-DD [W]WW") == "27-03-04 W09"`, "Äpfel"],
  ['file.ext == "md"', "Zucchini,Äpfel,bean 10,Bean 9,Cress"],
  ["year > 1000", "bean 10"],
  ['file.hasTag("Veg")', "Cress"],
  ['file.inFolder("Beds") && file.path != this.file.path', "Äpfel"],
  ["file.hasLink(this.file)", "Äpfel,Cress"],
  ['see == link("Zucchini")', "Äpfel"],
  ["see.asFile().properties.paid", "Äpfel"],
  ["file.backlinks.length == 2", "Zucchini"],
  ['contains(file.name, "BEAN")', "bean 10,Bean 9"],
  ["constructor || note.__proto__ || file.name.constructor", ""],
])("the filter %s shows %j", (filter, shown) => {
  const result = run({ filters: [filter] });
  expect([titles(result), result.problems]).toEqual([shown, []]);
});

it("combines filters with and, or and not", () => {
  expect(titles(run({ filters: [{ not: ["paid", "year"] }, { or: ["see", "paid"] }] }))).toBe(
    "Äpfel",
  );
});

it.each([
  ["/a+/.matches(file.name)", "cannot read"],
  ["price >", "cannot read"],
  ["true || eval(1)", "eval()"],
  ['file.name.constructor("x")', "constructor()"],
  ["file.size > 0", "file.size"],
  ['!file.ext.containsAny("md", "pdf")', "attachments"],
  ["formula.none", "formula.none"],
  ['now().format("gggg")', "gggg"],
  ["formula.loop", "too complex"],
  [`${"!".repeat(3_000)}paid`, "too complex"],
  [`[${"1,".repeat(60)}1].reduce([acc, acc], 1)`, "too complex"],
  [`[${"1,".repeat(60)}1].reduce(acc + acc, "x")`, "too complex"],
  [`"aaaaaaaa"${'.replace("a", "aaaaaaaaaaaaaaaa")'.repeat(12)}`, "too complex"],
])("a view reports filter %#, which it cannot apply, and shows no rows", (filter, reason) => {
  const { rows: shown, problems } = run({ filters: ["true", filter] });
  expect(shown).toEqual([]);
  expect(problems.map(({ part }) => part)).toEqual(["filter"]);
  expect(problems[0]?.reason).toContain(reason);
});

it("keeps a filter that YAML reads as a tag, or that has an unknown shape", () => {
  expect(readDefinition("filters:\n  and:\n    - !paid\n    - xor: [a]")?.filters).toEqual([
    "!paid",
    "xor: ",
  ]);
});

it("still shows the rows if a formula or a total is not supported", () => {
  const result = run({
    columns: ["formula.loop", "formula.twice"],
    totals: { "note.price": "Mode" },
  });
  expect(result.rows.map(({ cells }) => cells.get("formula.twice"))).toEqual([
    "2469",
    "0.2",
    undefined,
    "0.4",
    undefined,
  ]);
  expect(result.problems.map(({ part }) => part)).toEqual(["formula", "total"]);
});

it.each([
  [by("file.name"), "Äpfel,Bean 9,bean 10,Cress,Zucchini"],
  [by("note.price"), "Äpfel,Bean 9,Zucchini,bean 10,Cress"],
  [by("note.price", true), "Zucchini,Bean 9,Äpfel,bean 10,Cress"],
  [by("note.due date"), "Äpfel,Zucchini,bean 10,Bean 9,Cress"],
  [by("note.status"), "Äpfel,Zucchini,Bean 9,bean 10,Cress"],
])("sorts by %j, with misfits and empty cells last", (sort, shown) => {
  expect(titles(run({ sort: [sort] }))).toBe(shown);
});

it("totals each lane of a board, and counts the cells that it leaves out", () => {
  const { groups, totals } = run({
    layout: "board",
    groupBy: by("note.status"),
    totals: { "note.price": "Sum" },
  });
  expect(
    groups?.map((group) => [group.label, titles(group), group.totals.get("note.price")?.value]),
  ).toEqual([
    ["To do", "Äpfel", 0.1],
    ["doing", "", undefined],
    ["done", "Zucchini,Bean 9", 1234.7],
    ["", "bean 10,Cress", undefined],
  ]);
  expect(totals.get("note.price")).toEqual({ kind: "Sum", value: 1234.8, skipped: 1 });
});

it.each([
  ["note.price", "Median", 0.2],
  ["note.price", "Rough", 412],
  ["note.price", "Empty", 1],
  ["note.due date", "Latest", "2027-04-03"],
  ["note.due date", "Range", 30],
  ["note.paid", "Unchecked", 4],
  ["note.status", "Unique", 2],
])("the total of %s as %s is %s", (column, kind, value) => {
  expect(run({ totals: { [column]: kind } }).totals.get(column)?.value).toBe(value);
});

it("searches the shown text without regard to case or accents", () => {
  expect([titles(run({}, "apf")), titles(run({}, "TO DO"))]).toEqual(["Äpfel", "Äpfel"]);
});

it("follows a changed row, and a change to another note that a filter reads", () => {
  const query = queryOf({ filters: ["status == this.status"], sort: [by("note.price")] });
  expect(titles(query.run(rows, notes, place))).toBe("Bean 9,Zucchini");
  const changed: Row = {
    ...rows[0]!,
    cells: new Map([
      ["note.status", "open"],
      ["note.price", "0"],
    ]),
  };
  const now = [changed, ...rows.slice(1)];
  const rowOf = (id: DocumentId) => now[Number(id)];
  expect(titles(query.run(now, { ...notes, rowOf }, place))).toBe("Zucchini,Äpfel");
});

it("every condition of a menu is read back from its filter, and can be applied", () => {
  const values = { number: "-1.5", date: "2027-03-04", checkbox: "false" } as Record<
    string,
    string
  >;
  for (const column of definition.columns.filter(({ isComputed }) => !isComputed)) {
    for (const operator of operatorsFor(column.type)) {
      const value = operator.endsWith("empty") ? "" : (values[column.type] ?? '") || ("\\\n');
      const condition = { column: column.id, operator, value };
      const filter = filterOf(condition, column);
      expect(conditionOf(filter, definition.columns)).toEqual(condition);
      expect(run({ filters: [filter] }).problems).toEqual([]);
    }
  }
});
