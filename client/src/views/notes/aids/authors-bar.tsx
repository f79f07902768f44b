/** The legend for a note's author colours. It also names the author at the caret and the mouse. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import { X } from "lucide-react";
import { t } from "../../../language/t.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { useSpace } from "../../common/app-context.ts";
import { IconButton } from "../../../ui/button.tsx";
import { useOpen } from "../../../ui/use-open.ts";
import { useEditorState } from "../editor/use-editor-state.ts";
import {
  type AuthorColours,
  colourAuthors,
  type Part,
  partKey,
  partsOf,
  type Passage,
} from "./author-colours.ts";
import { Floating } from "./floating.tsx";
import type { LiveAuthors } from "../../../runtime/history/api.ts";
import "./authors-bar.css";

export interface AuthorsBarProps {
  readonly editor: Editor;
  readonly note: OpenNote;
  readonly onClose: () => void;
}

const end = (authors: LiveAuthors) => authors.close();

export function AuthorsBar({ editor, note, onClose }: AuthorsBarProps) {
  const space = useSpace();
  const open = useCallback(() => space.history.openAuthors(note), [space, note]);
  const authors = useOpen(open, end);
  return (
    <section className="authors-bar" aria-label={t("Authors")}>
      {authors.kind === "failed" && (
        <p className="authors-none">
          {t("Authors could not be loaded. Close this and try again.")}
        </p>
      )}
      {authors.kind === "open" && <Colours editor={editor} authors={authors.value} />}
      <IconButton
        label={t("Hide authors")}
        onPress={() => {
          onClose();
          editor.commands.focus();
        }}
      >
        <X aria-hidden />
      </IconButton>
    </section>
  );
}

interface ColoursProps {
  readonly editor: Editor;
  readonly authors: LiveAuthors;
}

function Colours({ editor, authors }: ColoursProps) {
  const [passages, setPassages] = useState<readonly Passage[]>([]);
  const [only, setOnly] = useState<string>();
  const colours = useRef<AuthorColours>(undefined);
  useEffect(() => {
    const begun = colourAuthors(editor, authors, setPassages);
    colours.current = begun;
    begun.painting.now();
    const undo = authors.onKnown.on(begun.painting.now);
    return () => {
      undo();
      begun.painting.end();
    };
  }, [editor, authors]);
  const caret = useEditorState<number>(
    editor,
    ({ state }) => state.selection.head,
    (a, b) => a === b,
  );
  const parts = partsOf(passages);
  const all = parts.reduce((sum, { letters }) => sum + letters, 0);
  const here = authorAt(passages, caret);
  if (parts.length === 0) {
    return <p className="authors-none">{t("This note has no versions yet.")}</p>;
  }
  return (
    <>
      <ul className="authors" aria-label={t("Show only what they wrote")}>
        {parts.map((part) => {
          const key = partKey(part);
          const isOnly = only === key;
          return (
            <li key={key}>
              <button
                type="button"
                className="authors-name"
                aria-pressed={isOnly}
                onClick={() => {
                  setOnly(isOnly ? undefined : key);
                  colours.current?.showOnly(isOnly ? undefined : key);
                }}
              >
                <bdi className={`author-look by-${part.hue} line-${part.line}`}>{nameOf(part)}</bdi>{" "}
                {t("{percent, number} %", {
                  percent: Math.max(1, Math.round((100 * part.letters) / all)),
                })}
              </button>
            </li>
          );
        })}
      </ul>
      <output className="authors-here">
        {here !== undefined && t("At the cursor: {name}", { name: nameOf(here) })}
      </output>
      <UnderPointer editor={editor} passages={passages} />
    </>
  );
}

const restsAfterMs = 250;

/** A tooltip that names the author of the text under the mouse. */
function UnderPointer({
  editor,
  passages,
}: {
  readonly editor: Editor;
  readonly passages: readonly Passage[];
}) {
  const [at, setAt] = useState<number>();
  useEffect(() => {
    const { dom } = editor.view;
    const over = new AbortController();
    const { signal } = over;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const leave = () => {
      clearTimeout(timer);
      setAt(undefined);
    };
    const rest = ({ clientX: left, clientY: top, pointerType }: PointerEvent) => {
      leave();
      if (pointerType !== "mouse") return;
      timer = setTimeout(() => {
        if (!editor.isDestroyed) setAt(editor.view.posAtCoords({ left, top })?.pos);
      }, restsAfterMs);
    };
    dom.addEventListener("pointermove", rest, { signal });
    dom.addEventListener("pointerleave", leave, { signal });
    dom.addEventListener("keydown", leave, { signal });
    document.addEventListener("scroll", leave, { signal, capture: true });
    return () => {
      over.abort();
      clearTimeout(timer);
    };
  }, [editor]);
  const passage = at === undefined ? undefined : authorAt(passages, at);
  if (at === undefined || passage === undefined) return null;
  return (
    <Floating editor={editor} from={at} to={at} side="above">
      {/* Hidden from screen readers, because the legend names the author at the caret. */}
      <span className="tooltip" aria-hidden="true">
        {nameOf(passage)}
      </span>
    </Floating>
  );
}

const nameOf = ({ author }: Pick<Part, "author">): string => author?.name || t("Somebody");

/** Returns the passage of the character before `at`, or after it at the start of a line. */
const authorAt = (passages: readonly Passage[], at: number): Passage | undefined =>
  passages.find(({ from, to }) => from < at && at <= to) ??
  passages.find(({ from }) => from === at);
