/** A run in which members read, dismiss and mute unread notes, with a crash and a linked device. */
import type { AppOptions, Step } from "./options.ts";

const steps: readonly Step[] = [
  ["readChanges", 1, 0],
  ["linkDevice", 2, "sync"],
  ["markNotesRead", 3, 0],
  ["crash", 4, "sync"],
  ["muteNote", 5, "sync"],
];

export const catchingUpSteps: AppOptions = {
  seed: 1,
  people: 2,
  diskMsMax: 5,
  cryptoMsMax: 1,
  steps,
};
