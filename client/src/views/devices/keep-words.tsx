/** Shows the recovery words with the ways to keep them: the clipboard, a file, a password manager and paper. */
import { type ReactNode, useState } from "react";
import { createPortal } from "react-dom";
import { Copy, Download, KeyRound, Printer } from "lucide-react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { copyShown } from "../../ui/clipboard.ts";
import { TextField } from "../../ui/field.tsx";
import { Form } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { saveBlob } from "../files/save-blob.ts";
import { wordsAdvice, wordsFileText } from "./words-file.ts";

interface KeepWordsProps {
  readonly words: readonly string[];
  readonly onCopied: () => void;
}

export function KeepWords({ words, onCopied }: KeepWordsProps): ReactNode {
  const name = useObservable(useApp().me)?.name ?? "";
  const [manager, setManager] = useState<"closed" | "open" | "offered">("closed");
  const text = words.join(" ");
  const copy = (): void => {
    onCopied();
    copyShown(text, t("Words copied. Paste them somewhere safe."));
  };
  const save = (): void => {
    const content = wordsFileText(text, name, location.origin);
    saveBlob(new Blob([content], { type: "text/plain;charset=utf-8" }), "skein-recovery-words.txt");
  };
  const items = words.map((word, at) => (
    // A word can occur twice, so its position is the key.
    <li key={at} lang="en">
      {word}
    </li>
  ));
  return (
    <>
      <ol
        className="recovery-words"
        dir="ltr"
        translate="no"
        aria-label={t("Recovery words")}
        onCopy={onCopied}
      >
        {items}
      </ol>
      <div className="button-row">
        <Button icon={<Copy aria-hidden />} onPress={copy}>
          {t("Copy")}
        </Button>
        <Button icon={<Download aria-hidden />} onPress={save}>
          {t("Save to a file")}
        </Button>
        <Button icon={<KeyRound aria-hidden />} onPress={() => setManager("open")}>
          {t("Save to a password manager")}
        </Button>
        <Button icon={<Printer aria-hidden />} onPress={() => print()}>
          {t("Print")}
        </Button>
      </div>
      {manager === "open" && (
        <PasswordForm name={name} words={text} onSubmitted={() => setManager("offered")} />
      )}
      {manager === "offered" && (
        <output className="field-hint">
          {t(
            "If your password manager did not offer to save them, copy the words into a new entry.",
          )}
        </output>
      )}
      {createPortal(
        <div className="words-sheet">
          <h1>
            {t("Recovery words")} – <bdi>{name}</bdi>
          </h1>
          <ol dir="ltr" translate="no">
            {items}
          </ol>
          <p dir="ltr">{location.origin}</p>
          <p>{wordsAdvice()}</p>
        </div>,
        document.body,
      )}
    </>
  );
}

interface PasswordFormProps {
  readonly name: string;
  readonly words: string;
  readonly onSubmitted: () => void;
}

/** Only Chromium has this class. TypeScript's library does not declare it. */
declare const PasswordCredential:
  | (new (data: { id: string; password: string }) => Credential)
  | undefined;

/**
 * Password managers offer to save a sign-in form that is submitted and then disappears. Some skip
 * read-only fields, so these ignore edits instead. No manager reports whether it saved anything.
 */
function PasswordForm({ name, words, onSubmitted }: PasswordFormProps): ReactNode {
  const submit = (): void => {
    if (typeof PasswordCredential === "function") {
      // The text that follows covers a refusal.
      navigator.credentials
        .store(new PasswordCredential({ id: name, password: words }))
        .catch(() => {});
    }
    onSubmitted();
  };
  return (
    <Form className="stack" onSubmit={submit}>
      <TextField label={t("Your name")} value={name} autoComplete="username" />
      <TextField
        label={t("Your recovery words")}
        value={words}
        isSecret
        autoComplete="current-password"
        after={
          <Button submits startsFocused>
            {t("Save")}
          </Button>
        }
      />
    </Form>
  );
}
