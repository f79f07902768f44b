/** Explains whether a device can be fully revoked, given its access to the recovery words. */
import type { Custody, OwnDevice } from "../../runtime/api/devices.ts";

const byCustody: Readonly<Record<Custody | "older", string>> = {
  none: "Can be fully revoked",
  passphrase: "Managing device with a recovery passphrase. Can be fully revoked",
  words: "Managing device. Stores your recovery words, so it cannot be fully revoked",
  keys: "Managing device. Stores your identity’s keys, so it cannot be revoked",
  older: "May store your recovery words, so it cannot be fully revoked. Update Skein on it",
};

export const custodyText = ({ custody, isForgetting }: OwnDevice): string =>
  isForgetting === true
    ? `Deletes your recovery words once it is ${custody === undefined ? "updated and " : ""}online`
    : byCustody[custody ?? "older"];

/** Describes the risk that remains after revoking the device. Undefined if there is none. */
export function remainingRisk(custody: Custody | undefined): string | undefined {
  if (custody === "none") return undefined;
  return custody === "passphrase"
    ? "It stores your recovery words under a passphrase. If someone could guess that, also reset your identity."
    : `It ${custody === undefined ? "may store" : "stores"} your recovery words. Anyone who can unlock it can use them to get back in. If that is a risk, also reset your identity.`;
}
