/** Why two devices were not linked, and what the person can do about it. */
import type { WhyEnded } from "@skein/shared/space/linking.ts";
import type { LinkingRefusal } from "../../runtime/api/devices.ts";

export const endedWords: Readonly<Record<WhyEnded, string>> = {
  stopped: "This was stopped here. Nothing was handed over.",
  "stopped there": "The other device has stopped this. Nothing was handed over.",
  "digits differ":
    "The digits were not the same, so somebody may have seen the link. Nothing was handed over. Begin anew, and show the code to nobody else.",
  "somebody else":
    "A third device has used the same link, so it is void. Nothing was handed over. Begin anew, and show the code to nobody else.",
  forged:
    "The other device has said something that it should not have. Nothing was handed over. Begin anew, and show the code to nobody else.",
  expired: "The ten minutes are over. Begin anew when you have both devices at hand.",
  "both known":
    "Both devices have a name already, maybe that of two people. Only a device that is new to Skein can be linked: open Skein there in another browser profile.",
  "both new":
    "Both devices are new. Open this on the one where you have used Skein before: Settings, Link a device.",
  "newer version":
    "One of the two has a newer version of Skein. Reload both pages, and begin anew.",
};

export function refusedWords(refusal: LinkingRefusal): string {
  switch (refusal.reason) {
    case "neither":
      return "This is neither a link from your other device nor its twelve words.";
    case "damaged":
      return "Part of this link is missing. Copy it again, all of it.";
    case "count":
      return "There should be twelve words.";
    case "word":
      return `“${refusal.word ?? ""}” is none of the words that Skein uses. Look at it again.`;
    case "order":
      return "These words do not belong together. Look at their order, and at each of them.";
    case "not here":
      return "These are recovery words. They are for a device that is new to Skein; here is somebody already.";
    case "not from here":
      return "You have used Skein since before devices could be linked. Your first device alone can link others.";
  }
}
