/** The lock screen's button for a device that a passkey unlocks. */
import type { ReactNode } from "react";
import type { LockedDoor } from "../../engine/api/devices.ts";
import { t } from "../../language/t.ts";
import type { UsedPasskey } from "../../platform/webauthn.ts";
import { PasskeyButton } from "../devices/passkey-button.tsx";

interface PasskeyUnlockProps {
  readonly door: LockedDoor;
  readonly credential: Uint8Array;
}

export function PasskeyUnlock({ door, credential }: PasskeyUnlockProps): ReactNode {
  const open = async ({ secret }: UsedPasskey): Promise<string | undefined> =>
    (await door.openWithPasskey(secret))
      ? undefined
      : t("This passkey does not unlock this device. Use the passphrase.");
  return (
    <PasskeyButton among={[credential]} onGiven={open} startsFocused>
      {t("Use my passkey")}
    </PasskeyButton>
  );
}
