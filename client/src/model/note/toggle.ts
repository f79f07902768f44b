/**
 * The toggle block, whose content collapses under its first line. The open state is local to each
 * reader and is not stored in the note.
 */
import { Details, DetailsContent, DetailsSummary } from "@tiptap/extension-details";
import { t } from "../../language/t.ts";

const Toggle = Details.configure({
  renderToggleButton: ({ element, isOpen }) => {
    element.setAttribute("aria-label", t("Show or hide content"));
    element.setAttribute("aria-expanded", String(isOpen));
    // Focus now. Tiptap does it later, which takes the focus from wherever the user has moved.
    element.onclick = () =>
      element
        .closest<HTMLElement>(".ProseMirror[contenteditable=true]")
        ?.focus({ preventScroll: true });
  },
});

export const toggleParts = [Toggle, DetailsSummary, DetailsContent];
