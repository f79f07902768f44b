import { expect, it } from "vitest";
import { type Content, Element, plainText, Text } from "../content/content.ts";
import { titlePattern } from "../text/words.ts";
import { linkFirstMention } from "./link-first-mention.ts";

const text = (...runs: readonly (string | readonly [text: string, mark: string])[]) =>
  new Text(
    runs.map((run) =>
      typeof run === "string"
        ? { text: run, marks: {} }
        : { text: run[0], marks: { [run[1]]: true } },
    ),
  );
const block = (name: string, ...children: Content) => new Element(name, {}, children);
const link = new Element("noteLink", { note: "00000000000000aa", title: "Bee keeping" }, []);
const linked = (content: Content) => {
  const said = titlePattern("Bee keeping");
  if (said === undefined) throw new Error("no title");
  return linkFirstMention(content, said, link);
};

it("links the first occurrence of a note's title where a link is allowed", () => {
  const before = [
    block("codeBlock", text("bee keeping")),
    block("paragraph", text(["bee keeping", "code"], " and ", ["bee keeping", "link"])),
    block("callout", block("paragraph", text("On ", ["bee", "bold"], " keeping, and bee keeping"))),
  ];
  const after = linked(before);
  expect(after.slice(0, 2)).toEqual(before.slice(0, 2));
  expect(after[2]).toEqual(
    block("callout", block("paragraph", text("On "), link, text(", and bee keeping"))),
  );
  expect(plainText(linked(after))).toContain(", and ");
  expect(linked(linked(after))).toEqual(linked(after));
});

it("leaves text unchanged if it does not contain the note's title", () => {
  const content = [block("paragraph", text("Bumblebee keeping"))];
  expect(linked(content)).toBe(content);
});
