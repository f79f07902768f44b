/** Loads the event panel if the open note has an event's time in its properties. */
import { type ReactNode, useMemo } from "react";
import type * as Y from "yjs";
import { t } from "../../language/t.ts";
import { hasEventTime } from "../../model/events/event-syntax.ts";
import { propertiesBlocks, yamlIn } from "../../model/note/properties-blocks.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { OpenNote } from "../../runtime/notes/api.ts";
import { Failure } from "../../ui/failure.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useObservable } from "../../ui/observable.ts";

const EventPanel = later(async () => (await import("../events/event-panel.tsx")).EventPanel);

/** It observes only the list of blocks and the properties, so typing in the text costs nothing. */
function watchEventYaml(fragment: Y.XmlFragment): Observable<string | undefined> {
  const yaml = new Cell<string | undefined>(undefined);
  let blocks: readonly Y.XmlElement[] = [];
  const read = (): void => yaml.set(blocks.map(yamlIn).find(hasEventTime));
  const observe = (now: readonly Y.XmlElement[]): void => {
    for (const block of blocks) block.unobserveDeep(read);
    blocks = now;
    for (const block of blocks) block.observeDeep(read);
    read();
  };
  const find = (): void => observe(propertiesBlocks(fragment));
  return {
    get: () => yaml.get(),
    subscribe(listener) {
      const stop = yaml.subscribe(listener);
      fragment.observe(find);
      find();
      return () => {
        stop();
        fragment.unobserve(find);
        observe([]);
      };
    },
  };
}

interface NoteEventProps {
  readonly note: OpenNote;
  readonly readOnly: boolean;
}

export function NoteEvent({ note, readOnly }: NoteEventProps): ReactNode {
  const yaml = useObservable(
    useMemo(() => watchEventYaml(note.doc.getXmlFragment(note.fragment)), [note]),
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
