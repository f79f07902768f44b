/** The tools of the list of notes. They load together, after the first paint. */
import { later } from "../../../ui/later.tsx";

export const loadTreeTools = () => import("./tree-tools.ts");
export const NotePopover = later(async () => (await loadTreeTools()).NotePopover);
export const NotesPopover = later(async () => (await loadTreeTools()).NotesPopover);
export const SelectBox = later(async () => (await loadTreeTools()).SelectBox);
export const SelectionBar = later(async () => (await loadTreeTools()).SelectionBar);
