/** Chooses the language of this browser, and reloads the page once that loses nothing. */
import { type ReactNode, useId, useRef, useState } from "react";
import { Languages } from "lucide-react";
import { browserLanguage, chooseLanguage, chosenLanguage } from "../../language/choice.ts";
import { languageNames, languages } from "../../language/languages.ts";
import { language, t } from "../../language/t.ts";
import { FormError } from "../../ui/form.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { storeTypedName } from "../common/typed-name.ts";
import { hasUnsaved } from "../common/unsaved.ts";
import "./language-picker.css";

interface LanguagePickerProps {
  /** The invite or device link to open again after the reload. */
  readonly link?: string | undefined;
  readonly hint?: ReactNode;
}

export function LanguagePicker({ link, hint }: LanguagePickerProps): ReactNode {
  const id = useId();
  const select = useRef<HTMLSelectElement>(null);
  const [choice, setChoice] = useState(chosenLanguage);
  const [state, setState] = useState<"idle" | "downloading" | "saving" | "failed">("idle");

  const reloadWhenSaved = (): void => {
    if ((chosenLanguage() ?? browserLanguage()) === language) setState("idle");
    else if (select.current?.checkVisibility({ visibilityProperty: true }) !== true) {
      // The user has moved on to something that a reload could interrupt.
      showNotice(t("The language will change when you reload Skein."));
      setState("idle");
    } else if (hasUnsaved()) {
      setState("saving");
      setTimeout(reloadWhenSaved, 200);
    } else {
      storeTypedName();
      // The next page removes the secret from the address again.
      if (link !== undefined) history.replaceState(null, "", link);
      location.reload();
    }
  };
  const choose = (value: string): void => {
    if (state === "downloading") return;
    const next = languages.find((each) => each === value);
    setChoice(next);
    setState("downloading");
    chooseLanguage(next).then(reloadWhenSaved, () => {
      setChoice(chosenLanguage());
      setState("failed");
    });
  };

  return (
    <div className="field language-picker">
      <label className="field-label" htmlFor={id}>
        <Languages aria-hidden size={16} />
        {t("Language", { context: "of the interface" })}
      </label>
      <select
        ref={select}
        id={id}
        className="input select"
        aria-describedby={`${id}-hint`}
        value={choice ?? ""}
        onChange={({ target }) => choose(target.value)}
      >
        <option value="">{t("Same as the browser")}</option>
        {Object.entries(languageNames).map(([tag, name]) => (
          <option key={tag} value={tag} lang={tag}>
            {name}
          </option>
        ))}
      </select>
      {state === "failed" && (
        <FormError>
          {t(
            "The language could not be downloaded, so nothing was changed. Try again when you are online.",
          )}
        </FormError>
      )}
      <p id={`${id}-hint`} className="field-hint" aria-live="polite">
        {state === "saving" ? t("The language will change when your work is saved.") : hint}
      </p>
    </div>
  );
}
