import { describe, expect, it } from "vitest";
import { excerptAround, indexedTermsOf, marked, titlePattern, termsOf } from "./words.ts";

describe("the words of a text", () => {
  it("are without case, accents and punctuation", () => {
    expect(termsOf("Café, CRÈME! 2nd")).toEqual(["cafe", "creme", "2nd"]);
  });

  it("are the same whether or not the text has other letters than those of ASCII", () => {
    const text = `It's #A_1, x-y ${"Long".repeat(20)}`;
    expect([...termsOf(text), "e"]).toEqual(termsOf(`${text} é`));
  });

  it("and so are those by which it is found", () => {
    const text = `It's a-B--c 1,000.5, 2. x.y z- ${"Long-".repeat(20)}`;
    expect(["e", ...indexedTermsOf(text)]).toEqual(indexedTermsOf(`é ${text}`));
  });

  it("are letters where no spaces stand between words", () => {
    expect(termsOf("明日はtea")).toEqual(["明", "日", "は", "tea"]);
  });

  it("begin behind a Japanese word that ends on a long vowel", () => {
    expect(termsOf("エラー404")).toEqual(["エ", "ラ", "ー", "404"]);
  });

  it("are also without strokes and dots that are part of a letter", () => {
    const terms = ["isik", "isik", "lodz", "soren", "duc", "strasse", "κοσ"];
    expect(termsOf("Işık ışık Łódź Søren Đức Straße ΚΟΣ")).toEqual(terms);
  });

  it("keep the marks that make another word of them", () => {
    expect(new Set(termsOf("काम कम दिल दाल")).size).toBe(4);
    expect(termsOf("パ")).not.toEqual(termsOf("バ"));
    for (const written of ["ﾊﾟｽ", "パス".normalize("NFD")]) {
      expect(termsOf(written)).toEqual(termsOf("パス"));
    }
    expect(termsOf("كَتَبَ שָׁלוֹם ज़रा")).toEqual(termsOf("كتب שלום जरा"));
  });

  it("are found in whatever somebody sends", () => {
    expect(termsOf(`\uD800 ${"\u0301".repeat(3)} a`)).toEqual(["a"]);
  });
});

it("words that begin with what was typed are marked, as they were written", () => {
  expect(marked("Two Cafés, one café au lait", "cafe")).toEqual([
    { text: "Two ", isMatch: false },
    { text: "Cafés", isMatch: true },
    { text: ", one ", isMatch: false },
    { text: "café", isMatch: true },
    { text: " au lait", isMatch: false },
  ]);
});

it("a word in parts is marked whole for who has typed it as one", () => {
  expect(marked("the Wi-Fi, fine", "wifi").filter(({ isMatch }) => isMatch)).toEqual([
    { text: "Wi-Fi", isMatch: true },
  ]);
  expect(marked("Wi-Fi", "wi").map(({ text }) => text)).toEqual(["Wi", "-Fi"]);
});

it("a title is named by its words in one line, and by no part of a word", () => {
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

it("an excerpt has the match near its beginning, in one line", () => {
  const text = `${"far away ".repeat(50)}\nthe plums\nare ripe ${"and so on ".repeat(50)}`;
  expect(excerptAround(text, "plum")).toMatch(/^… .{0,40}the plums are ripe and .* …$/);
  expect(excerptAround(`The ${text}`, "the plums")).toContain("plums");
  expect(excerptAround(`${text} Wi-Fi`, "wifi")).toContain("Wi-Fi");
  expect(excerptAround("Plums", "plum")).toBe("Plums");
});

it("a word in one is shown and marked for who typed it in parts", () => {
  const text = `Everybody: ${"we walk and talk. ".repeat(20)}Send an email each evening`;
  expect(excerptAround(text, "e-mail")).toContain("email");
  const matches = marked(text, "e-mail").filter(({ isMatch }) => isMatch);
  expect(matches).toMatchObject([{ text: "email" }]);
});
