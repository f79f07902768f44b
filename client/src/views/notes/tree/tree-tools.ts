/** The lazy entry of the menus, selection and dragging in the list of notes. */
export { SelectBox, SelectionBar } from "../selection/selection-bar.tsx";
export { arrangeNotes } from "./arrange-notes.ts";
export { NotePopover } from "./note-popover.tsx";
export { NotesPopover } from "./notes-popover.tsx";
