import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type Attributes, type Content, Element, type Piece, plainText, Text } from "./content.ts";
import { merge } from "./merge.ts";
import { anyEdits, Author, sorted, wordsIn } from "./author.contract.ts";

const p = (...children: (string | Piece)[]): Element => block("paragraph", ...children);
const block = (name: string, ...children: (string | Piece)[]): Element =>
  new Element(
    name,
    {},
    children.map((child) =>
      typeof child === "string" ? new Text([{ text: child, marks: {} }]) : child,
    ),
  );
const marked = (...runs: (readonly [string, Attributes])[]): Text =>
  new Text(runs.map(([text, marks]) => ({ text, marks })));

/** One line for each block that holds text. */
const lines = (content: Content): string[] => plainText(content).split("\n");

describe("a three-way merge of one line", () => {
  const line = (base: string, mine: string, theirs: string): string =>
    lines(merge([p(base)], [p(mine)], [p(theirs)])).join("|");

  it("keeps both sides' changes to different words", () => {
    expect(line("the quick fox", "the slow fox", "the quick fox ran")).toBe("the slow fox ran");
    expect(line("one two three", "two three", "one two")).toBe("two");
  });

  it("keeps both whole words when both sides change one word, and nobody hears of conflicts", () => {
    expect(line("he", "hel", "hey")).toBe("hel hey");
    expect(line("a cat", "a cart", "a scat")).toBe("a cart scat");
    expect(line("brown", "green", "red")).toBe("green red");
  });

  it("applies an identical change only once", () => {
    expect(line("a b", "a new b", "a new b")).toBe("a new b");
    expect(line("a", "a new", "a new thing")).toBe("a new thing");
  });

  it("keeps one side's insertion inside text that the other deleted", () => {
    expect(line("please buy some milk", "please buy some oat milk", "please")).toBe("please oat ");
  });

  it("never splits a character", () => {
    expect(line("👍🏽", "👍🏿", "👍🏽!")).toBe("👍🏿!");
    expect(line("🥊", "🥊🥋", "🥊🥌")).toBe("🥊🥋🥌");
  });

  it("combines either side's formatting changes with either side's text", () => {
    const bold = { bold: {} };
    const base = [p(marked(["plain ", {}], ["strong", bold]))];
    const mine = [p(marked(["plain ", bold], ["strong", bold]))];
    const theirs = [p(marked(["plain ", {}], ["str", {}], ["ong", bold], [" more", {}]))];
    expect(merge(base, mine, theirs)).toEqual([
      p(marked(["plain ", bold], ["str", {}], ["ong", bold], [" more", {}])),
    ]);
  });

  it("keeps inline nodes between words", () => {
    const mention = new Element("mention", { id: "ben" }, []);
    const merged = merge([p("hello you")], [p("hello you there")], [p("hello ", mention, " you")]);
    expect(merged).toEqual([p("hello ", mention, " you there")]);
  });
});

describe("a three-way merge of blocks", () => {
  it("keeps both sides' new blocks in position", () => {
    const [a, b, c, x, y] = ["a", "b", "c", "x", "y"].map((text) => p(text)) as [
      Element,
      Element,
      Element,
      Element,
      Element,
    ];
    expect(merge([a, b, c], [a, x, b, c], [a, b, y, c])).toEqual([a, x, b, y, c]);
    expect(merge([a, b, c], [a, x, b, c], [a, c])).toEqual([a, x, c]);
    expect(merge([a], [a, x], [a, y])).toEqual([a, x, y]);
    expect(merge([a], [a, x], [a, x, y])).toEqual([a, x, y]);
  });

  it("keeps a block that one side deleted and the other edited", () => {
    const [a, b] = [p("one thing"), p("another thing")];
    const changed = p("another small thing");
    expect(merge([a, b], [a, changed], [a])).toEqual([a, changed]);
    expect(merge([a, b], [a], [a, changed])).toEqual([a, changed]);
  });

  it("matches blocks to their originals despite insertions around them", () => {
    const base = [p("buy oat milk"), p("call the harbour")];
    const mine = [p("Monday"), p("buy oat milk today"), p("call the harbour")];
    const theirs = [p("buy two oat milk"), p("Tuesday"), p("call the old harbour")];
    expect(lines(merge(base, mine, theirs))).toEqual([
      "Monday",
      "buy two oat milk today",
      "Tuesday",
      "call the old harbour",
    ]);
  });

  it("places one side's edits correctly in blocks that the other split or joined", () => {
    const broken = merge([p("a b c d")], [p("a b"), p("c d")], [p("a b new c"), p("d")]);
    expect(lines(broken)).toEqual(["a b", "new c", "d"]);
    const joined = merge([p("a b"), p("c d")], [p("a b c d")], [p("a b"), p("c new d")]);
    expect(lines(joined)).toEqual(["a b c new d"]);
  });

  it("combines one side's change of block type with the other's text", () => {
    const merged = merge([p("a plan")], [p("a good plan")], [block("heading", "a plan")]);
    expect(merged).toEqual([block("heading", "a good plan")]);
  });

  it("keeps both sides' attribute changes", () => {
    const of = (attributes: Attributes) => [new Element("heading", attributes, [])];
    expect(merge(of({ level: 1 }), of({ level: 2 }), of({ level: 1, align: "end" }))).toEqual(
      of({ align: "end", level: 2 }),
    );
  });

  it("merges blocks inside lists", () => {
    const list = (...items: string[]) => [
      block("list", ...items.map((text) => block("item", p(text)))),
    ];
    expect(merge(list("a b", "c"), list("a b b2", "c"), list("a b", "c", "d"))).toEqual(
      list("a b b2", "c", "d"),
    );
  });
});

describe("a three-way merge of random edits", () => {
  const histories = fc.tuple(...[10, 6, 6].map((maxLength) => anyEdits(maxLength)));

  it("returns one side unchanged if the other made no edits", async () => {
    await fc.assert(
      fc.property(histories, ([before = [], change = []]) => {
        const base = new Author("b").edited([], before);
        const mine = new Author("a").edited(base, change);
        expect(merge(base, mine, base)).toEqual(mine);
        expect(merge(base, base, mine)).toEqual(mine);
        expect(merge(base, mine, mine)).toEqual(mine);
      }),
    );
  });

  const inList = (content: Content): Content => [
    new Element(
      "bulletList",
      {},
      content.map((line) => new Element("listItem", {}, [line])),
    ),
  ];

  it.each([
    ["keeps each side's text exactly once", (content: Content) => content],
    ["keeps each side's text exactly once, including in lists", inList],
  ])("%s", async (_, as) => {
    await fc.assert(
      fc.property(histories, ([before = [], ours = [], others = []]) => {
        const base = new Author("b").edited([], before);
        const [me, them] = [new Author("a"), new Author("f")];
        const [mine, theirs] = [me.edited(base, ours), them.edited(base, others)];
        const words = wordsIn(merge(as(base), as(mine), as(theirs)));
        for (const author of [me, them]) {
          const left = [...author.written].filter((word) => !author.taken.has(word));
          expect(sorted(words.filter((word) => author.written.has(word)))).toEqual(sorted(left));
        }
        const kept = wordsIn(base).filter((word) => !me.taken.has(word) && !them.taken.has(word));
        expect(sorted(words.filter((word) => kept.includes(word)))).toEqual(sorted(kept));
      }),
      { numRuns: 1_000 },
    );
  });
});
