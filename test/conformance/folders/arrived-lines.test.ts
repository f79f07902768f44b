/** A file is saved after lines have arrived in it, by an editor that may or may not have loaded them. */
import {
  baseOfSave,
  type History,
  superseded,
  withSave,
} from "@skein/client/headless/sync/history.ts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SharedNote } from "../../support/merged-files.ts";

/** @param arrivals the texts that the sync writes to the file, each `pauseMs` after the one before. */
function savedAfter(old: string, arrivals: readonly string[], saved: string, pauseMs = 1_000) {
  const note = new SharedNote();
  let theirs = note.save(old);
  let history: History = withSave({}, undefined, note.written());
  for (const text of arrivals) {
    theirs = note.save(text, theirs);
    history = { ...superseded(history), base: note.written(history.base) };
  }
  const earlier = history.earlier?.map((each, age) => ({ ...each, atMs: -age * pauseMs }));
  const base = note.save(saved, baseOfSave(saved, history), history.base, earlier);
  // A file keeps the numbers that were typed, although they do not count.
  const text = note.written(base).text.replaceAll(/^\d\. /gmu, "1. ");
  return { text, lost: [...note.suggestions, ...note.conflicts] };
}

const long = "the plumber comes on Thursday to look at the old shed";
const styles = {
  items: (lines: readonly string[]) => lines.map((line) => `- ${line}\n`).join(""),
  numbers: (lines: readonly string[]) => lines.map((line, at) => `${at + 1}. ${line}\n`).join(""),
  tasks: (lines: readonly string[]) => lines.map((line) => `- [ ] ${line}\n`).join(""),
  paragraphs: (lines: readonly string[]) => lines.map((line) => `${line}\n`).join("\n"),
  rows: (lines: readonly string[]) =>
    ["Buy", "---", ...lines].map((line) => `| ${line} |\n`).join(""),
};

describe.each(Object.entries(styles))("%s", (_, style) => {
  /** Lines are separated by commas. */
  const textOf = (lines: string): string => style(["bread", ...lines.split(", ")]);
  const after = (arrivals: readonly string[], saved: string, pauseMs?: number) =>
    savedAfter(style(["bread"]), arrivals.map(textOf), textOf(saved), pauseMs);
  const resultOf = (lines: string): string => textOf(lines).replaceAll(/^\d\. /gmu, "1. ");

  it.each([
    ["oat milk, six eggs, green lentils", "oat milk, green lentils"],
    ["oat milk, six eggs, green lentils", "six eggs, green lentils"],
    ["oat milk, six eggs, green lentils", "oat milk, six eggs"],
    ["oat milk, six eggs, green lentils", "green lentils, oat milk"],
    ["oat milk, six eggs, green lentils", "green lentils, oat milk, six eggs"],
    ["oat milk, six eggs, green lentils", "oat milk, green lentils, jam"],
    ["milk, eggs, rice, salt, figs", "eggs, salt"],
    ["milk, six brown eggs, rice", "milk, six eggs, rice"],
    [`milk, ${long}, rice`, "milk, rice"],
    [`milk, ${long}, rice`, long],
    [`milk, ${long}`, `${long}, milk`],
    ["milk, eggs", "eggs, milk"],
  ])("that arrived as %j can be saved as %j", (arrived, saved) => {
    const typed = [...arrived.matchAll(/,|$/gu)].map(({ index }) => arrived.slice(0, index));
    // A save that lacks the line which came last may have been made before it came.
    const hasLast = saved.includes(arrived.split(", ").at(-1) ?? "");
    for (const arrivals of hasLast ? [[arrived], typed] : [[arrived]])
      expect(after(arrivals, saved)).toEqual({ text: resultOf(saved), lost: [] });
  });

  it.each([
    [["milk, six eggs, rice"], "milk, ten eggs, rice", [["ten", "six"]]],
    [["milk, six eggs, rice"], "milk, butter, rice", [["", "\nsix eggs"]]],
    [["milk, eggs, rice, green lentils"], "milk, rice, red lentils", [["red", "green"]]],
    [["oat milk, six eggs"], "oat milk", [["", "\nsix eggs"]]],
    [["milk, eggs"], "eggs", [["", "\nmilk"]]],
    [
      ["milk, eggs, rice"],
      "eggs",
      [
        ["", "\nmilk"],
        ["", "\nrice"],
      ],
    ],
    [["milk", "milk, eggs", "milk, eggs, rice"], "milk, eggs", [["", "\nrice"]]],
    [["milk", "milk, eggs", "milk, eggs, rice"], "milk", [["", "\neggs\nrice"]]],
    [["oat milk", "oat milk and tea"], "oat milk", [["", " and tea"]]],
    [["six eggs", "ten eggs"], "six eggs", [["six", "ten"]]],
  ])("that arrived as %j can be saved as %j, which suggests %j", (arrivals, saved, lost) => {
    expect(after(arrivals, saved)).toEqual({ text: resultOf(saved), lost });
  });

  it.each([
    [["milk, eggs, rice"], "eggs, jam", "milk, eggs, jam, rice"],
    [["milk, eggs, butter"], "milk, eggs, jam", "milk, eggs, jam, butter"],
    [["milk, eggs, rice", "milk, eggs, rice, salt"], "milk, rice", "milk, rice, salt"],
    [["a", "a, b, c, d, e, f, g, h, i, j, k, l"], "a", "a, b, c, d, e, f, g, h, i, j, k, l"],
    [["milk, eggs", "figs, milk, salt, eggs"], "milk, eggs", "figs, milk, salt, eggs"],
  ])("that arrived as %j stay, once each, after the doubtful save %j", (arrivals, saved, text) => {
    expect(after(arrivals, saved)).toEqual({ text: resultOf(text), lost: [] });
  });

  it("that arrived minutes after the editor opened stay if one of them is typed there too", () => {
    const arrivals = ["milk", "milk, butter", "milk, butter, eggs"];
    expect(after(arrivals, "milk, eggs, jam", 300_000).text).toBe(
      resultOf("milk, butter, eggs, jam"),
    );
  });

  it("that arrived after the version that was edited all stay, and none is doubled", async () => {
    const words = ["milk", "eggs", "rice", "salt", "figs", "kale", "leek"];
    const story = fc.tuple(fc.nat(words.length - 1), fc.shuffledSubarray(words), fc.boolean());
    await fc.assert(
      fc.property(story, ([count, order, addsLine]) => {
        const kept = order.filter((word) => words.indexOf(word) < count);
        const arrivals = words.map((__, at) => textOf(words.slice(0, at + 1).join(", ")));
        const saved = style(["bread", ...kept, ...(addsLine ? ["jam"] : [])]);
        // A save that only lacks the last lines counts as their deletion.
        fc.pre(addsLine || kept.join() !== words.slice(0, kept.length).join());
        const found = savedAfter(style(["bread"]), arrivals, saved).text.match(/\b[a-z]+/gu) ?? [];
        const needed = ["bread", ...kept, ...words.slice(count), ...(addsLine ? ["jam"] : [])];
        expect(found).toEqual(expect.arrayContaining(needed));
        expect(found).toEqual([...new Set(found)]);
      }),
      { numRuns: 40 },
    );
  });
});

it.each([
  ["- [ ] a\n", "- [ ] a\n- [ ] b\n- [ ] c\n- [ ] d\n", "- [ ] a\n- [x] b\n- [ ] d\n"],
  ["- a\n- b\n", "- a\n- b\n- milk\n", "- milk\n- a\n- b\n"],
  ["- a\n- b\n- c\n", "- milk\n- a\n- eggs\n- b\n- rice\n- c\n", "- milk\n- a\n- b\n- rice\n- c\n"],
  ["Top\n", "Top\n\nDairy:\n\n- milk\n- eggs\n", "Top\n\n- milk\n- eggs\n"],
  ["Top\n", "Top\n\nBuy milk. Call Bob. Pay rent.\n", "Top\n\nBuy milk. Pay rent.\n"],
  ["Top\n\nEnd\n", `Top\n\n${long}\n\nEnd\n`, `Top\n\nEnd\n\n${long}\n`],
  ["- 面包\n", "- 面包\n- 牛奶\n- 鸡蛋\n- 大米\n", "- 面包\n- 牛奶\n- 大米\n"],
  ["", "- milk\n- eggs\n- rice\n", "- milk\n- rice\n"],
])("after %j became %j, the save %j applies", (old, arrived, saved) => {
  expect(savedAfter(old, [arrived], saved)).toEqual({ text: saved, lost: [] });
});

it("keeps a tick that a save only takes back, because no suggestion could restore it", () => {
  expect(savedAfter("- [ ] a\n", ["- [x] a\n"], "- [ ] a\n")).toEqual({
    text: "- [x] a\n",
    lost: [],
  });
});

it.each([
  ["- bread\n", "- bread\n- milk\n", "\nmilk"],
  ["- bread\n", "- milk\n- bread\n", "milk\n"],
  ["# Buy\n\n- bread\n", "# Buy\n\n- milk\n- bread\n", "milk\n"],
  ["- bread\n\n# Sell\n", "- bread\n- milk\n\n# Sell\n", "\nmilk"],
  ["\n", "milk\n", "milk"],
])("after %j became %j, deleting the new line suggests %j", (old, arrived, text) => {
  expect(savedAfter(old, [arrived], old)).toEqual({ text: old, lost: [["", text]] });
});

it("keeps a tick that arrived after the editor had loaded the task", () => {
  const tasks = "- [ ] a\n- [ ] b\n- [ ] c\n";
  const arrivals = [tasks, tasks.replace("[ ] b", "[x] b")];
  expect(savedAfter("- [ ] a\n", arrivals, `${tasks}- [ ] d\n`).text).toBe(
    `${arrivals[1]}- [ ] d\n`,
  );
});

describe("an outdated editor in which someone typed two of the arrived lines", () => {
  const report = (work: string): string => `- ${work}\n- Blockers: none\n- Mood: good\n`;
  const [ana, ben] = [`## Ana\n\n${report("Pump")}`, `## Ben\n\n${report("Fence")}`];

  it.each([
    ["# Day\n", `# Day\n\n${ana}`, `# Day\n\n${ben}`],
    ["## Ana\n\n## Ben\n", `${ana}\n## Ben\n`, `## Ana\n\n${ben}`],
  ])("keeps both sections if they are under different headings of %j", (old, arrived, saved) => {
    const { text } = savedAfter(old, [arrived], saved);
    expect([text.includes(ana), text.includes(ben)]).toEqual([true, true]);
  });

  it("keeps what arrived in other parts of the note", () => {
    const textOf = (first: string, items: string): string =>
      `Meet on ${first}\n\nShopping:\n\n- bread\n${items}`;
    const arrived = textOf("Friday.\n\nBring a bag.", "- milk\n- eggs\n");
    expect(
      savedAfter(textOf("Monday.", ""), [arrived], textOf("Monday.", "- milk\n- eggs\n")),
    ).toEqual({ text: arrived, lost: [] });
  });
});
