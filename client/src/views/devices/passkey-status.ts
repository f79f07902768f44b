/** Says whether the user can recover their identity, and how. */
import { isLive, type OwnPasskey, type RecoveryMeans } from "../../engine/api/passkeys.ts";
import { t } from "../../language/t.ts";

/** The passkeys that have not ended and belong to this address. */
export const passkeysAt = (means: RecoveryMeans | undefined, host: string): readonly OwnPasskey[] =>
  means?.passkeys.filter((each) => isLive(each) && each.host === host) ?? [];

export function recoveryText(means: RecoveryMeans, host: string): string {
  const { words, isListRefused } = means;
  const here = passkeysAt(means, host);
  const ready = here.filter(({ state }) => state === "ready");
  if (isListRefused && (words === "kept" || here.length > 0))
    return t("You cannot recover your spaces yet: the server does not store your list of them.");
  if (ready.some(({ isSynced }) => isSynced)) {
    return words === "kept"
      ? t("You can recover with your passkey or your recovery words.")
      : t("You can recover with your passkey.");
  }
  if (words === "kept") return t("You can recover with your recovery words.");
  if (ready.length > 0)
    return t(
      "You can recover only where your passkey is stored: it does not sync. Save your words too.",
    );
  if (here.length > 0) return t("You cannot recover yet: your passkey has not reached the server.");
  return t("You cannot recover yet. Add a passkey or save your recovery words.");
}
