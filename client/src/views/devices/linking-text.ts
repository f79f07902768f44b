/** Interface text that explains why linking failed and what the user can do. */
import type { WhyEnded } from "@skein/shared/space/linking.ts";
import { parseCarried } from "@skein/shared/space/linking-secret.ts";
import { t } from "../../language/t.ts";
import type { LinkingRefusal } from "../../engine/api/devices.ts";

export const linkingEndedMessages: Readonly<Record<WhyEnded, string>> = {
  stopped: t("Linking was cancelled. Nothing was shared."),
  "stopped there": t("The other device cancelled linking. Nothing was shared."),
  "digits differ": t(
    "The digits did not match, so someone else may have seen the link. Nothing was shared. Start over and keep the code private.",
  ),
  "somebody else": t(
    "A third device used this link, so it is no longer valid. Nothing was shared. Start over and keep the code private.",
  ),
  forged: t(
    "The other device sent an unexpected response. Nothing was shared. Start over and keep the code private.",
  ),
  expired: t("The link expired after ten minutes. Start over with both devices at hand."),
  "both known": t(
    "Both devices are already set up. Only a new device can be linked. Open Skein in a new browser profile on the device you want to add.",
  ),
  "both new": t(
    "Both devices are new. On the device where you already use Skein, open Settings, Devices and recovery, Link a device.",
  ),
  "newer version": t("One device has a newer version of Skein. Reload both pages and start over."),
};

export function linkingRefusalText(refusal: LinkingRefusal): string {
  switch (refusal.reason) {
    case "neither":
      return t("That is too short. Check that you entered all of it.");
    case "damaged":
      return t("Part of this link is missing. Copy the whole link again.");
    case "count":
      return t("There should be twelve words.");
    case "word":
      return t("“{word}” is not a valid word. Check its spelling.", { word: refusal.word ?? "" });
    case "order":
      return t("These words are not valid together. Check their order and spelling.");
    case "not here":
      return t(
        "These are recovery words. They only work on a device that has not been set up yet.",
      );
    case "not from here":
      return t(
        "Linking needs your recovery words or a managing device, usually the one you set up first.",
      );
  }
}

export const wrongRecoveryWordsText = t(
  "These are not your recovery words. Check their order and spelling.",
);

/** Makes the linking words look unlike recovery words. Every version ignores case and hyphens. */
export const oneTimeCode = (words: string): string => words.toUpperCase().replaceAll(" ", "-");

/** The error for a one-time code in a field for recovery words, or the reverse. Otherwise undefined. */
export function mixUpText(text: string, expected: "linking" | "recovery"): string | undefined {
  const { kind } = parseCarried(text);
  if (kind === expected || kind === "refusal") return undefined;
  return kind === "linking"
    ? t("This is a one-time code for linking a device, not your recovery words.")
    : t(
        "These are recovery words, not a one-time code. Choose “Use recovery words” to continue with them.",
      );
}

/** The web origin of a typed address. Undefined if it is none. */
export function appAddressOf(typed: string): string | undefined {
  const text = typed.trim();
  const address = text.includes("://") ? text : `https://${text}`;
  if (/\s/u.test(text) || !URL.canParse(address)) return undefined;
  const { protocol, origin } = new URL(address);
  return protocol === "https:" || protocol === "http:" ? origin : undefined;
}
