/** Recovers the user's identity with their passkey, on a device that has none. */
import type { ReactNode } from "react";
import type { PasskeyRecovery } from "../../engine/api/passkeys.ts";
import { t } from "../../language/t.ts";
import { discardPasskey, hasWebAuthn, type UsedPasskey } from "../../platform/webauthn.ts";
import { useApp } from "../common/app-context.ts";
import { PasskeyButton } from "./passkey-button.tsx";

const problems: Readonly<Record<PasskeyRecovery, string | undefined>> = {
  restored: undefined,
  unknown: t(
    "The server has nothing for this passkey. If you still have a device with Skein, open it there and try again. Otherwise use another passkey or your recovery words.",
  ),
  ended: t("This passkey was ended in Skein. Use a newer one, or your recovery words."),
  unreachable: t("The server is not responding. Check your connection and try again."),
};

/** The screen around it changes once the device has an identity, so it needs no `onClose`. */
export function PasskeyReturn(): ReactNode {
  const app = useApp();
  const recover = async ({ credential, secret }: UsedPasskey): Promise<string | undefined> => {
    const outcome = await app.devices.recoverWithPasskey(secret);
    if (outcome === "ended") discardPasskey(credential);
    return problems[outcome];
  };
  if (!hasWebAuthn()) return null;
  return (
    <PasskeyButton among={[]} onGiven={recover}>
      {t("Use my passkey")}
    </PasskeyButton>
  );
}
