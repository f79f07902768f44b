/** The state of an occurrence as a card's `told` property records it. */
import type { EventTime, Occurrence } from "./event.ts";
import { parseTime, timeText } from "./event-time.ts";

/** Where and when an occurrence takes place. */
export interface Plan {
  readonly time: EventTime;
  readonly place: string | undefined;
}

/** Undefined if it is cancelled or gone. */
export const planOf = (occurrence: Occurrence | undefined): Plan | undefined =>
  occurrence?.isCancelled === false ? occurrence : undefined;

export const toldText = (plan: Plan | undefined): string =>
  plan ? [timeText(plan.time), plan.place].filter(Boolean).join(", ") : "cancelled";

export function parseTold(text: string): Plan | undefined {
  const [start = "", ...place] = text.split(", ");
  const time = parseTime(start);
  return time && { time, place: place.join(", ") || undefined };
}
