/**
 * Converts text from other programs into notes. Input that would hang an import fails by exceeding
 * the test's time limit.
 */
import { describe, expect, it } from "vitest";
import type { Surroundings } from "../export/surroundings.ts";
import { headOf, readForeign } from "./foreign-text.ts";

const nowhere: Surroundings = { find: () => undefined };
const read = (text: string) =>
  readForeign("Plums.md", text, headOf("Plums.md", text), nowhere)?.map(({ type }) => type);

describe("a Notion callout", () => {
  it("is imported as a callout with all its lines", () => {
    expect(read("<aside>\n💡 Dig\n\nDeep\n</aside>\n\nThen plant")).toEqual([
      "callout",
      "paragraph",
    ]);
  });

  it("is left unchanged if it is never closed", () => {
    expect(read("<aside>\nDig")).toBeDefined();
    expect(read(`<aside>${"\n".repeat(20_000)}x`)).toBeDefined();
    expect(read("<aside>\n".repeat(20_000))).toBeDefined();
  });
});

it("quickly rejects collapsible blocks or tables nested thousands of levels deep", () => {
  const within = (begin: string, end: string) =>
    `${`${begin}\n\n`.repeat(3_000)}x\n\n${`${end}\n\n`.repeat(3_000)}`;
  expect(read(within("<details>\n<summary>a</summary>", "</details>"))).toBeUndefined();
  expect(read(within("<table>\n<tr>\n<td>", "</td>\n</tr>\n</table>"))).toBeUndefined();
});

it("quickly parses thousands of links in one line, and a long run of spaces", () => {
  expect(read("[a](https://example.org) ".repeat(20_000))).toEqual(["paragraph"]);
  expect(read(`a${" ".repeat(200_000)}b`)).toEqual(["paragraph"]);
});
