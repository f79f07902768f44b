/** Where somebody was in a channel, for who looks elsewhere for a moment or turns their phone. Of this tab alone. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "../../runtime/api/chat.ts";

export interface ReadingPlace {
  /** The topmost one in view, as quotes name it. */
  readonly message: string;
  /** How much of it was above the view. */
  readonly abovePx: number;
}

/** Who comes later wants to know what is new. */
const keptMs = 10 * 60_000;
const places = new Map<DocumentId, ReadingPlace & { readonly leftAtMs: number }>();

/** Those that are to open by what is unread, wherever they are left. */
const unkept = new Set<DocumentId>();

/** Somebody has said what is unread there: to begin behind that would make it read. */
export function forgetPlace(channel: DocumentId): void {
  places.delete(channel);
  unkept.add(channel);
}

/** While the list is shown. The answer keeps the place, and is called while the list is still in the page. */
export function watchPlace(
  channel: OpenChannel,
  scroller: Element,
  isAtEnd: () => boolean,
): () => void {
  unkept.delete(channel.id);
  return () => {
    places.delete(channel.id);
    if (!unkept.has(channel.id) && !isAtEnd()) keepPlace(channel, scroller);
  };
}

function keepPlace(channel: OpenChannel, scroller: Element): void {
  const { top } = scroller.getBoundingClientRect();
  const row = [...scroller.querySelectorAll<HTMLElement>("[data-message]")].find(
    (each) => each.getBoundingClientRect().bottom > top,
  );
  const message = channel.nameOf(row?.dataset["message"] ?? "");
  if (row === undefined || message === undefined) return;
  const abovePx = top - row.getBoundingClientRect().top;
  places.set(channel.id, { message, abovePx, leftAtMs: Date.now() });
}

export function placeIn(channel: DocumentId): ReadingPlace | undefined {
  const place = places.get(channel);
  return place !== undefined && Date.now() - place.leftAtMs < keptMs ? place : undefined;
}
