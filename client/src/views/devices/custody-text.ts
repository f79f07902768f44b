/** Explains whether a device can be fully revoked, given its access to the recovery words. */
import { t } from "../../language/t.ts";
import type { Custody, OwnDevice } from "../../engine/api/devices.ts";

const byCustody: Readonly<Record<Custody | "older", string>> = {
  none: t("Can be fully revoked"),
  passphrase: t("Managing device with a recovery passphrase. Can be fully revoked"),
  words: t("Managing device. Stores your recovery words, so it cannot be fully revoked"),
  older: t("May store your recovery words, so it cannot be fully revoked. Update Skein on it"),
};

export const custodyText = ({ custody, isForgetting }: OwnDevice): string =>
  isForgetting === true
    ? custody === undefined
      ? t("Deletes your recovery words once it is updated and online")
      : t("Deletes your recovery words once it is online")
    : byCustody[custody ?? "older"];

/** Describes the risk that remains after revoking the device. Undefined if there is none. */
export function remainingRisk(custody: Custody | undefined): string | undefined {
  if (custody === "none") return undefined;
  return custody === "passphrase"
    ? t(
        "It stores your recovery words under a passphrase. If someone could guess that, also reset your identity.",
      )
    : custody === undefined
      ? t(
          "It may store your recovery words. Anyone who can unlock it can use them to get back in. If that is a risk, also reset your identity.",
        )
      : t(
          "It stores your recovery words. Anyone who can unlock it can use them to get back in. If that is a risk, also reset your identity.",
        );
}
