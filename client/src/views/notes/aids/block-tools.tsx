/** The menu button at the corner of the table, code block or callout that contains the caret. */
import { useLayoutEffect, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { ChevronDown, Table2 } from "lucide-react";
import { direction, t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { later, Meanwhile } from "../../../ui/later.tsx";
import { Menu, type MenuEntry } from "../../../ui/menu.tsx";
import { type CalloutKind, calloutKinds, calloutName } from "../../../model/note/callout.ts";
import { useEditorState } from "../editor/use-editor-state.ts";
import { codeLanguages, languageOf } from "./code-languages.ts";
import { tableActions } from "./table-actions.tsx";

const TableToList = later(async () => (await import("./table-to-list.tsx")).TableToList);

interface EnclosingBlock {
  readonly type: "table" | "codeBlock" | "callout";
  /** The block's start position in the document. */
  readonly at: number;
  /** The language of a code block, or the kind of a callout. */
  readonly what: string;
}

export function BlockTools({
  editor,
  note,
}: {
  readonly editor: Editor;
  readonly note: DocumentId;
}) {
  const [table, setTable] = useState<Node | null>(null);
  const around = useEditorState(
    editor,
    innermost,
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  return (
    <>
      {around && (
        <Tools
          editor={editor}
          around={around}
          onList={() => setTable(editor.state.doc.nodeAt(around.at))}
        />
      )}
      {table && (
        <Meanwhile>
          <TableToList editor={editor} note={note} table={table} onClose={() => setTable(null)} />
        </Meanwhile>
      )}
    </>
  );
}

interface ToolsProps {
  readonly editor: Editor;
  readonly around: EnclosingBlock;
  readonly onList: () => void;
}

function Tools({ editor, around, onList }: ToolsProps) {
  const box = useRef<HTMLDivElement>(null);
  const { at } = around;
  // Re-render on every edit, because the block may have moved or grown.
  useEditorState(
    editor,
    ({ state }) => state.doc,
    (a, b) => a === b,
  );
  useLayoutEffect(() => {
    const page = box.current?.parentElement?.getBoundingClientRect();
    const shown = editor.view.nodeDOM(at);
    if (!box.current || !page || !(shown instanceof Element)) return;
    const { top, left, right } = shown.getBoundingClientRect();
    box.current.style.top = `${top - page.top}px`;
    const inset = direction === "rtl" ? left - page.left : page.right - right;
    box.current.style.insetInlineEnd = `${inset}px`;
  });
  const { label, shown, groups } = offers(editor, around, onList);
  return (
    <div ref={box} className="block-tools">
      <Menu label={label} placement="bottom end" groups={groups}>
        <BareButton className="block-tools-button" aria-label={`${label}: ${shown}`}>
          {shown}
          <ChevronDown aria-hidden />
        </BareButton>
      </Menu>
    </div>
  );
}

function innermost({ state }: Editor): EnclosingBlock | null {
  const { $from } = state.selection;
  for (let depth = $from.depth; depth > 0; depth--) {
    const { type, attrs } = $from.node(depth);
    const at = $from.before(depth);
    if (type.name === "table") return { type: "table", at, what: "" };
    // Properties and Markdown source have no language to choose.
    if (String(attrs["language"]).startsWith("skein:")) return null;
    if (type.name === "codeBlock") {
      return { type: "codeBlock", at, what: String(attrs["language"] ?? "") };
    }
    if (type.name === "callout") return { type: "callout", at, what: String(attrs["kind"]) };
  }
  return null;
}

interface Offers {
  readonly label: string;
  readonly shown: string;
  readonly groups: readonly (readonly MenuEntry[])[];
}

function offers(editor: Editor, { type, what }: EnclosingBlock, onList: () => void): Offers {
  const entry = (label: string, run: () => void, isCurrent = false): MenuEntry => ({
    id: label,
    label,
    isCurrent,
    onAction: () => {
      editor.commands.focus();
      run();
    },
  });
  switch (type) {
    case "table":
      return {
        label: t("Rows and columns"),
        shown: t("Table"),
        groups: [
          ...tableActions.map((group) =>
            group.map(({ name, icon, put }) => ({ ...entry(name, () => put(editor)), icon })),
          ),
          [
            {
              id: "list",
              label: t("Turn into a list"),
              icon: <Table2 aria-hidden />,
              onAction: onList,
            },
          ],
        ],
      };
    case "codeBlock": {
      const languages = [
        ["", t("Plain", { context: "code without a programming language" })] as const,
        ...codeLanguages,
      ];
      const set = (language: string) =>
        editor.commands.updateAttributes("codeBlock", { language: language || null });
      return {
        label: t("Language"),
        shown: languages.find(([language]) => language === languageOf(what))?.[1] ?? what,
        groups: [
          languages.map(([language, name]) =>
            entry(name, () => set(language), language === languageOf(what)),
          ),
        ],
      };
    }
    case "callout":
      return {
        label: t("Callout type"),
        shown: calloutName(what as CalloutKind),
        groups: [
          calloutKinds.map((kind) =>
            entry(calloutName(kind), () => editor.commands.setCallout(kind), kind === what),
          ),
        ],
      };
  }
}
