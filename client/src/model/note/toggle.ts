/**
 * What can be folded away under its first line. Whether it is open is each reader's own business and stands
 * nowhere in the note.
 */
import { Details, DetailsContent, DetailsSummary } from "@tiptap/extension-details";

const Toggle = Details.configure({
  renderToggleButton: ({ element, isOpen }) => {
    element.setAttribute("aria-label", "Show or hide content");
    element.setAttribute("aria-expanded", String(isOpen));
    // Tiptap does this a moment later, and takes the caret from where somebody has gone by then.
    element.onclick = () =>
      element
        .closest<HTMLElement>(".ProseMirror[contenteditable=true]")
        ?.focus({ preventScroll: true });
  },
});

export const toggleParts = [Toggle, DetailsSummary, DetailsContent];
