/** In Settings: whether the user can recover and how, with their passkeys. */
import { type ReactNode, useState } from "react";
import type { OwnPasskey } from "../../engine/api/passkeys.ts";
import { t } from "../../language/t.ts";
import { hasWebAuthn } from "../../platform/webauthn.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FormError } from "../../ui/form.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { EndPasskeyDialog } from "./passkey-ending.tsx";
import { useAddPasskey, useRecoveryMeans } from "./passkey-hooks.ts";
import { recoveryText } from "./passkey-status.ts";
import { creationFailures } from "./passkey-text.ts";
import { Unlocked } from "./unlocked.tsx";

export function RecoverySettings(): ReactNode {
  const { app, show } = useAppNavigation();
  const { means } = useRecoveryMeans();
  const custody = useObservable(app.account.custody);
  const [dialog, setDialog] = useState<"add" | OwnPasskey>();
  const close = (): void => setDialog(undefined);
  const { isBusy, failure, add } = useAddPasskey();
  const passkeys = means?.passkeys.filter(({ state }) => state !== "ended") ?? [];
  return (
    <section className="field" aria-labelledby="recovery-settings">
      <h3 className="field-label" id="recovery-settings">
        {t("If you lose your devices")}
      </h3>
      {means && <b>{recoveryText(means, location.hostname)}</b>}
      {passkeys.length > 0 && (
        <ul className="own-devices stack">
          {passkeys.map((passkey) => (
            <Row key={passkey.id} passkey={passkey} onEnd={() => setDialog(passkey)} />
          ))}
        </ul>
      )}
      <div className="button-row">
        {hasWebAuthn() && (
          <Button isBusy={isBusy} onPress={() => (custody === "words" ? add() : setDialog("add"))}>
            {t("Add a passkey")}
          </Button>
        )}
        <Button onPress={() => show({ kind: "recovery words" })}>{t("Recovery words")}</Button>
      </div>
      <FormError>{failure && creationFailures[failure]}</FormError>
      {dialog === "add" && <AddPasskeyDialog onClose={close} />}
      {typeof dialog === "object" && <EndPasskeyDialog passkey={dialog} onClose={close} />}
    </section>
  );
}

function Row({
  passkey,
  onEnd,
}: {
  readonly passkey: OwnPasskey;
  readonly onEnd: () => void;
}): ReactNode {
  const time = formatDateTime(passkey.createdAtMs, useNow(60_000));
  return (
    <li className="own-device">
      <span className="own-device-words">
        <span>{t("Passkey ({time})", { time })}</span>
        <span className="text-aside">{stateText(passkey)}</span>
      </span>
      {passkey.state !== "ending" && (
        <Button size="small" label={t("End passkey ({time})", { time })} onPress={onEnd}>
          {t("End …")}
        </Button>
      )}
    </li>
  );
}

function stateText({ state, host, isSynced }: OwnPasskey): string {
  if (state === "ending") return t("Still works until this device reaches the server");
  if (host !== location.hostname) return t("Works only at {host}", { host });
  if (state === "adding") return t("Has not reached the server yet");
  return isSynced ? t("Synced by your password manager") : t("Does not sync to other devices");
}

function AddPasskeyDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const { isBusy, failure, add } = useAddPasskey(onClose);
  return (
    <Dialog title={t("Add a passkey")} onClose={onClose}>
      <Unlocked to="change passkeys" onClose={onClose}>
        {(secret) => (
          <div className="dialog-content">
            <p>{t("Anyone who can use the passkey can read and write as you.")}</p>
            <FormError>{failure && creationFailures[failure]}</FormError>
            <div className="dialog-actions">
              <Button onPress={onClose}>{t("Not now")}</Button>
              <Button look="primary" startsFocused isBusy={isBusy} onPress={() => add(secret)}>
                {t("Add a passkey")}
              </Button>
            </div>
          </div>
        )}
      </Unlocked>
    </Dialog>
  );
}
