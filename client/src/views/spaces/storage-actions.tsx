/**
 * Buttons shown while the device cannot save: copy or download the unsaved text, and restore
 * storage that the browser erased.
 */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { saveBlob } from "../files/save-blob.ts";

export function StorageActions({ isErased }: { readonly isErased: boolean }) {
  const app = useApp();
  const isUnsaved = useObservable(app.unsaved);
  const hasKeys = useObservable(app.me) !== undefined;
  const [isRestored, setRestored] = useState(false);
  const withText = (use: (text: string) => unknown) => (): void => {
    const text = app.unsavedText();
    if (text === "") showNotice(t("There is no unsaved text."));
    else use(text);
  };
  const restore = async (): Promise<void> => {
    await app.backups.restoreErased();
    setRestored(true);
    showNotice(t("Device restored. Copy anything that had not synced, then reload."));
  };
  return (
    <>
      {isUnsaved && (
        <>
          <Button size="small" onPress={withText(copy)}>
            {t("Copy unsaved text")}
          </Button>
          <Button size="small" onPress={withText(download)}>
            {t("Download")}
          </Button>
        </>
      )}
      {isErased && hasKeys && (
        <Button
          size="small"
          onPress={() =>
            isRestored
              ? location.reload()
              : attempt(restore(), t("The device could not be restored. Try again."))
          }
        >
          {isRestored ? t("Reload") : t("Restore this device")}
        </Button>
      )}
    </>
  );
}

async function copy(text: string): Promise<void> {
  showNotice(
    (await copyText(text))
      ? t("Copied.")
      : t("The browser blocked copying. Download the text instead."),
  );
}

function download(text: string): void {
  saveBlob(new Blob([text], { type: "text/plain" }), "skein-unsaved.txt");
}
