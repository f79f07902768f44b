import { readFileSync } from "node:fs";
import { preserveConcurrentText } from "@skein/shared/note/lines.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parse } from "yaml";
import * as Y from "yjs";
import { LiveContent } from "../content/live-content.ts";
import { listFilter } from "./base-block.ts";
import { baseText } from "./base-yaml.ts";
import { readDefinition } from "./definition.ts";
import { editBlock } from "./edit-block.ts";
import type { Definition, DefinitionChange } from "./list.ts";
import { listContent } from "./list-content.ts";
import { factsIn } from "./note-facts.ts";
import { changeDefinition, definitionYaml } from "./write-definition.ts";

const own = definitionYaml({
  columns: [
    { label: "Status", type: "choice", choices: ["Open", "Done"] },
    { label: "Hours", type: "number" },
  ],
  views: [{ name: "All" }, { name: "Board", layout: "board" }],
});

const foreign = `# Kept by the garden club
filters: ${listFilter}
formulas:
  twice: 'Hours * 2'   # as typed
properties:
    Status:
        displayName: Status
        type: choice
        choices: [Open, Done]
    note.Hours: {type: number}
views:
- type: table
  name: All
  rowHeight: "tall"
  order:
  - file.name
  - Hours
- type: cards
  name: Board
  image: note.cover
  filters:
    or:
      - Hours > 1
      - Hours < 0
`;

function device(clientID: number, from?: Y.Doc): Y.Doc {
  const doc = Object.assign(new Y.Doc(), { clientID });
  preserveConcurrentText(doc);
  if (from) receive(doc, from);
  return doc;
}

const receive = (doc: Y.Doc, from: Y.Doc) => Y.applyUpdate(doc, Y.encodeStateAsUpdate(from));
const yamlIn = (doc: Y.Doc) => factsIn(noteContent(doc))?.bases?.[0] ?? "";
const definitionIn = (doc: Y.Doc) => readDefinition(yamlIn(doc))!;

function devices(yaml: string, count: number): Y.Doc[] {
  const first = device(100);
  new LiveContent(noteContent(first)).put(listContent(yaml), undefined);
  return Array.from({ length: count }, (_, at) => device(at + 1, first));
}

function apply(doc: Y.Doc, change: DefinitionChange, newId = "new") {
  const result = doc.transact(() => editBlock(noteContent(doc), { change, newId }));
  expect(result).toMatchObject({ kind: "edited", text: yamlIn(doc) });
}

/** A change, the settings that it writes, and whether a definition shows it. */
type Step = readonly [DefinitionChange, writes: string, isShown: (now: Definition) => boolean];

function stepOf({ columns, views }: Definition, kind: number, pick: number, name: string): Step {
  const stored = columns.filter(({ id }) => id.startsWith("note."));
  const { id: column, choices } = stored[pick % stored.length] ?? columns[0]!;
  const { id: view, ...settings } = views[pick % views.length]!;
  const inColumn = (has: (each: Definition["columns"][0]) => boolean) => (now: Definition) =>
    now.columns.filter(({ id }) => id === column).every(has);
  const inView = (has: (each: Definition["views"][0]) => boolean) => (now: Definition) =>
    now.views.filter(({ id }) => id === view).every(has);
  const set = (values: object): DefinitionChange => ({ kind: "change view", view, set: values });
  const filter = `note.Hours != "${name}: #"`;
  const title = { column: "file.name", isDescending: pick % 2 === 0 };
  const [choice] = choices;
  const steps: Step[] = [
    [
      { kind: "add column", column: { label: name, type: "choice", choices: ["A"] } },
      `exists note.${name}`,
      (now) => now.columns.some(({ id, choices }) => id === `note.${name}` && choices.length > 0),
    ],
    [
      { kind: "rename column", column, label: name },
      `label ${column}`,
      inColumn(({ label }) => label === name),
    ],
    [
      { kind: "add choice", column, label: name },
      `choice ${column} ${name}`,
      inColumn((now) => now.choices.some(({ value }) => value === name)),
    ],
    [
      { kind: "add view", view: { name } },
      `exists ${name}`,
      (now) => now.views.some(({ id }) => id === name),
    ],
    [set({ name }), `name ${view}`, inView((now) => now.name === name)],
    [
      set({ filters: [...settings.filters, filter] }),
      `filter ${name}`,
      inView((now) => now.filters.includes(filter)),
    ],
    [
      set({ sort: [title] }),
      `sort ${view}`,
      inView((now) => now.sort[0]?.isDescending === title.isDescending),
    ],
    [
      set({ groupBy: title }),
      `group ${view}`,
      inView((now) => now.groupBy?.isDescending === title.isDescending),
    ],
    [set({ sort: [] }), `sort ${view}`, inView((now) => now.sort.length === 0)],
    [set({ layout: "calendar" }), `layout ${view}`, inView((now) => now.layout === "calendar")],
    [
      set({ widths: { ...settings.widths, "file.name": 100 + pick } }),
      `width ${view}`,
      inView((now) => now.widths["file.name"] === 100 + pick),
    ],
    [
      set({ columns: [...settings.columns].reverse() }),
      `order ${view}`,
      inView((now) => now.columns.length > 0),
    ],
  ];
  if (column !== "file.name")
    steps.push([
      { kind: "remove column", column },
      `exists ${column}`,
      (now) => now.columns.every(({ id }) => id !== column),
    ]);
  if (views.length > 1 && view !== views[0]?.id)
    steps.push([
      { kind: "remove view", view },
      `exists ${view}`,
      (now) => now.views.every(({ id }) => id !== view),
    ]);
  if (choice)
    steps.push([
      { kind: "rename choice", column, value: choice.value, label: name },
      `choice label ${column} ${choice.value}`,
      inColumn((now) =>
        now.choices.some(({ value, label }) => value === choice.value && label === name),
      ),
    ]);
  return steps[kind % steps.length]!;
}

const turn = fc.record({
  by: fc.nat(2),
  kind: fc.nat(59),
  pick: fc.nat(11),
  hears: fc.option(fc.nat(2), { freq: 2 }),
});

it.each([
  ["that Skein wrote", own],
  ["that another app wrote", foreign],
  ["without columns or views", `filters: ${listFilter}`],
])(
  "concurrent changes to a definition %s merge into valid YAML with every change",
  async (_, yaml) => {
    const property = fc.property(fc.array(turn, { minLength: 2, maxLength: 8 }), (turns) => {
      const docs = devices(yaml, 3);
      const steps = turns.map(({ by, kind, pick, hears }, at) => {
        const doc = docs[by]!;
        if (hears !== null) receive(doc, docs[hears]!);
        const step = stepOf(definitionIn(doc), kind, pick, `n${at}`);
        apply(doc, step[0], `n${at}`);
        expect(step[2](definitionIn(doc))).toBe(true);
        return step;
      });
      const merged = device(50);
      for (const doc of docs) receive(merged, doc);
      const exported = baseText(yamlIn(merged));
      // This parser refuses repeated keys.
      expect(parse(exported)).toHaveProperty("filters");
      expect(readDefinition(exported)).toEqual(definitionIn(merged));
      const unopposed = steps.filter(
        ([, writes]) => steps.filter((other) => other[1] === writes).length === 1,
      );
      const lost = unopposed.filter(([, , isShown]) => !isShown(definitionIn(merged)));
      expect(lost.map(([change]) => change)).toEqual([]);
    });
    await fc.assert(property, { numRuns: 100 });
  },
  60_000,
);

it("a change leaves comments, unknown settings and their spelling as they were", () => {
  const [doc] = devices(foreign, 1);
  apply(doc!, { kind: "add column", column: { label: "Due", type: "date" } });
  apply(doc!, { kind: "change view", view: "Board", set: { name: "Cards" } });
  for (const kept of [
    "# Kept by the garden club",
    "  twice: 'Hours * 2'   # as typed",
    'rowHeight: "tall"',
    "type: cards",
    "image: note.cover",
  ])
    expect(yamlIn(doc!)).toContain(kept);
  expect(definitionIn(doc!).views.map(({ id, name }) => [id, name])).toEqual([
    ["All", "All"],
    ["Board", "Cards"],
  ]);
});

it("two members who add a column each see both in the table", () => {
  const [ana, ben] = devices(own, 2) as [Y.Doc, Y.Doc];
  apply(ana, { kind: "add column", column: { label: "Due", type: "date" } });
  apply(ben, { kind: "add column", column: { label: "Title", type: "text" } });
  receive(ana, ben);
  expect(definitionIn(ana).views[0]?.columns.slice(3).sort()).toEqual(["note.Due", "note.Title 2"]);
});

it("a removed column keeps its id, and comes back with its settings", () => {
  const [doc] = devices(own, 1) as [Y.Doc];
  const before = definitionIn(doc);
  apply(doc, { kind: "remove column", column: "note.Hours" });
  const added = { kind: "add column", column: { label: "Hours", type: "text" } } as const;
  expect(changeDefinition(yamlIn(doc), added, "")).toMatchObject({ id: "note.Hours 2" });
  apply(doc, { kind: "restore column", column: "note.Hours" });
  expect(definitionIn(doc)).toEqual(before);
});

it("a new choice gets another value than a choice that was renamed from its label", () => {
  const [doc] = devices(own, 1) as [Y.Doc];
  apply(doc, { kind: "rename choice", column: "note.Status", value: "Open", label: "Started" });
  apply(doc, { kind: "add choice", column: "note.Status", label: "Open" });
  expect(definitionIn(doc).columns[1]?.choices).toEqual([
    { value: "Open", label: "Started" },
    { value: "Done", label: "Done" },
    { value: "Open 2", label: "Open" },
  ]);
});

it.each(["a: [", "- a", "{views: []}", "a: &x [1]\nb: *x"])("refuses to change %j", (yaml) => {
  expect(changeDefinition(yaml, { kind: "add view", view: {} }, "x")).toEqual({ kind: "invalid" });
});

it("reads a stored definition of version 1", () => {
  const yaml = readFileSync(new URL("fixtures/version-1.txt", import.meta.url), "utf8");
  expect(readDefinition(yaml)).toMatchObject({
    isList: true,
    columns: [
      { id: "file.name" },
      { label: "Stage", type: "choice", choices: [{ value: "Open", label: "To do" }] },
      { label: "Due", type: "date", format: "dmy" },
    ],
    views: [
      { id: "table", name: "All", columns: ["file.name", "note.Status"] },
      { id: "5f0c21aa", layout: "calendar", dateColumn: "note.Due" },
    ],
  });
});
