/**
 * The note schema, as Tiptap extensions. This set defines the note format. Older versions show a
 * note with an unknown node read-only, so adding one needs a new version in
 * shared/note/note-schema.ts.
 *
 * Extensions are listed individually, because StarterKit includes a second undo history and a link
 * detector, a tenth of the editor bundle.
 */
import type { Extensions } from "@tiptap/core";
import { Blockquote } from "@tiptap/extension-blockquote";
import { Bold } from "@tiptap/extension-bold";
import { Code } from "@tiptap/extension-code";
import { CodeBlock } from "@tiptap/extension-code-block";
import { Document } from "@tiptap/extension-document";
import { HardBreak } from "@tiptap/extension-hard-break";
import { Heading } from "@tiptap/extension-heading";
import { HorizontalRule } from "@tiptap/extension-horizontal-rule";
import { Italic } from "@tiptap/extension-italic";
import {
  BulletList,
  ListItem,
  ListKeymap,
  OrderedList,
  TaskItem,
  TaskList,
} from "@tiptap/extension-list";
import { Paragraph } from "@tiptap/extension-paragraph";
import { Strike } from "@tiptap/extension-strike";
import { TableCell } from "@tiptap/extension-table/cell";
import { TableHeader } from "@tiptap/extension-table/header";
import { TableRow } from "@tiptap/extension-table/row";
import { Text } from "@tiptap/extension-text";
import { Dropcursor } from "@tiptap/extensions/drop-cursor";
import { Gapcursor } from "@tiptap/extensions/gap-cursor";
import { t } from "../../language/t.ts";
import { Callout } from "./callout.ts";
import { colourMarks } from "./colour-marks.ts";
import { Link } from "./link-mark.ts";
import { markdownSourceParts } from "./markdown-source.ts";
import { NoteFile } from "./note-file.ts";
import { NoteLink } from "./note-link.ts";
import { scriptMarks } from "./script-marks.ts";
import { NoteTable } from "./table.ts";
import { toggleParts } from "./toggle.ts";

/** Turns off spell checking in code. */
const unchecked = { HTMLAttributes: { spellcheck: "false" } };

/** Tiptap's rules delete asterisks and underscores that are not markup. The editor has its own (emphasis.ts). */
const withoutRules = { addInputRules: () => [], addPasteRules: () => [] };

const checkboxLabel = ({ textContent: task }: { readonly textContent: string }): string =>
  task === ""
    ? t("Task item checkbox for empty task item")
    : t("Task item checkbox for {task}", { task });

export const noteKit: Extensions = [
  Document,
  Paragraph,
  Text,
  Heading,
  Blockquote,
  CodeBlock.configure(unchecked),
  HardBreak,
  HorizontalRule,
  BulletList,
  // Its plugin turns any pasted "A. Smith" into a list, even on Ctrl+Shift+V.
  OrderedList.extend({ addProseMirrorPlugins: () => [] }),
  ListItem,
  ListKeymap,
  TaskList,
  TaskItem.configure({ nested: true, a11y: { checkboxLabel } }),
  NoteTable,
  TableRow,
  TableHeader,
  TableCell,
  Callout,
  ...toggleParts,
  NoteLink,
  NoteFile,
  Bold.extend(withoutRules),
  Italic.extend(withoutRules),
  Strike.extend(withoutRules),
  Code.extend(withoutRules).configure(unchecked),
  ...colourMarks,
  ...scriptMarks,
  Link,
  ...markdownSourceParts,
  Dropcursor.configure({ color: false, class: "drop-cursor" }),
  Gapcursor,
];
