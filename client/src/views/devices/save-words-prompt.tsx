/** Shown after linking, when people tend to assume that either device is enough. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { useAreWordsUnsaved } from "./words-reminder.ts";

export function SaveWordsPrompt(): ReactNode {
  const { app, show } = useAppNavigation();
  const custody = useObservable(app.account.custody);
  if (!useAreWordsUnsaved() || custody !== "words") return null;
  return (
    <>
      <p className="panel-quiet">
        {t(
          "The new device does not store your recovery words. Write them down in case you lose this device.",
        )}
      </p>
      <Button onPress={() => show({ kind: "recovery words" })}>{t("Write down the words")}</Button>
    </>
  );
}
