/** The time, repetition and place of an occurrence. */
import type { ReactNode } from "react";
import { Clock, MapPin, Repeat } from "lucide-react";
import { t } from "../../language/t.ts";
import type { CalendarEvent, Occurrence } from "../../model/events/event.ts";
import { partAt, partsOf } from "../../model/events/occurrences.ts";
import { ruleProblem } from "../../model/events/recurrence.ts";
import { lastDayFrom } from "../../model/events/series-facts.ts";
import { dayOf } from "../../model/events/event-time.ts";
import { safeAddress } from "../../model/text/linkify.ts";
import { OrderedDigits } from "../common/ordered-digits.tsx";
import { otherZoneText, repeatText, whenText } from "./event-text.ts";
import "./events.css";

interface EventFactsProps {
  readonly event: CalendarEvent;
  readonly occurrence: Occurrence;
}

export function EventFacts({ event, occurrence }: EventFactsProps): ReactNode {
  const { key, time, place, title, isCancelled } = occurrence;
  const part = partAt(partsOf(event), key);
  const otherZone = otherZoneText(time);
  const address = place !== undefined && /^https?:\S+$/u.test(place) && safeAddress(place);
  return (
    <div className="event-facts" translate="no">
      {title && <bdi>{title}</bdi>}
      {isCancelled && <strong className="event-warning">{t("Event cancelled")}</strong>}
      <p>
        <Clock aria-hidden />
        <span>
          {isCancelled ? <s>{whenText(time)}</s> : whenText(time)}{" "}
          {otherZone && <small>{otherZone}</small>}
        </span>
      </p>
      {part.repeat !== undefined && (
        <p>
          <Repeat aria-hidden />
          {ruleProblem(part.repeat, dayOf(part.when.start)) ??
            repeatText(part, lastDayFrom(event, key) ?? "")}
        </p>
      )}
      {place && (
        <p>
          <MapPin aria-hidden />
          {address ? (
            <a href={address} target="_blank" rel="noopener noreferrer" dir="ltr">
              {place}
            </a>
          ) : (
            <bdi>
              <OrderedDigits text={place} />
            </bdi>
          )}
        </p>
      )}
    </div>
  );
}
