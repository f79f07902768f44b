/** The formatting toolbar above a note. Its actions also have Markdown or keyboard shortcuts. */
import type { ReactNode } from "react";
import type { Editor } from "@tiptap/core";
import { yUndoPluginKey } from "@tiptap/y-tiptap";
import type * as Y from "yjs";
import {
  Bold,
  Code,
  Heading1,
  Heading2,
  Heading3,
  ImagePlus,
  Italic,
  Link2,
  List,
  ListChecks,
  ListOrdered,
  Palette,
  Redo2,
  Search,
  SquareCode,
  Strikethrough,
  Table,
  TableOfContents,
  TextQuote,
  Underline,
  Undo2,
} from "lucide-react";
import { t } from "../../../language/t.ts";
import { IconButton } from "../../../ui/button.tsx";
import { Meanwhile } from "../../../ui/later.tsx";
import { usePhone } from "../../../ui/media.ts";
import { Panel } from "../../../ui/menu.tsx";
import { mod } from "../../../ui/keys.ts";
import { Toolbar } from "../../../ui/toolbar.tsx";
import { chooseFiles } from "./choose-files.ts";
import { insertTable } from "./insert-table.ts";
import { useEditorState } from "./use-editor-state.ts";
import { BlockMenu, ColourPanel, LinkDialog, Outline } from "./lazy-aids.ts";

interface Tool {
  readonly label: string;
  readonly keys?: string;
  readonly icon: ReactNode;
  readonly isOn: (editor: Editor) => boolean;
  readonly run: (editor: Editor) => void;
}

const tools: readonly (readonly Tool[])[] = [
  ([1, 2, 3] as const).map((level): Tool => {
    const Icon = [Heading1, Heading2, Heading3][level - 1] ?? Heading1;
    return {
      label: t("Heading {level}", { level }),
      keys: mod(`Alt ${level}`),
      icon: <Icon aria-hidden />,
      isOn: (editor) => editor.isActive("heading", { level }),
      run: (editor) => editor.chain().focus().toggleHeading({ level }).run(),
    };
  }),
  [
    {
      label: t("Bold"),
      keys: mod("B"),
      icon: <Bold aria-hidden />,
      isOn: (editor) => editor.isActive("bold"),
      run: (editor) => editor.chain().focus().toggleBold().run(),
    },
    {
      label: t("Italic"),
      keys: mod("I"),
      icon: <Italic aria-hidden />,
      isOn: (editor) => editor.isActive("italic"),
      run: (editor) => editor.chain().focus().toggleItalic().run(),
    },
    {
      label: t("Underline"),
      keys: mod("U"),
      icon: <Underline aria-hidden />,
      isOn: (editor) => editor.isActive("underline"),
      run: (editor) => editor.chain().focus().toggleMark("underline").run(),
    },
    {
      label: t("Strikethrough"),
      keys: mod("Shift S"),
      icon: <Strikethrough aria-hidden />,
      isOn: (editor) => editor.isActive("strike"),
      run: (editor) => editor.chain().focus().toggleStrike().run(),
    },
    {
      label: t("Code", { context: "text style" }),
      keys: mod("E"),
      icon: <Code aria-hidden />,
      isOn: (editor) => editor.isActive("code"),
      run: (editor) => editor.chain().focus().toggleCode().run(),
    },
  ],
  [
    {
      label: t("List"),
      keys: mod("Shift 8"),
      icon: <List aria-hidden />,
      isOn: (editor) => editor.isActive("bulletList"),
      run: (editor) => editor.chain().focus().toggleBulletList().run(),
    },
    {
      label: t("Numbered list"),
      keys: mod("Shift 7"),
      icon: <ListOrdered aria-hidden />,
      isOn: (editor) => editor.isActive("orderedList"),
      run: (editor) => editor.chain().focus().toggleOrderedList().run(),
    },
    {
      label: t("Tasks"),
      keys: mod("Shift 9"),
      icon: <ListChecks aria-hidden />,
      isOn: (editor) => editor.isActive("taskList"),
      run: (editor) => editor.chain().focus().toggleTaskList().run(),
    },
  ],
  [
    {
      label: t("Table"),
      icon: <Table aria-hidden />,
      isOn: (editor) => editor.isActive("table"),
      run: (editor) => (editor.isActive("table") ? editor.commands.focus() : insertTable(editor)),
    },
    {
      label: t("Quote", { context: "block type" }),
      keys: mod("Shift B"),
      icon: <TextQuote aria-hidden />,
      isOn: (editor) => editor.isActive("blockquote"),
      run: (editor) => editor.chain().focus().toggleBlockquote().run(),
    },
    {
      label: t("Code block"),
      keys: mod("Alt C"),
      icon: <SquareCode aria-hidden />,
      isOn: (editor) => editor.isActive("codeBlock"),
      run: (editor) => editor.chain().focus().toggleCodeBlock().run(),
    },
  ],
];
const marksGroup = 1;

/** Whether undo and redo are available. `editor.can()` would build all commands per keystroke. */
function stepsOf({ state }: Editor): { readonly undo: boolean; readonly redo: boolean } {
  const { undoManager } = yUndoPluginKey.getState(state) as { undoManager: Y.UndoManager };
  return { undo: undoManager.undoStack.length > 0, redo: undoManager.redoStack.length > 0 };
}

export interface ToolsProps {
  readonly editor: Editor;
  /** If true, only the outline and find buttons are shown. */
  readonly readOnly: boolean;
  readonly linking: boolean;
  readonly onLinking: (open: boolean) => void;
  readonly onFind: () => void;
}

export function Tools({ editor, readOnly, linking, onLinking, onFind }: ToolsProps) {
  const isPhone = usePhone();
  const on = useEditorState(
    editor,
    () => ({
      tools: tools.map((group) => group.map((tool) => tool.isOn(editor))),
      link: editor.isActive("link"),
      ...stepsOf(editor),
    }),
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  const reading = (
    <div className="tools-group tools-reading">
      <Panel
        label={t("Outline")}
        content={(close) => (
          <Meanwhile>
            <Outline editor={editor} onLeave={close} />
          </Meanwhile>
        )}
      >
        <IconButton label={t("Outline and word count")}>
          <TableOfContents aria-hidden />
        </IconButton>
      </Panel>
      <IconButton label={t("Find and replace")} keys={mod("F")} onPress={onFind}>
        <Search aria-hidden />
      </IconButton>
    </div>
  );
  if (readOnly) {
    return (
      <Toolbar className="tools" label={t("This note")}>
        {reading}
      </Toolbar>
    );
  }
  const colours = (
    <Panel
      label={t("Colours")}
      content={(close) => (
        <Meanwhile>
          <ColourPanel editor={editor} onLeave={close} />
        </Meanwhile>
      )}
    >
      <IconButton label={t("Colours")}>
        <Palette aria-hidden />
      </IconButton>
    </Panel>
  );
  const [headings, marks, lists, blocks] = tools.map((group, index) => (
    <div key={group[0]?.label} className="tools-group">
      {group.map((tool, position) => (
        <IconButton
          key={tool.label}
          label={tool.label}
          isPressed={on.tools[index]?.[position] ?? false}
          onPress={() => tool.run(editor)}
          {...(tool.keys !== undefined && { keys: tool.keys })}
        >
          {tool.icon}
        </IconButton>
      ))}
      {index === marksGroup && colours}
    </div>
  ));
  const inserts = (
    <div key="inserts" className="tools-group">
      <IconButton label={t("Image or file")} onPress={() => chooseFiles(editor)}>
        <ImagePlus aria-hidden />
      </IconButton>
      <IconButton
        label={t("Link")}
        keys={mod("Alt K")}
        isPressed={on.link}
        onPress={() => onLinking(true)}
      >
        <Link2 aria-hidden />
      </IconButton>
    </div>
  );
  const history = (
    <div key="history" className="tools-group">
      <IconButton
        label={t("Undo")}
        keys={mod("Z")}
        isDisabled={!on.undo}
        onPress={() => editor.chain().focus().undo().run()}
      >
        <Undo2 aria-hidden />
      </IconButton>
      <IconButton
        label={t("Redo")}
        keys={mod("Shift Z")}
        isDisabled={!on.redo}
        onPress={() => editor.chain().focus().redo().run()}
      >
        <Redo2 aria-hidden />
      </IconButton>
    </div>
  );
  return (
    <Toolbar className="tools" label={t("Formatting")}>
      {matchMedia("(any-pointer: coarse)").matches && (
        <div className="tools-group">
          <Meanwhile>
            <BlockMenu editor={editor} />
          </Meanwhile>
        </div>
      )}
      {isPhone
        ? [lists, inserts, history, blocks, marks, headings]
        : [headings, marks, lists, blocks, inserts, history]}
      {reading}
      {linking && (
        <Meanwhile>
          <LinkDialog editor={editor} onClose={() => onLinking(false)} />
        </Meanwhile>
      )}
    </Toolbar>
  );
}
