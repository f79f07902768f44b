import { describe, expect, it } from "vitest";
import { parseCarried, wordsOf } from "@skein/shared/space/linking-secret.ts";
import { readWordsFile, wordsFileText } from "./words-file.ts";

const seeds = Array.from({ length: 128 }, (_, byte) => new Uint8Array(16).fill(byte));
const words = wordsOf(Uint8Array.from({ length: 16 }, (_, at) => at * 13 + 5));
const list = words.split(" ");
const saved = wordsFileText(words, "Ana", "https://skein.example");
const read = (content: string | Uint8Array<ArrayBuffer>) => readWordsFile(new Blob([content]));

describe("saved recovery words", () => {
  it("are found in the saved text for any name, also without its line breaks", () => {
    for (const seed of seeds) {
      const text = wordsFileText(wordsOf(seed), "Rose Young", "https://home.example");
      expect(parseCarried(text)).toEqual({ kind: "recovery", seed });
      expect(parseCarried(text.replaceAll("\n", " "))).toEqual({ kind: "recovery", seed });
    }
  });

  it("are told from a heading that is made of words from the list", () => {
    for (const seed of seeds) {
      for (const heading of ["Secret phrase: ", "Secret phrase\r\n"])
        expect(parseCarried(heading + wordsOf(seed))).toEqual({ kind: "recovery", seed });
    }
  });

  it.each([
    ["Windows line ends and a byte order mark", `\uFEFF${saved.replaceAll("\n", "\r\n")}`],
    [
      "UTF-16",
      Uint8Array.from([0xff, 0xfe, ...new TextEncoder().encode(words.replaceAll(/./g, "$&\0"))]),
    ],
    ["a numbered list", `Skein\n\n${list.map((word, at) => `${at + 1}. ${word}`).join("\n")}`],
    ["rich text", String.raw`{\rtf1\ansi{\fonttbl\f0 Helvetica;}\f0\fs24 \cf0 ${words}\par}`],
    [
      "a password manager's export",
      `name,url,username,password\nSkein,https://a.test,Ana,${words}`,
    ],
    ["two copies", `${saved}\n${saved}`],
  ])("are read from a file with %s", async (_, content) => {
    expect(await read(content)).toEqual({ words });
  });

  it.each([
    ["a misspelt word", saved.replace(` ${list[4]} `, " plumm "), /plumm.*not a valid word/],
    ["a missing word", saved.replace(` ${list[4]} `, " "), /twelve words/],
    ["a repeated word", `${words} ${list[11]}`, /twelve words/],
    ["the words of two people", `${saved}\n${wordsOf(seeds[7]!)}`, /twelve words/],
    ["nothing", "", /cannot read words/],
    ["a picture", Uint8Array.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 1, 2]), /cannot read words/],
  ])("are refused in a file with %s", async (_, content, problem) => {
    const result = await read(content);
    expect("problem" in result && result.problem).toMatch(problem);
  });
});
