/** Editors and web pages change encodings, line endings and spaces. */
import { expect, it } from "vitest";
import { readNotes } from "./read-notes.contract.ts";

const id = "0123456789abcdef0123456789abcdef";

it.each([
  [
    "a.md",
    "---\ntags: [beds, soil]\n---\n## Winter jobs\n\n- [ ] oil it\n  - twice\n\n> 1. dig\n",
    "- [ ] oil it",
  ],
  ["pages/a___b.md", "tags:: beds, soil\n\n- TODO weed it\n  - sandy\n", "- [ ] weed it"],
  [`Seeds ${id}/Kale ${id}.md`, "# Red kale\n\nTags: roots, quick\n\nGrows\n", "Grows"],
  ["a.json", '{\n "isTrashed": false,\n "title": "To buy",\n "textContent": "Twine"\n}', "Twine"],
  [
    "a.html",
    '<p>See <a href="https://example.org" class="x">this</a></p>\n',
    "[this](https://example.org)",
  ],
  [
    "a.enex",
    '<en-export version="1">\n <note><content><![CDATA[<div><en-todo checked="true"/>Dig it</div>]]></content></note>\n</en-export>',
    "- [x] Dig it",
  ],
])(
  "imports %s identically with any encoding, line endings and spaces",
  async (path, text, expected) => {
    const read = async (saved: string | Uint8Array<ArrayBuffer>) => {
      const { notes, remarks } = await readNotes({ [path]: saved, [`Seeds ${id}.csv`]: "" });
      const first = notes.find(({ title }) => title !== "Seeds");
      // Spaces within prose stay as they are.
      return [first?.text.replaceAll("\u00A0", " "), remarks];
    };
    const clean = await read(text);
    expect(clean[0]).toContain(expected);
    for (const saved of [
      `\uFEFF${text.replaceAll("\n", "\r\n")}`,
      new Uint8Array(Uint16Array.from(`\uFEFF${text}`, (each) => each.charCodeAt(0)).buffer),
      text.replaceAll(" ", "\u00A0"),
    ])
      expect(await read(saved)).toEqual(clean);
  },
);

it("keeps non-breaking spaces in prose and code", async () => {
  const text = "- 5\u00A0kg\n\n```\n-\u00A0a\n```";
  expect((await readNotes({ "a.md": text })).first?.body).toBe(text);
});
