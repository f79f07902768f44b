/**
 * Tests unmodified Yjs editors against a real relay: Tiptap set up as its collaboration guide
 * describes, and ProseMirror with y-prosemirror. No Skein client code is involved.
 */
import { Editor, Extension } from "@tiptap/core";
import Collaboration from "@tiptap/extension-collaboration";
import { EditorState, type Plugin } from "@tiptap/pm/state";
import { EditorView } from "@tiptap/pm/view";
import StarterKit from "@tiptap/starter-kit";
import { yCursorPlugin } from "@tiptap/y-tiptap";
import { afterEach, expect, inject, onTestFinished, test } from "vitest";
import { ySyncPlugin } from "y-prosemirror";
import { WebsocketProvider } from "y-websocket";
import * as Y from "yjs";

declare module "vitest" {
  interface ProvidedContext {
    openRoomsPort: number;
  }
}

interface Person {
  readonly editor: Editor;
  readonly provider: WebsocketProvider;
}

const people: Person[] = [];
afterEach(() => {
  for (const { editor, provider } of people.splice(0)) {
    editor.destroy();
    provider.destroy();
  }
  document.body.replaceChildren();
});

let rooms = 0;
const newRoom = (): string => `tiptap ${Date.now()} ${rooms++}`;

function connect(room: string): WebsocketProvider {
  const address = `ws://127.0.0.1:${inject("openRoomsPort")}/yjs`;
  return new WebsocketProvider(address, room, new Y.Doc(), { disableBc: true });
}

async function enter(room: string, name: string): Promise<Person> {
  const provider = connect(room);
  const { awareness, doc } = provider;
  awareness.setLocalStateField("user", { name, color: "#7a5af5" });
  const Cursors = Extension.create({
    name: "cursors",
    addProseMirrorPlugins: () => [yCursorPlugin(awareness) as Plugin],
  });
  const editor = new Editor({
    element: document.body.appendChild(document.createElement("div")),
    extensions: [
      StarterKit.configure({ undoRedo: false }),
      Collaboration.configure({ document: doc }),
      Cursors,
    ],
  });
  const person = { editor, provider };
  people.push(person);
  await expect.poll(() => provider.synced).toBe(true);
  return person;
}

/** Waits until both editors show the same content. */
const agree = ({ editor: one }: Person, { editor: other }: Person) =>
  expect.poll(() => one.getHTML() === other.getHTML()).toBe(true);

test("two Tiptap users edit one document, each with their own undo history", async () => {
  const room = newRoom();
  const ana = await enter(room, "Ana");
  ana.editor.commands.setContent("<h1>Bees</h1><p>In the <strong>shed</strong></p>");
  const ben = await enter(room, "Ben");
  await agree(ana, ben);
  expect(ben.editor.getHTML()).toContain("<h1>Bees</h1><p>In the <strong>shed</strong></p>");

  // Concurrently, one user types inside the range that the other formats.
  ana.editor.chain().setTextSelection({ from: 7, to: 13 }).toggleItalic().run();
  ben.editor.commands.insertContentAt(10, "old ");
  ben.editor.commands.insertContentAt(1, "<ul><li><p>twelve frames</p></li></ul>");
  await agree(ana, ben);
  expect(ana.editor.getText()).toContain("old");

  const before = ben.editor.getText();
  ana.editor.commands.insertContentAt(ana.editor.state.doc.content.size, "<p>mistake</p>");
  await expect.poll(() => ben.editor.getText()).toContain("mistake");
  ben.editor.commands.insertContentAt(ben.editor.state.doc.content.size, "<p>no mistake</p>");
  await agree(ana, ben);
  ana.editor.commands.undo();
  await agree(ana, ben);
  expect(ben.editor.getText()).toContain("no mistake");
  expect(ben.editor.getText().length).toBeLessThan(before.length + "mistakeno mistake".length);
});

test("Tiptap users see each other's cursors, and keep editing while one is disconnected", async () => {
  const room = newRoom();
  const [ana, ben] = [await enter(room, "Ana"), await enter(room, "Ben")];
  ana.editor.commands.setContent("<p>both know this</p>");
  await agree(ana, ben);
  ben.editor.commands.focus(5);
  const cursors = () =>
    [...ana.editor.view.dom.querySelectorAll(".ProseMirror-yjs-cursor")].map(
      ({ textContent }) => textContent,
    );
  await expect.poll(cursors).toEqual([expect.stringContaining("Ben")]);

  ben.provider.disconnect();
  await expect.poll(cursors).toEqual([]);
  ben.editor.commands.insertContentAt(1, "Ben was away: ");
  ana.editor.commands.insertContentAt(15, ", and Ana went on");
  ben.provider.connect();
  await agree(ana, ben);
  expect(ben.editor.getText()).toBe("Ben was away: both know this, and Ana went on");
});

test("the relay keeps a document after all its clients disconnect", async () => {
  const room = newRoom();
  const ana = await enter(room, "Ana");
  ana.editor.commands.setContent(
    "<blockquote><p>kept</p></blockquote><pre><code>x = 1</code></pre>",
  );
  ana.editor.commands.insertContentAt(3, "well ");
  const left = ana.editor.getJSON();
  // A second client confirms that the relay has received the edit.
  await agree(ana, await enter(room, "Ben"));
  for (const { provider } of people) provider.disconnect();
  const cem = await enter(room, "Cem");
  await expect.poll(() => cem.editor.getJSON()).toEqual(left);
});

test("a ProseMirror client with y-prosemirror edits the same document", async () => {
  const room = newRoom();
  const { editor: ana } = await enter(room, "Ana");
  ana.commands.setContent("<p>from <em>Tiptap</em></p>");
  const provider = connect(room);
  const plugins = [ySyncPlugin(provider.doc.getXmlFragment("default")) as Plugin];
  const state = EditorState.create({ schema: ana.schema, plugins });
  const ben = new EditorView(document.body, { state });
  onTestFinished(() => {
    ben.destroy();
    provider.destroy();
  });
  await expect.poll(() => ben.state.doc.textContent).toBe("from Tiptap");
  ben.dispatch(ben.state.tr.insertText("from ProseMirror, and ", 1));
  await expect.poll(() => ana.getHTML()).toBe("<p>from ProseMirror, and from <em>Tiptap</em></p>");
  expect(ben.state.doc.toJSON()).toEqual(ana.getJSON());
});
