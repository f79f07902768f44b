/** Shows the draft and the unfinished edit of a channel in which the user can no longer post. */
import { type ReactNode, useEffect } from "react";
import { t } from "../../language/t.ts";
import type { Draft, OpenChannel } from "../../runtime/chat/api.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace, useApp } from "../common/app-context.ts";
import { ChosenList } from "../files/chosen-list.tsx";
import { chosenIn, followChosen } from "./choosing.ts";
import "./held-draft.css";

export function HeldDraft({ channel }: { readonly channel: OpenChannel }): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const { text, answers, edit, threads } = useObservable(channel.draft);
  useEffect(() => followChosen(app, space, channel.id), [app, space, channel]);
  const discard = (cleared: Partial<Draft>, before: Partial<Draft>): void => {
    channel.changeDraft(cleared);
    showNotice(t("Discarded."), { label: t("Undo"), run: () => channel.changeDraft(before) });
  };
  return (
    <div className="held-drafts">
      <HeldText
        label={t("Unsent draft")}
        text={text}
        onDiscard={() => discard({ text: "", answers: undefined }, { text, answers })}
      />
      <HeldText
        label={t("Unsaved edit")}
        text={edit?.text ?? ""}
        onDiscard={() => discard({ edit: undefined }, { edit })}
      />
      <HeldText
        label={t("Unsent replies")}
        text={Object.values(threads ?? {}).join("\n\n")}
        onDiscard={() => discard({ threads: undefined }, { threads })}
      />
      <ChosenList chosen={chosenIn(space, channel.id)} isEditing={false} onRemoved={() => {}} />
    </div>
  );
}

interface HeldTextProps {
  readonly label: string;
  readonly text: string;
  readonly onDiscard: () => void;
}

function HeldText({ label, text, onDiscard }: HeldTextProps): ReactNode {
  if (text.trim() === "") return null;
  const copy = async (): Promise<void> =>
    showNotice((await copyText(text)) ? t("Copied.") : t("The text could not be copied."));
  return (
    <section className="held-draft" aria-label={label}>
      <label>
        {label}
        <textarea readOnly dir="auto" rows={3} value={text} />
      </label>
      <Button size="small" onPress={() => void copy()}>
        {t("Copy")}
      </Button>
      <Button size="small" onPress={onDiscard}>
        {t("Discard")}
      </Button>
    </section>
  );
}
