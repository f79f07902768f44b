/** Suggests mentions and note links in the composer, and inserts them and emoji at the caret. */
import { type RefObject, useContext, useLayoutEffect, useRef, useState } from "react";
import { everyone } from "../../model/chat/inlines.ts";
import { type Completion, completed, completionAt } from "../../model/chat/mentions.ts";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { MentionContext } from "./message-content.tsx";

interface Insertion {
  readonly completion: Completion | undefined;
  readonly setCompletion: React.Dispatch<React.SetStateAction<Completion | undefined>>;
  /** The index of the highlighted suggestion. */
  readonly chosen: number;
  readonly setChosen: (index: number) => void;
  readonly complete: (caret: number | undefined, value: string) => void;
  readonly choose: (index: number) => void;
  readonly insert: (emoji: string) => void;
}

export function useInsertion(
  field: RefObject<HTMLTextAreaElement | null>,
  text: string,
  change: (next: string) => void,
  isOwner: boolean,
  noteTitles: () => readonly string[],
): Insertion {
  const { names, roster } = useContext(MentionContext);
  const [completion, setCompletion] = useState<Completion>();
  const [chosen, setChosen] = useState(0);

  const complete = (caret: number | undefined, value: string) => {
    const offered = [...(roster?.offered ?? names), ...(isOwner ? [everyone] : [])];
    setCompletion(
      caret === undefined ? undefined : completionAt(value, caret, offered, noteTitles),
    );
    setChosen(0);
  };

  /** The caret position to set once an inserted name or emoji has been rendered. */
  const caretAfter = useRef<number>(undefined);
  useLayoutEffect(() => {
    if (caretAfter.current === undefined) return;
    field.current?.setSelectionRange(caretAfter.current, caretAfter.current);
    caretAfter.current = undefined;
  }, [text, field]);
  const choose = (index: number) => {
    const chosenName = completion?.names[index];
    if (completion === undefined || chosenName === undefined) return;
    const next = completed(text, completion, chosenName);
    caretAfter.current = next.caret;
    change(next.text);
    setCompletion(undefined);
    field.current?.focus();
  };

  const insert = (emoji: string) => {
    const { selectionStart: from, selectionEnd: to } = field.current ?? {
      selectionStart: text.length,
      selectionEnd: text.length,
    };
    caretAfter.current = from + emoji.length;
    change(`${text.slice(0, from)}${emoji}${text.slice(to)}`);
    focusWhenFree(() => field.current);
  };

  return { completion, setCompletion, chosen, setChosen, complete, choose, insert };
}
