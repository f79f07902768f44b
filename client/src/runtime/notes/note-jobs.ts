/** The jobs that read stored notes without opening them for the user. They need Yjs. */
export { isStoredCarrier } from "./carriers.ts";
export { duplicateAfter, duplicateWithRows } from "./duplicate-rows.ts";
export { noteSnapshot } from "./note-snapshot.ts";
export { storeAllNoteHistories, storeNoteHistory } from "./past.ts";
export { releaseEdits } from "./release-edits.ts";
export { retainBeforeInstalling, retainOwnEdits } from "./retained-edits.ts";
export { settleCrossings } from "./settle-crossings.ts";
