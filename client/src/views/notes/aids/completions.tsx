/**
 * The autocomplete list that opens at the caret after `/`, `@`, `[[`, `#` and `:`. The editor keeps
 * the focus and announces the chosen entry through `aria-activedescendant`, as the message composer
 * does.
 */
/* oxlint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/click-events-have-key-events */
import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import type { Transaction } from "@tiptap/pm/state";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import { CalendarDays, Columns2, FilePlus, FileText } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { plainTitle } from "../../../runtime/api/note-links.ts";
import type { NoteRow } from "../../../runtime/notes/api.ts";
import { attempt } from "../../../ui/attempt.ts";
import { isComposing } from "../../../ui/keys.ts";
import { type BlockKind, blockKinds } from "./block-kinds.tsx";
import { type Completing, completingIn, rankMatches } from "./completing.ts";
import { emojiCalled } from "./emoji-names.ts";
import { Floating } from "./floating.tsx";
import { TrackedPosition } from "../editor/place.ts";
import type { Space } from "../../../engine/space.ts";
import { type Alias, useAliases } from "../source/aliases.ts";
import { tableActions } from "./table-actions.tsx";
import { matchingNames } from "../../../model/chat/mentions.ts";
import type { Roster } from "../../../model/chat/roster.ts";
import { mentionAddress } from "../../../model/note/mention-address.ts";
import { NamesakeHint } from "../../chat/member-names.tsx";
import { shownSuffix, shownTitle } from "../../../model/note/note-labels.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { insertTable } from "../editor/insert-table.ts";

interface Entry {
  readonly key: string;
  readonly name: string;
  readonly icon?: ReactNode;
  readonly aside?: string | undefined;
  readonly put: (editor: Editor) => void;
}

export interface CompletionsProps {
  readonly editor: Editor;
  readonly names: readonly string[];
  readonly roster?: Roster;
  readonly notes: readonly NoteRow[];
  /** Where aliases are looked up. */
  readonly space?: Space;
  readonly createNote: (title: string) => Promise<DocumentId>;
  /** Asks for the due date of the task with the caret. */
  readonly onDue?: () => void;
  /** Asks for a view of a list to embed. */
  readonly onEmbed?: (() => void) | undefined;
}

const shownMax = 8;

export function Completions({ editor, ...known }: CompletionsProps) {
  const list = useId();
  const [completing, stop] = useCompleting(editor);
  const entries = useEntries(completing, known, editor);
  // The choice resets to the first entry whenever the query changes.
  const [choice, setChoice] = useState({ typed: "", index: 0 });
  const typed = completing?.typed ?? "";
  const chosen = choice.typed === typed ? choice.index : 0;
  const choose = (index: number) => setChoice({ typed, index });
  const isOpen = completing !== undefined && entries.length > 0;

  const put = (entry: Entry | undefined) => {
    if (completing === undefined || entry === undefined) return;
    stop();
    const { from, to } = completing;
    editor.chain().focus().deleteRange({ from, to }).run();
    entry.put(editor);
  };

  /** Returns false for keys that the editor should handle. */
  const press = ({ key }: KeyboardEvent): boolean => {
    const { length } = entries;
    if (key === "ArrowDown") choose((chosen + 1) % length);
    else if (key === "ArrowUp") choose((chosen + length - 1) % length);
    else if (key === "Enter" || key === "Tab") put(entries[chosen]);
    else if (key === "Escape") stop();
    else return false;
    return true;
  };
  const pressed = useRef(press);
  useLayoutEffect(() => {
    pressed.current = press;
  });

  // A layout effect, so that keys work as soon as the list is visible. Emoji load asynchronously,
  // and an ordinary effect would run late.
  useLayoutEffect(() => {
    const { dom } = editor.view;
    if (!isOpen) return;
    const onKeyDown = (event: KeyboardEvent) => {
      const isPlain = !event.shiftKey && !event.altKey && !event.ctrlKey && !event.metaKey;
      if (!isPlain || isComposing(event) || !pressed.current(event)) return;
      event.preventDefault();
      event.stopPropagation();
    };
    // Capture the event before the editor sees it.
    dom.parentElement?.addEventListener("keydown", onKeyDown, { capture: true });
    dom.setAttribute("aria-controls", list);
    return () => {
      dom.parentElement?.removeEventListener("keydown", onKeyDown, { capture: true });
      dom.removeAttribute("aria-controls");
      dom.removeAttribute("aria-activedescendant");
    };
  }, [editor, isOpen, list]);
  useEffect(() => {
    if (!isOpen) return;
    editor.view.dom.setAttribute("aria-activedescendant", `${list}-${chosen}`);
    document.getElementById(`${list}-${chosen}`)?.scrollIntoView({ block: "nearest" });
  }, [editor, isOpen, list, chosen]);

  if (!isOpen) return null;
  return (
    <Floating editor={editor} from={completing.from} to={completing.to} side="below">
      <div className="completions" id={list} role="listbox" aria-label={labels[completing.of]}>
        {entries.map((entry, index) => (
          <div
            key={entry.key}
            id={`${list}-${index}`}
            className="completion"
            role="option"
            tabIndex={-1}
            aria-selected={index === chosen}
            // Keep the focus in the editor.
            onPointerDown={(event) => event.preventDefault()}
            onClick={() => put(entry)}
          >
            {entry.icon}
            <bdi className="row-label">{entry.name}</bdi>
            {completing.of === "member" && (
              <NamesakeHint roster={known.roster} label={entry.name} />
            )}
            {entry.aside !== undefined && (
              <kbd className="completion-aside">
                <bdi dir="ltr">{entry.aside}</bdi>
              </kbd>
            )}
          </div>
        ))}
      </div>
    </Floating>
  );
}

const labels = {
  block: t("Blocks"),
  member: t("Members"),
  note: t("Notes"),
  tag: t("Tags"),
  emoji: t("Emoji"),
} as const;

/** Tracks the autocomplete, from local typing until the caret leaves the query. */
function useCompleting(editor: Editor): readonly [Completing | undefined, stop: () => void] {
  const [completing, set] = useState<Completing>();
  /** The position of a dismissed trigger, which stays closed while the user types on. */
  const left = useRef<number>(undefined);
  const now = useRef<Completing>(undefined);
  useEffect(() => {
    const become = (next: Completing | undefined) => {
      if (next === undefined) left.current = undefined;
      now.current = next?.from === left.current ? undefined : next;
      set(now.current);
    };
    const follow = ({ transaction }: { readonly transaction: Transaction }) => {
      const isRemote = transaction.getMeta(ySyncPluginKey) !== undefined;
      // Remote edits can also change the text after a trigger, and must not open the list.
      const isTyped = transaction.docChanged && !isRemote && editor.view.hasFocus();
      if (isTyped || now.current !== undefined) become(completingIn(editor.state));
    };
    const leave = () => become(undefined);
    // The user may have typed a trigger before this module loaded.
    if (editor.view.hasFocus() && editor.can().undo()) become(completingIn(editor.state));
    editor.on("transaction", follow);
    editor.on("blur", leave);
    return () => {
      editor.off("transaction", follow);
      editor.off("blur", leave);
    };
  }, [editor]);
  const stop = () => {
    left.current = now.current?.from;
    now.current = undefined;
    set(undefined);
  };
  return [completing, stop];
}

function useEntries(
  completing: Completing | undefined,
  { names, roster, notes, space, createNote, onDue, onEmbed }: Omit<CompletionsProps, "editor">,
  editor: Editor,
): readonly Entry[] {
  const [emoji, setEmoji] = useState<readonly Entry[]>([]);
  const { of, typed = "" } = completing ?? {};
  const aliases = useAliases(space, of === "note" ? typed.trim() : "");
  useEffect(() => {
    if (of !== "emoji") return;
    let isCancelled = false;
    const found = emojiCalled(typed, shownMax).then((all) => {
      if (isCancelled) return;
      setEmoji(
        all.map(({ emoji: sign, label }) => ({
          key: sign,
          name: label,
          icon: <span aria-hidden>{sign}</span>,
          put: write(sign),
        })),
      );
    });
    // If the emoji data cannot be loaded, no list opens and the typed text stays.
    found.catch(() => {});
    return () => {
      isCancelled = true;
    };
  }, [of, typed]);
  switch (of) {
    case undefined:
      return [];
    case "note":
      return noteEntries(typed, notes, aliases, createNote, space?.catalog.tree.get());
    case "tag":
      return tagEntries(typed, notes);
    case "emoji":
      return emoji;
    case "block": {
      const kinds = editor.isActive("table")
        ? [...tableActions.flat(), ...blockKinds.filter(({ put }) => put !== insertTable)]
        : blockKinds;
      const due: BlockKind[] =
        onDue && editor.isActive("taskItem")
          ? [
              {
                name: t("Due date"),
                // Untranslated: keywords.
                words: "deadline due date",
                icon: <CalendarDays aria-hidden />,
                put: onDue,
              },
            ]
          : [];
      const views: BlockKind[] = onEmbed
        ? [
            {
              name: t("View of a list"),
              // Untranslated: keywords.
              words: "embed database board calendar base view of a list",
              icon: <Columns2 aria-hidden />,
              put: onEmbed,
            },
          ]
        : [];
      return rankMatches(
        [...due, ...kinds, ...views],
        typed,
        ({ name, words }) => `${name} ${words}`,
      ).map(({ name, icon, typed: aside, put }) => ({ key: name, name, icon, aside, put }));
    }
    case "member": {
      return matchingNames(names, typed)
        .slice(0, shownMax)
        .map((name) => ({ key: name, name, put: mention(name, roster) }));
    }
  }
}

/** Offers matching tags from all notes. An exact match comes first. */
function tagEntries(typed: string, notes: readonly NoteRow[]): readonly Entry[] {
  const all = [...new Set(notes.flatMap(({ tags, trashed }) => (trashed ? [] : tags)))].sort();
  return rankMatches(all, typed, (tag) => tag)
    .slice(0, shownMax)
    .map((tag) => ({ key: tag, name: `#${tag}`, put: write(`#${tag} `) }));
}

/** Offers notes by title or alias, and a new note if no title matches exactly. */
function noteEntries(
  typed: string,
  notes: readonly NoteRow[],
  aliases: readonly Alias[],
  createNote: CompletionsProps["createNote"],
  tree: NoteTree | undefined,
): readonly Entry[] {
  const named = notes.flatMap((note) => {
    const title = plainTitle(note);
    const label = shownTitle(title) + (tree ? shownSuffix(tree, note.id) : "");
    return note.trashed || title === "" ? [] : [{ id: note.id, title, label }];
  });
  const found = rankMatches(named, typed, ({ label }) => label).slice(0, shownMax);
  const wanted = typed.trim();
  const isThere = named.some(({ title }) => title.toLowerCase() === wanted.toLowerCase());
  return [
    ...found.map(({ id, title, label }) => ({
      key: id,
      name: label,
      icon: <FileText aria-hidden />,
      put: (editor: Editor) => name(editor, id, title),
    })),
    ...rankMatches(aliases, typed, ({ alias }) => alias)
      .slice(0, shownMax)
      .map(({ note, alias }) => {
        const { title = alias, label = alias } = named.find(({ id }) => id === note) ?? {};
        const link = { type: "noteLink", attrs: { note, title, label: alias } };
        return {
          key: `${note} ${alias}`,
          name: `${alias} (${label})`,
          icon: <FileText aria-hidden />,
          put: (editor: Editor) => void editor.commands.insertContent(link),
        };
      }),
    ...(wanted === "" || isThere
      ? []
      : [
          {
            key: "new",
            name: t("New note “{title}”", { title: wanted }),
            icon: <FilePlus aria-hidden />,
            put: (editor: Editor) => {
              const place = new TrackedPosition(editor, editor.state.selection.from, -1);
              const made = createNote(wanted)
                .then((id) => name(editor, id, wanted, place))
                .finally(() => place.leave());
              attempt(made, t("The note could not be created. Please try again."));
            },
          },
        ]),
  ];
}

function name(editor: Editor, note: DocumentId, title: string, place?: TrackedPosition): void {
  if (editor.isDestroyed) return;
  const at = place?.now;
  const link = { type: "noteLink", attrs: { note, title } };
  const { empty, from } = editor.state.selection;
  // If the user has moved the caret in the meantime, leave it there.
  if (at === undefined || (empty && from === at)) editor.commands.insertContent(link);
  else editor.commands.insertContentAt(at, link, { updateSelection: false });
}

const write = (words: string) => (editor: Editor) =>
  void editor.commands.insertContent({ type: "text", text: words });

const mention = (label: string, roster: Roster | undefined) => (editor: Editor) => {
  const member = roster?.called(label)[0];
  if (member === undefined) return write(`@${label} `)(editor);
  const {
    tr,
    schema,
    selection: { from },
  } = editor.state;
  const link = schema.mark("link", {
    href: mentionAddress({ member: member.id, name: member.name }),
  });
  const text = `@${member.name}`;
  editor.view.dispatch(tr.insertText(`${text} `).addMark(from, from + text.length, link));
};
