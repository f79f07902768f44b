/** A collapsible list of the events that an import treats alike. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { Button } from "../../ui/button.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import type { PreviewGroup } from "./import-text.ts";

const eventsAtOnce = 50;

export function EventGroup({ label, events, startsOpen }: PreviewGroup): ReactNode {
  const [countMax, setCountMax] = useState(eventsAtOnce);
  return (
    <Disclosure label={label} startsOpen={startsOpen}>
      {events.slice(0, countMax).map(({ title, lines }, at) => (
        <p key={at} className="agenda-imported">
          <bdi>{shownTitle(title)}</bdi>
          {lines().map((line) => (
            <small key={line}>{line}</small>
          ))}
        </p>
      ))}
      {events.length > countMax && (
        <Button look="quiet" onPress={() => setCountMax(countMax + eventsAtOnce)}>
          {t("Show more ({count})", { count: events.length - countMax })}
        </Button>
      )}
    </Disclosure>
  );
}
