/** The log operation kinds for an Automerge change of the note list and a Yjs update of a note. */
export { changeKind, updateKind } from "@skein/shared/device/placement.ts";
