/** Interface text that explains why linking failed and what the user can do. */
import type { WhyEnded } from "@skein/shared/space/linking.ts";
import type { LinkingRefusal } from "../../runtime/api/devices.ts";

export const linkingEndedMessages: Readonly<Record<WhyEnded, string>> = {
  stopped: "Linking was cancelled. Nothing was shared.",
  "stopped there": "The other device cancelled linking. Nothing was shared.",
  "digits differ":
    "The digits did not match, so someone else may have seen the link. Nothing was shared. Start over and keep the code private.",
  "somebody else":
    "A third device used this link, so it is no longer valid. Nothing was shared. Start over and keep the code private.",
  forged:
    "The other device sent an unexpected response. Nothing was shared. Start over and keep the code private.",
  expired: "The link expired after ten minutes. Start over with both devices at hand.",
  "both known":
    "Both devices are already set up. Only a new device can be linked. Open Skein in a new browser profile on the device you want to add.",
  "both new":
    "Both devices are new. On the device where you already use Skein, open Settings, Devices and recovery, Link a device.",
  "newer version": "One device has a newer version of Skein. Reload both pages and start over.",
};

export function linkingRefusalText(refusal: LinkingRefusal): string {
  switch (refusal.reason) {
    case "neither":
      return "Enter the link or the twelve words from your other device.";
    case "damaged":
      return "Part of this link is missing. Copy the whole link again.";
    case "count":
      return "There should be twelve words.";
    case "word":
      return `“${refusal.word ?? ""}” is not a valid word. Check its spelling.`;
    case "order":
      return "These words are not valid together. Check their order and spelling.";
    case "not here":
      return "These are recovery words. They only work on a device that has not been set up yet.";
    case "not from here":
      return "Linking needs your recovery words or a managing device, usually the one you set up first.";
  }
}

/** @public Former names, for programs written against earlier releases. */
export { linkingEndedMessages as endedWords, linkingRefusalText as refusedWords };
