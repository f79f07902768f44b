/**
 * Mounts the editing tools of a note: menus, autocomplete, find and highlighting. It is loaded
 * after the note is on screen, so it does not delay opening.
 */
import { useEffect, useEffectEvent, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { t } from "../../../language/t.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { hasMod, letterOf } from "../../../ui/keys.ts";
import { hasModAlt } from "../../../ui/keys.ts";
import { useApp, useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { Meanwhile } from "../../../ui/later.tsx";
import { useMembers } from "../../common/members.ts";
import { useObservable } from "../../../ui/observable.ts";
import { authorsShownIn } from "../reading.ts";
import { BlockHandle } from "./block-handle.tsx";
import { BlockTools } from "./block-tools.tsx";
import { Completions } from "./completions.tsx";
import { followCuts } from "./cut-lines.ts";
import { FindBar } from "./find-bar.tsx";
import { Islands } from "./islands.tsx";
import { LinkTools } from "./link-tools.tsx";
import { beginComment, markComments } from "./comment-marks.ts";
import { paintMentions } from "./mention-colours.ts";
import { moveBlocks } from "./move-blocks.ts";
import { repeatTasks } from "./repeat-tasks.ts";
import { CommentTool, SelectionTools } from "./selection-tools.tsx";
import { syncTypedTags, showTags } from "./tags-in-text.ts";
import { watchAssignments } from "./typed-assignments.ts";
import { announceTypedEvent, watchTypedEvent } from "./typed-events.ts";
import { announceTask, notAnnounced } from "../../../runtime/api/announce-task.ts";
import { useSuggesting } from "./use-suggesting.ts";
import { addWritingKeys } from "./writing-keys.ts";
import { useSource } from "../source/use-source.ts";
import { embedView } from "../source/source-commands.ts";
import { isInView } from "../source/view-island.ts";
import { useIsGuestSpace } from "../../common/is-guest-space.ts";
import { useRoster } from "../../common/use-roster.ts";
import { setRoster } from "../editor/member-mentions.ts";
import { linkableNotes } from "../../../runtime/audiences/api.ts";
import { AuthorsBar } from "./authors-bar.tsx";
import { DueAtCaret } from "./due-at-caret.tsx";
import { EmbedDialog } from "../../lists/embed-dialog.tsx";
import "./aids.css";

export { LinkDialog } from "../editor/link-dialog.tsx";
export { BlockMenu } from "./block-handle.tsx";
export { ColourPanel } from "./colour-panel.tsx";
export { Outline } from "./outline.tsx";

export interface AidsProps {
  readonly editor: Editor;
  readonly note: OpenNote;
  readonly readOnly: boolean;
  readonly mayComment: boolean;
  readonly onLink: () => void;
  /** Called when the caret moves up out of the first line. */
  readonly onUp: () => void;
  readonly isFinding: boolean;
  readonly onFinding: (isFinding: boolean) => void;
}

export function Aids({
  editor,
  note,
  readOnly,
  mayComment,
  onLink,
  onUp,
  isFinding,
  onFinding,
}: AidsProps) {
  const space = useSpace();
  const { setSide, show } = useAppNavigation();
  const onComment = () => {
    beginComment(editor, note.id);
    setSide({ kind: "comments", note: note.id });
  };
  const onSuggest = useSuggesting(editor, note, mayComment);
  const showComments = useEffectEvent(() => setSide({ kind: "comments", note: note.id }));
  const members = useMembers();
  const outer = spaceOfNotes(useApp(), space);
  const linkable = useMemo(() => linkableNotes(space, outer), [space, outer]);
  const notes = useObservable(linkable.notes);
  const names = useMemo(() => members.map(({ name }) => name), [members]);
  const roster = useRoster();
  useEffect(() => setRoster(editor, roster), [editor, roster]);
  useEffect(() => paintMentions(editor, names), [editor, names]);
  useTags(editor, note.id, readOnly, (tag) => show({ kind: "find", typed: `tag:${tag}` }));
  useCuts(editor, note, readOnly);
  useColouredCode(editor);
  useSource(editor, space, note.id);
  useEffect(
    () => markComments(editor, note, mayComment, () => showComments()),
    [editor, note, mayComment],
  );
  useEffect(() => repeatTasks(editor, note.doc.getXmlFragment(note.fragment)), [editor, note]);
  useEffect(
    () =>
      watchAssignments(editor, roster, (text, assignees) =>
        attempt(announceTask(space, note.id, text, assignees), notAnnounced),
      ),
    [editor, roster, space, note.id],
  );
  useEffect(
    () => watchTypedEvent(editor, (...yaml) => void announceTypedEvent(space, note.id, yaml)),
    [editor, space, note.id],
  );
  const showsAuthors = useObservable(authorsShownIn) === note.id;
  const hasMouse = matchMedia("(pointer: fine)").matches;
  const islands = (
    <Islands editor={editor} note={note.id} attached={note.files} readOnly={readOnly} />
  );
  const [asked, setAsked] = useState(0);
  const [asksDue, setAsksDue] = useState(false);
  const [asksView, setAsksView] = useState(false);
  const isGuest = useIsGuestSpace();
  const closeEmbedDialog = (): void => {
    // The editor is inert until the dialog is gone.
    flushSync(() => setAsksView(false));
    if (!editor.isDestroyed) editor.view.focus();
  };
  const onFind = () => {
    onFinding(true);
    setAsked(asked + 1);
  };
  useNoteKeys(editor, onFind, mayComment ? onComment : undefined);
  const up = useRef(onUp);
  useEffect(() => {
    up.current = onUp;
  });
  useEffect(() => addWritingKeys(editor, () => up.current()), [editor]);
  const always = (
    <>
      {islands}
      {isFinding && (
        <FindBar
          editor={editor}
          readOnly={readOnly}
          asked={asked}
          onClose={() => onFinding(false)}
        />
      )}
      {readOnly && mayComment && hasMouse && (
        <CommentTool editor={editor} onComment={onComment} onSuggest={onSuggest} />
      )}
      {showsAuthors && (
        <AuthorsBar editor={editor} note={note} onClose={() => authorsShownIn.set(undefined)} />
      )}
    </>
  );
  if (readOnly) return always;
  return (
    <>
      {always}
      <Completions
        editor={editor}
        names={roster.offered}
        roster={roster}
        onDue={() => setAsksDue(true)}
        onEmbed={isGuest ? undefined : () => setAsksView(true)}
        notes={notes}
        space={space}
        createNote={(title) => space.catalog.createNote(title)}
      />
      <BlockTools editor={editor} note={note.id} />
      {asksDue && (
        <DueAtCaret
          editor={editor}
          content={note.doc.getXmlFragment(note.fragment)}
          onClose={() => setAsksDue(false)}
        />
      )}
      {asksView && (
        <Meanwhile>
          <EmbedDialog onChoose={(yaml) => embedView(editor, yaml)} onClose={closeEmbedDialog} />
        </Meanwhile>
      )}
      <LinkTools editor={editor} onLink={onLink} />
      {hasMouse && (
        <SelectionTools
          editor={editor}
          onLink={onLink}
          onComment={onComment}
          onSuggest={onSuggest}
        />
      )}
      {hasMouse && <BlockHandle editor={editor} />}
    </>
  );
}

function useCuts(editor: Editor, note: OpenNote, readOnly: boolean): void {
  useEffect(() => (readOnly ? undefined : followCuts(editor, note)), [editor, note, readOnly]);
}

function useTags(
  editor: Editor,
  note: DocumentId,
  readOnly: boolean,
  onFollow: (tag: string) => void,
): void {
  const space = useSpace();
  const follow = useRef(onFollow);
  useEffect(() => {
    follow.current = onFollow;
  });
  useEffect(() => showTags(editor, (tag) => follow.current(tag)), [editor]);
  useEffect(() => {
    if (readOnly) return;
    return syncTypedTags(editor, {
      all: () => space.catalog.tree.get().get(note)?.tags ?? [],
      change: (change) =>
        attempt(
          space.catalog.tagNote(note, change),
          t("The tags could not be changed. Please try again."),
        ),
    });
  }, [editor, note, readOnly, space]);
}

/** Handles the shortcuts for find, comment and moving blocks, before they reach the editor. */
function useNoteKeys(
  editor: Editor,
  onFind: () => void,
  onComment: (() => void) | undefined,
): void {
  const handlers = useRef({ onFind, onComment });
  useEffect(() => {
    handlers.current = { onFind, onComment };
  });
  useEffect(() => {
    const around = editor.view.dom.parentElement;
    const press = (event: KeyboardEvent) => {
      if (isInView(event)) return;
      const key = letterOf(event);
      const isMoved = event.altKey && event.shiftKey && !event.ctrlKey && !event.metaKey;
      let isUsed = false;
      if (hasMod(event) && !event.shiftKey && key === "f") {
        handlers.current.onFind();
        isUsed = true;
      } else if (handlers.current.onComment && hasModAlt(event) && event.code === "KeyM") {
        handlers.current.onComment();
        isUsed = true;
      } else if (editor.isEditable && hasMod(event) && event.shiftKey && key === "d") {
        isUsed = moveBlocks(editor, "duplicate");
      } else if (editor.isEditable && isMoved && (key === "arrowup" || key === "arrowdown")) {
        moveBlocks(editor, key === "arrowup" ? "up" : "down");
        isUsed = true;
      }
      if (!isUsed) return;
      event.preventDefault();
      event.stopPropagation();
    };
    around?.addEventListener("keydown", press, { capture: true });
    return () => around?.removeEventListener("keydown", press, { capture: true });
  }, [editor]);
}

const hasCode = (node: Node): boolean =>
  node.isTextblock ? node.type.name === "codeBlock" : node.children.some(hasCode);

/** Loads syntax highlighting once the note has a code block. */
function useColouredCode(editor: Editor): void {
  useEffect(() => {
    let end: (() => void) | undefined;
    let isCancelled = false;
    const look = () => {
      if (!hasCode(editor.state.doc)) return;
      editor.off("update", look);
      const begun = import("./code-colours.ts").then(({ colourCode }) => {
        if (!isCancelled) end = colourCode(editor);
      });
      // If the module cannot be loaded offline, code stays uncoloured.
      begun.catch(() => {});
    };
    editor.on("update", look);
    look();
    return () => {
      isCancelled = true;
      editor.off("update", look);
      end?.();
    };
  }, [editor]);
}
