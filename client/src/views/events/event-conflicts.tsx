/** Offers a choice between the values that members gave an event at the same time. */
import type { ReactNode } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { Button } from "../../ui/button.tsx";
import { useSpace } from "../common/app-context.ts";
import { saveOrNotify } from "./event-actions.ts";
import { propertyDay, propertyText } from "./property-text.ts";

interface EventConflictsProps {
  readonly note: DocumentId;
  readonly event: CalendarEvent;
  readonly readOnly: boolean;
}

/** The others appear as these are resolved. */
const shownMax = 3;

export function EventConflicts({ note, event, readOnly }: EventConflictsProps): ReactNode {
  const space = useSpace();
  const conflicts = Object.entries(event.conflicts ?? {}).slice(0, shownMax);
  return conflicts.map(([property, values]) => {
    const day = propertyDay(property);
    return (
      <fieldset key={property} className="event-conflict">
        <legend>
          {t("This was changed on two devices at once. Which is right?")}
          {day && ` (${day})`}
        </legend>
        {values.map((value) => (
          <Button
            key={value}
            isDisabled={readOnly}
            onPress={() => void saveOrNotify(space, note, { kind: "choose", property, value })}
          >
            <bdi>{propertyText(event, property, value)}</bdi>
          </Button>
        ))}
      </fieldset>
    );
  });
}
