import { describe, expect, it } from "vitest";
import { excerptAround, indexedTermsOf, marked, titlePattern, termsOf } from "./words.ts";

describe("search tokens", () => {
  it("ignore case, accents and punctuation", () => {
    expect(termsOf("Café, CRÈME! 2nd")).toEqual(["cafe", "creme", "2nd"]);
  });

  it("are the same for ASCII text whether or not a non-ASCII word follows it", () => {
    const text = `It's #A_1, x-y ${"Long".repeat(20)}`;
    expect([...termsOf(text), "e"]).toEqual(termsOf(`${text} é`));
  });

  it("are the same for hyphenated words and numbers whether or not a non-ASCII word precedes them", () => {
    const text = `It's a-B--c 1,000.5, 2. x.y z- ${"Long-".repeat(20)}`;
    expect(["e", ...indexedTermsOf(text)]).toEqual(indexedTermsOf(`é ${text}`));
  });

  it("are single characters in scripts without spaces between words", () => {
    expect(termsOf("明日はtea")).toEqual(["明", "日", "は", "tea"]);
  });

  it("separate a number from a preceding Japanese word that ends in a long vowel mark", () => {
    expect(termsOf("エラー404")).toEqual(["エ", "ラ", "ー", "404"]);
  });

  it("ignore strokes and dots that are part of a letter", () => {
    const terms = ["isik", "isik", "lodz", "soren", "duc", "strasse", "κοσ"];
    expect(termsOf("Işık ışık Łódź Søren Đức Straße ΚΟΣ")).toEqual(terms);
  });

  it("keep combining marks that change a word's meaning", () => {
    expect(new Set(termsOf("काम कम दिल दाल")).size).toBe(4);
    expect(termsOf("パ")).not.toEqual(termsOf("バ"));
    for (const written of ["ﾊﾟｽ", "パス".normalize("NFD")]) {
      expect(termsOf(written)).toEqual(termsOf("パス"));
    }
    expect(termsOf("كَتَبَ שָׁלוֹם ज़रा")).toEqual(termsOf("كتب שלום जरा"));
  });

  it("can be extracted from arbitrary input", () => {
    expect(termsOf(`\uD800 ${"\u0301".repeat(3)} a`)).toEqual(["a"]);
  });
});

it("highlights words that start with the query, as they were written", () => {
  expect(marked("Two Cafés, one café au lait", "cafe")).toEqual([
    { text: "Two ", isMatch: false },
    { text: "Cafés", isMatch: true },
    { text: ", one ", isMatch: false },
    { text: "café", isMatch: true },
    { text: " au lait", isMatch: false },
  ]);
});

it("highlights a whole hyphenated word when the query is one word", () => {
  expect(marked("the Wi-Fi, fine", "wifi").filter(({ isMatch }) => isMatch)).toEqual([
    { text: "Wi-Fi", isMatch: true },
  ]);
  expect(marked("Wi-Fi", "wi").map(({ text }) => text)).toEqual(["Wi", "-Fi"]);
});

it("a title matches only whole words within one line", () => {
  const found = (text: string, title: string) =>
    Array.from(text.matchAll(titlePattern(title) ?? /nothing/gu), ({ 0: match }) => match);
  const text = "Bee keeping, bee  KEEPING; bee\nkeeping, bee keepings, bumblebee keeping.";
  expect(found(text, " Bee keeping ")).toEqual(["Bee keeping", "bee  KEEPING"]);
  expect(found("C++ and C, (draft) [2]", "C++")).toEqual(["C++"]);
  expect(found("The (draft) [2] & more", "(draft) [2] &")).toEqual(["(draft) [2] &"]);
  expect(found("明日は雨", "明日")).toEqual(["明日"]);
  expect([titlePattern(""), titlePattern("?!"), titlePattern("a")]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it("an excerpt is one line with the match near its start", () => {
  const text = `${"far away ".repeat(50)}\nthe plums\nare ripe ${"and so on ".repeat(50)}`;
  expect(excerptAround(text, "plum")).toMatch(/^… .{0,40}the plums are ripe and .* …$/);
  expect(excerptAround(`The ${text}`, "the plums")).toContain("plums");
  expect(excerptAround(`${text} Wi-Fi`, "wifi")).toContain("Wi-Fi");
  expect(excerptAround("Plums", "plum")).toBe("Plums");
});

it("shows and highlights a single word when the query is hyphenated", () => {
  const text = `Everybody: ${"we walk and talk. ".repeat(20)}Send an email each evening`;
  expect(excerptAround(text, "e-mail")).toContain("email");
  const matches = marked(text, "e-mail").filter(({ isMatch }) => isMatch);
  expect(matches).toMatchObject([{ text: "email" }]);
});
