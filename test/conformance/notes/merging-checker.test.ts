/** The checker of merging-words.test.ts accepts right merges, and each of its rules finds a wrong one. */
import { expect, it } from "vitest";
import { type Edit, faultsIn } from "../../support/merging/checker.ts";
import { readings } from "../../support/merging/vocabulary.ts";
import { particles, wordsIn } from "../../support/merging/words.ts";

const base = "meet at 10:00 today";
const apart = (...texts: readonly string[]): readonly Edit[] =>
  texts.map((after) => ({ writer: after, gesture: "", before: base, after, seen: new Set() }));

const crossing = apart("meet at 11:00 today", "meet at 10:30 today");
const separate = apart("meet at 11:00 today", "meet at 10:00 Monday");
const alike = apart("meet at 11:00 today", "meet at 11:00 today");
const other = ["11:00", "10:30"];

it.each<[string | undefined, readonly Edit[], string, ...string[][]]>([
  [undefined, crossing, "meet at 11:00 today", other],
  [undefined, separate, "meet at 11:00 Monday"],
  [undefined, alike, "meet at 11:00 today"],
  ["a word that nobody wrote", crossing, "meet at 11:30 today"],
  ["an added word is lost", crossing, "meet at 11:00 today"],
  ["an untouched word is lost", crossing, "meet 11:00 today", other],
  ["a word is repeated", alike, "meet at 11:00 11:00 today"],
  ["a removed word is back", separate, "meet at 11:00 today Monday"],
  ["two versions of one word", crossing, "meet at 11:00 10:30 today"],
  ["untouched words changed places", crossing, "at meet 11:00 today", other],
  ["a suggestion although", separate, "meet at 11:00 today", ["today", "Monday"]],
  ["a suggestion changes nothing", crossing, "meet at 11:00 today", other, ["11:00", "11:00"]],
  ["a suggestion is repeated", crossing, "meet at 11:00 today", other, other],
])("gives the right verdict on a merge (case %#: %s)", (rule, edits, text, ...pairs) => {
  const suggestions = pairs.map(([replaced, text]) => ({ replaced, text, by: "Ben" }));
  const rules = faultsIn(base, edits, { text, suggestions }).map((fault) => fault.rule);
  const found = rules.filter((each) => each.startsWith(rule ?? ""));
  expect(found).toHaveLength(rule === undefined ? 0 : 1);
});

it("splits Japanese where Intl.Segmenter does", () => {
  const segmenter = new Intl.Segmenter("ja", { granularity: "word" });
  const words = [...readings.keys()];
  for (const [at, first] of words.entries()) {
    for (const particle of ["", ...particles]) {
      const second = words[(at * 7 + particle.length + 1) % words.length];
      const text = first + particle + second;
      const segments = Array.from(segmenter.segment(text), ({ segment }) => segment);
      expect(segments.filter((segment) => segment !== particle)).toEqual([first, second]);
      expect(wordsIn(text)).toEqual([first, second]);
    }
  }
});
