/** Lets the user tick tasks in an editor that is not editable. */
import type { EditorView } from "@tiptap/pm/view";

/** Returns a function that stops it. */
export function tickWhileReading(view: EditorView): () => void {
  const tick = (event: Event): void => {
    const box = event.target;
    if (!(box instanceof HTMLInputElement)) return;
    const text = box.closest("li")?.lastElementChild;
    if (!text) return;
    const at = view.posAtDOM(text, 0) - 1;
    if (view.state.doc.nodeAt(at)?.type.name !== "taskItem") return;
    // The task's own listener would put the box back.
    event.stopPropagation();
    view.dispatch(view.state.tr.setNodeAttribute(at, "checked", box.checked));
  };
  view.dom.addEventListener("change", tick, { capture: true });
  return () => view.dom.removeEventListener("change", tick, { capture: true });
}
