/**
 * Tests the editor in a real browser: what it renders and, above all, that it makes no unintended
 * writes.
 */
import { createElement } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, describe, expect, it, vi } from "vitest";
import { userEvent } from "vitest/browser";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { placeComment } from "@skein/shared/note/comment-places.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import { commentedRange, threadPlaces } from "../../common/comment-requests.ts";
import type { NoteRow, OpenNote } from "../../../runtime/notes/api.ts";
import { Cell } from "../../../platform/observable.ts";
import { watchPointer } from "../../../ui/pointer.ts";
import { colourCode } from "../aids/code-colours.ts";
import { beginComment, markComments } from "../aids/comment-marks.ts";
import { Completions } from "../aids/completions.tsx";
import { LinkTools } from "../aids/link-tools.tsx";
import { addWritingKeys } from "../aids/writing-keys.ts";
import { paintMentions } from "../aids/mention-colours.ts";
import { moveBlocks } from "../aids/move-blocks.ts";
import { syncTypedTags, showTags } from "../aids/tags-in-text.ts";
import { noteEditor, type NoteEditor } from "./note-editor.ts";
import type { PasteStatus } from "./paste.ts";
import { LargeNoteGate } from "./large-note-gate.tsx";
import "./editor.css";

interface Bench {
  readonly doc: Y.Doc;
  readonly content: Y.XmlFragment;
  readonly awareness: Awareness;
  readonly element: HTMLElement;
  /** The updates that this editor has made since the previous call. */
  written(): Uint8Array[];
  readonly strangers: () => number;
  readonly unbindable: () => number;
  readonly news: PasteStatus[];
  readonly put: { readonly names: readonly string[]; readonly at: number | undefined }[];
  readonly editor: () => NoteEditor | undefined;
}

const open: { destroy(): void }[] = [];
afterEach(() => {
  for (const thing of open.splice(0)) thing.destroy();
  document.body.replaceChildren();
});

function bench(fill: (content: Y.XmlFragment) => void = () => {}, editable = true): Bench {
  const doc = new Y.Doc();
  defineNote(doc);
  const content = doc.getXmlFragment("content");
  remotely(doc, fill);
  const awareness = new Awareness(doc);
  const element = document.body.appendChild(document.createElement("div"));
  const note: OpenNote = {
    id: "00" as DocumentId,
    doc,
    fragment: "content",
    awareness,
    level: new Cell({ level: "none", otherDevices: 0, seenBy: [] }),
    readOnly: new Cell(false),
    trouble: new Cell(undefined),
    files: undefined as never,
    cover: () => () => {},
    hold: () => {},
    close: () => Promise.resolve(),
  };
  const written: Uint8Array[] = [];
  doc.on("update", (update: Uint8Array, origin: unknown) => {
    if (origin !== "remote") written.push(update);
  });
  let strangers = 0;
  let unbindable = 0;
  const news: PasteStatus[] = [];
  const put: Bench["put"] = [];
  const made = noteEditor({
    element,
    note,
    user: { member: "00", name: "Mira" },
    editable,
    onStranger: () => strangers++,
    onUnbindable: () => unbindable++,
    onPaste: (item) => news.push(item),
    onFiles: (files, at) => put.push({ names: files.map(({ name }) => name), at }),
    onLink: () => {},
    onEdit: () => {},
  });
  if (made !== undefined) open.push(made);
  open.push({ destroy: () => awareness.destroy() });
  return {
    doc,
    content,
    awareness,
    element,
    written: () => written.splice(0),
    strangers: () => strangers,
    unbindable: () => unbindable,
    news,
    put,
    editor: () => made,
  };
}

const prose = ({ element }: Bench) => element.querySelector<HTMLElement>(".prose")!;

/** For 20 ms after it gets the focus, ProseMirror puts back a caret that moves to the start. */
async function clickInto(at: Bench): Promise<void> {
  await userEvent.click(prose(at));
  await new Promise((resolve) => setTimeout(resolve, 20));
}

type Inside = Y.XmlElement | Y.XmlText;

function node(name: string, attributes: Record<string, unknown>, ...inside: Inside[]) {
  const element = new Y.XmlElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    element.setAttribute(key, value as string);
  }
  element.insert(0, inside);
  return element;
}

const text = (words: string) => new Y.XmlText(words);
const paragraph = (words: string) => node("paragraph", {}, text(words));

/** Applies a change as if it came from another device. */
function remotely(doc: Y.Doc, change: (content: Y.XmlFragment) => void): void {
  const other = new Y.Doc();
  Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
  other.transact(() => change(other.getXmlFragment("content")));
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(other), "remote");
  other.destroy();
}

/** Triggers every event that merely viewing a note can cause. */
async function lookAround(at: Bench): Promise<void> {
  await clickInto(at);
  await userEvent.keyboard("{ArrowDown}{ArrowUp}{End}{Home}");
  remotely(at.doc, (content) => content.push([paragraph("from elsewhere")]));
  await userEvent.click(prose(at));
  await userEvent.keyboard("{ArrowUp}");
}

describe("viewing a note", () => {
  it("writes nothing to an empty note", async () => {
    const at = bench();
    await userEvent.click(prose(at));
    await userEvent.keyboard("{ArrowDown}");
    expect(at.written()).toEqual([]);
    expect(at.content.length).toBe(0);
  });

  it("writes nothing when another user has deleted all content", async () => {
    const at = bench((content) => content.push([paragraph("one"), paragraph("two")]));
    await userEvent.click(prose(at));
    remotely(at.doc, (content) => content.delete(0, content.length));
    await userEvent.keyboard("{ArrowDown}");
    await userEvent.click(prose(at));
    expect(at.written()).toEqual([]);
    expect(at.content.length).toBe(0);
  });

  it("writes nothing when a paragraph has adjacent text nodes from two users", async () => {
    const at = bench((content) => content.push([node("paragraph", {}, text("one"), text("two"))]));
    await lookAround(at);
    expect(at.written()).toEqual([]);
    expect(prose(at).textContent).toContain("onetwo");
  });

  it("writes nothing when concurrent changes left a list item and a list empty", async () => {
    const at = bench((content) => {
      content.push([
        paragraph("before"),
        node("bulletList", {}, node("listItem", {}), node("listItem", {}, paragraph("kept"))),
        node("bulletList", {}),
        node("taskList", {}, paragraph("no task")),
      ]);
    });
    await lookAround(at);
    expect(at.written()).toEqual([]);
    expect(prose(at).textContent).toContain("kept");
  });

  it("writes nothing when concurrent changes left table rows of different lengths", async () => {
    const cell = (words: string) => node("tableCell", {}, paragraph(words));
    const row = (...words: string[]) => node("tableRow", {}, ...words.map(cell));
    const at = bench((content) => {
      content.push([paragraph("before"), node("table", {}, row("a", "b"), row("c"))]);
    });
    await lookAround(at);
    const longer = (content: Y.XmlFragment) =>
      (content.get(1) as Y.XmlElement).push([row("d", "e", "f")]);
    remotely(at.doc, longer);
    await userEvent.click(prose(at).querySelector("td")!);
    await userEvent.keyboard("{ArrowDown}{ArrowRight}");
    expect(at.written()).toEqual([]);
    expect(prose(at).textContent).toContain("def");
    // Typing in the table repairs it.
    await userEvent.keyboard("!");
    const cells = [...prose(at).querySelectorAll("tr")].map(({ children }) => children.length);
    expect(cells).toEqual([3, 3, 3]);
  });

  it("writes nothing when the note has a map that the binding reserves for itself", async () => {
    const at = bench((content) => {
      content.push([paragraph("words")]);
      content.doc?.getMap("__tiptap_position_migrations:content").set("a", 1);
    });
    await lookAround(at);
    expect(at.written()).toEqual([]);
  });

  it.each([true, false])("delivers a click to a link (editable: %s)", async (editable) => {
    watchPointer();
    const at = bench((content) => {
      const [line, words] = [new Y.XmlElement("paragraph"), new Y.XmlText()];
      words.insert(0, "here", { link: { href: "https://example.org/" } });
      line.push([words]);
      content.push([line]);
    }, editable);
    const { dom } = at.editor()!.editor.view;
    const onClick = vi.fn<(event: Event) => void>((event) => event.preventDefault());
    dom.addEventListener("click", onClick);
    await userEvent.unhover(dom);
    await userEvent.click(dom.querySelector("a")!);
    expect(onClick).toHaveBeenCalledOnce();
  });

  it("writes nothing when another user types a URL", async () => {
    const at = bench((content) => content.push([paragraph("see https://example.org/a ")]));
    await lookAround(at);
    remotely(at.doc, (content) => {
      const words = (content.get(0) as Y.XmlElement).get(0) as Y.XmlText;
      words.insert(words.length, "https://example.org/b and ");
    });
    await lookAround(at);
    expect(at.written()).toEqual([]);
  });
});

describe("unknown content from a newer version", () => {
  it.each<[string, (content: Y.XmlFragment) => void]>([
    [
      "a block",
      (content) => content.push([paragraph("known"), node("board", { rows: 2 }, text("x"))]),
    ],
    [
      "a block inside a list",
      (content) => content.push([node("bulletList", {}, node("hologram", {}))]),
    ],
    [
      "an attribute",
      (content) => content.push([node("paragraph", { colour: "red" }, text("known"))]),
    ],
    [
      "a mark",
      (content) => {
        const words = text("known");
        content.push([node("paragraph", {}, words)]);
        words.format(0, 3, { glow: { strength: 2 } });
      },
    ],
    [
      "an embed in a text",
      (content) => {
        const words = text("known");
        content.push([node("paragraph", {}, words)]);
        words.insertEmbed(2, { image: "x" });
      },
    ],
  ])("is detected and never deleted: %s", async (_, fill) => {
    const at = bench(fill);
    const before = Y.encodeStateAsUpdate(at.doc);
    await expect.poll(at.strangers).toBeGreaterThan(0);
    at.editor()?.editor.setEditable(false);
    await userEvent.click(prose(at));
    expect(at.written()).toEqual([]);
    expect(Y.encodeStateAsUpdate(at.doc)).toEqual(before);
  });

  it("is detected when it arrives while the note is open", async () => {
    const at = bench((content) => content.push([paragraph("known")]));
    expect(at.strangers()).toBe(0);
    remotely(at.doc, (content) => content.push([node("board", {})]));
    await expect.poll(at.strangers).toBeGreaterThan(0);
    expect(at.written()).toEqual([]);
    expect(prose(at).textContent).toContain("cannot be displayed");
  });
});

describe("content that the editor cannot represent", () => {
  it.each<[string, (content: Y.XmlFragment) => void]>([
    ["a map", (content) => content.push([node("paragraph", {}, new Y.Map() as never)])],
    ["a text between blocks", (content) => content.push([text("loose")])],
    [
      "extremely deep nesting",
      (content) => {
        let inner = paragraph("deep");
        for (let depth = 0; depth < 200; depth++) inner = node("blockquote", {}, inner);
        content.push([inner]);
      },
    ],
  ])("closes the editor and leaves the document intact: %s", (_, fill) => {
    const at = bench((content) => content.push([paragraph("known")]));
    remotely(at.doc, fill);
    expect(at.unbindable()).toBe(1);
    expect(at.written()).toEqual([]);
    remotely(at.doc, (content) => content.insert(0, [paragraph("life goes on")]));
    expect(at.content.length).toBeGreaterThan(1);
    expect(bench(fill).editor()).toBeUndefined();
  });
});

it("a remote table that spans a million cells is kept but not rendered", async () => {
  const row = (cells: number, colspan: number) =>
    node(
      "tableRow",
      {},
      ...Array.from({ length: cells }, () => node("tableCell", { colspan }, paragraph("a"))),
    );
  const rows = [row(100, 100), ...Array.from({ length: 100 }, () => row(1, 1))];
  const at = bench((content) => content.push([paragraph("words"), node("table", {}, ...rows)]));
  expect(prose(at).querySelector(".stranger")?.textContent).toContain("cannot be displayed");
  at.editor()?.editor.commands.insertContentAt(1, "more ");
  expect(at.content.toJSON()).toMatch(/^<paragraph>more words<\/paragraph><table>/u);
  expect((at.content.get(1) as Y.XmlElement).length).toBe(101);
});

it.each([
  ["a list", () => node("bulletList", {}, node("listItem", {}, paragraph("one")))],
  ["a quote", () => node("blockquote", {}, paragraph("one"))],
  ["a rule", () => node("horizontalRule", {})],
])(
  "pressing Delete right after opening a note that begins with %s removes only the first character",
  async (_, first) => {
    const at = bench((content) => content.push([first(), paragraph("two")]));
    const before = prose(at).textContent;
    at.editor()!.editor.view.focus();
    await userEvent.keyboard("{Delete}");
    expect(prose(at).textContent).toBe(before.slice(1));
  },
);

it("adding key bindings later does not re-render the note", () => {
  const at = bench((content) => content.push([paragraph("words")]));
  const { editor } = at.editor()!;
  const { doc } = editor.state;
  const observers = () => at.content._dEH.l.length;
  const before = observers();
  let transactions = 0;
  editor.on("transaction", () => transactions++);
  addWritingKeys(editor, () => {})();
  expect([transactions, observers()]).toEqual([0, before]);
  expect(editor.state.doc).toBe(doc);
});

describe("typing", () => {
  it("converts Markdown syntax and URLs as they are typed", async () => {
    const at = bench();
    await userEvent.click(prose(at));
    await userEvent.keyboard("# Head{Enter}see https://example.org/x. and **bold** too");
    await userEvent.keyboard("{Enter}[[words](https://example.org/y) end");
    const links = [...prose(at).querySelectorAll("a")].map((link) => [link.textContent, link.href]);
    expect(links).toEqual([
      ["https://example.org/x", "https://example.org/x"],
      ["words", "https://example.org/y"],
    ]);
    expect(prose(at).querySelector("h1")?.textContent).toBe("Head");
    expect(prose(at).querySelector("strong")?.textContent).toBe("bold");
    expect(at.written().length).toBeGreaterThan(0);
  });

  it.each(["see `code`", "**bold**", "www.example.org "])(
    "keeps %j and the text after it when it is inserted in one event, as by dictation",
    async (words) => {
      const at = bench((content) => content.push([paragraph("all that was there before")]));
      await clickInto(at);
      await userEvent.keyboard("{Home}");
      // oxlint-disable-next-line typescript/no-deprecated -- Nothing else types as a browser does.
      document.execCommand("insertText", false, words);
      await expect.poll(() => prose(at).textContent).toBe(`${words}all that was there before`);
      expect(at.content.toJSON()).toContain(`${words}all that was there before`);
    },
  );

  it("supports underline and highlight, and renders only named colours", async () => {
    const at = bench((content) => {
      const words = text("red, odd.");
      content.push([node("paragraph", {}, words)]);
      words.format(0, 3, { textStyle: { color: "red" } });
      words.format(5, 3, { textStyle: { color: "red;position:fixed" } });
    });
    await userEvent.click(prose(at));
    await userEvent.keyboard("{End} ==see== {Control>}u{/Control}under");
    expect(prose(at).querySelector("p")?.innerHTML).toBe(
      '<span data-color="red">red</span>, <span>odd</span>. <mark data-color="yellow">see</mark> <u>under</u>',
    );
    expect(at.content.toJSON()).toContain("position:fixed");
    expect(at.strangers()).toBe(0);
  });

  it("is undone without reverting other users' concurrent edits", async () => {
    const at = bench((content) => content.push([paragraph("theirs")]));
    await userEvent.click(prose(at));
    await userEvent.keyboard("{End} mine");
    remotely(at.doc, (content) => content.push([paragraph("later theirs")]));
    expect(prose(at).textContent).toBe("theirs minelater theirs");
    at.editor()?.editor.commands.undo();
    expect(prose(at).textContent).toBe("theirslater theirs");
  });

  it("at the end of a paragraph does not delete a hidden empty list that follows the paragraph", async () => {
    const at = bench((content) => {
      content.push([paragraph("words"), node("bulletList", {}), paragraph("more")]);
    });
    await userEvent.click(prose(at).querySelector("p")!);
    await userEvent.keyboard("{End}!");
    expect(at.content.toJSON()).toBe(
      "<paragraph>words!</paragraph><bulletlist></bulletlist><paragraph>more</paragraph>",
    );
  });
});

describe("blocks", () => {
  it("are created by typing Markdown syntax", async () => {
    const at = bench();
    await userEvent.click(prose(at));
    await userEvent.keyboard("| Bed | Metres |{Enter}Peas{Tab}3{Tab}Leeks");
    const rows = [...prose(at).querySelectorAll("tr")];
    const words = rows.map((row) => [...row.children].map(({ textContent }) => textContent));
    expect(words).toEqual([
      ["Bed", "Metres"],
      ["Peas", "3"],
      ["Leeks", ""],
    ]);
    expect(rows[0]?.querySelectorAll("th")).toHaveLength(2);
    at.editor()?.editor.commands.focus("end");
    await userEvent.keyboard("> [[!tip] Water them{Enter}{Enter}---");
    expect(prose(at).querySelector('[aria-label="Tip"]')?.textContent).toBe("Water them");
    expect(prose(at).querySelector("hr")).not.toBeNull();
    expect(at.doc.getMap("meta").get("schema")).toBeUndefined();
  });

  it("store an attribute that has its default value", () => {
    const at = bench((content) => content.push([paragraph("Beds")]));
    at.editor()!.editor.commands.setHeading({ level: 1 });
    expect((at.content.get(0) as Y.XmlElement).getAttributes()).toEqual({ level: 1 });
  });

  it("are moved, duplicated and deleted whole, and list items move within their list", () => {
    const item = (words: string) => node("listItem", {}, paragraph(words));
    const at = bench((content) => {
      content.push([paragraph("one"), paragraph("two")]);
      content.push([node("bulletList", {}, item("milk"), item("bread")), paragraph("end")]);
    });
    const { editor } = at.editor()!;
    const lines = () => [...prose(at).querySelectorAll("p")].map(({ textContent }) => textContent);
    const caretIn = (words: string) => {
      editor.state.doc.descendants((block, place) => {
        if (block.isTextblock && block.textContent === words) {
          editor.commands.setTextSelection(place + 2);
        }
      });
    };
    caretIn("two");
    moveBlocks(editor, "up");
    expect(lines()).toEqual(["two", "one", "milk", "bread", "end"]);
    expect(editor.state.selection.$from.parent.textContent).toBe("two");
    expect(moveBlocks(editor, "up")).toBe(false);
    caretIn("bread");
    moveBlocks(editor, "up");
    expect(lines()).toEqual(["two", "one", "bread", "milk", "end"]);
    // At the edge of the list, the whole list moves.
    moveBlocks(editor, "up");
    expect(lines()).toEqual(["two", "bread", "milk", "one", "end"]);
    moveBlocks(editor, "duplicate");
    moveBlocks(editor, "delete");
    expect(lines()).toEqual(["two", "bread", "milk", "one", "end"]);
    caretIn("milk");
    moveBlocks(editor, "delete");
    caretIn("bread");
    moveBlocks(editor, "delete");
    expect(lines()).toEqual(["two", "one", "end"]);
    expect(prose(at).querySelector("ul")).toBeNull();
  });

  it("highlight code and mentions without changing the document", async () => {
    const at = bench((content) => {
      content.push([paragraph("Ask @Ana Maria, not @Anatol or ana@example.org")]);
      content.push([node("codeBlock", { language: "ts" }, text('const ana = "@Ana"; // bees'))]);
    });
    const { editor } = at.editor()!;
    const ends = [paintMentions(editor, ["Ana", "Ana Maria"]), colourCode(editor)];
    const painted = (name: string) =>
      [...(CSS.highlights.get(name) ?? [])].map((range) => (range as Range).toString());
    expect(painted("mention")).toEqual(["@Ana Maria"]);
    await expect.poll(() => painted("code-word")).toEqual(["const"]);
    expect([painted("code-string"), painted("code-quiet")]).toEqual([['"@Ana"'], ["// bees"]]);
    remotely(at.doc, (content) => {
      ((content.get(1) as Y.XmlElement).get(0) as Y.XmlText).insert(0, "let x = 1; ");
    });
    await expect.poll(() => painted("code-word")).toEqual(["let", "const"]);
    for (const end of ends) end();
    expect(painted("code-word")).toEqual([]);
    expect(at.written()).toEqual([]);
  });

  it("can be expanded with the keyboard without changing the document", async () => {
    const at = bench((content) => {
      const summary = node("detailsSummary", {}, text("Last year"));
      content.push([node("details", {}, summary, node("detailsContent", {}, paragraph("Leeks")))]);
    });
    const content = () => prose(at).querySelector<HTMLElement>('[data-type="detailsContent"]');
    addWritingKeys(at.editor()!.editor, () => {});
    expect(content()?.hidden).toBe(true);
    await userEvent.click(prose(at).querySelector("summary")!);
    await userEvent.keyboard("{Control>}{Enter}{/Control}");
    expect(content()?.hidden).toBe(false);
    expect(prose(at).querySelector("button")?.getAttribute("aria-expanded")).toBe("true");
    expect(at.written()).toEqual([]);
  });

  it("leave the focus in another field if it is focused just after a collapsible block is expanded", async () => {
    const at = bench((content) => {
      const summary = node("detailsSummary", {}, text("Last year"));
      content.push([node("details", {}, summary, node("detailsContent", {}, paragraph("Leeks")))]);
    });
    const field = document.body.appendChild(document.createElement("input"));
    prose(at).querySelector("button")?.click();
    field.focus();
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    expect(document.activeElement).toBe(field);
  });
});

describe("autocomplete", () => {
  const notes = [
    { id: "00000000000000aa", title: "Bees", tags: ["garden/beds", "garden"], trashed: false },
  ] as unknown as NoteRow[];
  const createNote = (title: string) =>
    Promise.resolve((title === "Honey" ? "00000000000000bb" : "") as DocumentId);
  function completing(at: Bench): () => string[] {
    const { editor } = at.editor()!;
    const root = createRoot(document.body.appendChild(document.createElement("div")));
    root.render(createElement(Completions, { editor, names: ["Ana", "Ben"], notes, createNote }));
    open.unshift({ destroy: () => root.unmount() });
    return () => [...document.querySelectorAll('[role="option"]')].map((each) => each.id);
  }
  const chosen = ({ element }: Bench) => {
    const id = prose({ element } as Bench).getAttribute("aria-activedescendant");
    return document.getElementById(id ?? "")?.textContent;
  };

  it("offers an accessible list that works with only the keyboard", async () => {
    const at = bench();
    const shown = completing(at);
    await userEvent.click(prose(at));
    await userEvent.keyboard("bees /head");
    await expect.poll(shown).toHaveLength(3);
    await expect.poll(() => chosen(at)).toContain("Heading 1");
    await userEvent.keyboard("{ArrowDown}");
    await expect.poll(() => chosen(at)).toContain("Heading 2");
    await userEvent.keyboard("{Enter}with @b");
    await expect.poll(() => chosen(at)).toBe("Ben");
    await userEvent.keyboard("{Tab}");
    expect(prose(at).querySelector("h2")?.textContent).toBe("bees with @Ben ");
    expect(shown()).toEqual([]);
  });

  it("links to an existing note, or creates a new one", async () => {
    const at = bench();
    const shown = completing(at);
    await userEvent.click(prose(at));
    await userEvent.keyboard("see [[[[be");
    await expect.poll(() => chosen(at)).toBe("Bees");
    await userEvent.keyboard("{Enter} and [[[[Honey");
    await expect.poll(() => chosen(at)).toBe("New note “Honey”");
    await userEvent.keyboard("{Enter}");
    const link = (note: string, title: string) =>
      `<notelink note="${note}" title="${title}"></notelink>`;
    const [bees, honey] = [link("00000000000000aa", "Bees"), link("00000000000000bb", "Honey")];
    await expect
      .poll(() => at.content.toJSON())
      .toBe(`<paragraph>see ${bees} and ${honey}</paragraph>`);
    expect(shown()).toEqual([]);
  });

  it("suggests tags from all notes", async () => {
    const at = bench();
    const shown = completing(at);
    await userEvent.click(prose(at));
    await userEvent.keyboard("In the #gard");
    await expect.poll(shown).toHaveLength(2);
    await expect.poll(() => chosen(at)).toBe("#garden");
    await userEvent.keyboard("{Enter}and ");
    expect(prose(at).textContent).toBe("In the #garden and ");
  });

  it("leaves the text unchanged after Escape, in code, and for remote edits", async () => {
    const at = bench((content) => content.push([paragraph("")]));
    const shown = completing(at);
    await userEvent.click(prose(at));
    await userEvent.keyboard("/li");
    await expect.poll(shown).not.toEqual([]);
    await userEvent.keyboard("{Escape}s{Enter}`x` and 1/2 ``` {Enter}");
    expect(shown()).toEqual([]);
    remotely(at.doc, (content) => content.insert(0, [paragraph("/")]));
    await userEvent.keyboard("``` /");
    expect(shown()).toEqual([]);
    expect(prose(at).textContent).toContain("/lis");
  });
});

describe("inline tags", () => {
  it("are highlighted, open on a click, and are added to the note by the user who types them", async () => {
    const at = bench((content) => {
      content.push([paragraph("On #bees/wax, see #1"), node("codeBlock", {}, text("#code"))]);
    });
    const { editor } = at.editor()!;
    const followed: string[] = [];
    const changes: unknown[] = [];
    open.push({ destroy: showTags(editor, (tag) => followed.push(tag)) });
    const give = () => {
      const all = () => ["honey"];
      return syncTypedTags(editor, { all, change: (change) => changes.push(change) });
    };
    const painted = [...(CSS.highlights.get("tag") ?? [])].map((range) =>
      (range as Range).toString(),
    );
    expect(painted).toEqual(["#bees/wax"]);
    await userEvent.click(prose(at).querySelector("p")!, { position: { x: 60, y: 8 } });
    expect(followed).toEqual(["bees/wax"]);
    // Viewing the note adds no tags.
    give()();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    // The binding's timer is shared with other notes, so it must run before real timers return.
    open.unshift({ destroy: () => void vi.runAllTimers().useRealTimers() });
    const end = give();
    remotely(at.doc, (content) => content.push([paragraph("#theirs")]));
    editor.commands.insertContentAt(1, "#Plmus #honey ");
    vi.advanceTimersByTime(3_000);
    expect(changes).toEqual([{ add: ["plmus", "bees/wax"], remove: [] }]);
    // Another user is in the middle of a word while a heading turns back into a paragraph.
    const { undoManager } = yUndoPluginKey.getState(editor.state) as { undoManager: Y.UndoManager };
    undoManager.stopCapturing();
    editor.chain().setTextSelection(1).setHeading({ level: 1 }).run();
    remotely(at.doc, (content) => {
      // The characters keep their positions.
      const line = (content.get(1) as Y.XmlElement).get(0) as Y.XmlText;
      line.insert(line.length, " #honeyc");
    });
    editor.commands.undo();
    vi.advanceTimersByTime(3_000);
    expect(editor.state.doc.firstChild?.type.name).toBe("paragraph");
    expect(changes).toHaveLength(1);
    editor.commands.insertContentAt({ from: 1, to: 7 }, "#plums");
    end();
    expect(changes.slice(1)).toEqual([{ add: ["plums"], remove: ["plmus"] }]);
  });
});

describe("a comment", () => {
  /** On "beans", in the second line. */
  async function commented() {
    const at = bench((content) =>
      content.push([paragraph("Carrots"), paragraph("Some beans, too")]),
    );
    const { editor } = at.editor()!;
    const note = { id: "00" as DocumentId, doc: at.doc } as OpenNote;
    const end = markComments(editor, note);
    open.push({ destroy: end });
    editor.commands.setTextSelection({ from: 15, to: 20 });
    beginComment(editor, note.id);
    const place = commentedRange.get()?.place;
    if (place === undefined) throw new Error("nothing is selected");
    placeComment(at.doc, "7@00:1:0", place);
    const stands = (where: number | undefined) =>
      expect.poll(() => threadPlaces.get()?.at.get("7@00:1:0")).toBe(where);
    await stands(15);
    return { at, editor, place, stands };
  }

  it("stays attached to its text through edits around it", async () => {
    const { at, editor, place, stands } = await commented();
    expect(place.quote).toBe("beans");
    remotely(at.doc, (content) => content.insert(0, [paragraph("Above")]));
    await stands(22);
    editor.commands.insertContentAt(22, "green ");
    await stands(28);
    expect(CSS.highlights.get("comment")?.size).toBe(1);
    // After Enter before the commented text, the binding recreates that text in a new paragraph.
    editor.chain().setTextSelection(22).splitBlock().run();
    await stands(30);
  });

  it("reports when its text is deleted, and reattaches when the text is restored", async () => {
    const { editor, stands } = await commented();
    editor.commands.deleteRange({ from: 15, to: 20 });
    await stands(undefined);
    expect(threadPlaces.get()?.at.has("7@00:1:0")).toBe(true);
    editor.commands.insertContentAt(15, "beans");
    await stands(15);
  });
});

it("a caret that was just moved keeps its position when a remote edit arrives", async () => {
  const at = bench((content) => content.push([paragraph("middle")]));
  await clickInto(at);
  await userEvent.keyboard("{Home}");
  const selection = getSelection();
  await expect.poll(() => selection?.focusOffset).toBe(0);
  // Like an arrow key: the browser fires `selectionchange` in a later task.
  selection?.modify("move", "forward", "character");
  remotely(at.doc, (content) => (content.get(0) as Y.XmlElement).push([text(" of it")]));
  expect(at.editor()?.editor.state.selection.from).toBe(2);
});

it("a caret in an empty paragraph stays before a word that arrives letter by letter", () => {
  const at = bench((content) => content.push([paragraph("one"), new Y.XmlElement("paragraph")]));
  const { editor } = at.editor()!;
  editor.commands.setTextSelection(6);
  const line = (content: Y.XmlFragment) => content.get(1) as Y.XmlElement;
  remotely(at.doc, (content) => line(content).push([text("t")]));
  remotely(at.doc, (content) => (line(content).get(0) as Y.XmlText).insert(1, "est"));
  editor.commands.insertContent("X");
  expect(editor.state.doc.child(1).textContent).toBe("Xtest");
});

it("a caret that was just moved stays there when another person's caret is drawn", async () => {
  const at = bench((content) => content.push([paragraph("middle")]));
  await userEvent.click(prose(at));
  await expect.poll(() => at.editor()!.editor.state.selection.from).toBe(7);
  const line = (at.content.get(0) as Y.XmlElement).get(0);
  const head = Y.createRelativePositionFromTypeIndex(line, 2);
  const user = { member: "01", name: "Ana" };
  at.awareness.states.set(1, { user, cursor: { anchor: head, head } });
  vi.useFakeTimers();
  open.push({ destroy: () => vi.useRealTimers() });
  at.awareness.emit("change", [{ added: [1], updated: [], removed: [] }, "remote"]);
  getSelection()!.modify("move", "backward", "character");
  vi.advanceTimersByTime(1);
  vi.useRealTimers();
  expect(prose(at).querySelector(".caret-name")?.textContent).toBe("Ana");
  await userEvent.keyboard("X");
  expect(at.editor()!.editor.state.doc.textContent).toBe("middlXe");
});

it("Tab just after the caret left the last table cell adds no row", async () => {
  const cells = ["one", "two", "three"].map((word) => node("tableCell", {}, paragraph(word)));
  const at = bench((content) => content.push([node("table", {}, node("tableRow", {}, ...cells))]));
  const current = () => at.editor()!.editor.state.selection.$from.parent.textContent;
  const [first, , last] = prose(at).querySelectorAll("td p");
  await userEvent.click(last!);
  await expect.poll(current).toBe("three");
  getSelection()!.collapse(first!, 1);
  prose(at).dispatchEvent(new KeyboardEvent("keydown", { key: "Tab", cancelable: true }));
  expect([prose(at).querySelectorAll("tr").length, current()]).toEqual([1, "two"]);
});

describe("the link at the caret", () => {
  it("shows its URL, and can be opened and removed", async () => {
    const at = bench((content) => {
      const words = text("see the bees now");
      content.push([node("paragraph", {}, words)]);
      words.format(8, 4, { link: { href: "https://example.org/bees" } });
    });
    const opened = vi.spyOn(HTMLAnchorElement.prototype, "click").mockReturnValue();
    open.push({ destroy: () => opened.mockRestore() });
    const { editor } = at.editor()!;
    const root = createRoot(at.element.appendChild(document.createElement("div")));
    at.element.className = "editor";
    root.render(createElement(LinkTools, { editor, onLink: () => {} }));
    open.unshift({ destroy: () => root.unmount() });
    await userEvent.click(prose(at).querySelector("a")!);
    expect(opened).not.toHaveBeenCalled();
    const tool = (words: string) =>
      [...document.querySelectorAll("button")].find((each) =>
        (each.getAttribute("aria-label") ?? each.textContent).startsWith(words),
      );
    await expect.poll(() => tool("Open")?.textContent).toBe("Open example.org/bees");
    await userEvent.click(tool("Open")!);
    expect(opened.mock.contexts).toMatchObject([
      { href: "https://example.org/bees", target: "_blank", rel: "noopener noreferrer" },
    ]);
    await userEvent.click(tool("Remove")!);
    expect(prose(at).querySelector("a")).toBeNull();
    await expect.poll(() => tool("Open")).toBeUndefined();
  });
});

describe("links from other users", () => {
  it("open only web and mail URLs", () => {
    const at = bench((content) => {
      const words = text("a trap");
      content.push([node("paragraph", {}, words)]);
      words.format(0, 6, { link: { href: "javascript:alert(1)", target: { evil: true } } });
    });
    expect(prose(at).textContent).toBe("a trap");
    expect(prose(at).innerHTML).not.toContain("javascript:");
  });
});

describe("remote carets", () => {
  it("show their user's name, and are hidden if malformed", async () => {
    const at = bench((content) => content.push([paragraph("words")]));
    const position = (index: number) => {
      const words = (at.content.get(0) as Y.XmlElement).get(0) as Y.XmlText;
      return Y.relativePositionToJSON(
        Y.createRelativePositionFromTypeIndex(words, index),
      ) as unknown;
    };
    const { states } = at.awareness;
    const cursor = { anchor: position(1), head: position(3) };
    states.set(1, { user: { member: "01", name: "Ana" }, cursor });
    states.set(2, {
      user: { member: "02", name: "Eve" },
      cursor: { anchor: { type: "x" }, head: 7 },
    });
    states.set(3, { user: { member: {}, name: ["x"] }, cursor });
    states.set(4, { cursor });
    states.set(5, null as never);
    const nowhere = { anchor: {}, head: { item: { client: 7, clock: -1 } } };
    states.set(6, { user: { member: "06", name: "Eve" }, cursor: nowhere });
    const added = [1, 2, 3, 4, 5, 6];
    at.awareness.emit("change", [{ added, updated: [], removed: [] }, "remote"]);
    const names = () =>
      [...prose(at).querySelectorAll(".caret-name")].map((label) => label.textContent);
    await expect.poll(names).toEqual(["Ana"]);
    remotely(at.doc, (content) => content.push([paragraph("more")]));
    expect(prose(at).textContent).toContain("more");
    // Ana keeps typing, and her caret arrives before her text.
    const coming = { item: { client: 1, clock: 100 }, assoc: -1 };
    states.set(1, {
      user: { member: "01", name: "Ana" },
      cursor: { anchor: coming, head: coming },
    });
    states.set(7, { user: { member: "07", name: "Ben" }, cursor });
    at.awareness.emit("change", [{ added: [7], updated: [1], removed: [] }, "remote"]);
    await expect.poll(names).toEqual(["Ana", "Ben"]);
    // Others write in the same line meanwhile.
    remotely(at.doc, (content) => {
      ((content.get(0) as Y.XmlElement).get(0) as Y.XmlText).insert(5, " and");
    });
    expect(names()).toEqual(["Ana", "Ben"]);
  });
});

describe("remote edits", () => {
  const beds = (content: Y.XmlFragment) => content.push([paragraph("peas"), paragraph("leeks")]);
  const writeOn = (content: Y.XmlFragment) =>
    ((content.get(0) as Y.XmlElement).get(0) as Y.XmlText).insert(4, ", and beans");

  it("re-render only the changed block", () => {
    const at = bench(beds);
    const doc = () => at.editor()!.editor.state.doc;
    const [first, second] = doc().children;
    remotely(at.doc, writeOn);
    expect(doc().textContent).toBe("peas, and beansleeks");
    expect(doc().child(0)).not.toBe(first);
    expect(doc().child(1)).toBe(second);
  });

  it("leave the user's caret where it is, and do not cause its position to be sent to others again", async () => {
    const at = bench(beds);
    await userEvent.click(prose(at).querySelector("p + p")!);
    await userEvent.keyboard("{End}");
    const told = () => at.awareness.getLocalState()?.["cursor"] as unknown;
    await expect.poll(told).toBeTruthy();
    const before = told();
    remotely(at.doc, writeOn);
    const { $from } = at.editor()!.editor.state.selection;
    expect([$from.parent.textContent, $from.parentOffset]).toEqual(["leeks", 5]);
    expect(told()).toBe(before);
  });
});

it("a published caret follows typing without being sent again", async () => {
  const at = bench((content) => content.push([paragraph("leeks")]));
  await userEvent.click(prose(at).querySelector("p")!);
  const told = () => at.awareness.getLocalState()?.["cursor"] as { head: Y.RelativePosition };
  const offset = () => Y.createAbsolutePositionFromRelativePosition(told().head, at.doc)?.index;
  for (const [position, typedTo] of [
    [6, 8],
    [3, 5],
  ] as const) {
    at.editor()!.editor.commands.setTextSelection(position);
    const before = told();
    await userEvent.keyboard("abc");
    expect(offset()).toBe(typedTo);
    expect(told()).toBe(before);
  }
});

describe("pasted content", () => {
  function paste(at: Bench, data: Record<string, string>): void {
    const clipboardData = new DataTransfer();
    for (const [type, value] of Object.entries(data)) clipboardData.setData(type, value);
    prose(at).dispatchEvent(
      new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
    );
  }

  const done = (at: Bench) => () => at.news.at(-1)?.kind;

  it("is inserted in chunks, completely and in order", async () => {
    const at = bench((content) => content.push([paragraph("before after")]));
    at.editor()?.editor.commands.setTextSelection(8);
    const lines = Array.from({ length: 6_000 }, (_, line) => `line ${line} of a long text`);
    paste(at, { "text/plain": lines.join("\n") });
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    const updates = at.written();
    expect(updates.length).toBeGreaterThan(3);
    expect(Math.max(...updates.map((update) => update.length))).toBeLessThan(60_000);
    const paragraphs = [...prose(at).querySelectorAll("p")].map(({ textContent }) => textContent);
    expect(paragraphs).toEqual([
      `before ${lines[0]}`,
      ...lines.slice(1, -1),
      `${lines.at(-1)}after`,
    ]);
  });

  it("continues at its position despite selection changes and remote edits", async () => {
    const at = bench((content) => content.push(["first", "middle", "last"].map(paragraph)));
    const { editor } = at.editor()!;
    editor.commands.setTextSelection(11);
    const lines = Array.from({ length: 60 }, (_, line) => `${line}${" bees".repeat(400)}`);
    const disturb = (above: string, below: string) => {
      editor.commands.setTextSelection({ from: 1, to: 6 });
      remotely(at.doc, (content) => {
        content.insert(0, [paragraph(above)]);
        content.push([paragraph(below)]);
      });
    };
    paste(at, { "text/plain": lines.join("\n") });
    // The first chunk is inserted at once. The edits come after it, and after the second one.
    expect(at.news).toMatchObject([{ kind: "pasting" }]);
    disturb("above", "below");
    await new Promise((came) => editor.once("update", came));
    expect(at.news).toMatchObject([{ kind: "pasting" }, { kind: "pasting" }]);
    disturb("top", "bottom");
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    expect([...prose(at).children].map(({ textContent }) => textContent)).toEqual([
      ...["top", "above", "first", `mid${lines[0]}`, ...lines.slice(1, -1), `${lines.at(-1)}dle`],
      ...["last", "below", "bottom"],
    ]);
  });

  it.each([
    ["a rule", "---", "HR"],
    ["a list", "- peas", "UL"],
  ])(
    "keeps a long paragraph that follows %s as a separate top-level paragraph",
    async (_, block, tag) => {
      const at = bench();
      const line = "bees ".repeat(3_000);
      paste(at, { "text/plain": ["# Beds", line, block, line, block, line].join("\n\n") });
      await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
      const tags = [...prose(at).children].map(({ tagName }) => tagName);
      expect(tags).toEqual(["H1", "P", tag, "P", tag, "P"]);
    },
  );

  it("keeps its line breaks in a code block", async () => {
    const at = bench((content) => content.push([node("codeBlock", {}, text("()"))]));
    at.editor()?.editor.commands.setTextSelection(2);
    const code = Array.from({ length: 500 }, (_, line) => `${line}${" bees".repeat(20)}`).join(
      "\n",
    );
    paste(at, { "text/plain": code });
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    expect(at.editor()?.editor.state.doc.children.map(({ textContent }) => textContent)).toEqual([
      `(${code})`,
    ]);
  });

  it("keeps its formatting when rich text is inserted in chunks", async () => {
    const at = bench();
    const html = "<p>some <b>rich</b> words</p>".repeat(2_000);
    paste(at, { "text/html": html, "text/plain": "some rich words\n".repeat(2_000) });
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    expect(prose(at).querySelectorAll("strong")).toHaveLength(2_000);
    expect(at.written().length).toBeGreaterThan(1);
  });

  it("is parsed as Markdown, except in a code block", async () => {
    const at = bench();
    const markdown = "## Beds\n\n- [x] peas\n- [ ] leeks\n\n| a | b |\n| - | - |\n| **c** | d |";
    paste(at, { "text/plain": markdown });
    await expect.poll(done(at)).toBe("done");
    expect(prose(at).querySelector("h2")?.textContent).toBe("Beds");
    expect(prose(at).querySelectorAll('[data-type="taskList"] li')).toHaveLength(2);
    expect(prose(at).querySelector("td strong")?.textContent).toBe("c");
    const code = bench((content) => content.push([node("codeBlock", {}, text("x"))]));
    code.editor()?.editor.commands.focus("end");
    paste(code, { "text/plain": "# no heading" });
    expect(prose(code).querySelector("code")?.textContent).toBe("x# no heading");
  });

  it("turns an oversized table into lines of text", async () => {
    const at = bench();
    const html = `<table>${`<tr>${"<td>x</td>".repeat(100)}</tr>`.repeat(100)}</table>`;
    const rows = Array.from({ length: 100 }, () => "x\t".repeat(99) + "x");
    paste(at, { "text/html": html, "text/plain": rows.join("\n") });
    await expect.poll(done(at)).toBe("done");
    expect(at.news.at(-1)).toEqual({ kind: "done", plain: true });
    expect(prose(at).querySelector("table")).toBeNull();
    expect(prose(at).querySelectorAll("p")).toHaveLength(100);
  });

  it.each([
    ["columns", '<table><tr><td colspan="50000">a</td></tr></table>'],
    ["rows", '<table><tr><td rowspan="50000">a</td></tr></table>'],
    [
      "columns around it",
      `<p data-pm-slice='0 0 ["table",null,"tableRow",null,"tableCell",{"colspan":50000}]'>a</p>`,
    ],
  ])("drops the span of a cell that spans thousands of %s", (_, html) => {
    const at = bench();
    paste(at, { "text/html": html, "text/plain": "a" });
    expect(prose(at).textContent).toBe("a");
    expect(prose(at).querySelectorAll("col").length).toBeLessThan(2);
    expect(at.content.toJSON()).not.toContain("50000");
  });

  it("turns a sparse table that spans thousands of cells into lines of text", () => {
    const at = bench();
    const html = `<table><tr><td colspan="100">a</td></tr>${"<tr><td>b</td></tr>".repeat(30)}</table>`;
    paste(at, { "text/html": html, "text/plain": "ab" });
    expect(prose(at).querySelector("table")).toBeNull();
    expect(prose(at).textContent).toBe(`a${"b".repeat(30)}`);
  });

  it("falls back to plain text when oversized HTML is disguised as an image's data URL", async () => {
    const at = bench();
    const html = `"data:${"<b>bees</b> and ".repeat(20_000)}"`;
    paste(at, { "text/html": html, "text/plain": "bees" });
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    expect(at.news.at(-1)).toEqual({ kind: "done", plain: true });
    expect(prose(at).textContent).toBe("bees");
  });

  it("does not hang on text that consists only of line separators", async () => {
    const at = bench();
    // Hidden, to avoid waiting for layout.
    at.element.hidden = true;
    paste(at, { "text/plain": "\u2028".repeat(290_000) });
    await expect.poll(done(at), { timeout: 15_000 }).toBe("done");
    expect(prose(at).textContent).toHaveLength(290_000);
  });

  it("turns text inside 300 nested quotes into ordinary paragraphs", () => {
    const at = bench();
    const html = `<h2>Beds</h2>${"<blockquote>".repeat(300)}<p>Peas</p><p>Leeks</p>`;
    paste(at, { "text/html": html, "text/plain": "Peas" });
    expect(at.unbindable()).toBe(0);
    expect(
      [...prose(at).children].map(({ tagName, textContent }) => [tagName, textContent]),
    ).toEqual([
      ["H2", "Beds"],
      ["P", "Peas"],
      ["P", "Leeks"],
    ]);
  });

  it("passes files to the file handler, and inserts no URL for them", () => {
    const at = bench((content) => content.push([paragraph("words")]));
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/html", '<img src="data:image/png;base64,AAAA" onerror="x()">');
    clipboardData.items.add(new File(["x"], "bees.png", { type: "image/png" }));
    const event = new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true });
    prose(at).dispatchEvent(event);
    expect(at.put).toEqual([{ names: ["bees.png"], at: undefined }]);
    const html = 'one <img src="data:image/png;base64,AAAA" onerror="x()"> two';
    paste(at, { "text/html": html, "text/plain": "one two" });
    expect(prose(at).innerHTML).not.toMatch(/data:|onerror|<img(?! class="ProseMirror)/);
  });

  it("is rejected with an explanation if it is too large for any note", () => {
    const at = bench();
    paste(at, { "text/plain": "x".repeat(3_100_000) });
    expect(at.news).toEqual([{ kind: "refused", chars: 3_100_000 }]);
    expect(at.written()).toEqual([]);
  });

  it.each([
    ["characters", 4_950_000, "y".repeat(100_000)],
    ["characters, as Markdown", 4_950_000, "# Title\n\nSome text\n\n".repeat(4_000)],
    ["paragraphs", 1, "\n".repeat(2_000_000)],
  ])("is rejected entirely if it exceeds the note's limit of %s", async (_, length, text) => {
    const at = hiddenNote(length);
    paste(at, { "text/plain": text });
    await expect.poll(() => at.news, { timeout: 20_000 }).toEqual([{ kind: "full" }]);
    expect(at.written()).toEqual([]);
  });

  it("keeps formatting from style attributes in a small paste", () => {
    const at = bench();
    const html =
      '<p onclick="x()"><span style="font-weight: 700">bold</span> <i>it</i></p><script>1</script>';
    paste(at, { "text/html": html, "text/plain": "bold it" });
    expect(prose(at).innerHTML).toContain("<strong>bold</strong> <em>it</em>");
    expect(prose(at).innerHTML).not.toContain("onclick");
  });

  it("keeps underlines and highlights, but drops the source page's colours", () => {
    const at = bench();
    const html = [
      '<p style="color:#eee;background:#000"><span style="text-decoration:underline">a</span>',
      '<a href="https://example.org"><span style="text-decoration:underline">b</span></a>',
      '<mark style="background:red">c</mark><mark data-color="plum">d</mark>',
      '<span data-color="teal">e</span><span data-color="#eee">f</span></p>',
    ];
    paste(at, { "text/html": html.join(""), "text/plain": "abcdef" });
    expect(
      prose(at)
        .querySelector("p")
        ?.innerHTML.replace(/<a [^>]*>/u, "<a>"),
    ).toBe(
      '<u>a</u><a>b</a><mark data-color="yellow">c</mark><mark data-color="plum">d</mark>' +
        '<span data-color="teal">e</span>f',
    );
  });
});

/** With text from another device. Hidden, because laying out millions of characters is slow. */
function hiddenNote(length: number): Bench {
  const at = bench();
  at.element.hidden = true;
  remotely(at.doc, (content) => {
    const line = new Y.XmlElement("paragraph");
    line.insert(0, [new Y.XmlText("x".repeat(length))]);
    content.insert(0, [line]);
  });
  return at;
}

describe("a note that remote edits have taken past the size limit", () => {
  it("keeps the remote text, and can shrink but not grow", () => {
    const at = hiddenNote(5_000_100);
    const view = at.editor()?.editor.view;
    view?.dispatch(view.state.tr.insertText("y", 1));
    expect(view?.state.doc.textContent.length).toBe(5_000_100);
    expect([at.news, at.written()]).toEqual([[{ kind: "full" }], []]);
    view?.dispatch(view.state.tr.delete(1, 11));
    expect(view?.state.doc.textContent.length).toBe(5_000_090);
    expect(at.written()).not.toEqual([]);
  });

  it("opens only after the user confirms", async () => {
    const note = { doc: hiddenNote(5_000_100).doc, fragment: "content", cover: () => () => {} };
    const host = document.body.appendChild(document.createElement("div"));
    const root = createRoot(host);
    open.push({ destroy: () => root.unmount() });
    const props = { note, children: "The editor" };
    root.render(createElement(LargeNoteGate, props));
    await expect
      .poll(() => host.textContent, { timeout: 20_000 })
      .toMatch(/very large.*Open anyway$/);
    host.querySelector("button")?.click();
    await expect.poll(() => host.textContent, { timeout: 20_000 }).toBe("The editor");
  });
});
