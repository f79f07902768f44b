/** The drag handle beside the block under the mouse, and its menu of block actions. */
import { useEffect, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import { NodeSelection, Selection } from "@tiptap/pm/state";
import { ArrowDown, ArrowUp, Copy, GripVertical, Trash2 } from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { Menu, type MenuEntry } from "../../../ui/menu.tsx";
import { type BlockKind, blockKinds } from "./block-kinds.tsx";
import { type BlockMove, moveBlocks } from "./move-blocks.ts";

/** Returns the top-level block or list item at the given point. */
function blockAt({ view }: Editor, x: number, y: number): HTMLElement | undefined {
  const within = (parent: Element) =>
    [...parent.children].find((child): child is HTMLElement => {
      const { top, bottom } = child.getBoundingClientRect();
      return child instanceof HTMLElement && top <= y && y < bottom;
    });
  const { left, right } = view.dom.getBoundingClientRect();
  let block = document.elementFromPoint(Math.min(Math.max(x, left + 1), right - 1), y);
  while (block !== null && block.parentElement !== view.dom) block = block.parentElement;
  let found = block instanceof HTMLElement ? block : within(view.dom);
  // Descend into nested lists unless the mouse is to their left.
  for (let list: Element | undefined = found; list?.matches("ul, ol") === true;) {
    const item = within(list);
    if (item === undefined) break;
    found = item;
    list = [...item.querySelectorAll("ul, ol")].find((inner) => {
      const box = inner.getBoundingClientRect();
      const isInside = inner.matches(":dir(rtl)") ? x <= box.right : box.left <= x;
      return box.top <= y && y < box.bottom && isInside;
    });
  }
  return found;
}

function select({ view, state }: Editor, block: HTMLElement): boolean {
  const { parentElement } = block;
  if (parentElement === null || !view.dom.contains(parentElement)) return false;
  const at = view.posAtDOM(parentElement, [...parentElement.children].indexOf(block));
  const node = state.doc.nodeAt(at);
  if (node === null) return false;
  const selection = NodeSelection.isSelectable(node)
    ? NodeSelection.create(state.doc, at)
    : Selection.near(state.doc.resolve(at + 1));
  view.dispatch(state.tr.setSelection(selection));
  return true;
}

/** Starts a ProseMirror drag as if the user had dragged the selected block itself. */
function drag(editor: Editor, block: HTMLElement, data: DataTransfer): boolean {
  if (!select(editor, block)) return false;
  const { view } = editor;
  const slice = view.state.selection.content();
  const { dom, text } = view.serializeForClipboard(slice);
  data.clearData();
  data.setData("text/html", dom.innerHTML);
  data.setData("text/plain", text);
  data.effectAllowed = "copyMove";
  data.setDragImage(block, 0, 0);
  view.dragging = { slice, move: true };
  const placeOf = view.posAtCoords.bind(view);
  view.posAtCoords = (at) => besideLine(editor, at.top, placeOf(at));
  return true;
}

function stopDragging({ view, isDestroyed }: Editor): void {
  if (isDestroyed) return;
  view.dragging = null;
  Reflect.deleteProperty(view, "posAtCoords");
}

type Found = ReturnType<Editor["view"]["posAtCoords"]>;

/** Snaps a drop position to above or below the line, so that a block never splits a line. */
function besideLine({ view, state }: Editor, top: number, found: Found): Found {
  const $at = found && state.doc.resolve(found.pos);
  const line = $at?.parent.isTextblock ? view.nodeDOM($at.before()) : null;
  if (!$at || !(line instanceof Element)) return found;
  const { top: first, bottom } = line.getBoundingClientRect();
  return { pos: top > (first + bottom) / 2 ? $at.after() : $at.before(), inside: -1, affinity: 0 };
}

/** @param withBlock Wraps an action on the block into a menu entry's handler. */
function groupsFor(
  editor: Editor,
  withBlock: (run: () => void) => () => void,
  become: (kind: BlockKind) => void,
): readonly (readonly MenuEntry[])[] {
  const move = (what: BlockMove) => withBlock(() => void moveBlocks(editor, what));
  return [
    [
      { id: "up", label: t("Move up"), icon: <ArrowUp aria-hidden />, onAction: move("up") },
      {
        id: "down",
        label: t("Move down"),
        icon: <ArrowDown aria-hidden />,
        onAction: move("down"),
      },
      {
        id: "duplicate",
        label: t("Duplicate"),
        icon: <Copy aria-hidden />,
        onAction: move("duplicate"),
      },
      {
        id: "delete",
        label: t("Delete"),
        icon: <Trash2 aria-hidden />,
        isDangerous: true,
        onAction: move("delete"),
      },
    ],
    blockKinds
      .filter(({ isHere }) => isHere !== undefined)
      .map((kind) => ({
        id: kind.name,
        label: kind.name,
        icon: kind.icon,
        onAction: withBlock(() => become(kind)),
      })),
  ];
}

/** The same menu for the current or selected blocks, for touch screens, which have no handle. */
export function BlockMenu({ editor }: { readonly editor: Editor }) {
  const withBlock = (run: () => void) => () => {
    editor.commands.focus();
    run();
  };
  return (
    <Menu
      label={t("Block options")}
      groups={groupsFor(editor, withBlock, (kind) => kind.put(editor))}
    >
      <IconButton label={t("Block options")}>
        <GripVertical aria-hidden />
      </IconButton>
    </Menu>
  );
}

export function BlockHandle({ editor }: { readonly editor: Editor }) {
  const grip = useRef<HTMLDivElement>(null);
  const block = useRef<HTMLElement>(undefined);
  const [isOpen, setOpen] = useState(false);

  useEffect(() => {
    const around = grip.current?.parentElement;
    if (!around || isOpen) return;
    const follow = ({ clientX, clientY, buttons, target }: PointerEvent) => {
      const { current: element } = grip;
      if (element === null || buttons !== 0 || editor.isDestroyed) return;
      if (target instanceof Node && element.contains(target)) return;
      const found = blockAt(editor, clientX, clientY);
      block.current = found;
      element.hidden = found === undefined;
      if (found === undefined) return;
      const page = around.getBoundingClientRect();
      const { top, width } = found.getBoundingClientRect();
      element.style.top = `${top - page.top}px`;
      // A wide table extends into both margins.
      element.style.marginInlineStart = `${Math.min(0, page.width - width) / 2}px`;
    };
    const hide = () => {
      if (grip.current?.hidden === false) grip.current.hidden = true;
    };
    // Listen on the scroll container, because the handle is in the margin.
    const page = around.closest<HTMLElement>(".note-scroll") ?? around;
    page.addEventListener("pointermove", follow);
    page.addEventListener("pointerleave", hide);
    editor.on("update", hide);
    return () => {
      page.removeEventListener("pointermove", follow);
      page.removeEventListener("pointerleave", hide);
      editor.off("update", hide);
    };
  }, [editor, isOpen]);

  // The handle can unmount during a drag, for example when a peer deletes the block.
  useEffect(() => () => stopDragging(editor), [editor]);

  const withBlock = (run: () => void) => () => {
    if (block.current === undefined || !select(editor, block.current)) return;
    run();
    editor.commands.focus();
  };
  return (
    <div
      ref={grip}
      className="block-handle"
      hidden
      onDragStart={(event) => {
        const { current: shown } = block;
        if (shown === undefined || !drag(editor, shown, event.dataTransfer)) event.preventDefault();
      }}
      onDragEnd={() => stopDragging(editor)}
    >
      <Menu
        label={t("Block options")}
        onOpenChange={setOpen}
        groups={groupsFor(editor, withBlock, (kind) => {
          // Block conversions need a text caret, not a node selection.
          const { selection, doc, tr } = editor.state;
          const inside = Selection.near(doc.resolve(selection.from + 1));
          editor.view.dispatch(tr.setSelection(inside));
          kind.put(editor);
        })}
      >
        <BareButton
          className="block-grip"
          aria-label={t("Block options: click, or drag to move")}
          excludeFromTabOrder
          draggable
        >
          <GripVertical aria-hidden />
        </BareButton>
      </Menu>
    </div>
  );
}
