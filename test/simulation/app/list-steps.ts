/** A run in which members create, edit, share and move lists in each audience. */
import type { AppOptions, Step } from "./options.ts";

const steps: readonly Step[] = [
  ["createList", 1, "sync"],
  ["addRow", 2, 0],
  ["editCell", 3, "sync"],
  ["renameColumn", 4, 0],
  ["renameChoice", 5, "sync"],
  ["editCellApart", 6, "sync"],
  ["editListApart", 7, "sync"],
  ["openPrivateNotes", 8, 0],
  ["startDirect", 8, 0],
  ["startPrivateChannel", 8, "sync"],
  ["moveList", 8, "sync"],
  ["createPrivateList", 8, 0],
  ["createDirectList", 9, 0],
  ["createPrivateChannelList", 8, "sync"],
  ["embedList", 10, "sync"],
  ["shareList", 11, "sync"],
  ["shareRow", 12, "sync"],
];

export const listSteps: AppOptions = { seed: 1, people: 3, diskMsMax: 5, cryptoMsMax: 1, steps };
