/**
 * Remembers the scroll position in each channel, for a user who briefly navigates away or rotates
 * their phone. Positions are local to the tab.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";

export interface ReadingPlace {
  /** The name (stable id) of the topmost visible message. */
  readonly message: string;
  /** How much of that message was above the viewport. */
  readonly abovePx: number;
}

/** After this time, the channel opens at the unread messages instead. */
const positionTtlMs = 10 * 60_000;
const places = new Map<DocumentId, ReadingPlace & { readonly leftAtMs: number }>();

/** Channels whose position must not be saved, so that they reopen at the unread messages. */
const doNotSave = new Set<DocumentId>();

/**
 * Call this when the user marks a channel read or unread. Restoring a later position would mark
 * unread messages as read.
 */
export function forgetPlace(channel: DocumentId): void {
  places.delete(channel);
  doNotSave.add(channel);
}

/**
 * Call this when the list mounts. The returned function saves the position, and must be called
 * while the list is still in the DOM.
 */
export function watchPlace(
  channel: OpenChannel,
  scroller: Element,
  isAtEnd: () => boolean,
): () => void {
  doNotSave.delete(channel.id);
  return () => {
    places.delete(channel.id);
    if (!doNotSave.has(channel.id) && !isAtEnd()) savePosition(channel, scroller);
  };
}

function savePosition(channel: OpenChannel, scroller: Element): void {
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
  return place !== undefined && Date.now() - place.leftAtMs < positionTtlMs ? place : undefined;
}
