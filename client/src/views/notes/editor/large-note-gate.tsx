/** Asks before drawing a note that exceeds the size limit, which can block the page for a long time. */
import { type ReactNode, useEffect, useState } from "react";
import * as Y from "yjs";
import { t } from "../../../language/t.ts";
import { growsPastLimit, noteLimitText, type NoteSize } from "../../../model/note/note-size.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { Button } from "../../../ui/button.tsx";

interface LargeNoteGateProps {
  readonly note: Pick<OpenNote, "doc" | "fragment" | "cover">;
  readonly children: ReactNode;
}

export function LargeNoteGate({ note, children }: LargeNoteGateProps): ReactNode {
  const [asks, setAsks] = useState(() =>
    growsPastLimit(measure(note.doc.getXmlFragment(note.fragment))),
  );
  // The note must not be marked as read while the prompt is shown.
  useEffect(() => (asks ? note.cover() : undefined), [asks, note]);
  if (!asks) return children;
  return (
    <div className="note-news">
      <span>
        <b>{t("This note is very large, and may take minutes to open.")}</b> {noteLimitText}{" "}
        {t("Nothing is lost. To add text, first move some to another note.")}
      </span>
      <Button size="small" onPress={() => setAsks(false)}>
        {t("Open anyway")}
      </Button>
    </div>
  );
}

/** Without recursion, because another device can nest elements to any depth. */
function measure(fragment: Y.XmlFragment): NoteSize {
  let characters = 0;
  const parents = [fragment];
  for (const parent of parents) {
    for (const child of parent.toArray()) {
      if (child instanceof Y.XmlElement) parents.push(child);
      characters += child instanceof Y.XmlText ? child.length : 2;
    }
  }
  return { characters, blocks: fragment.length };
}
