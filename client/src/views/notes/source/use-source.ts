/** Connects an open editor to previews, anchors and the links in source text. */
import { useEffect, useEffectEvent } from "react";
import type { Editor } from "@tiptap/core";
import { Selection } from "@tiptap/pm/state";
import { t } from "../../../language/t.ts";
import { openLink } from "../../../model/note/links.ts";
import type { Space } from "../../../engine/space.ts";
import { attempt } from "../../../ui/attempt.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useAppNavigation } from "../../common/app-context.ts";
import { noteNamed, storeLinkTargets } from "./named-links.ts";
import { revealAnchors, wantedAnchor } from "./anchors.ts";
import { showPreviews } from "./previews.ts";
import { skipProperties, wouldJoinProperties } from "./source-commands.ts";
import { type Part, partsIn } from "./source-parts.ts";
import { markTypedSource, startFormula } from "./source-rules.ts";
import { isInView } from "./view-island.ts";
import { audienceWith } from "../../../runtime/audiences/api.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";

export function useSource(editor: Editor, space: Space, openNote: string): void {
  const { app, go } = useAppNavigation();
  const outer = spaceOfNotes(app, space);
  const openNamed = useEffectEvent(async ({ body, anchor = "", note: stored }: Part) => {
    const note = await noteNamed(space, body, stored, outer);
    if (note === undefined) return showNotice(t("No note is called “{title}”.", { title: body }));
    wantedAnchor.set({ note, anchor });
    go({ kind: "note", space: (audienceWith(outer, note)?.space ?? space).tag, note });
  });
  useEffect(() => {
    skipProperties(editor);
    const ends = [
      showPreviews(editor),
      markTypedSource(editor),
      storeLinkTargets(editor, space, outer),
      revealAnchors(editor, openNote),
      listen(editor, (part) => attempt(openNamed(part), t("The note could not be opened."))),
    ];
    return () => {
      for (const end of ends) end();
    };
  }, [editor, space, outer, openNote]);
}

/** Makes a click or Alt+Enter follow a link or footnote. Returns a function that stops it. */
function listen(editor: Editor, openNamed: (part: Part) => void): () => void {
  const { view } = editor;
  const moveTo = (at: number, direction: 1 | -1) => {
    const selection = Selection.near(view.state.doc.resolve(at), direction);
    view.dispatch(view.state.tr.setSelection(selection));
    if (view.editable) view.focus();
    const line = selection.$from.depth > 0 && view.nodeDOM(selection.$from.before());
    if (line instanceof Element) line.scrollIntoView({ block: "nearest" });
  };
  /** False if there is nothing at that position. */
  const follow = (at: number): boolean => {
    const parts = partsIn(view.state.doc);
    const part = parts.findLast(({ from, to }) => from < at && at < to);
    if (part?.kind === "name") openNamed(part);
    else if (part?.kind === "address") openLink(part.body);
    else if (part?.kind === "footnote" || part?.kind === "definition") {
      const wanted = part.kind === "footnote" ? "definition" : "footnote";
      const other = parts.find(
        ({ kind, body }) => kind === wanted && body.toLowerCase() === part.body.toLowerCase(),
      );
      if (other !== undefined) moveTo(other.to, -1);
    } else return false;
    return true;
  };
  const press = (event: MouseEvent) => {
    const { target, button, shiftKey } = event;
    if (!(target instanceof Element) || button !== 0 || shiftKey) return;
    const preview = target.closest<HTMLElement>(".source-preview");
    const link = target.matches("[data-footnote]") ? target : target.closest(".source-link");
    if (preview !== null) {
      const end = view.posAtDOM(preview, 0);
      if (preview.dataset["kind"] === "footnote") follow(end - 1);
      else moveTo(end - 1, -1);
    } else if (link === null || !follow(view.posAtDOM(link, 0) + 1)) return;
    event.preventDefault();
  };
  const key = (event: KeyboardEvent) => {
    if (isInView(event)) return;
    if (event.key === "Enter" && !event.isComposing && startFormula(editor)) event.preventDefault();
    const isFollow = event.altKey && event.key === "Enter";
    if (isFollow ? follow(view.state.selection.from) : wouldJoinProperties(view.state, event.key))
      event.preventDefault();
  };
  // The editor ignores an event whose default was prevented before it arrives.
  const over = new AbortController();
  const options = { capture: true, signal: over.signal };
  view.dom.addEventListener("mousedown", press, options);
  view.dom.addEventListener("keydown", key, options);
  return () => over.abort();
}
