/** Actions on whole blocks, through the drag handle or, on touch screens, a menu above the note. */
import { Editor } from "@tiptap/core";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, server, userEvent } from "vitest/browser";
import { noteKit } from "../../../model/note/note-kit.ts";
import { BlockHandle, BlockMenu } from "./block-handle.tsx";
import { SelectionTools } from "./selection-tools.tsx";
import "./aids.css";

/** Renders a note editor with the component that `beside` returns. */
function open(content: string, beside: (editor: Editor) => React.ReactNode) {
  document.body.innerHTML =
    '<div class="note-scroll editor" style="padding:40px"><div id="here" style="position:relative"></div><div id="note"></div></div>';
  const element = document.querySelector("#note");
  const editor = new Editor({ element, extensions: noteKit, content, injectCSS: false });
  const root = createRoot(document.querySelector("#here") ?? document.body);
  onTestFinished(() => {
    root.unmount();
    editor.destroy();
  });
  root.render(beside(editor));
  const said = () =>
    editor.state.doc.children.map(({ type, textContent }) => `${type.name} ${textContent}`);
  return { editor, said };
}

const lines = ["one", "two", "three"].map((line) => `<p>${line}</p>`).join("");

it("moves, duplicates, converts and deletes the current block, keeping the caret in it", async () => {
  const { editor, said } = open(lines, (made) => <BlockMenu editor={made} />);
  editor.commands.setTextSelection(2);
  const choose = async (name: string) => {
    await page.getByRole("button", { name: "Block options" }).click();
    await page.getByRole("menuitem", { name, exact: true }).click();
  };
  await choose("Move down");
  expect(said()).toEqual(["paragraph two", "paragraph one", "paragraph three"]);
  await choose("Duplicate");
  await choose("Heading 1");
  expect(said()).toEqual(["paragraph two", "heading one", "paragraph one", "paragraph three"]);
  await choose("Delete");
  expect(said()).toEqual(["paragraph two", "paragraph one", "paragraph three"]);
  await expect.poll(() => document.activeElement).toBe(editor.view.dom);
});

// WebDriver cannot start a drag in Firefox.
it.skipIf(server.browser === "firefox")(
  "blocks and list items can be dragged by their handle",
  async () => {
    const list = "<ul><li><p>four</p></li><li><p>five</p></li></ul>";
    const { editor, said } = open(lines + list, (made) => <BlockHandle editor={made} />);
    const drag = async (words: string, behind: string) => {
      await userEvent.hover(page.getByText(words));
      const grip = page.getByRole("button", { name: "Block options: click, or drag to move" });
      await expect.element(grip).toBeVisible();
      const { height } = page.getByText(behind).element().getBoundingClientRect();
      const targetPosition = { x: 4, y: height - 2 };
      await userEvent.dragAndDrop(grip, page.getByText(behind), { targetPosition });
    };
    await drag("one", "two");
    await expect
      .poll(said)
      .toEqual(["paragraph two", "paragraph one", "paragraph three", "bulletList fourfive"]);
    await drag("four", "five");
    await expect.poll(() => said()[3]).toBe("bulletList fivefour");
    expect(editor.view.dragging).toBeNull();
  },
);

it("the selection toolbar appears even if the editor gained the focus while the toolbar loaded", async () => {
  const { editor } = open(lines, (made) => (
    <div ref={() => void (made.isDestroyed || made.view.focus())}>
      <SelectionTools editor={made} onLink={() => {}} onComment={() => {}} />
    </div>
  ));
  await expect.poll(() => editor.view.hasFocus()).toBe(true);
  editor.commands.setTextSelection({ from: 1, to: 4 });
  await expect.element(page.getByRole("toolbar", { name: "Selected text" })).toBeVisible();
});

it("Escape in a toolbar menu returns to the editor and keeps the selection", async () => {
  const { editor } = open(lines, (made) => (
    <SelectionTools editor={made} onLink={() => {}} onComment={() => {}} />
  ));
  editor.chain().focus().setTextSelection({ from: 1, to: 4 }).run();
  await page.getByRole("button", { name: /^Turn into/ }).click();
  await expect.poll(() => document.activeElement?.closest('[role="menu"]')).toBeTruthy();
  await userEvent.keyboard("{Escape}");
  await expect.poll(() => document.activeElement).toBe(editor.view.dom);
  expect(getSelection()?.toString()).toBe("one");
});
