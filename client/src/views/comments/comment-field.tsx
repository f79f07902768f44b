/**
 * The input for writing or editing a comment. It uses the same send keys as chat, completes `@`
 * mentions, and keeps its text if sending fails.
 */
import { useContext, useId, useLayoutEffect, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { MemberNames, nameId, pressInNames } from "../chat/member-names.tsx";
import { type Completion, completed, completionAt } from "../../model/chat/mentions.ts";
import { MentionContext } from "../chat/message-content.tsx";
import type { PostResult } from "../../runtime/chat/api.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import { Button } from "../../ui/button.tsx";
import { useGrowing } from "../../ui/growing.ts";
import { isComposing, isPlain, isSending } from "../../ui/keys.ts";
import "../chat/composer.css";

export interface CommentFieldProps {
  readonly label: string;
  readonly action: string;
  readonly before: string;
  readonly startsFocused?: boolean;
  /** Called with the full text on every change. */
  readonly onText: (text: string) => void;
  readonly onSend: (text: string) => Promise<PostResult>;
  /** If set, the field has a Cancel button and handles Escape. */
  readonly onCancel?: () => void;
}

export function CommentField({
  label,
  action,
  before,
  startsFocused = false,
  onText,
  onSend,
  onCancel,
}: CommentFieldProps) {
  const { names, roster } = useContext(MentionContext);
  const listId = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(before);
  const [completion, setCompletion] = useState<Completion>();
  const [chosen, setChosen] = useState(0);
  const [problem, setProblem] = useState<string>();
  const [isBusy, setBusy] = useState(false);
  /** The caret position to set once a completed name has been rendered. */
  const caretAfter = useRef<number>(undefined);
  useGrowing(field, text);
  useLayoutEffect(() => {
    if (caretAfter.current === undefined) return;
    field.current?.setSelectionRange(caretAfter.current, caretAfter.current);
    caretAfter.current = undefined;
  }, [text]);

  const choose = (index: number) => {
    const name = completion?.names[index];
    if (completion === undefined || name === undefined) return;
    const next = completed(text, completion, name);
    caretAfter.current = next.caret;
    setText(next.text);
    onText(next.text);
    setCompletion(undefined);
  };

  const send = async () => {
    if (isBusy || text.trim() === "") return;
    setBusy(true);
    setCompletion(undefined);
    try {
      const result = await onSend(text);
      if (result.kind === "posted") {
        // Keep the text if the user changed it while sending.
        setText((now) => (now === text ? "" : now));
        setProblem(undefined);
      } else setProblem(postErrorText(result));
    } catch {
      setProblem(t("The comment could not be saved. Your text is still here."));
    } finally {
      setBusy(false);
    }
  };

  /** Handles a key press. Returns false to leave the key to the text area. */
  const press = (key: string): boolean => {
    if (completion !== undefined) {
      return pressInNames(key, {
        count: completion.names.length,
        chosen,
        onMove: setChosen,
        onChoose: choose,
        onClose: () => setCompletion(undefined),
      });
    }
    if (key !== "Escape" || onCancel === undefined) return false;
    onCancel();
    return true;
  };

  return (
    <div className="comment-field">
      {completion !== undefined && (
        <MemberNames
          id={listId}
          label={t("Members")}
          names={completion.names}
          roster={roster}
          chosen={chosen}
          onChoose={choose}
        />
      )}
      <textarea
        ref={field}
        className="input comment-input"
        rows={1}
        dir="auto"
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user opened the field to type
        autoFocus={startsFocused}
        aria-label={label}
        placeholder={label}
        value={text}
        {...(completion !== undefined && {
          "aria-controls": listId,
          "aria-activedescendant": nameId(listId, chosen),
        })}
        onChange={({ target }) => {
          setText(target.value);
          onText(target.value);
          setProblem(undefined);
          setCompletion(
            completionAt(target.value, target.selectionStart, roster?.offered ?? names),
          );
          setChosen(0);
        }}
        onSelect={({ currentTarget: { selectionStart } }) =>
          setCompletion((open) => (open?.to === selectionStart ? open : undefined))
        }
        onBlur={() => setCompletion(undefined)}
        onKeyDown={(event) => {
          const { nativeEvent: pressed } = event;
          if (isComposing(pressed)) return;
          const isTaken = isPlain(pressed) && press(pressed.key);
          if (!isTaken && !isSending(pressed)) return;
          if (!isTaken) void send();
          event.preventDefault();
          event.stopPropagation();
        }}
      />
      {problem !== undefined && (
        <p className="comment-problem" role="alert">
          {problem}
        </p>
      )}
      {(text.trim() !== "" || onCancel !== undefined) && (
        <div className="comment-acts">
          <Button
            size="small"
            look="primary"
            isBusy={isBusy}
            isDisabled={text.trim() === ""}
            onPress={() => void send()}
          >
            {action}
          </Button>
          {onCancel !== undefined && (
            <Button size="small" look="quiet" onPress={onCancel}>
              {t("Cancel")}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}

function postErrorText(result: Exclude<PostResult, { readonly kind: "posted" }>): string {
  if (result.kind === "failed") return troubleWords(result.trouble, undefined).title;
  switch (result.reason) {
    case "too long":
      return t("This comment is too long. Split it up or add it to the note.");
    case "empty":
    case "not text":
      return t("This cannot be sent as a comment.");
  }
}
