/** Why a code that people carry between two devices was not taken, and what to do. */
import type { HandRefusal } from "../../runtime/api/sync.ts";

const begin = "Begin again: one of you makes a code, the other one enters it.";

export const handRefusalWords: Readonly<Record<HandRefusal, string>> = {
  "not a code": "That is no code of a device. Codes begin with “skein-”.",
  damaged: "Part of the code is missing or changed. Copy all of it.",
  "newer version": "The other device has a newer version of Skein. Reload yours when you can.",
  "other space": "That code belongs to another space. Both of you open the same one.",
  "own code": "That is this device’s own code. Enter it on the other one.",
  "for another device": `That code answers somebody else’s. ${begin}`,
  outdated: `That code answers one which this device no longer has. ${begin}`,
  "switched off":
    "Direct connections are off: you work offline, hide this device’s address, or the browser has none.",
  failed: `That did not work. ${begin}`,
};
