/** Typing, pasting and undoing keep the characters and the selection. */
import { describe, expect, it, onTestFinished } from "vitest";
import { userEvent } from "vitest/browser";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import { openTasksIn } from "../../../model/tasks/task-elements.ts";
import { taskText } from "../../../model/tasks/task.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { addWritingKeys } from "../aids/writing-keys.ts";
import { noteEditor } from "./note-editor.ts";
import type { PasteStatus } from "./paste.ts";
import { undoStateOf } from "./undo-selection.ts";
import "./editor.css";

const nothing = () => {};

function open() {
  const doc = new Y.Doc();
  defineNote(doc);
  const awareness = new Awareness(doc);
  const news: PasteStatus[] = [];
  const files: string[] = [];
  const made = noteEditor({
    element: document.body.appendChild(document.createElement("div")),
    note: { doc, awareness, fragment: "content" } as unknown as OpenNote,
    user: { member: "00", name: "Mira" },
    editable: true,
    ...{ onStranger: nothing, onUnbindable: nothing, onLink: nothing, onEdit: nothing },
    onPaste: (item) => news.push(item),
    onFiles: (given) => files.push(...given.map(({ name }) => name)),
    onPictures: async (html) => html.replace(/<img [^>]*>/u, "kept image"),
  })!;
  onTestFinished(() => {
    made.destroy();
    awareness.destroy();
    document.body.replaceChildren();
  });
  const { editor } = made;
  const { view } = editor;
  const { undoManager } = undoStateOf(editor.state);
  undoManager.captureTimeout = 60_000;
  addWritingKeys(editor, nothing);
  view.focus();
  const transfer = (text: string, html?: string) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    if (html !== undefined) data.setData("text/html", html);
    return data;
  };
  return {
    editor,
    news,
    files,
    tasks: () => openTasksIn(doc.getXmlFragment("content")).map(taskText),
    pause: () => undoManager.stopCapturing(),
    text: () => editor.getText({ blockSeparator: "\n" }),
    tree: () => editor.state.doc.children.join(", ").replaceAll("paragraph", "p"),
    /** What ProseMirror does for a key press, without the round trip to the browser's driver. */
    type(text: string) {
      for (const character of text) {
        const { from, to } = view.state.selection;
        const typed = () => view.state.tr.insertText(character);
        const isHandled = view.someProp("handleTextInput", (handle) =>
          handle(view, from, to, character, typed),
        );
        if (isHandled !== true) view.dispatch(typed());
      }
    },
    async paste(text: string, html?: string) {
      const before = view.state.doc;
      view.dom.dispatchEvent(
        new ClipboardEvent("paste", { clipboardData: transfer(text, html), cancelable: true }),
      );
      await expect
        .poll(() => view.state.doc !== before, { interval: 5, timeout: 15_000 })
        .toBe(true);
    },
    drop(at: number, text: string, html: string, file?: File) {
      const dataTransfer = transfer(text, html);
      if (file) dataTransfer.items.add(file);
      const { left, top } = view.coordsAtPos(at);
      view.dom.dispatchEvent(
        new DragEvent("drop", {
          dataTransfer,
          clientX: left + 1,
          clientY: top + 4,
          cancelable: true,
        }),
      );
    },
    prependRemotely(text: string) {
      const line = doc.getXmlFragment("content").toArray()[0] as Y.XmlElement;
      doc.transact(() => (line.toArray()[0] as Y.XmlText).insert(0, text), "remote");
    },
  };
}

describe.each([
  "Shelf is 80 * 30 * 2 cm",
  "rm *.tmp *.bak",
  "edit __init__.py first",
  "see __about__.py and _my_var and __hash__()",
  "if __name__ == x or y == z",
  "ls *draft*.txt **/*.ts *.*",
  "2*3*4 and a ** b ** c",
  "call __new__ or __getitem__ here",
  "f(*args, **kwargs)",
  "a _ b _ c ~~ d ~~",
])("text that only resembles Markdown: %s", (text) => {
  const plain = `p(${JSON.stringify(text)})`;
  it("stays plain text when typed", () => {
    const note = open();
    note.type(text);
    expect(note.tree()).toBe(plain);
  });
  it.each([
    ["text", text, undefined, plain],
    ["HTML", text, `<p>${text}</p>`, plain],
    ["Markdown", `> ${text}`, undefined, `blockquote(${plain})`],
  ])("stays plain text when pasted as %s", async (_, pasted, html, tree) => {
    const note = open();
    await note.paste(pasted, html);
    expect(note.tree()).toBe(tree);
  });
});

describe("Markdown shortcuts while typing", () => {
  it.each([
    ["run `a * b * c` now", '"run ", code("a * b * c"), " now"'],
    ["`x *y* [a](https://b.example)`", 'code("x *y* [a](https://b.example)")'],
    ["(*a*), _b_. __c__", '"(", italic("a"), "), ", italic("b"), ". ", bold("c")'],
    ["***a*** ~~b~~", 'bold(italic("a")), " ", strike("b")'],
    ["**a *b* c**s", 'bold("a "), bold(italic("b")), bold(" c"), "s"'],
  ])("turn %s into formatted text", (text, tree) => {
    const note = open();
    note.type(text);
    expect(note.tree()).toBe(`p(${tree})`);
  });

  it.each([
    "a *b*",
    "**b**",
    "`c`",
    "==d==",
    "# ",
    "- ",
    "1984. ",
    "> ",
    "[ ] ",
    "---",
    "``` ",
    "[a](https://b.example)",
  ])("are undone by Backspace, which restores the typed %j", async (text) => {
    const note = open();
    note.type(text);
    expect(note.text()).not.toBe(text);
    await userEvent.keyboard("{Backspace}x");
    expect(note.tree()).toBe(`p("${text}x")`);
  });

  it("do not make part of __b__.py bold, even if someone else's edit arrives in the middle of typing it", async () => {
    const note = open();
    await userEvent.keyboard("a __b__");
    note.prependRemotely("see ");
    await userEvent.keyboard(".py");
    expect(note.tree()).toBe('p("see a __b__.py")');
  });

  it("link a URL on Enter, and still start a new paragraph", async () => {
    const note = open();
    note.type("https://b.example");
    await userEvent.keyboard("{Enter}x");
    expect(note.tree()).toBe('p(link("https://b.example")), p("x")');
  });
});

describe("pasting plain text", () => {
  it.each([
    "# area\ndef f(a, b, c):\n    return a * b * c\nif __name__ == 'x':\n    f(1, 2, 3)",
    "jobs:\n  - name: one\n    run: x\nother: 2",
    "- name: one\n  run: x",
    "- old = 1\n+ new = 2",
    "# install\nnpm ci",
    "1984. Born\n2003. Moved",
    "1. a\n   more\n5. b",
    "1. a\n   - x\n7. b",
    "- > 5 kg",
    "- + 3",
    "- # of items",
    "A. Smith\nB. Jones",
    "one\n\n\n\ttwo",
    "| a |\n| - |\n| b | surplus |",
  ])("inserts %j with every character unchanged", async (text) => {
    const note = open();
    await note.paste(text);
    expect(note.text()).toBe(text);
  });

  it.each([
    [
      "- copy to \\\\nas\\plans\\_old\n- see C:\\Users\\mira\\.config",
      String.raw`bulletList(listItem(p("copy to \\\\nas\\plans\\_old")), listItem(p("see C:\\Users\\mira\\.config")))`,
    ],
    [
      "Mira Holt\r\n12 Mill Lane\r\nNorthby\r\n\r\n1. ring twice",
      'p("Mira Holt", hardBreak, "12 Mill Lane", hardBreak, "Northby"), orderedList(listItem(p("ring twice")))',
    ],
    ["* _a_ `b_*`\nThanks", 'bulletList(listItem(p(italic("a"), " ", code("b_*")))), p("Thanks")'],
    ["**a**\n   b &amp;", 'p(bold("a"), hardBreak, "   b &amp;")'],
    ["```\n- a\n+ b\n```", String.raw`codeBlock("- a\n+ b")`],
    ["## a\n\n    b_c\n    d", String.raw`heading("a"), codeBlock("b_c\nd")`],
    ["> [!TIP]\n> a", 'callout(p("a"))'],
  ])("reads %j as Markdown without loss", async (text, tree) => {
    const note = open();
    await note.paste(text);
    expect(note.tree()).toBe(tree);
  });

  it("skips Markdown formatting when there are thousands of ** markers", async () => {
    const note = open();
    const text = `## a\n\n${"**b** ".repeat(3_000)}`;
    await note.paste(text);
    expect(note.text()).toBe(text);
  });

  it.each(["V", "М"])(
    "with Ctrl+Shift+%s skips Markdown formatting, for that paste only",
    async (key) => {
      const note = open();
      const text = "keep **these** and `those` marks, 80 * 30 * 2";
      note.editor.view.dom.dispatchEvent(
        new KeyboardEvent("keydown", { key, code: "KeyV", ctrlKey: true, shiftKey: true }),
      );
      await note.paste(text, "<b>other</b>");
      await note.paste("**b**");
      expect(note.tree()).toBe(`p("${text}", bold("b"))`);
    },
  );

  it("that is formatted as Markdown offers a switch to the unformatted text, until the user types again", async () => {
    const note = open();
    const offer = () => (note.news.at(-1) as { asPlainText?: () => void } | undefined)?.asPlainText;
    note.type("a old z");
    note.editor.commands.setTextSelection({ from: 3, to: 6 });
    await note.paste("# One\n\n- two");
    await expect.poll(offer).toBeDefined();
    note.prependRemotely("> ");
    offer()!();
    await expect.poll(note.text).toBe("> a # One\n\n- two z");
    await note.paste("**b**");
    await expect.poll(offer).toBeDefined();
    note.type("x");
    expect(offer()).toBeUndefined();
  });
});

describe("pasting HTML", () => {
  const word = (level: number, marker: string, text: string) =>
    `<p class=MsoListParagraph style='mso-list:l2 level${level} lfo3'><![if !supportLists]><span style='mso-list:Ignore'>${marker}&nbsp;</span><![endif]>${text}</p>\n`;
  const web = (level: number, start: number, text: string) =>
    `<div><ol start="${start}"><li data-aria-level="${level}"><p>${text}</p></li></ol></div>`;
  const nested = (list: string) =>
    `${list}(listItem(p("Sand"), ${list}(listItem(p("Coarse")))), listItem(p("Paint")))`;

  it.each([
    ["<p>About 10<sup>6</sup> spores</p>", 'p("About 10", superscript("6"), " spores")'],
    ['H<span style="vertical-align:sub">2</span>O', 'p("H", subscript("2"), "O")'],
    [
      word(1, "1.", "Sand") + word(2, "a.", "Coarse") + word(1, "2.", "Paint"),
      nested("orderedList"),
    ],
    [word(1, "·", "Sand") + word(2, "o", "Coarse") + word(1, "§", "Paint"), nested("bulletList")],
    [web(1, 1, "Sand") + web(2, 1, "Coarse") + web(1, 2, "Paint"), nested("orderedList")],
    [
      `${word(1, "·", "a")}<p>b</p>${word(1, "·", "c")}`,
      'bulletList(listItem(p("a"))), p("b"), bulletList(listItem(p("c")))',
    ],
    [
      '<ul><li>a</li><li><input type="checkbox">b<div>c</div></li></ul>',
      'bulletList(listItem(p("a"))), taskList(taskItem(p("b"), p("c")))',
    ],
  ])("keeps lists, superscripts and subscripts (example %#)", async (html, tree) => {
    const note = open();
    await note.paste("x", html);
    expect(note.tree()).toBe(tree);
  });

  it.each([
    '<li><input type="checkbox" checked disabled> Oil</li><li><input type="checkbox" disabled> Fix</li>',
    '<li role="checkbox" aria-checked="true">Oil</li><li role="checkbox" aria-checked="false">Fix</li>',
  ])("keeps which items of a checklist are checked (example %#)", async (items) => {
    const note = open();
    await note.paste("x", `<ul>${items}</ul>`);
    expect(note.tree()).toBe('taskList(taskItem(p("Oil")), taskItem(p("Fix")))');
    expect([...document.querySelectorAll("input")].map(({ checked }) => checked)).toEqual([
      true,
      false,
    ]);
  });
});

describe("images dragged into a note", () => {
  const image = '<img src="https://b.example/a.png">';
  it("are kept when dropped on a paragraph while the caret is in a code block", async () => {
    const note = open();
    note.editor.chain().setContent("<p>a</p><pre>b</pre>").setTextSelection(5).run();
    note.drop(1, "x", `<p>x</p>${image}`);
    await expect.poll(note.text).toContain("kept image");
  });

  it("are attached as files when the browser supplies the file with the drop", () => {
    const note = open();
    note.drop(1, "https://b.example/a.png", image, new File(["x"], "a.png"));
    expect(note.files).toEqual(["a.png"]);
  });

  it("are reported as lost when the HTML around them is too large to keep its formatting", async () => {
    const note = open();
    note.drop(1, "x", image + image + "<i></i>".repeat(50_000));
    await expect.poll(() => note.news.at(-1)).toEqual({ kind: "done", plain: true, imagesLost: 2 });
  });
});

describe.each(["", "an "])(
  "undo and redo, while someone else types %j at the start of the line,",
  (remote) => {
    const undo = "{Control>}z{/Control}";
    it.each([
      ["oak plank", "{Backspace>3/}", undo, "oak planks"],
      ["oak plank", "{Control>}{Backspace}{/Control}", undo, "oak planks"],
      ["oak", " plank", `${undo}{Control>}y{/Control}`, "oak planks"],
      ["oak plank", "{Enter}x", undo, "oak planks"],
    ])(
      "put the caret back where the user edited (after typing %s, editing with %s and pressing %s)",
      async (first, change, keys, text) => {
        const note = open();
        note.type(first);
        note.pause();
        await userEvent.keyboard(change);
        note.prependRemotely(remote);
        await userEvent.keyboard(keys);
        note.prependRemotely(remote);
        await userEvent.keyboard("s");
        expect(note.text()).toBe(remote + remote + text);
      },
    );

    it("select the original text again when typing over a selection is undone", () => {
      const note = open();
      note.type("oak plank");
      note.pause();
      note.editor.commands.setTextSelection({ from: 5, to: 10 });
      note.type("beer");
      note.prependRemotely(remote);
      note.editor.commands.undo();
      const { doc, selection } = note.editor.state;
      expect(doc.textBetween(selection.from, selection.to)).toBe("plank");
    });
  },
);

it("lists, tasks and quotes follow the direction of their text", async () => {
  const note = open();
  await note.paste(
    "- לחם\n  - חלב\n\n1. خبز\n2. حليب\n3. 12\n4. tea\n\n- [ ] לקנות צבע\n\n> ציטוט קצר",
  );
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const leftToRight = all("ul, ol, li, blockquote").filter(
    (each) => getComputedStyle(each).direction === "ltr",
  );
  expect(leftToRight.map(({ textContent }) => textContent)).toEqual(["tea"]);
  const right = (selector: string) => all(selector)[0]!.getBoundingClientRect().right;
  expect(right("li li p")).toBeLessThan(right("li p"));
  expect(right("input")).toBeGreaterThan(right("[data-checked] p"));
});

async function typeLines(note: ReturnType<typeof open>, text: string): Promise<void> {
  for (const [at, line] of text.split("\n").entries()) {
    if (at > 0) await userEvent.keyboard("{Enter}");
    note.type(line);
  }
}

describe("a number typed at the start of a numbered item", () => {
  const items = ({ editor }: ReturnType<typeof open>): string[] =>
    editor.state.doc.children.flatMap(({ attrs, children }) =>
      children.map((item, at) => `${Number(attrs["start"]) + at}. ${item.textContent}`),
    );

  it.each(["3. März\n17. März\n7. April", "1. Dig\n2. Rake\n3. Sow"])(
    "becomes its number: %j",
    async (text) => {
      const note = open();
      await typeLines(note, text);
      expect(items(note)).toEqual(text.split("\n"));
    },
  );

  it("leaves the later items their numbers", async () => {
    const note = open();
    await typeLines(note, "3. März\n4. April");
    note.editor.commands.setTextSelection(7);
    await typeLines(note, "\n17. März");
    expect(items(note)).toEqual(["3. März", "17. März", "4. April"]);
  });
});

describe("contacts", () => {
  const links = ({ editor }: ReturnType<typeof open>): string[] =>
    Array.from(editor.view.dom.querySelectorAll("a"), (link) => `${link.textContent} ${link.href}`);
  const text =
    "+44 20 7946 0958 or ana@example.org now, `0123 456789 x` 1234 5678 98765, 98765 43210";
  const expected = [
    "+44 20 7946 0958 tel:+442079460958",
    "ana@example.org mailto:ana@example.org",
    "98765 43210 tel:9876543210",
  ];

  it("become links when typed", async () => {
    const note = open();
    await typeLines(note, `${text}\n`);
    expect(links(note)).toEqual(expected);
    expect(note.text()).toBe(`${text.replaceAll("`", "")}\n`);
  });

  it.each([
    ["Markdown", `> ${text}`, undefined],
    ["HTML", text, `<p>${text.replace(/`(.*)`/u, "<code>$1</code>")}</p>`],
  ])("become links when pasted as %s", async (_, pasted, html) => {
    const note = open();
    await note.paste(pasted, html);
    expect(links(note)).toEqual(expected);
  });
});

it.each(["+20 100 123 4567", "٠١٠٠ ١٢٣ ٤٥٦٧"])(
  "the groups of %s read from left to right in an Arabic line",
  async (number) => {
    const note = open();
    await userEvent.keyboard(`هاتف ${number}`);
    expect(note.text()).toBe(`هاتف ${number}`);
    const lefts = Array.from(number, (_, at) => note.editor.view.coordsAtPos(6 + at, 1).left);
    expect(lefts.slice(1)).toEqual(lefts.slice(1).toSorted((a, b) => a - b));
  },
);

it("a pasted cancelled task is left out of the open tasks, with its subtasks", async () => {
  const note = open();
  await note.paste("- [ ] Launch day\n- [-] Night regatta\n  - [ ] Hire lanterns 📅 2022-08-19");
  expect(note.tasks()).toEqual(["Launch day"]);
});
