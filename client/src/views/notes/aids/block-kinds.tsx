/** The block types offered in menus, with the commands that insert or convert to them. */
import type { ReactNode } from "react";
import { type Editor, findParentNode } from "@tiptap/core";
import {
  ChevronRight,
  Heading1,
  Heading2,
  Heading3,
  List,
  ListChecks,
  ListOrdered,
  MessageSquareWarning,
  Minus,
  Paperclip,
  Pilcrow,
  Sigma,
  SquareCode,
  Superscript,
  Table,
  TableProperties,
  TextQuote,
  Workflow,
} from "lucide-react";
import { t } from "../../../language/t.ts";
import { calloutKinds } from "../../../model/note/callout.ts";
import { chooseFiles } from "../editor/choose-files.ts";
import { insertTable } from "../editor/insert-table.ts";
import { insertFormula } from "../source/source-rules.ts";
import { addFootnote, editProperties } from "../source/source-commands.ts";

export interface BlockKind {
  readonly name: string;
  /** Extra search keywords. */
  readonly words: string;
  readonly icon: ReactNode;
  /** The Markdown shortcut that creates this block. */
  readonly typed?: string;
  /** Converts the current block to this type, or inserts a new block after it. */
  readonly put: (editor: Editor) => void;
  /** Whether the caret is in such a block. Omitted if text cannot be converted to this type. */
  readonly isHere?: (editor: Editor) => boolean;
}

const headings = [Heading1, Heading2, Heading3].map((Icon, index): BlockKind => {
  const level = (index + 1) as 1 | 2 | 3;
  return {
    name: t("Heading {level}", { level }),
    // Untranslated: keywords.
    words: `title h${level} heading ${level}`,
    icon: <Icon aria-hidden />,
    typed: "#".repeat(level),
    put: (editor) => void (toParagraph(editor) && editor.commands.setHeading({ level })),
    isHere: (editor) => editor.isActive("heading", { level }),
  };
});

const calloutLabels = {
  note: t("Callout"),
  tip: t("Callout: tip"),
  important: t("Callout: important"),
  warning: t("Callout: warning"),
  caution: t("Callout: caution"),
} as const;

// Untranslated: `words` has English keywords and the English name, which match in every language.
export const blockKinds: readonly BlockKind[] = [
  {
    name: t("Text"),
    words: "paragraph plain text",
    icon: <Pilcrow aria-hidden />,
    put: (editor) => void toParagraph(editor),
    isHere: (editor) => editor.isActive("paragraph") && !isInList(editor),
  },
  ...headings,
  {
    name: t("List"),
    words: "bullet unordered points list",
    icon: <List aria-hidden />,
    typed: "-",
    put: (editor) => void (toParagraph(editor) && editor.commands.toggleBulletList()),
    isHere: (editor) => editor.isActive("bulletList"),
  },
  {
    name: t("Numbered list"),
    words: "ordered 1 numbered list",
    icon: <ListOrdered aria-hidden />,
    typed: "1.",
    put: (editor) => void (toParagraph(editor) && editor.commands.toggleOrderedList()),
    isHere: (editor) => editor.isActive("orderedList"),
  },
  {
    name: t("Tasks"),
    words: "to do todo checkbox list tasks",
    icon: <ListChecks aria-hidden />,
    typed: "[ ]",
    put: (editor) => void (toParagraph(editor) && editor.commands.toggleTaskList()),
    isHere: (editor) => editor.isActive("taskList"),
  },
  {
    name: t("Quote", { context: "block type" }),
    words: "blockquote citation quote",
    icon: <TextQuote aria-hidden />,
    typed: ">",
    put: (editor) => void editor.commands.toggleBlockquote(),
    isHere: (editor) => editor.isActive("blockquote"),
  },
  {
    name: t("Code block"),
    words: "source program monospace code block",
    icon: <SquareCode aria-hidden />,
    typed: "```",
    put: (editor) => void (toParagraph(editor) && editor.commands.setCodeBlock()),
    isHere: (editor) => editor.isActive("codeBlock"),
  },
  {
    name: t("Table"),
    words: "grid rows columns table",
    icon: <Table aria-hidden />,
    typed: "| a | b |",
    put: insertTable,
  },
  {
    name: t("Toggle", { context: "collapsible block" }),
    words: "details collapse fold hide toggle",
    icon: <ChevronRight aria-hidden />,
    put: (editor) => {
      if (!editor.commands.setDetails()) return;
      // Expand the new toggle, since the user is about to fill it.
      const made = findParentNode(({ type }) => type.name === "details")(editor.state.selection);
      const shown = made && editor.view.nodeDOM(made.pos);
      if (shown instanceof Element) shown.querySelector("button")?.click();
    },
    isHere: (editor) => editor.isActive("details"),
  },
  ...calloutKinds.map((kind): BlockKind => ({
    name: calloutLabels[kind],
    words: `box hint info admonition alert callout ${kind === "note" ? "" : kind}`,
    icon: <MessageSquareWarning aria-hidden />,
    typed: `[!${kind}]`,
    put: (editor) => void editor.commands.setCallout(kind),
    ...(kind === "note" && { isHere: (editor) => editor.isActive("callout") }),
  })),
  {
    name: t("Image or file"),
    words: "picture photo attach upload image or file",
    icon: <Paperclip aria-hidden />,
    put: chooseFiles,
  },
  {
    name: t("Divider"),
    words: "line horizontal rule separator hr divider",
    icon: <Minus aria-hidden />,
    typed: "---",
    put: (editor) => void editor.commands.setHorizontalRule(),
  },
  {
    name: t("Formula"),
    words: "math equation latex formula",
    icon: <Sigma aria-hidden />,
    typed: "$$",
    put: (editor) => void editor.commands.command(({ tr }) => insertFormula(tr)),
  },
  {
    name: t("Diagram"),
    words: "mermaid flowchart diagram",
    icon: <Workflow aria-hidden />,
    put: (editor) =>
      void (toParagraph(editor) && editor.commands.setCodeBlock({ language: "mermaid" })),
  },
  {
    name: t("Footnote"),
    words: "reference footnote",
    icon: <Superscript aria-hidden />,
    put: addFootnote,
  },
  {
    name: t("Properties"),
    words: "front matter yaml aliases properties",
    icon: <TableProperties aria-hidden />,
    put: editProperties,
  },
];

const items = ["listItem", "taskItem"] as const;

const isInList = (editor: Editor): boolean => items.some((item) => editor.isActive(item));

/** Lifts the block out of its lists as a paragraph. Returns true, for chaining with `&&`. */
function toParagraph(editor: Editor): true {
  for (const item of items) {
    // Each call lifts one level. The loop ends if the item cannot be lifted.
    while (editor.isActive(item) && editor.commands.liftListItem(item));
  }
  editor.commands.setParagraph();
  return true;
}
