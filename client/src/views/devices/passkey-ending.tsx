/** Ends passkeys, from Settings or with a revocation, and says when that is too late. */
import type { ReactNode } from "react";
import type { OwnPasskey } from "../../engine/api/passkeys.ts";
import type { Engine } from "../../engine/engine.ts";
import { isolate, t } from "../../language/t.ts";
import { discardPasskey } from "../../platform/webauthn.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAction } from "../../ui/use-action.ts";
import { useApp } from "../common/app-context.ts";
import { Unlocked } from "./unlocked.tsx";

export async function endPasskeys(
  app: Engine,
  ending: readonly OwnPasskey[],
  secret: string | undefined,
): Promise<void> {
  const passkeys = await app.devices.passkeys();
  for (const { id, credential } of ending) {
    await passkeys.end(id, secret);
    await app.lock.removePasskey(credential);
    discardPasskey(credential);
  }
}

export function EndingLimits({
  passkeys,
}: {
  readonly passkeys: readonly OwnPasskey[];
}): ReactNode {
  const me = useObservable(useApp().me);
  const names = passkeys
    .flatMap(({ usedBy }) => usedBy)
    .filter(({ device }) => device !== me?.device)
    .map(({ name }) => isolate(name ?? t("A device")));
  return (
    <>
      <p className="panel-quiet">
        {t(
          "An ended passkey recovers nothing. Ending it is too late if someone has already used it, or has both the passkey and one of your devices. In that case, reset your identity.",
        )}
      </p>
      {names.length > 0 && (
        <FormError>
          {t("It has already been used on: {devices}. If that was not you, it is too late.", {
            devices: names.join(", "),
          })}
        </FormError>
      )}
    </>
  );
}

interface EndPasskeyProps {
  readonly passkey: OwnPasskey;
  readonly onClose: () => void;
}

export function EndPasskeyDialog(props: EndPasskeyProps): ReactNode {
  return (
    <Dialog title={t("End this passkey?")} onClose={props.onClose}>
      <Unlocked to="change passkeys" onClose={props.onClose}>
        {(secret) => <Confirmation {...props} secret={secret} />}
      </Unlocked>
    </Dialog>
  );
}

function Confirmation({
  passkey,
  secret,
  onClose,
}: EndPasskeyProps & { readonly secret: string | undefined }): ReactNode {
  const app = useApp();
  const { busy, failed, run } = useAction(() => endPasskeys(app, [passkey], secret).then(onClose));
  return (
    <div className="dialog-content">
      <EndingLimits passkeys={[passkey]} />
      {failed && <FormError>{t("That could not be saved. Please try again.")}</FormError>}
      <div className="dialog-actions">
        <Button startsFocused onPress={onClose}>
          {t("Not now")}
        </Button>
        <Button look="danger" isBusy={busy} onPress={run}>
          {t("End passkey")}
        </Button>
      </div>
    </div>
  );
}
