/** The find and replace bar of a note. Matches are shown as highlights (painting.ts). */
import { useEffect, useMemo, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import type { Node as Block } from "@tiptap/pm/model";
import { CaseSensitive, ChevronDown, ChevronUp, X } from "lucide-react";
import { t } from "../../../language/t.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { TextField } from "../../../ui/field.tsx";
import { panelsEnd } from "../editor/hidden-event.ts";
import { useEditorState } from "../editor/use-editor-state.ts";
import { replaceableIn, findIn, type Found, foundMax } from "./finding.ts";
import { paint, rangeIn, unpaint } from "./painting.ts";
import { ReplaceWords } from "./replacing.ts";
import { Form } from "../../../ui/form.tsx";

export interface FindBarProps {
  readonly editor: Editor;
  readonly readOnly: boolean;
  /** Changes each time the user presses the find shortcut, which refocuses the field. */
  readonly asked: number;
  readonly onClose: () => void;
}

export function FindBar({ editor, readOnly, asked, onClose }: FindBarProps) {
  const doc = useEditorState<Block>(
    editor,
    ({ state }) => state.doc,
    (a, b) => a === b,
  );
  const [query, setQuery] = useState(() => selectedWords(editor));
  const [replacement, setReplacement] = useState("");
  const [matchesCase, setMatchesCase] = useState(false);
  const start = panelsEnd(editor.state);
  const found = useMemo(
    () => findIn(doc, query, matchesCase, foundMax, start),
    [doc, query, matchesCase, start],
  );
  const replaceable = useMemo(
    () => replaceableIn(doc, query, matchesCase, start),
    [doc, query, matchesCase, start],
  );
  const [place, setPlace] = useState(0);
  const at = found.length === 0 ? 0 : Math.min(place, found.length - 1);
  const now = found[at];
  usePainted(editor, found, now);

  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, [asked]);
  const go = (by: 1 | -1) => {
    if (found.length === 0) return;
    const next = (at + by + found.length) % found.length;
    setPlace(next);
    show(editor, found[next]);
  };
  const close = () => {
    onClose();
    const chain = editor.chain();
    if (now !== undefined) chain.setTextSelection(now);
    chain.focus().run();
  };
  const bar = useRef<HTMLElement>(null);
  const closing = useRef(close);
  useEffect(() => {
    closing.current = close;
  });
  useEffect(() => {
    const { current: element } = bar;
    const press = (event: KeyboardEvent) => {
      if (event.key !== "Escape") return;
      event.preventDefault();
      event.stopPropagation();
      closing.current();
    };
    element?.addEventListener("keydown", press);
    return () => element?.removeEventListener("keydown", press);
  }, []);
  const replace = (all: readonly Found[]) => {
    editor.view.dispatch(editor.state.tr.step(new ReplaceWords(all, replacement)));
    const left = findIn(editor.state.doc, query, matchesCase, foundMax, start);
    // Continue after the replacement, which may itself contain the query.
    const end = (all[0]?.from ?? 0) + replacement.length;
    const next = Math.max(
      0,
      left.findIndex(({ from }) => from >= end),
    );
    setPlace(next);
    show(editor, left[next]);
    // The buttons are about to be disabled, so they cannot keep the focus.
    if (left.length === 0) field.current?.focus();
  };
  const count = found.length >= foundMax ? `${foundMax}+` : String(found.length);
  return (
    <search className="find-bar" aria-label={t("In this note")} ref={bar}>
      <Form onSubmit={() => go(1)}>
        <TextField
          label={t("Find")}
          hidesLabel
          placeholder={t("Find")}
          value={query}
          inputRef={field}
          onChange={(next) => {
            setQuery(next);
            setPlace(0);
            show(editor, findIn(doc, next, matchesCase, foundMax, start)[0]);
          }}
          startsFocused
        />
        <output className="find-count">
          {query !== "" &&
            (found.length === 0
              ? t("No results")
              : t("{position} of {total}", { position: at + 1, total: count }))}
        </output>
        <IconButton
          label={t("Match case")}
          isPressed={matchesCase}
          onPress={() => setMatchesCase(!matchesCase)}
        >
          <CaseSensitive aria-hidden />
        </IconButton>
        <IconButton
          label={t("Previous", { context: "search result" })}
          isDisabled={found.length === 0}
          onPress={() => go(-1)}
        >
          <ChevronUp aria-hidden />
        </IconButton>
        <IconButton
          label={t("Next", { context: "search result" })}
          keys="Enter"
          isDisabled={found.length === 0}
          onPress={() => go(1)}
        >
          <ChevronDown aria-hidden />
        </IconButton>
        <IconButton label={t("Close")} keys="Esc" onPress={close}>
          <X aria-hidden />
        </IconButton>
      </Form>
      {!readOnly && (
        <Form
          onSubmit={() => {
            if (now !== undefined) replace([now]);
          }}
        >
          <TextField
            label={t("Replace with")}
            hidesLabel
            placeholder={t("Replace with")}
            value={replacement}
            onChange={setReplacement}
          />
          <Button size="small" submits isDisabled={found.length === 0}>
            {t("Replace")}
          </Button>
          <Button
            size="small"
            isDisabled={replaceable.length === 0}
            onPress={() => replace(replaceable)}
          >
            {t("Replace all")}
          </Button>
        </Form>
      )}
    </search>
  );
}

function selectedWords({ state }: Editor): string {
  const { from, to, $from, $to } = state.selection;
  return $from.sameParent($to) ? state.doc.textBetween(from, to) : "";
}

/** Scrolls to a match, and expands any toggles that hide it. */
function show(editor: Editor, found: Found | undefined): void {
  if (found === undefined) return;
  const { startContainer } = rangeIn(editor, found);
  const element = startContainer instanceof Element ? startContainer : startContainer.parentElement;
  for (let at = element; at !== null && at !== editor.view.dom; at = at.parentElement) {
    if (at instanceof HTMLElement && at.hidden) {
      at.closest('[data-type="details"]')?.querySelector("button")?.click();
    }
  }
  element?.scrollIntoView({ block: "center" });
}

function usePainted(editor: Editor, found: readonly Found[], now: Found | undefined): void {
  useEffect(() => {
    if (editor.isDestroyed) return;
    const rangesOf = (all: readonly Found[]) => all.map((each) => rangeIn(editor, each));
    paint("found", rangesOf(found));
    paint("found-now", rangesOf(now ? [now] : []), 1);
    return () => unpaint(["found", "found-now"]);
  }, [editor, found, now]);
}
