import { expect, it } from "vitest";
import { type Content, Element, type Run, Text } from "../content/content.ts";
import { descriptionText } from "./description-text.ts";
import { eventContent, plainLine } from "./event-content.ts";

const paragraph = (...content: Content): Element => new Element("paragraph", {}, content);
const link = (text: string, href: string, marks = {}): Run => ({
  text,
  marks: { ...marks, link: { href } },
});
const room = "https://example.org/room";

it.each([
  [[link("this ", room), link("link", room, { bold: {} })], `this link (${room})`],
  [[link("a", room), link("b", `${room}2`)], `a (${room})b (${room}2)`],
  [[link(room, room)], room],
  [[link("ana@example.org", "mailto:ana@example.org")], "ana@example.org"],
  [[link("@Ana", `member:${"0".repeat(32)}:Ana`)], "@Ana"],
])("writes the links %j as %j", (runs, expected) => {
  expect(descriptionText([paragraph(new Text(runs))])).toBe(expected);
});

it("keeps note links and line breaks in their line, and omits the properties", () => {
  const line = paragraph(
    ...plainLine("See "),
    new Element("noteLink", { note: "0123456789abcdef", title: "Plan" }, []),
    new Element("hardBreak", {}, []),
    ...plainLine("first"),
  );
  const content = eventContent({ when: { start: "2027-03-02", days: 1 } }, "Hats\n\nBoots");
  expect(descriptionText([...content, new Element("blockquote", {}, [line])])).toBe(
    "Hats\n\nBoots\nSee Plan\nfirst",
  );
});
