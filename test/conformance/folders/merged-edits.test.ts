/** Two folders edit one file before either has the other's edit. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { examples } from "../../support/commonmark.ts";
import { editedApart, SharedNote, type Suggested } from "../../support/merged-files.ts";

type Change = readonly [from: string, to: string];

const apart = (text: string, inA: Change, inB: Change): ReturnType<typeof editedApart> =>
  editedApart(text, text.replace(...inA), text.replace(...inB));
const everywhere = (text: string): string[] => [text, text, text];

const htmlTable = '<table><tr><td style="color: green">leek</td></tr></table>';
const image = '<img src="https://example.org/bed.png" width="200" class="left"> The north bed.';

describe("edits that do not overlap", () => {
  it.each<readonly [string, Change, Change]>([
    [
      `On Monday this table gets a new color for Friday.\n\n${htmlTable}`,
      ["Monday", "Tuesday"],
      ["Friday", "Sunday"],
    ],
    ["[the plan](https://example.org/spring/beds/north)", ["spring", "autumn"], ["north", "south"]],
    ["[the old plan](https://example.org/spring)", ["spring", "autumn"], ["old", "new"]],
    ["[the old\nplan](https://example.org/spring)", ["spring", "autumn"], ["old", "new"]],
    ["[the old plan][p]\n\n[p]: https://a.example/spring", ["spring", "autumn"], ["old", "new"]],
    [image, ["200", "400"], ["left", "right"]],
    [
      "首先，`plan`就是列出一个叫做`bed`的地块或花盆，然后浇水。",
      ["就是", "只是"],
      ["花盆", "温室"],
    ],
    ["まずplanで苗床と鉢を選びます。", ["苗床", "畑"], ["鉢", "温室"]],
    ["~~~\nlet a = 1;\nlet b = 2;\n~~~\n", ["let a = 1;\n", ""], ["let b = 2;\n", ""]],
    ["* one\n* two\n\t+ in\n", ["* two\n", ""], ["+ in\n", "+ in\n\t+ more\n"]],
    ["It is very very dry.", ["is very", "is now"], ["very dry", "quite dry"]],
    ["It costs 20 euros.", ["costs", "costs about"], ["20", "35"]],
    ["Pay twenty now.", ["twenty", "thirty"], [" now", ", now"]],
    ["Beds 20 30 are dry.", ["20", "21"], ["30", "31"]],
    ["我有猫和狗。", ["猫", "鱼"], ["狗", "鸟"]],
    ["* Kale\n* __Beet__\n", ["Kale\n", "Kale\n* Leek\n"], ["Beet", "Corn"]],
    ["---\ntags:\n  - a\n  - b\n  - c\n---\nText\n", ["- a", "- x"], ["- b", "- y"]],
    ["|a|b|\n|-|-|\n|[old](https://a.example/x)|1|\n", ["/x", "/y"], ["old", "new"]],
  ])("both survive in %j", (text, inA, inB) => {
    const wanted = { texts: everywhere(text.replace(...inB).replace(...inA)), conflicts: [] };
    expect(apart(text, inA, inB)).toEqual(wanted);
    expect(apart(text, inB, inA)).toEqual(wanted);
  });

  it.each<readonly [string, Change, Change, string]>([
    [
      "* Kale\n* Beet\n",
      ["* Kale\n* Beet", "* Beet\n* Kale"],
      ["Kale", "Kale, red"],
      "* Beet\n* Kale, red\n",
    ],
    [
      "| a | b |\n| --- | --- |\n| 1 | 2 |\n",
      ["a | b |\n| --- | --- |\n| 1 |", "a | c | b |\n| --- | --- | --- |\n| 1 | 3 |"],
      ["2 |\n", "2 |\n| 4 | 5 |\n"],
      "| a | c | b |\n| --- | --- | --- |\n| 1 | 3 | 2 |\n| 4 |  | 5 |\n",
    ],
  ])("follow a change to the structure of %j", (text, inA, inB, merged) => {
    expect(apart(text, inA, inB)).toEqual({ texts: everywhere(merged), conflicts: [] });
    expect(apart(text, inB, inA)).toEqual({ texts: everywhere(merged), conflicts: [] });
  });
});

it("keeps a new child as a list item when the other side deletes its parent", () => {
  const text = "- a\n  id:: 1\n\t- child\n- b\n";
  const [added, deleted] = [text.replace("- b", "\t- ana child\n- b"), "- b\n"];
  for (const { texts } of [editedApart(text, added, deleted), editedApart(text, deleted, added)])
    expect(texts).toEqual(everywhere("- ana child\n- b\n"));
});

describe("edits to the same words", () => {
  it.each<readonly [string, Change, Change, Suggested]>([
    ["The fee is 20 euros.", ["20", "30"], ["20", "35"], ["35", "30"]],
    ["```js\nconst fee = 20;\n```\n", ["20", "30"], ["20", "35"], ["35", "30"]],
    [
      "```\nreturn a;\n```\n",
      ["return a", "throw new Error"],
      ["a;", "b;"],
      ["return b", "throw new Error"],
    ],
    ["|a|b|\n|-|-|\n|x|20|\n", ["20", "30"], ["20", "35"], ["35", "30"]],
    ["Ask Jo.", ["Jo", "Joe"], ["Jo", "Jon"], ["Jon", "Joe"]],
    ["今天是三十度。", ["三十", "四十"], ["三十", "三百"], ["三百度", "四十度"]],
    ["费用是二十元。", ["二十", "三十"], ["二十", "二十五"], ["二十五", "三十"]],
    ["费用是二十元。", ["二十", "二十五"], ["二十", "三十"], ["三十", "二十五"]],
    ["会費は二千円です。", ["二千", "二千五百"], ["二千", "三千"], ["三千円", "二千五百円"]],
    ["负责人是王小明。", ["王", "李"], ["明", "红"], ["王小红", "李小明"]],
    ["Pay twenty now.", ["twenty", "thirty"], ["twenty", "twenty-five"], ["twenty-five", "thirty"]],
    ["Pay twenty now.", ["twenty", "twenty-five"], ["twenty", "thirty"], ["thirty", "twenty-five"]],
    ["Pay 20 000 now.", ["20", "30"], ["000", "500"], ["20 500", "30 000"]],
    ["Pay 1 200 000 now.", ["000", "500"], ["1", "2"], ["2 200 000", "1 200 500"]],
    ["Write to ana@old.org.", ["ana", "bea"], ["old", "new"], ["ana@new.org", "bea@old.org"]],
    ["We sow on 3 May here.", ["3", "4"], ["May", "June"], ["3 June", "4 May"]],
    ["We sow on 3 May here.", ["3", "4"], ["3 May", "4 June"], ["4 June", "4 May"]],
    ["It is **20** euros.", ["20", "30"], ["20", "35"], ["35", "30"]],
    [
      "Go. Buy the milk.",
      ["Buy the milk", "Call the vet"],
      ["milk", "tea"],
      ["Buy the tea", "Call the vet"],
    ],
    ["Go. Sow in May. Rest.", ["May", "June"], ["Sow in May. ", ""], ["", "Sow in June. "]],
    [
      "The fee is 20 a year.\n\nb\n\nc\n",
      ["20", "30"],
      ["The fee is 20 a year.\n\nb\n\nc", "b\n\nc\n\nThe fee is 35 a year."],
      ["35", "30"],
    ],
  ])("give the saved text and suggest the other in %j", (text, inA, inB, lost) => {
    const { texts, conflicts } = apart(text, inA, inB);
    expect(texts).toEqual(everywhere(text.replace(...inB)));
    expect(conflicts).toEqual([lost]);
  });

  it.each<readonly [string, Change, Change, string]>([
    [
      "It is 20 euros.",
      ["20 euros.", "30 euros. Tea is 5 euros."],
      ["20", "35"],
      "It is 35 euros. Tea is 5 euros.",
    ],
    ["It is 20", ["20", "30. Pay now"], ["20", "35"], "It is 35. Pay now"],
    ["20 boxes came.", ["20", "Call Ana. 30"], ["20", "35"], "Call Ana. 35 boxes came."],
    ["It is 20 euros.", ["20 euros", "30 euros a year"], ["20", "35"], "It is 35 euros a year."],
    ["Do buy some milk.", ["some", "some oat"], ["buy some milk", "rest"], "Do buy some oat milk."],
    ["- Buy milk\n", ["Buy milk", "Call the vet"], ["milk", "tea"], "- Buy tea\n- Call the vet\n"],
    ["TBD\n", ["TBD", "We meet at noon."], ["TBD", "Ask Ana."], "Ask Ana.\n\nWe meet at noon.\n"],
  ])("keep the text that the other side added to %j", (text, inA, inB, merged) => {
    expect(apart(text, inA, inB).texts).toEqual(everywhere(merged));
  });

  it("give a suggestion for each table cell", () => {
    const table = (count: number): string => `|a|b|c|\n|-|-|-|\n|kale|${count}|${count + 1}|\n`;
    expect(editedApart(table(1), table(3), table(5)).conflicts).toEqual([
      ["5", "3"],
      ["6", "4"],
    ]);
  });

  it("suggest the deletion of a block that the other side edited", () => {
    const [text, edited] = ["Dig.\n\nSow in May.\n", "Dig.\n\nSow in June.\n"];
    const wanted = { texts: everywhere(edited), conflicts: [["\nSow in June.", ""]] };
    expect(editedApart(text, edited, "Dig.\n")).toEqual(wanted);
    expect(editedApart(text, "Dig.\n", edited)).toEqual(wanted);
  });

  it("report a tag's attribute that loses, which is not text", () => {
    const [lost, kept] = [image.replace("left", "center"), image.replace("left", "right")];
    expect(editedApart(image, lost, kept)).toEqual({
      texts: everywhere(kept),
      conflicts: [{ kept, lost }],
    });
  });

  it("are no conflict if the save has the other side's change too", () => {
    expect(apart("one two three", ["two", "2"], ["two three", "2 3"])).toEqual({
      texts: everywhere("one 2 3"),
      conflicts: [],
    });
  });

  it("report an address that loses in a paragraph that the save moved", () => {
    const link = "See [the plan](https://example.org/spring) now.";
    const moved = `b\n\nc\n\n${link.replace("spring", "winter")}\n`;
    const text = `${link}\n\nb\n\nc\n`;
    expect(apart(text, ["spring", "autumn"], [text, moved])).toEqual({
      texts: everywhere(moved),
      conflicts: [
        { kept: link.replace("spring", "winter"), lost: link.replace("spring", "autumn") },
      ],
    });
  });
});

describe("a save whose base is guessed to be older than the file", () => {
  const [fee, corrected] = ["The fee is 20 euros.", "The fee is 30 euros."];
  function savedOver(old: string, arrived: string, saved: string) {
    const note = new SharedNote();
    const first = note.save(`${old}\n`);
    const base = note.written();
    note.save(`${arrived}\n`, first);
    const { text } = note.written(note.save(`${saved}\n`, base, note.written(base)));
    return { text: text.trimEnd(), lost: [...note.suggestions, ...note.conflicts] };
  }

  it.each(["", "Th", "The fee is", "The fee is 2"])("corrects a line that began as %j", (old) => {
    for (const rest of ["", "\n\nSecond line."]) {
      const text = corrected + rest;
      expect(savedOver(old, fee + rest, text)).toEqual({ text, lost: [["30", "20"]] });
    }
  });

  it.each([
    ["", "费用是20元。\n\n请在周五之前交给会计。", "费用是30元。\n\n请在周五之前交给会计。"],
    ["", `${fee}\n\nSecond line.`, `${fee}\n\nLast line.`],
    ["", "Meet on Monday.", "Meet on Friday."],
    ["The fee is 20", fee, corrected],
    ["The fee is 20", fee, "The fee is 20 pounds."],
    ["# Club", `# Club\n\n${fee}`, `# Club\n\n${corrected}`],
  ])("corrects the text that turned %j into %j", (old, arrived, saved) => {
    expect(savedOver(old, arrived, saved).text).toBe(saved);
  });

  it.each([
    ["", `${fee}\n\nPay Ana.`, corrected, `${corrected}\n\nPay Ana.`],
    ["", `${fee} Pay Ana.`, corrected, `${corrected} Pay Ana.`],
    ["", "- Buy milk", "- Buy eggs", "- Buy eggs\n- Buy milk"],
    ["", "Ask Ana.", "We meet at noon.", "We meet at noon.\n\nAsk Ana."],
    ["- a", "- a\n- Call the vet", "- a\n- Call the bank", "- a\n- Call the bank\n- Call the vet"],
    [fee, "The yearly fee is 20 euros.", corrected, "The yearly fee is 30 euros."],
  ])("keeps the text that it lacks after %j became %j", (old, arrived, saved, merged) => {
    expect(savedOver(old, arrived, saved).text).toBe(merged);
  });
});

describe("a block that nobody edited", () => {
  const text = `This table gets a new color.\n\n${htmlTable}\n`;

  it("keeps its bytes when a member deletes a paragraph that shares words with its markup", () => {
    const note = new SharedNote();
    const base = note.save(text);
    note.content = note.content.slice(1);
    expect([note.written(base).text, note.written().text]).toEqual(Array(2).fill(`${htmlTable}\n`));
  });

  it("keeps its bytes when a member deletes the rule above it", () => {
    const note = new SharedNote();
    const table = '<table>\n<tr>\n<td style="color: red">beet</td>\n</tr>\n</table>\n';
    const base = note.save(`Beds\n===\n\n***\n\n${table}`);
    note.content = note.content.toSpliced(1, 1);
    const wanted = `Beds\n===\n\n${table}`;
    expect([note.written(base).text, note.written().text]).toEqual([wanted, wanted]);
  });

  it("keeps its bytes when another block has a script that is not passed on", () => {
    const note = new SharedNote();
    note.save(`* __Kale__\n\n<mark onclick="steal()">hi</mark>\n\n${htmlTable}\n`);
    expect(note.written().text).toBe(`* __Kale__\n\n<mark>hi</mark>\n\n${htmlTable}\n`);
  });

  it("keeps its bytes if version 0.4 stored a spelling that refers to another block", () => {
    const note = new SharedNote();
    const { spelling: _, ...saved } = note.save(text);
    note.spelling = new Map([
      [
        "text i-01KIeD 0",
        '["k k/k ppp k/k r k//",[0,14,"<",["text RNkIT1JE 0",2],"><tr><td style=\\"",["text RNkIT1JE 0",10],": green\\">"],[15,17,"</td></tr></",["text RNkIT1JE 0",2],">"]]',
      ],
    ]);
    expect(note.written().text).toBe(text);
    const edited = text.replace("This", "Our old");
    note.save(edited, { ...saved, spelling: note.spelling });
    expect(note.written().text).toBe(edited);
  });
});

describe("two random edits to arbitrary Markdown", () => {
  const piece = fc.oneof(
    fc.constantFrom(...examples),
    fc.constantFrom(
      htmlTable,
      image,
      "This table has a color and a style.",
      "* one [[Beds#Spring|the plan]]\n\t+ two\n* three",
      "|a|b|\n|-|-:|\n|x  |[y](https://a.example/z)|",
      "[the plan](https://example.org/spring/beds 'The title')",
      "首先，`plan`就是 列出 一个`bed`的地块。",
    ),
  );
  const markdown = fc
    .array(fc.tuple(piece, fc.constantFrom("\n", "\n\n", "\n\n\n")), { minLength: 1, maxLength: 5 })
    .map((parts) => `Sow in May.\n\n${parts.flat().join("")}`);
  /** An address with an unknown scheme could run a script, and is not written as typed elsewhere. */
  const wordsIn = (text: string): RegExpExecArray[] =>
    [...text.matchAll(/\p{sc=Han}+|\w+(?:[.@'-]\w+|(?<=\d)[,:/]\d\w*)*/gu)].filter(
      ([word]) => !/^https?$/u.test(word),
    );
  /** Replaces a word, or inserts one before it. */
  const edit = (text: string, word: RegExpExecArray, typed: string, keeps: boolean): string =>
    text.slice(0, word.index) +
    typed +
    (keeps ? " " : "") +
    text.slice(word.index + (keeps ? 0 : word[0].length));

  it("give every folder the original with both edits, if they are to different words", async () => {
    const edits = fc.tuple(markdown, fc.nat(), fc.nat(8), fc.boolean(), fc.boolean(), fc.boolean());
    await fc.assert(
      fc.property(edits, ([text, place, distance, keepsFirst, keepsSecond, isFirstInA]) => {
        const words = wordsIn(text);
        const at = place % (words.length - 1);
        const [first, second] = [words[at], words[Math.min(at + 1 + distance, words.length - 1)]];
        const early = (each: string): string => edit(each, first, "kale", keepsFirst);
        const late = edit(text, second, "beet", keepsSecond);
        const [inA, inB] = isFirstInA ? [early(text), late] : [late, early(text)];
        expect(editedApart(text, inA, inB)).toEqual({
          texts: everywhere(early(late)),
          conflicts: [],
        });
      }),
      { seed: 87, numRuns: 60 },
    );
  });

  it("give every folder the saved word and report the other, if they replace one word", async () => {
    await fc.assert(
      fc.property(markdown, fc.nat(), (text, place) => {
        const words = wordsIn(text);
        const word = words[place % words.length];
        const saved = edit(text, word, "beet", false);
        const { texts, conflicts } = editedApart(text, edit(text, word, "kale", false), saved);
        expect(texts).toEqual(everywhere(saved));
        expect(conflicts.map((each) => ("lost" in each ? each.lost : each[1])).join()).toContain(
          "kale",
        );
      }),
      { seed: 87, numRuns: 60 },
    );
  });
});
