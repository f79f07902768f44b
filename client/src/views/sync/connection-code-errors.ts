/** Interface text that explains why a manual connection code was rejected and what to do. */
import { t } from "../../language/t.ts";
import type { HandRefusal } from "../../engine/api/sync.ts";

const begin = t("Start over: one of you creates a code and the other enters it.");

export const connectionCodeErrors: Readonly<Record<HandRefusal, string>> = {
  "not a code": t("That is not a connection code. Codes begin with “skein-”."),
  damaged: t("Part of the code is missing or changed. Copy all of it."),
  "newer version": t("The other device has a newer version of Skein. Reload yours when you can."),
  "older version": t("Update Skein on the other device, then create a new code."),
  "other space": t("That code belongs to another space. Open the same space on both devices."),
  "own code": t("That is this device’s own code. Enter it on the other one."),
  "for another device": `${t("That reply code is for another device.")} ${begin}`,
  outdated: `${t("That reply is for a code that is no longer active.")} ${begin}`,
  "switched off": t(
    "Direct connections are unavailable. Turn off “Work offline” and “Hide my IP address”, or try another browser.",
  ),
  failed: `${t("That did not work.")} ${begin}`,
};
