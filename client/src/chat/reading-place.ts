/** Where somebody was in a channel, for who looks elsewhere for a moment or turns their phone. Of this tab alone. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "../runtime/api.ts";

export interface ReadingPlace {
  /** The topmost one in view, as quotes name it. */
  readonly message: string;
  /** How much of it was above the view. */
  readonly abovePx: number;
}

/** Who comes later wants to know what is new. */
const keptMs = 10 * 60_000;
const places = new Map<DocumentId, ReadingPlace & { readonly leftAtMs: number }>();

export const forgetPlace = (channel: DocumentId): void => void places.delete(channel);

export function keepPlace(channel: OpenChannel, scroller: Element): void {
  const { top } = scroller.getBoundingClientRect();
  const row = [...scroller.querySelectorAll<HTMLElement>("[data-message]")].find(
    (each) => each.getBoundingClientRect().bottom > top,
  );
  const message = channel.nameOf(row?.dataset["message"] ?? "");
  if (row === undefined || message === undefined) return forgetPlace(channel.id);
  const abovePx = top - row.getBoundingClientRect().top;
  places.set(channel.id, { message, abovePx, leftAtMs: Date.now() });
}

export function placeIn(channel: DocumentId): ReadingPlace | undefined {
  const place = places.get(channel);
  return place !== undefined && Date.now() - place.leftAtMs < keptMs ? place : undefined;
}
