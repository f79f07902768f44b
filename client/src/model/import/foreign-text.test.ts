/** Texts from elsewhere as notes. Those that would hold up who imports them run into the tests' time limit. */
import { describe, expect, it } from "vitest";
import type { Surroundings } from "../export/surroundings.ts";
import { headOf, readForeign } from "./foreign-text.ts";

const nowhere: Surroundings = { find: () => undefined };
const read = (text: string) =>
  readForeign("Plums.md", text, headOf("Plums.md", text), nowhere)?.map(({ type }) => type);

describe("a box of Notion's", () => {
  it("is one of ours, with all its lines", () => {
    expect(read("<aside>\n💡 Dig\n\nDeep\n</aside>\n\nThen plant")).toEqual([
      "callout",
      "paragraph",
    ]);
  });

  it("that never ends is left as it is", () => {
    expect(read("<aside>\nDig")).toBeDefined();
    expect(read(`<aside>${"\n".repeat(20_000)}x`)).toBeDefined();
    expect(read("<aside>\n".repeat(20_000))).toBeDefined();
  });
});

it("what is folded away, or a table, thousands of times within itself is no note, and soon known to be none", () => {
  const within = (begin: string, end: string) =>
    `${`${begin}\n\n`.repeat(3_000)}x\n\n${`${end}\n\n`.repeat(3_000)}`;
  expect(read(within("<details>\n<summary>a</summary>", "</details>"))).toBeUndefined();
  expect(read(within("<table>\n<tr>\n<td>", "</td>\n</tr>\n</table>"))).toBeUndefined();
});

it("thousands of links in a line, and a long row of spaces, are read in a moment", () => {
  expect(read("[a](https://example.org) ".repeat(20_000))).toEqual(["paragraph"]);
  expect(read(`a${" ".repeat(200_000)}b`)).toEqual(["paragraph"]);
});
