import { getSchema } from "@tiptap/core";
import { expect, it } from "vitest";
import { markdownOf } from "../../../model/export/note-markdown.ts";
import { readMarkdown } from "../../../model/export/read-markdown.ts";
import { noteKit } from "../../../model/note/note-kit.ts";
import { Cell } from "../../../platform/observable.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { rememberCopiedMarkdown } from "../../common/copied-markdown.ts";
import { readPastedText } from "./pasted-text.ts";

const schema = getSchema(noteKit);
const plots = { id: "0123456789abcdef", kind: "page", title: "Plots", order: "a", trashed: false };
const linkable = { notes: new Cell([plots]), tree: new Cell(new NoteTree([plots] as never)) };

function pasted(text: string) {
  const json = readPastedText(text, linkable as never);
  const doc = json && schema.nodeFromJSON(json);
  doc?.check();
  return doc;
}

it.each([
  ["See [[Plots]]", 'doc(paragraph("See ", noteLink))'],
  ["> [!warning] Water is off", 'doc(callout(paragraph("Water is off")))'],
  [
    "> [!faq]- **Why** now?\n> See [[plots#North|the beds]]",
    'doc(callout(paragraph(bold("Why"), " now?"), paragraph("See ", noteLink)))',
  ],
  ["> [!info]\n> Text", 'doc(callout(paragraph("Text")))'],
  ["> [!info]", "doc(callout(paragraph))"],
  [
    "- ![[Garden/Plots.md]]\n- `[[Plots]]`",
    'doc(bulletList(listItem(paragraph(noteLink)), listItem(paragraph(code("[[Plots]]")))))',
  ],
])("pasting %j gives the same content as importing it", (text, shape) => {
  const imported = readMarkdown(text, {
    find: () => ({ kind: "note", note: plots.id, title: plots.title }),
  });
  expect(pasted(text)?.toString()).toBe(shape);
  expect(pasted(text)?.toJSON()).toEqual(imported.toJSON());
});

it("pasting a [[note link]] leaves the surrounding text unchanged, and creates no link in a code block", () => {
  expect(pasted("  C:\\*.txt a*b*c\n\n[[Plots]] [[Nowhere]]")?.toString()).toBe(
    String.raw`doc(paragraph("  C:\\*.txt a*b*c"), paragraph, paragraph(noteLink, " [[Nowhere]]"))`,
  );
  expect(pasted("```\n[[Plots]]\n```")?.toString()).toBe('doc(codeBlock("[[Plots]]"))');
});

it.each(["x = [[1, 2]]", "if [[ -f Plots ]]; then", "[[Nowhere]]", "[[#Heading]]"])(
  "pasted %j is not turned into a note link",
  (text) => expect(pasted(text)).toBeUndefined(),
);

it.each([
  ["\\![a](https://example.org)", ["\\!", "a"]],
  ["\\[a](note:0123456789abcdef)", ["\\[a](note:0123456789abcdef)"]],
  ["[a\\]b](https://example.org)", ["a\\]b"]],
  ["\\~~a~~", ["\\~~a~~"]],
  ["\\$5 or \\$", ["\\$5 or \\$"]],
  ["\\<b>a\\</b>", ["\\<b>a\\</b>"]],
  ["\\`a\\`", ["\\`a\\`"]],
  ["`C:\\` drive", ["C:\\", " drive"]],
])("pasting %j keeps the character after each backslash", (line, texts) => {
  const paragraph = pasted(`## Title\n\n${line}`)?.lastChild;
  expect(paragraph?.children.map(({ text }) => text)).toEqual(texts);
});

it("pasting keeps an escaped ! before a note link, and an escaped note link stays text", () => {
  expect(pasted("Wow\\![[Plots]] \\[[Plots]]")?.toString()).toBe(
    String.raw`doc(paragraph("Wow\\!", noteLink, " \\[[Plots]]"))`,
  );
});

it("a note that was copied as Markdown is pasted without its escapes", () => {
  const text = String.raw`see [1], C:\temp, 2*3, a_b_ <b> and \![a] [[Plots]]`;
  const markdown = `# Plan\n\n${markdownOf([{ type: "paragraph", content: [{ type: "text", text }] }])}\n`;
  expect(pasted(markdown)?.lastChild?.textContent).not.toBe(text);
  rememberCopiedMarkdown(markdown);
  const doc = pasted(markdown.replaceAll("\n", "\r\n"));
  expect(doc?.children.map(({ textContent }) => textContent)).toEqual(["Plan", text]);
});
