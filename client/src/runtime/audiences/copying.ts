/** The code that copies notes between audiences. It needs Yjs, Automerge and the editor's schema. */
export { copyComments } from "./copy-comments.ts";
export { planDeletion } from "./deletion-plan.ts";
export { eraseGuestCopy } from "./erase-guest-copy.ts";
export { keepGuestWork, syncGuestCopy } from "./guest-copy.ts";
export { keepLateEdits } from "./keep-late-edits.ts";
export {
  hasLateEdits,
  ignoreLateEdits,
  mergeLateLabels,
  mergeLateText,
  moveNote,
  moveRows,
} from "./move-note.ts";
export { traceOriginals } from "./originals.ts";
export { leavesColumnsBehind } from "./redaction.ts";
export { retireOriginal } from "./retire-original.ts";
export { emptyStoppedRooms } from "./stopped-rooms.ts";
export {
  setLateChangesAside,
  quoteUnsentMessages,
  showUnsentMessages,
} from "./unaccepted-changes.ts";
