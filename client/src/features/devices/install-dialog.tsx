/** Installs the app: by the browser's own prompt where there is one, otherwise by instructions. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { install } from "../common/install.ts";
import { installation } from "./installation.ts";
import { RecoveryWords } from "./recovery-words.tsx";
import "./install-dialog.css";

export function InstallButton() {
  const { show } = useAppNavigation();
  const prompt = useObservable(install);
  const { isWebKit, isInstalled } = installation();
  // Untranslated: part of the user agent.
  const isPossible = prompt !== undefined || isWebKit || navigator.userAgent.includes("Android");
  if (isInstalled || !isPossible) return null;
  return (
    <Button onPress={() => (prompt ? void prompt() : show({ kind: "install" }))}>
      {t("Install Skein")}
    </Button>
  );
}

export function InstallDialog({ onClose }: { readonly onClose: () => void }) {
  const { show } = useAppNavigation();
  const [showsWords, setShowsWords] = useState(false);
  const { isWebKit, steps } = installation();
  if (showsWords) return <RecoveryWords onClose={() => setShowsWords(false)} />;
  return (
    <Dialog title={t("Install Skein")} onClose={onClose}>
      {isWebKit ? (
        <div className="dialog-content">
          <p className="panel-quiet">
            {t(
              "The installed app keeps its data and can notify you while it is closed. It has its own storage and starts empty, so you add it as another device.",
            )}
          </p>
          <ol className="install-steps">
            <li>{t("Let this tab finish syncing, and write down your recovery words.")}</li>
            <li>{steps}</li>
            <li>{t("Open the installed app and choose “I use Skein on another device”.")}</li>
            <li>
              {t("Choose “Use recovery words” there, or paste the link from “Link a device”.")}
            </li>
          </ol>
          <div className="dialog-actions">
            <Button onPress={() => show({ kind: "link device", link: undefined })}>
              {t("Link a device")}
            </Button>
            <Button look="primary" onPress={() => setShowsWords(true)}>
              {t("Recovery words")}
            </Button>
          </div>
        </div>
      ) : (
        <p className="dialog-content">{steps}</p>
      )}
    </Dialog>
  );
}
