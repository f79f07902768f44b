/** The input for a new suggestion. It starts with the selected text, which the user changes. */
import { useLayoutEffect, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { type DraftPlace, draftName, type NoteComments } from "../../runtime/comments/api.ts";
import { NoteSuggestions, type SuggestResult } from "../../runtime/comments/suggestions-api.ts";
import { Button } from "../../ui/button.tsx";
import { useGrowing } from "../../ui/growing.ts";
import { isComposing, isSending } from "../../ui/keys.ts";
import { useNarrow } from "../../ui/media.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { commentedRange } from "../common/comment-requests.ts";

export interface RangeFieldProps {
  readonly comments: NoteComments;
  readonly place: DraftPlace;
  readonly startsFocused: boolean;
}

export function SuggestionField({ comments, place, startsFocused }: RangeFieldProps) {
  const space = useSpace();
  const { setSide } = useAppNavigation();
  const isNarrow = useNarrow();
  const { drafts } = comments;
  const name = draftName.suggest(place);
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState(drafts.of(name) || place.quote);
  const [problem, setProblem] = useState<string>();
  const isSent = useRef(false);
  useGrowing(field, text);
  useLayoutEffect(() => {
    if (!startsFocused) return;
    field.current?.focus();
    field.current?.select();
  }, [startsFocused]);

  const close = (): void => {
    const begun = commentedRange.get();
    drafts.forget(name);
    if (begun === undefined || draftName.suggest(begun.place) !== name) return;
    commentedRange.set(undefined);
    // On narrow screens the panel covers the text.
    if (isNarrow) setSide(undefined);
    else begun.onDone?.();
  };
  const send = async (): Promise<void> => {
    if (isSent.current) return;
    isSent.current = true;
    const suggesting = new NoteSuggestions(space, comments).suggest(place, text);
    const result = await suggesting.catch(() => "refused" as const);
    isSent.current = result === "suggested";
    if (result === "suggested") close();
    else setProblem(problemText(result));
  };

  const label = place.quote === "" ? t("Text to add") : t("New text");
  return (
    <div className="comment-thread is-sought">
      <p className="text-caption">
        {place.quote === "" ? t("Suggest an addition at the cursor") : t("Suggest a change to:")}
      </p>
      {place.quote !== "" && (
        <p className="comment-quote is-suggestion" dir="auto">
          {place.quote}
        </p>
      )}
      <textarea
        ref={field}
        className="input comment-input"
        rows={1}
        dir="auto"
        aria-label={label}
        placeholder={place.quote === "" ? label : t("Leave empty to delete the text")}
        value={text}
        onChange={({ target }) => {
          setText(target.value);
          drafts.keep(name, target.value, place);
          setProblem(undefined);
        }}
        onKeyDown={(event) => {
          const { nativeEvent: pressed } = event;
          if (isComposing(pressed) || (pressed.key !== "Escape" && !isSending(pressed))) return;
          event.preventDefault();
          event.stopPropagation();
          if (pressed.key === "Escape") close();
          else void send();
        }}
      />
      {problem !== undefined && (
        <p className="comment-problem" role="alert">
          {problem}
        </p>
      )}
      <div className="comment-acts">
        <Button
          size="small"
          look="primary"
          isDisabled={text === place.quote}
          onPress={() => void send()}
        >
          {text === "" && place.quote !== "" ? t("Suggest deleting") : t("Suggest")}
        </Button>
        <Button size="small" look="quiet" onPress={close}>
          {t("Cancel")}
        </Button>
      </div>
    </div>
  );
}

function problemText(result: Exclude<SuggestResult, "suggested">): string {
  switch (result) {
    case "same":
      return t("Type the text that you suggest.");
    case "changed":
      return t("This text has just changed. Copy what you typed, and select the text again.");
    case "too long":
      return t("This suggestion is too long. Split it up.");
    case "refused":
      return t("The suggestion could not be saved. Your text is still here.");
  }
}
