/** Pasting HTML that contains images. */
import type { Editor, JSONContent } from "@tiptap/core";
import { expect, it, onTestFinished } from "vitest";
import { Awareness } from "y-protocols/awareness";
import * as Y from "yjs";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { defineNote } from "@skein/shared/note/note-schema.ts";
import type { Engine } from "../../../engine/engine.ts";
import type { NotePlace } from "../../../runtime/audiences/sharing-api.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import type { Space } from "../../../engine/space.ts";
import { Cell } from "../../../platform/observable.ts";
import { noteEditor } from "../editor/note-editor.ts";
import { keepPictures } from "./paste-pictures.ts";

async function pictureAddress(): Promise<string> {
  const canvas = new OffscreenCanvas(8, 6);
  canvas.getContext("2d")?.fillRect(2, 2, 4, 2);
  const bytes = new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
  return `data:image/png;base64,${btoa(String.fromCharCode(...bytes))}`;
}

/** Pastes or drops the HTML, and returns the note's content and the notices shown. */
async function pasted(
  html: string,
  way: "paste" | "drop" = "paste",
  { before, meanwhile }: Partial<Record<"before" | "meanwhile", (editor: Editor) => void>> = {},
) {
  const attached: AttachedFile[] = [];
  const doc = new Y.Doc();
  defineNote(doc);
  const awareness = new Awareness(doc);
  const attach = async (files: readonly AttachedFile[]) => void attached.push(...files);
  const note = {
    ...{ id: "00" as DocumentId, doc, fragment: "content", awareness, files: { attach } },
    ...{ readOnly: new Cell(false), trouble: new Cell(undefined) },
  } as unknown as OpenNote;
  const object = { chunks: ["aa".repeat(16)] };
  const files = { keep: async () => object, say: async () => [] };
  const space = { files: async () => files } as unknown as Space;
  const copyFiles = async (from: NotePlace, _to: NotePlace, names: readonly string[]) =>
    new Map(from.space === "diary" ? [[names.at(-1), "unavailable"]] : []);
  const app = { setting: () => new Cell(undefined), sharing: { copyFiles } } as unknown as Engine;
  let words: string | undefined;
  const end = Promise.withResolvers<string>();
  const nothing = () => {};
  const made = noteEditor({
    ...{ element: document.body, note, user: { member: "00", name: "Mira" }, editable: true },
    ...{ onStranger: nothing, onUnbindable: nothing, onPaste: nothing, onFiles: nothing },
    ...{ onLink: nothing, onEdit: nothing },
    onPictures: (given) => {
      if (made === undefined) throw new Error("no editor");
      const onWords = (said: string | undefined) => void (words = said);
      end.resolve(keepPictures({ app, space, note, editor: made.editor, onWords }, given));
      return end.promise;
    },
  });
  if (made === undefined) throw new Error("no editor");
  onTestFinished(() => {
    made.destroy();
    awareness.destroy();
  });
  before?.(made.editor);
  const data = new DataTransfer();
  data.setData("text/html", html);
  data.setData("text/plain", "words");
  const { dom } = made.editor.view;
  const { left: clientX, top: clientY } = dom.getBoundingClientRect();
  const common = { bubbles: true, cancelable: true };
  dom.dispatchEvent(
    way === "paste"
      ? new ClipboardEvent("paste", { ...common, clipboardData: data })
      : new DragEvent("drop", { ...common, dataTransfer: data, clientX, clientY }),
  );
  meanwhile?.(made.editor);
  await end.promise;
  await new Promise((done) => setTimeout(done));
  const { content } = made.editor.getJSON() as JSONContent;
  return { blocks: content ?? [], attached, words, editor: made.editor };
}

it.each(["paste", "drop"] as const)(
  "images embedded in HTML become attachments (%s)",
  async (way) => {
    const picture = `<img alt="a &quot;comb&quot;" src="${await pictureAddress()}">`;
    const html = `<p>before</p><p><span>${picture}</span></p><p>one ${picture} two</p><ul><li>three ${picture}</li><li>${picture}</li></ul>`;
    const { blocks, attached, words } = await pasted(html, way);
    const kinds = (all: readonly JSONContent[]): unknown[] =>
      all.map(({ type, text, content }) => text ?? (content ? [type, ...kinds(content)] : type));
    expect(kinds(blocks)).toEqual([
      ["paragraph", "before"],
      "file",
      ["paragraph", "one"],
      "file",
      ["paragraph", "two"],
      [
        ...["bulletList", ["listItem", ["paragraph", "three"], "file"]],
        ["listItem", "paragraph", "file"],
      ],
    ]);
    expect(blocks[1]?.attrs).toMatchObject({ name: "picture.png", alt: 'a "comb"', width: 100 });
    expect(attached.map(({ name }) => name)).toEqual(
      Array.from({ length: 4 }, () => "picture.png"),
    );
    expect(words).toBeUndefined();
  },
);

it("external images in pasted HTML become their URL or alt text, and are not fetched", async () => {
  const { blocks, attached, words } = await pasted(
    [
      '<p>See <img src="https://example.org/a/comb.png?a=1&amp;b=2"> and <img src="https://example.org/b" alt="Wax"></p>',
      '<p><a href="https://example.org/page"><img src="https://example.org/c.png" alt="Logo"></a></p>',
      '<p><img src="https://example.org/t.gif" width="1" height="1"><img alt="🐝" src="https://example.org/e.png"></p>',
      '<p><img alt="Chart" src="file:///tmp/chart.png"> <img src="data:image/png;base64,AAAA"></p>',
    ].join(""),
  );
  const said = blocks.map(({ content = [] }) =>
    content.map(({ text, marks }) => {
      const href = marks?.[0]?.attrs?.["href"] as string | undefined;
      return href === undefined ? text : `${text} → ${href}`;
    }),
  );
  expect(said).toEqual([
    [
      ...["See ", "comb.png → https://example.org/a/comb.png?a=1&b=2", " and "],
      "Wax → https://example.org/b",
    ],
    ["Logo → https://example.org/page"],
    ["🐝"],
    ["Chart"],
  ]);
  expect(attached).toEqual([]);
  expect(words).toMatch(/^2 images could not be pasted/u);
  const fetched = performance.getEntriesByType("resource").map(({ name }) => name);
  expect(fetched.filter((name) => name.includes("example.org"))).toEqual([]);
});

it("unterminated HTML tags do not hang a paste", async () => {
  const { blocks } = await pasted(`<p>words</p>${"<img ".repeat(50_000)}`);
  expect(blocks[0]?.content?.[0]?.text).toBe("words");
});

it("HTML is inserted where it was pasted, even if the selection changes while its images load", async () => {
  const { blocks, editor } = await pasted(
    `<p>new</p><img src="${await pictureAddress()}">`,
    "paste",
    {
      before: (made) =>
        made
          .chain()
          .setContent("<p>old</p><p>stays</p>")
          .setTextSelection({ from: 1, to: 4 })
          .run(),
      meanwhile: ({ commands }) => commands.setTextSelection({ from: 6, to: 11 }),
    },
  );
  expect(blocks.map(({ type, content }) => content?.[0]?.text ?? type)).toEqual([
    "new",
    "file",
    "stays",
  ]);
  const { from, to } = editor.state.selection;
  expect(editor.state.doc.textBetween(from, to)).toBe("stays");
});

it("text that only resembles an image's data URL is treated as text", async () => {
  const { blocks } = await pasted(`<img alt="🐝"> "data:${"bees ".repeat(100_000)}"`);
  expect(blocks.map(({ content }) => content?.[0]?.text)).toEqual(["words"]);
});

it("text typed while a paste waits for its images is not overwritten by the paste", async () => {
  const { editor } = await pasted('<p>new<img alt="🐝"></p>', "paste", {
    before: (made) =>
      made.chain().setContent("<p>the old</p>").setTextSelection({ from: 5, to: 8 }).run(),
    meanwhile: ({ view, state }) => view.dispatch(state.tr.insertText("very ")),
  });
  expect(editor.getText()).toBe("the very new🐝");
});

it.each(["paste", "drop"] as const)(
  "after a %s from another note, a warning names the attachments that could not be copied",
  async (way) => {
    const file = (hash: string, name: string) =>
      `<div data-file="${hash}" data-name="${name}" data-source="diary/01"></div>`;
    const html = `<p>Text</p>${file("aa", "red.png")}${file("bb", "a>b &amp; c.txt")}`;
    const { blocks, words } = await pasted(html, way);
    expect(
      blocks.map(({ attrs, content }) => String(attrs?.["file"] ?? content?.[0]?.text)),
    ).toEqual(["Text", "aa", "bb"]);
    expect(words).toBe(
      "“a>b & c.txt” could not be copied. Keep Skein open until it is downloaded, or paste again later.",
    );
  },
);
