/** The language picker, with the origin of the translations. */
import type { ReactNode } from "react";
import { language, t } from "../../language/t.ts";
import { rich } from "../../ui/rich.tsx";
import { LanguagePicker } from "./language-picker.tsx";

export function LanguageSettings(): ReactNode {
  const file = `client/locales/${language === "en" ? "*" : language}.po`;
  return (
    <div className="field">
      <LanguagePicker
        hint={t(
          "Changing the language reloads this tab. Other open tabs change when you reload them.",
        )}
      />
      <p className="field-hint">
        {rich(
          "The translations are made by an AI model and are not checked by native speakers. To correct one, edit the language’s file in Skein’s source code: {file}",
          { file: <code dir="ltr">{file}</code> },
        )}
      </p>
    </div>
  );
}
