/** The field for a note's title, which is saved in the space's note list, not with the text. */
import { useCallback, useEffect, useRef, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { takeFresh } from "../common/fresh-note.ts";
import { useSpace } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { isComposing } from "../../ui/keys.ts";
import { useGrowing } from "../../ui/growing.ts";
import { Cell, derived } from "../../platform/observable.ts";
import { Refusal } from "../../platform/refusal.ts";
import { attention } from "../../ui/attention.ts";
import { guardUnsaved } from "../common/unsaved.ts";
import { translatedTitle } from "../../model/note/note-labels.ts";

interface TitleProps {
  /** Receives a function that focuses the field. */
  readonly onReady: (focus: () => void) => void;
  readonly note: DocumentId;
  readonly title: string;
  readonly readOnly: boolean;
  readonly onEnter: () => void;
  /** Offers typed text to the note's body. Returns true if the title must not get it. */
  readonly onType: (text: string) => boolean;
  /** Called when the user types in the title again, or the field loses focus. */
  readonly onLeave: () => void;
}

/** A pause in typing after which the new title is saved; leaving the field saves at once. */
const saveAfterMs = 700;

/** The newest title typed in this tab, until it is committed. */
export const unsavedTitle = new Cell<{ readonly note: DocumentId } | undefined>(undefined);
guardUnsaved(derived([unsavedTitle], Boolean), window);

export function Title({ onReady, note, title, readOnly, onEnter, onType, onLeave }: TitleProps) {
  const space = useSpace();
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => onReady(() => field.current?.focus()), [onReady]);
  /** The local draft. Undefined while the field shows the stored title. */
  const [typed, setTyped] = useState<string>();
  const pending = useRef<string>(undefined);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const saved = useRef<string>(undefined);
  const shown = typed ?? translatedTitle(title);

  const save = useCallback(() => {
    clearTimeout(timer.current);
    const name = pending.current;
    pending.current = undefined;
    if (name === undefined) return;
    saved.current = name.trim();
    const edit = unsavedTitle.get();
    const saving = space.notes.rename(note, saved.current);
    const settle = (hasFailed: boolean): void => {
      if (unsavedTitle.get() !== edit) return;
      // After a failure, the next save retries as long as the field is mounted.
      if (hasFailed && field.current !== null) pending.current = name;
      else unsavedTitle.set(undefined);
    };
    saving.then(
      () => settle(false),
      (error: unknown) => {
        // Retrying is pointless if a lock has arrived.
        settle(!(error instanceof Refusal));
        if (error instanceof Refusal) setTyped(undefined);
      },
    );
    attempt(saving, t("The title could not be saved. Please try again."));
  }, [space, note]);
  useEffect(() => save, [save]);
  // A phone may end a hidden page before the timer fires.
  useEffect(() => attention.subscribe(save), [save]);
  // A remote title replaces the draft. If the field has focus, that waits until it loses it.
  const hasArrived = useRef(false);
  useEffect(() => {
    hasArrived.current = title !== saved.current;
    if (document.activeElement !== field.current) setTyped(undefined);
  }, [title]);

  useEffect(() => {
    if (takeFresh(note)) field.current?.focus();
  }, [note]);
  useGrowing(field, shown);

  return (
    <textarea
      ref={field}
      className="note-title"
      rows={1}
      dir="auto"
      aria-label={t("Title of the note")}
      placeholder={t("Untitled")}
      maxLength={200}
      readOnly={readOnly}
      value={shown}
      onBeforeInput={(event) => {
        if (onType(event.data)) event.preventDefault();
      }}
      onChange={(event) => {
        const next = event.target.value.replace(/[\r\n]+/gu, " ");
        setTyped(next);
        onLeave();
        pending.current = next;
        unsavedTitle.set({ note });
        hasArrived.current = false;
        clearTimeout(timer.current);
        timer.current = setTimeout(save, saveAfterMs);
      }}
      onBlur={() => {
        if (hasArrived.current) setTyped(undefined);
        save();
        onLeave();
      }}
      onKeyDown={(event) => {
        const { key, currentTarget } = event;
        const isAtEnd = currentTarget.selectionStart === currentTarget.value.length;
        if (key !== "Enter" && !(key === "ArrowDown" && isAtEnd)) return;
        if (isComposing(event.nativeEvent)) return;
        event.preventDefault();
        save();
        onEnter();
      }}
    />
  );
}
