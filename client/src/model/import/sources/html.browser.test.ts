/** HTML and Evernote files need a DOM. */
import { expect, it } from "vitest";
import { readNotes } from "../read-notes.contract.ts";

const page = async (html: string) => {
  const { first, remarks } = await readNotes({
    "Page.html": html,
    "Shed.html": "",
    "bed.png": "x",
  });
  return { ...first, remarks };
};

it.each([
  [
    '<p>10<sup>6</sup> <span style="font-weight:700">spores</span></p>',
    "10<sup>6</sup> **spores**",
  ],
  ['<a href="Shed.html#Roof">the roof</a>', "[the roof](Shed.md#Roof)"],
  ['<a href="https://example.org"><code>api</code></a>', "[api](https://example.org)"],
  ['<ul><li><img src="bed.png" alt="Bed"></li></ul>', "- [Bed](bed.png)"],
  ['<pre><code class="language-js">a &lt; b\n  c</code></pre>', "```js\na < b\n  c\n```"],
  ['<math><mi>x</mi><annotation encoding="application/x-tex">x_1</annotation></math>', "$x_1$"],
  [
    "<details><summary>More</summary>Text</details>",
    "<details>\n<summary>More</summary>\n\nText\n\n</details>",
  ],
  [
    '<ul class="to-do-list"><li><div class="checkbox checkbox-on"></div> <span>dig</span></li></ul><ul class="to-do-list"><li><div class="checkbox checkbox-off"></div> sow</li></ul>',
    "- [x] dig\n- [ ] sow",
  ],
  ['<iframe src="https://example.org/film"></iframe>', "<https://example.org/film>"],
  [
    '<pre><code>valve.open()  // see <a href="https://garden.example.com/valve">the manual</a>\n</code></pre>',
    "```\nvalve.open()  // see the manual (https://garden.example.com/valve)\n\n```",
  ],
  ["<ol><li>a</li><li><ol><li>b</li></ol></li><li>c</li></ol>", "1. a\n   1. b\n2. c"],
])("imports the HTML %s as equivalent Markdown, without warnings", async (html, body) => {
  expect(await page(html)).toMatchObject({ body, remarks: [] });
});

it("takes the title and the encoding that a page declares", async () => {
  const html = '<meta charset="windows-1251"><title>\xD1\xE0\xE4</title><h1>\xD1\xE0\xE4</h1>ok';
  const { first, remarks } = await readNotes({
    "a.html": Uint8Array.from(html, (each) => each.charCodeAt(0)),
  });
  expect({ ...first, remarks }).toMatchObject({ title: "Сад", body: "ok", remarks: [] });
});

it("leaves script URLs as text, and imports a page with scripts as an attachment", async () => {
  const { nodes, remarks } = await page('<a href="javascript:x()">go</a><script>x()</script>');
  expect(nodes).toMatchObject([
    { content: [{ text: "go (javascript:x())" }] },
    { attrs: { file: "Page.html" } },
  ]);
  expect(JSON.stringify(nodes)).not.toContain("href");
  expect(remarks.join()).toContain("the original is attached");
});

const enex = `<?xml version="1.0" encoding="UTF-8"?>
<en-export><note><title>Beds &amp; paths</title><created>20200115T093000Z</created><tag>raised beds</tag>
<note-attributes><source-url>https://example.org/</source-url></note-attributes>
<content><![CDATA[<?xml version="1.0"?><!DOCTYPE en-note SYSTEM "enml2.dtd"><en-note>
<div><en-todo checked="true"/>dig</div>
<div><en-todo/>rake<br/></div>
<div>Café</div><div><a href="evernote:///view/1/s1/a/a/">Shed</a></div>
<div style="--en-codeblock:true"><div>a</div><div><br/></div><div>  b</div></div>
<en-media hash="900150983cd24fb0d6963f7d28e17f72" type="application/pdf" alt="Plan"/>
</en-note>]]></content>
<resource><data encoding="base64">YW
Jj</data><resource-attributes><file-name>plan.pdf</file-name></resource-attributes></resource></note>
<note><title>Shed</title><content><![CDATA[<en-note><ul style="--en-todo:true"><li style="--en-checked:true"><div>oil</div></li></ul><div>Then</div></en-note>]]></content>
<task><title>paint</title><taskStatus>open</taskStatus></task></note></en-export>`;

it("reads an Evernote notebook", async () => {
  const { notes } = await readNotes({ "Plot.enex": enex });
  expect(notes).toMatchObject([
    {
      title: "Beds & paths",
      tags: ["raised-beds"],
      body: "- [x] dig\n- [ ] rake\n\nCafé\n\n[Shed](Shed.md)\n\n```\na\n\n  b\n```\n\n[Plan](Plot/Beds%20&%20paths.html%20files/plan.pdf)",
    },
    { title: "Shed", body: "- [x] oil\n\nThen\n\n- [ ] paint" },
  ]);
  expect(notes[0]?.text).toContain(
    "created: 2020-01-15T09:30:00Z\nsource-url: https://example.org/\n",
  );
  const saved = Uint16Array.from(`\uFEFF${enex.replaceAll("\n", "\r\n")}`, (each) =>
    each.charCodeAt(0),
  );
  expect((await readNotes({ "Plot.enex": new Uint8Array(saved.buffer) })).notes).toEqual(notes);
});

it("reports a truncated notebook", async () => {
  const { notes, remarks } = await readNotes({ "Plot.enex": enex.slice(0, -100) });
  expect(notes).toHaveLength(2);
  expect(remarks.join()).toContain("is cut off");
});

it.each([
  ["<pre>depth = 2 cm</pre>", ["codeBlock"]],
  ["<h3>Cover</h3><p>with glass</p>", ["heading", "paragraph"]],
  ["\n<div><blockquote>Gently</blockquote></div>", ["blockquote"]],
  ["<table><tr><td>2</td></tr></table>", ["table"]],
])("keeps a list item that starts with %s", async (html, types) => {
  const { nodes } = await page(
    `<ol>\n<li>Fill the tray</li>\n<li>${html}</li>\n<li>Wait</li>\n</ol>`,
  );
  const content = ["paragraph", ...types].map((type) => ({ type }));
  expect(nodes).toMatchObject([{ type: "orderedList", content: [{}, { content }, {}] }]);
});

const enml = (html: string) => `<content><![CDATA[<en-note>${html}</en-note>]]></content>`;

it.each([
  [
    "highlights",
    enml(
      '<div>Cut <span style="--en-highlight:yellow;background-color: #ffef9e;">above a <i>bud</i></span>.</div><div>Never <span style="background-color: rgb(255, 250, 165);-evernote-highlight:true;">in frost</span>.</div>',
    ),
    "Cut <mark>above a *bud*</mark>.\n\nNever <mark>in frost</mark>.",
  ],
  [
    "coloured highlights",
    enml('<b><span style="--en-highlight:green">leaf</span></b>'),
    '<mark style="background:lightgreen">**leaf**</mark>',
  ],
  [
    "checkboxes",
    enml(
      '<div><font face="Georgia"><b><en-todo checked="false"/>Dig</b></font></div><p><en-todo checked="true"/>Rake<br/><en-todo/>Sow<br/><en-todo checked="true"/>Label</p>',
    ),
    "- [ ] **Dig**\n- [x] Rake\n- [ ] Sow\n- [x] Label",
  ],
  [
    "checkboxes among text",
    enml(
      "<div><b>Jobs<br/><en-todo/>Dig<br/>Then</b> <en-todo/>rest</div><ul><li><i><en-todo/>Sow</i></li></ul>",
    ),
    "**Jobs**\n\n- [ ] **Dig**\n\n**Then** \\[ \\] rest\n\n- [ ] *Sow*",
  ],
  [
    "sublists",
    enml(
      '<ul><li><div>Roots</div></li><li style="list-style:none"><ul><li><div>Carrot</div></li><li><div>Beet</div></li></ul></li><li><div>Herbs</div></li></ul>',
    ),
    "- Roots\n  - Carrot\n  - Beet\n- Herbs",
  ],
  [
    "task order",
    '<content><![CDATA[<en-note><div style="--en-task-group:true; --en-id:jam-1;"></div></en-note>]]></content><task><title>Bottle</title><taskStatus>open</taskStatus><sortWeight>MB</sortWeight><taskGroupNoteLevelID>jam-1</taskGroupNoteLevelID></task><task><title>Boil</title><taskStatus>open</taskStatus><sortWeight>M</sortWeight><taskGroupNoteLevelID>jam-1</taskGroupNoteLevelID></task><task><title>Pick</title><taskStatus>open</taskStatus><sortWeight>B</sortWeight><taskGroupNoteLevelID>jam-1</taskGroupNoteLevelID></task>',
    "- [ ] Pick\n- [ ] Boil\n- [ ] Bottle",
  ],
  [
    "task details",
    '<content><![CDATA[<en-note><div style="--en-task-group:true; --en-id:jam-1;"></div></en-note>]]></content><task><title>Lift onions</title><taskStatus>open</taskStatus><sortWeight>B</sortWeight><taskGroupNoteLevelID>jam-1</taskGroupNoteLevelID><taskFlag>true</taskFlag><dueDate>20240810T065959Z</dueDate><dueDateUIOption>date_only</dueDateUIOption><timeZone>America/Vancouver</timeZone></task><task><title>Dry garlic</title><taskStatus>open</taskStatus><sortWeight>C</sortWeight><taskGroupNoteLevelID>jam-1</taskGroupNoteLevelID><reminder><reminderDate>20240719T183000Z</reminderDate></reminder></task>',
    "- [ ] Lift onions (due 2024-08-09, flagged)\n- [ ] Dry garlic (reminder 2024-07-19 18:30 UTC)",
  ],
])("imports Evernote's %s as equivalent Markdown, without warnings", async (_, xml, body) => {
  const { first, remarks } = await readNotes({
    "a.enex": `<en-export><note>${xml}</note></en-export>`,
  });
  expect([first?.body, remarks]).toEqual([body, []]);
});

it("reads Google Keep's formatted text", async () => {
  const textContentHtml = '<p><span style="font-weight:700">Sow</span></p>';
  const { first } = await readNotes({
    "a.json": JSON.stringify({ isTrashed: false, textContent: "Sow", textContentHtml }),
  });
  expect(first?.body).toBe("**Sow**");
});

it("links the URLs in Google Keep's formatted text", async () => {
  const textContentHtml =
    '<p><b>At https://example.org/shed.</b> <a href="https://example.org/a">www.example.org</a></p>';
  const { first } = await readNotes({
    "a.json": JSON.stringify({ isTrashed: false, textContent: "At", textContentHtml }),
  });
  expect(first?.body).toBe(
    "**At [https://example.org/shed](https://example.org/shed).** [www.example.org](https://example.org/a)",
  );
});
