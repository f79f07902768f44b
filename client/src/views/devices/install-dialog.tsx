/** Installs the app: by the browser's own prompt where there is one, otherwise by instructions. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import { canOfferPasskey } from "../../platform/webauthn.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { install } from "../common/install.ts";
import { installation } from "./installation.ts";
import { useAddPasskey, useRecoveryMeans } from "./passkey-hooks.ts";
import { passkeysAt } from "./passkey-status.ts";
import { creationFailures } from "./passkey-text.ts";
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
  const [showsWords, setShowsWords] = useState(false);
  const { isWebKit, steps } = installation();
  if (showsWords) return <RecoveryWords onClose={() => setShowsWords(false)} />;
  return (
    <Dialog title={t("Install Skein")} onClose={onClose}>
      {isWebKit ? (
        <SafariSteps steps={steps} onWords={() => setShowsWords(true)} />
      ) : (
        <p className="dialog-content">{steps}</p>
      )}
    </Dialog>
  );
}

interface SafariStepsProps {
  readonly steps: string;
  readonly onWords: () => void;
}

/** The installed app is another device, so the user first needs a way to continue there. */
function SafariSteps({ steps, onWords }: SafariStepsProps): ReactNode {
  const { app, show } = useAppNavigation();
  const custody = useObservable(app.account.custody);
  const { means, isLoading } = useRecoveryMeans();
  const { isBusy, failure, add } = useAddPasskey();
  const [canOffer, setCanOffer] = useState<boolean>();
  useEffect(() => void canOfferPasskey().then(setCanOffer), []);
  if (isLoading || canOffer === undefined) return null;
  const hasPasskey = passkeysAt(means, location.hostname).length > 0;
  const isUnfit = failure === "no prf" || failure === "unsupported";
  const offersPasskey = !hasPasskey && canOffer && custody === "words" && !isUnfit;
  const needsWords = !hasPasskey && !offersPasskey && means?.words !== "kept";
  return (
    <div className="dialog-content">
      <p className="panel-quiet">
        {t(
          "The installed app keeps its data and can notify you while it is closed. It has its own storage and starts empty.",
        )}
      </p>
      <ol className="install-steps">
        {offersPasskey && <li>{t("Add a passkey, with which you will continue in the app.")}</li>}
        {needsWords && (
          <li>{t("Save your recovery words, with which you will continue in the app.")}</li>
        )}
        <li>{t("Let this tab finish syncing.")}</li>
        <li>{steps}</li>
        <li>{t("Open the installed app and choose “I have used Skein before”.")}</li>
      </ol>
      <FormError>{failure && creationFailures[failure]}</FormError>
      {!hasPasskey && (
        <div className="dialog-actions">
          <Button onPress={() => show({ kind: "link device", link: undefined })}>
            {t("Link a device")}
          </Button>
          {offersPasskey ? (
            <Button look="primary" isBusy={isBusy} onPress={() => add()}>
              {t("Add a passkey")}
            </Button>
          ) : (
            <Button look="primary" onPress={onWords}>
              {t("Recovery words")}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
