import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import { defineNote, noteContent } from "@skein/shared/note/note-schema.ts";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { type Content, Element, plainText, Text } from "../model/content/content.ts";
import { LiveContent } from "../model/content/live-content.ts";
import { editedNote, mapElements, parseNote, printNote, textEdit } from "./note-text.ts";

const parse = (text: string) => parseNote(text, { find: () => undefined });
const print = (content: Content) => printNote(content, { note: String, file: String });
const edited = (content: Content, text: string, base: string) =>
  editedNote(content, {
    given: parse(text),
    base: parse(base),
    print,
    roundTrip: (each) => parse(print(each)),
    memberNames: [],
  });

function device(clientID: number) {
  const doc = Object.assign(newDocument(), { clientID });
  defineNote(doc);
  const live = new LiveContent(noteContent(doc));
  const update = (text: string, base = print(live.content)) => {
    live.put(edited(live.content, text, base), undefined, textEdit);
    return print(live.content);
  };
  return { doc, live, update };
}

function offline(base: string, mine: string, theirs: string) {
  const [a, b] = [device(1), device(2)];
  a.update(base);
  Y.applyUpdate(b.doc, Y.encodeStateAsUpdate(a.doc));
  a.update(mine);
  b.update(theirs);
  Y.applyUpdate(a.doc, Y.encodeStateAsUpdate(b.doc));
  return print(a.live.content);
}

const withBase = (base: string, mine: string, theirs: string) =>
  print(edited(parse(theirs), mine, base));
const table = (head: string, ...rows: string[]) =>
  [head, head.replaceAll(/[^,]+/g, "---"), ...rows]
    .map((row) => `| ${row.replaceAll(",", " | ")} |\n`)
    .join("");

it.each([
  "---\nzip: 01234 # as typed\ntags: [a]\n---\n\nText\n",
  "---\na: b\n---\n",
  "***\n\n# Slide\n\n---\n",
])("a note set to the Markdown %j reads back unchanged", (text) =>
  expect(device(1).update(text)).toBe(text),
);

it.each([
  [table("a,b,c", "1,2,3"), table("a,b", "1,2")],
  [table("a,b,c", "1,2,3"), table("a,b", "1,2", "4,5")],
  [table("a,c,b", "1,,2"), table("a,b", "1,7", "4,5")],
  [table("a,b,c", "1,2,3"), table("a,b,d", "1,2,4")],
  [table("a,b", "1,2", "4,5"), table("a,c,b", "1,3,2")],
  [table("a,b,c", "1,2,3", "x,y,z"), table("a,b", "1,2", "4,5")],
  [table("a,b,c", "1,9,3"), table("a,b", "1,8")],
])(
  "saving the table %j a second time changes nothing, after it was merged with someone else's version %j",
  (mine, theirs) => {
    const { update } = device(1);
    update(theirs);
    const first = update(mine, table("a,b", "1,2"));
    expect(update(mine, table("a,b", "1,2"))).toBe(first);
  },
);

it.each([
  ["100", "200", "105"],
  ["100", "2100", "1005"],
  ["1,000.50", "2,000.50", "1,000.75"],
  ["2026-01-05", "2026-02-05", "2026-01-09"],
])(
  "when two devices replace the number %s concurrently, both new numbers are kept without mixing their digits",
  (...values) => {
    for (const line of ["Pay N now", "Total: $N.", "N boards", "N", "- N", table("a,b", "x,N")]) {
      const [base = "", mine = "", theirs = ""] = values.map((value) => line.replace("N", value));
      for (const merged of [offline(base, mine, theirs), withBase(base, mine, theirs)])
        expect(merged.match(/\d[\d,.-]*\d/g)?.toSorted()).toEqual(values.slice(1).toSorted());
    }
  },
);

it("one device's change of a number merges with the words that another device adds around it", () => {
  expect(offline("Pay 100 now", "Pay 200 now", "Pay about 100 euros now")).toBe(
    // Both edits insert the line's first space.
    "Pay about  200 euros now\n",
  );
  expect(offline("We pay 100 now", "We pay 200 now", "We pay about 100 euros now")).toBe(
    "We pay about 200 euros now\n",
  );
});

it.each([
  ["oak", "ash", "elm"],
  ["in progress", "done", "blocked"],
])(
  "when two devices replace “%s” concurrently, both replacements are kept as separate words",
  (...values) => {
    const lines = ["Buy N now", "Buy N.", 'Buy "N"', "N boards", "N, please", "N", "N!", "# N"];
    for (const line of [...lines, "- [ ] N", "**N**", "---\nby: N\n---", table("a,b", "x,N")]) {
      const [base = "", mine = "", theirs = ""] = values.map((value) => line.replace("N", value));
      expect(offline(base, mine, base)).toBe(print(parse(mine)));
      for (const merge of [offline, withBase])
        expect(
          merge(base, mine, theirs).match(/\w+(?:[@.]\w+)*/g),
          `${merge.name} ${line}`,
        ).toEqual(expect.arrayContaining(values.slice(1)));
    }
  },
);

it("when two offline devices change the same email address, both new addresses are kept whole", () => {
  expect(offline("To ana@a.example", "To ben@a.example", "To ana@b.example")).toBe(
    "To ben@a.example ana@b.example\n",
  );
});

it("words never run together when two offline devices each replace, add or delete a word", () => {
  const words = ["one", "two", "three"];
  const edits = (word: string) =>
    [0, 1, 2, 3].flatMap((at) => [
      words.toSpliced(at, 1, word),
      words.toSpliced(at, 0, word),
      words.toSpliced(at, 1),
    ]);
  for (const mine of edits("mine")) {
    for (const theirs of edits("theirs")) {
      const merged = offline(words.join(" "), mine.join(" "), theirs.join(" "));
      expect(plainText(parse(merged)).trim().split(/ +/).sort()).toEqual(
        [
          ...mine.filter((word) => word === "mine" || theirs.includes(word)),
          ...theirs.filter((word) => word === "theirs"),
        ].sort(),
      );
    }
  }
});

it.each(["N", table("a,b", "x,N")])(
  "offline edits of “100” to “200” and to “100 euros” merge to “200 euros” (at N in %j)",
  (line) => {
    const text = (value: string) => line.replace("N", value);
    expect(offline(text("100"), text("200"), text("100 euros"))).toMatch(/200 +euros/);
  },
);

const moves = [
  ["a paragraph", "buy oak\n\nb\n\nc\n", "b\n\nc\n\nbuy oak\n"],
  ["a converted paragraph", "buy oak\n\nb\n", "b\n\n- buy oak\n"],
  ["an indented item", "- a\n- buy oak\n- c\n", "- a\n  - buy oak\n- c\n"],
  ["a duplicate", "buy oak\n\nb\n\nc\n\nd\n\nbuy oak\n", "b\n\nc\n\nbuy oak\n\nd\n\nbuy oak\n"],
  ["a row", table("a,b", "buy oak,x", "c,d", "e,f"), table("a,b", "c,d", "e,f", "buy oak,x")],
  ["a table", `${table("a,b", "buy oak,x")}\nc\n\nd\n`, `c\n\nd\n\n${table("a,b", "buy oak,x")}`],
];
const typed = (text: string) => text.replace("oak", "oak today");

it.each(moves)(
  "an edit to %s appears at the new position when another device has moved it",
  (_, base, moved) => {
    expect(withBase(base, moved, typed(base))).toBe(typed(moved));
    expect(withBase(base, typed(base), moved)).toBe(typed(moved));
  },
);

it.each([
  ...moves,
  ["a rewritten paragraph", "buy oak\n\nb\n\nc\n", "b\n\nc\n\nsell all the oak\n"],
  ["a column", table("a,b,c", "buy oak,x,y"), table("b,c,a", "x,y,buy oak")],
])(
  "text typed in %s appears exactly once when another device moves it concurrently",
  (_, base, moved) => {
    for (const merge of [offline, withBase])
      expect(merge(base, moved, typed(base)).match(/today/g)).toHaveLength(1);
  },
);

it("a program's Markdown edit keeps the trailing space and empty paragraph that someone has just typed in the note", () => {
  const content = [
    new Element("paragraph", {}, [new Text([{ text: "buy oak ", marks: {} }])]),
    new Element("paragraph", {}, []),
  ];
  expect(plainText(edited(content, "sell oak", "buy oak"))).toBe("sell oak \n");
});

it("moving a table by editing the note's Markdown keeps its column widths", () => {
  const base = `${table("a", "b")}\nc\n\nd\n`;
  const content = mapElements(parse(base), ({ name, attributes }) =>
    name === "tableCell" ? { ...attributes, colwidth: [90] } : attributes,
  );
  expect(edited(content, `c\n\nd\n\n${table("a", "b")}`, base)[2]).toEqual(content[0]);
});

it.each([
  "- [ ] Pay rent [due:: 2027-03-05] [priority:: high]",
  "DEADLINE: <2027-03-05 Fri> by <% tp.file.title %> [@smith2020, p. 4]",
  'See {{< figure src="a.png" >}}',
  "\\[a b\\](c) \\[^1\\] \\<b> \\<1@a.example> \\[\\[x y\\]\\]",
  "\\[The  Site\\] [other site]\n\n[the site]: https://a.example",
  "- Start\n- [ ] Water\n- End",
])("reading and writing the Markdown %j neither adds nor removes backslash escapes", (line) => {
  expect(print(parse(line))).toBe(`${line}\n`);
});

it("list items that two devices add concurrently end up in one list", () => {
  expect(withBase("- Start", "- Start\n- [ ] bed 11", "- Start\n- [ ] bed 1")).toBe(
    "- Start\n- [ ] bed 11\n- [ ] bed 1\n",
  );
  expect(withBase("Top", "Top\n\n- Kale\n- Beet", "Top\n\n- Beet\n- Radish")).toBe(
    "Top\n\n- Kale\n- Beet\n- Radish\n",
  );
});

it("editing one line of a note's Markdown leaves intact other blocks that Markdown cannot represent exactly", () => {
  const source = (text: string) =>
    new Element("codeBlock", { language: "skein:source" }, [new Text([{ text, marks: {} }])]);
  const content = [
    source("one\n\ntwo"),
    new Element("file", { file: "a1", name: "a.svg", anchor: "icon" }, []),
    ...parse("between"),
    source("%% open"),
    ...parse("gate 4711\n\nx %% y\n\nMonday"),
  ];
  const text = print(content);
  expect(edited(content, text.replace("Monday", "Friday"), text).map(({ key }) => key)).toEqual(
    [...content.slice(0, -1), ...parse("Friday")].map(({ key }) => key),
  );
});
