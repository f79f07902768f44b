/** Loads the event panel if the open note has an event's time in its properties. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { hasEventTime } from "../../model/events/event-syntax.ts";
import { propertiesLanguage } from "../../model/note/source-syntax.ts";
import type { OpenNote } from "../../runtime/notes/api.ts";
import { Failure } from "../../ui/failure.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useShown } from "../../ui/observable.ts";
import { watchBlocks } from "./watch-blocks.ts";

const EventPanel = later(async () => (await import("../events/event-panel.tsx")).EventPanel);

interface NoteEventProps {
  readonly note: OpenNote;
  readonly readOnly: boolean;
}

export function NoteEvent({ note, readOnly }: NoteEventProps): ReactNode {
  const yaml = useShown(
    useMemo(() => watchBlocks(note.doc.getXmlFragment(note.fragment), propertiesLanguage), [note]),
    (blocks) => blocks.find(hasEventTime),
  );
  if (yaml === undefined) return null;
  return (
    <Failure title={t("This panel could not be shown")}>
      <Meanwhile>
        <EventPanel note={note.id} yaml={yaml} readOnly={readOnly} />
      </Meanwhile>
    </Failure>
  );
}
