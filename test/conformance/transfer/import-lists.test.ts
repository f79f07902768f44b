/** CSV files, Notion databases and `.base` files as lists, and lists in exports. */
import { text as readText } from "node:stream/consumers";
import { afterEach, assert, beforeEach, expect, it } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { previewSheets } from "@skein/client/model/import/preview-sheets.ts";
import { notesOfSpace } from "@skein/client/model/import/space-export.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";
import { embedYaml } from "@skein/client/model/lists/base-block.ts";
import { cellOf } from "@skein/client/model/lists/cells.ts";
import { writeCsv } from "@skein/client/model/lists/files/csv.ts";
import { viewCells } from "@skein/client/model/lists/files/view-cells.ts";
import { rowsMax } from "@skein/client/model/lists/list.ts";
import { rosterOf } from "@skein/client/runtime/api/roster.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { linesOf } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const signal = new AbortController().signal;
const options = { signal, onProgress: () => {}, fileBytesMax: 1e6 };
const vaultOf = (files: Record<string, string>) => ({
  ...chosenVault([]),
  name: "Vault",
  files: Object.entries(files).flatMap(([path, text]) =>
    chosenVault([new File([text], path)]).files.map((file) => ({ ...file, path })),
  ),
});

async function imported(files: Record<string, string>) {
  const [ana] = await together(world, "Ana");
  return { ...ana, report: await ana.space.importNotes(vaultOf(files), options) };
}

const noteIn = (space: Space, title: string) =>
  space.catalog.tree.get().notes.find((note) => note.title === title) ?? assert.fail(title);

async function view(space: Space, title: string) {
  const shown = await (await space.lists()).read({ note: noteIn(space, title).id });
  assert(shown.kind === "shown", shown.kind);
  return { ...shown, cells: viewCells(shown, shown.roster) };
}

const awkward = [
  ["Code", "Name", "Phone", "Amount", "Day", "title", "Note", "Note", "", "a: b"],
  ["007", "Kim", "+44 20 7946 0000", "1.234,50", "03/04/2027", "Dr", "=1+1", " x ", "#", "null"],
  ["008", "Kim", "+44 20 7946 0001", "-5", "23/04/2027", "", "two\nlines", '"q"', "~", "- a"],
  ["009", "", "", "0,5", "", "'\u00A0", "---", "%%a%%", "[[b]]", "1e3"],
];

it("a CSV file becomes one list, whose export has every value as it was spelled", async () => {
  const { space, report } = await imported({ "People.csv": writeCsv(awkward) });
  const { cells, columns, rows, roster } = await view(space, "People");
  expect(cells).toEqual(awkward);
  expect(space.catalog.tree.get().childrenOf(undefined)).toMatchObject([{ id: report.top }]);
  expect(cellOf(rows[0], columns[3], roster).number).toBe(1234.5);
  expect(cellOf(rows[0], columns[4], roster).date).toBe("2027-04-03");
});

it("keeps a title that is too long for a note in a column of its own", async () => {
  const long = "word ".repeat(400);
  const { space } = await imported({ "L.csv": `Name,Count\n${long},1\n"a\nb",2\nc,3` });
  const { cells } = await view(space, "L");
  expect(cells.map((row) => row[1])).toEqual(["Name", long, "a\nb", "c"]);
  expect(cells[3]).toEqual(["c", "c", "3"]);
});

it("keeps a CSV file's units and totals as text below the list", async () => {
  const ana = await imported({ "L.csv": "Name,Yield\n,kg\nKale,1\nLeek,2\nTotal,3" });
  const { cells, columns } = await view(ana.space, "L");
  expect([cells.slice(1).join(" "), columns[1].type]).toEqual(["Kale,1 Leek,2", "number"]);
  const lines = await linesOf(ana, { space: ana.space.tag, note: noteIn(ana.space, "L").id });
  expect(lines.slice(-2)).toEqual(["Yield: kg", "Name: Total; Yield: 3"]);
});

it("asks about ambiguous dates and numbers, and applies the answer", async () => {
  const [{ space }] = await together(world, "Ana");
  const vault = vaultOf({ "L.csv": "Report\nName;Day;Size;Owner\na;03/04/2027;1.234;Ana\n" });
  const [sheet] = await previewSheets(vault, rosterOf(space), signal);
  expect(sheet.plan.columns).toEqual([
    { type: "text" },
    { type: "date", ambiguous: "03/04/2027" },
    { type: "number", ambiguous: "1.234" },
    { type: "member" },
  ]);
  const columns = sheet.plan.columns.with(1, { type: "date", format: "mdy" });
  const sheets = [{ ...sheet, plan: { ...sheet.plan, columns } }];
  await space.importNotes(vault, { ...options, sheets });
  const shown = await view(space, "L");
  expect(shown.columns.map(({ type }) => type)).toEqual(["text", "date", "text", "member"]);
  expect(cellOf(shown.rows[0], shown.columns[1], shown.roster).date).toBe("2027-03-04");
});

it.each([
  ["a,b\n".repeat(rowsMax + 2), "more rows than the 10,000"],
  [`${"a,".repeat(201)}\n`.repeat(2), "200 columns"],
  ['a,b\n"open,1\n2,3', "quotation mark in line 2"],
])("refuses a file that cannot be a list, and adds nothing (%#)", async (text, cause) => {
  const [{ space }] = await together(world, "Ana");
  const importing = space.importNotes(vaultOf({ "a.csv": "a,b\n1,2", "b.csv": text }), options);
  await expect(importing).rejects.toThrow(cause);
  expect(space.catalog.tree.get().notes).toEqual([]);
});

it("skips the same file, and makes a new list of a changed one", async () => {
  const { space } = await imported({ "Bank.csv": "Payee,Sum\nShop,1" });
  const again = (text: string) => space.importNotes(vaultOf({ "Bank.csv": text }), options);
  expect(await again("Payee,Sum\nShop,1")).toMatchObject({ notes: 0, skipped: 2 });
  expect(await again("Payee,Sum\nShop,2")).toMatchObject({ notes: 2 });
  expect(space.catalog.tree.get().childrenOf(undefined)).toHaveLength(2);
});

it("a Notion database gets its rows' pages, subpages and relations, and a later export updates it", async () => {
  const [db, one, two, sub] = ["a", "b", "c", "d"].map((digit) => digit.repeat(32));
  const files = (stock: string) => ({
    [`Seeds ${db}.csv`]: `Name,Stock,Beside\nKale,${stock},\nKale,2,Kale (Seeds/Kale%20${two}.md)\nLeek,3,`,
    [`Seeds/Kale ${one}.md`]: `# Kale\n\nStock: 2\nBeside: Kale (Kale%20${two}.md)\n\nRed`,
    [`Seeds/Kale ${two}.md`]: `# Kale\n\nStock: ${stock}\n\nGreen`,
    [`Seeds/Kale ${two}/Recipe ${sub}.md`]: "# Recipe\n\nBoil",
  });
  const { space } = await imported(files("1"));
  const { cells, rows, columns } = await view(space, "Seeds");
  expect(cells.slice(1)).toEqual([
    ["Kale", "1", ""],
    ["Kale", "2", "[[Kale]]"],
    ["Leek", "3", ""],
  ]);
  expect(columns[2].type).toBe("link");
  expect(noteIn(space, "Recipe").parent).toBe(rows[0].id);
  await space.importNotes(vaultOf(files("7")), options);
  expect((await view(space, "Seeds")).cells.map((row) => row[1])).toEqual(["Stock", "7", "2", "3"]);
});

it("a .base file shows the notes of its own vault", async () => {
  const { space } = await imported({
    "Reading.base": 'filters: file.folder == "Books"\nviews:\n  - type: table\n    order: [year]',
    "Books/Emma.md": "---\nyear: 1815\n---",
    "Plans.base": 'filters: file.name == "Status"',
    "Shed/Status.md": "---\ntitle: Roof\n---",
    "Films/Up.md": "---\nyear: 2009\n---",
  });
  expect((await view(space, "Reading")).cells.slice(1)).toEqual([["Emma", "1815"]]);
  expect((await view(space, "Plans")).rows).toHaveLength(1);
});

it("a .base file finds the links to a note that has the same name as itself", async () => {
  const { space } = await imported({
    "Categories/Books.md": "Books",
    "Emma.md": '---\ncategories:\n  - "[[Books]]"\n---',
    "Shelf.base": 'filters: categories.contains(link("Books"))',
    "Templates/Books.base": "filters: year > 0",
  });
  expect((await view(space, "Shelf")).rows.map(({ title }) => title)).toEqual(["Emma"]);
});

it("a list and a view of it survive an export, and a copy of the space", async () => {
  const titled = awkward
    .map((row) => row.slice(1))
    .toSpliced(1, 0, ["Zoe", ...awkward[1].slice(2)]);
  const { space, tab, report } = await imported({ "People.csv": writeCsv(titled) });
  const block = `\`\`\`base\n${embedYaml(String(report.top))}\n\`\`\``;
  await space.importNotes(vaultOf({ "Home.md": block }), options);
  const files: Record<string, string> = {};
  await exportSpace(space, {
    write: async (path, bytes) =>
      void (files[path] = typeof bytes === "string" ? bytes : await readText(bytes)),
  });
  const other = spaceOf(tab, await tab.app.createSpace("Other"));
  await other.importNotes(await notesOfSpace(vaultOf(files)), options);
  const copy = spaceOf(tab, (await tab.app.copySpace(space, "Copy")).tag);
  for (const each of [other, copy])
    for (const title of ["People", "Home"]) expect((await view(each, title)).cells).toEqual(titled);
});
