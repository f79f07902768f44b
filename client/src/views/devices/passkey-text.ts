/** Explains why a passkey did not work. The lock screen uses it too, so it imports no engine. */
import { t } from "../../language/t.ts";
import type { PasskeyFailure } from "../../platform/webauthn.ts";

const common = {
  exists: t("Your password manager already has your passkey for Skein."),
  unsupported: t("This browser cannot use passkeys at this address."),
  failed: t("The passkey could not be used. Please try again."),
};

export const creationFailures: Readonly<Record<PasskeyFailure, string>> = {
  ...common,
  "not given": t("No passkey was added, because the request was cancelled or timed out."),
  "no prf": t("This password manager’s passkeys cannot restore Skein. Save your words instead."),
};

export const requestFailures: Readonly<Record<PasskeyFailure, string>> = {
  ...common,
  "not given": t(
    "The request was cancelled, or this device has no passkey for {host}. A deleted passkey cannot be used, and neither can one from another address.",
    { host: location.hostname },
  ),
  "no prf": t(
    "This browser or password manager cannot decrypt with a passkey. Try the one in which you created it.",
  ),
};
