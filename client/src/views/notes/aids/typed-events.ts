/** Detects the changes that the user types into an event's properties, instead of using its form. */
import type { Editor, EditorEvents } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { ySyncPluginKey } from "@tiptap/y-tiptap";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { hasEventTime } from "../../../model/events/event-syntax.ts";
import { propertiesLanguage } from "../../../model/note/source-syntax.ts";
import type { Space } from "../../../engine/space.ts";
import { showNotice } from "../../../ui/notices.tsx";

const isProperties = (node: Node): boolean => node.attrs["language"] === propertiesLanguage;

const propertiesOf = ({ firstChild }: Node): string =>
  firstChild !== null && isProperties(firstChild) ? firstChild.textContent : "";

/**
 * Reports a change once the caret has left the properties, because a half-typed date is no news.
 * Returns a function that reports the remaining change and stops.
 */
export function watchTypedEvent(
  editor: Editor,
  onChanged: (before: string, after: string) => void,
): () => void {
  let now = propertiesOf(editor.state.doc);
  let told = now;
  const report = (): void => {
    if (told !== now && [told, now].some(hasEventTime)) onChanged(told, now);
    told = now;
  };
  const follow = ({ transaction }: EditorEvents["transaction"]): void => {
    const { doc, selection } = editor.state;
    const sync = transaction.getMeta(ySyncPluginKey) as
      | { readonly isUndoRedoOperation?: boolean }
      | undefined;
    const next = propertiesOf(doc);
    // The form and other members announce their own changes.
    if (sync !== undefined && sync.isUndoRedoOperation !== true && told === now) told = next;
    now = next;
    if (!isProperties(selection.$from.parent)) report();
  };
  editor.on("transaction", follow);
  return () => {
    editor.off("transaction", follow);
    report();
  };
}

export async function announceTypedEvent(
  space: Space,
  note: DocumentId,
  yaml: readonly [before: string, after: string],
): Promise<void> {
  const isTold = await space
    .events()
    .then((events) => events.announceProperties(note, ...yaml))
    .catch(() => false);
  if (!isTold) showNotice(t("The change is saved, but those who are going could not be told."));
}
