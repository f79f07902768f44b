/** Starts suggestions from the editor, and tells the user when one of their edits crossed another. */
import { useCallback, useEffect, useEffectEvent } from "react";
import type { Editor } from "@tiptap/core";
import { TextSelection } from "@tiptap/pm/state";
import { watchComments } from "@skein/shared/note/comment-places.ts";
import { type Suggestion, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { t } from "../../../language/t.ts";
import { FlatNote } from "../../../model/suggestions/flat-note.ts";
import { locateSuggestion } from "../../../model/suggestions/locate-suggestion.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { hasModAlt } from "../../../ui/keys.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useAppNavigation } from "../../common/app-context.ts";
import {
  commentedRange,
  suggestOnSelection,
  threadInList,
  threadInText,
} from "../../common/comment-requests.ts";
import { crossingText } from "../../common/crossing-text.ts";
import { useRoster } from "../../common/use-roster.ts";
import { followAcceptances } from "./acceptances.ts";
import { anchorAt, textIn } from "./comment-anchors.ts";

/** Opening a note can settle a crossing before the editing tools have loaded. */
const justSettledMs = 10_000;

function beginSuggestion(editor: Editor, note: OpenNote): void {
  const { selection, doc } = editor.state;
  const range = TextSelection.between(selection.$from, selection.$to);
  const quote = textIn(doc, range);
  const flat = new FlatNote(note.doc);
  const anchor = { ...anchorAt(editor, range, quote), exact: true } as const;
  const { from, to } = locateSuggestion(flat, quote, anchor);
  commentedRange.set({
    note: note.id,
    place: { ...flat.placeAt(from, to), isSuggestion: true },
    onDone() {
      if (editor.isDestroyed) return;
      editor.commands.setTextSelection(editor.state.selection.to);
      editor.view.focus();
    },
  });
}

/** Returns the function that starts a suggestion on the selection. */
export function useSuggesting(editor: Editor, note: OpenNote, mayComment: boolean): () => void {
  const { setSide } = useAppNavigation();
  const roster = useRoster();
  const onSuggest = useCallback(() => {
    beginSuggestion(editor, note);
    setSide({ kind: "comments", note: note.id });
  }, [editor, note, setSide]);
  useEffect(
    () => (mayComment ? followAcceptances(editor, note) : undefined),
    [editor, note, mayComment],
  );
  useEffect(() => {
    if (!mayComment) return;
    // The text of a locked note has a selection, but never the focus.
    const press = (event: KeyboardEvent): void => {
      if (!hasModAlt(event) || event.code !== "KeyS" || editor.isDestroyed) return;
      if (!editor.view.dom.contains(getSelection()?.anchorNode ?? null)) return;
      event.preventDefault();
      onSuggest();
    };
    document.addEventListener("keydown", press);
    suggestOnSelection.set(onSuggest);
    return () => {
      document.removeEventListener("keydown", press);
      if (suggestOnSelection.get() === onSuggest) suggestOnSelection.set(undefined);
    };
  }, [editor, mayComment, onSuggest]);

  const show = useEffectEvent((name: string): void => {
    threadInText.set({ note: note.id, name });
    threadInList.set({ note: note.id, name });
    setSide({ kind: "comments", note: note.id });
  });
  const tell = useEffectEvent((suggestion: Suggestion): void => {
    const { name, by, crossing } = suggestion;
    if (!crossing || ![by, crossing.against].some((each) => roster.get(each ?? "")?.isMe)) return;
    showNotice(crossingText(suggestion, roster), { label: t("Show"), run: () => show(name) });
  });
  useEffect(() => {
    const all = () => [...suggestionStates(note.doc).values()];
    const older = all().filter(({ atMs }) => Math.abs(Date.now() - atMs) > justSettledMs);
    const known = new Set(older.map(({ name }) => name));
    const look = (): void => {
      for (const each of all()) {
        if (!known.has(each.name) && each.decision === undefined) tell(each);
        known.add(each.name);
      }
    };
    look();
    return watchComments(note.doc, look);
  }, [note]);
  return onSuggest;
}
