/** Decides which space a dialog acts on. */
import type { Overlay } from "../views/common/app-context.ts";
import { documentOf, type Place } from "../model/places/place.ts";
import type { Engine } from "../engine/engine.ts";
import { audienceWith } from "../runtime/audiences/api.ts";
import type { Space } from "../engine/space.ts";

/** The screen behind a dialog. */
export interface Backdrop {
  readonly place: Place;
  readonly space: Space | undefined;
  /** The space that holds the open document: `space` itself, or one of its conversations. */
  readonly open: Space | undefined;
}

export function dialogSpace(
  app: Engine,
  overlay: Overlay,
  { place, space, open }: Backdrop,
): Space | undefined {
  if (hasOwnSpace(overlay)) return app.space(overlay.space);
  // The chat list also has the menus of other spaces' chats.
  if (overlay.kind === "archive channel" && overlay.space) return app.space(overlay.space);
  if (overlay.kind === "storage" && overlay.space) return app.space(overlay.space);
  const within =
    "conversation" in overlay && overlay.conversation && app.space(overlay.conversation)?.within;
  if (within) return app.space(within);
  if ("audience" in overlay && overlay.audience) return app.space(overlay.audience);
  if (!("note" in overlay) || space === undefined) return space;
  return overlay.note === documentOf(place)
    ? open
    : (audienceWith(space, overlay.note)?.space ?? space);
}

/** Whether the dialog names its own space, such as a conversation in the displayed space. */
const hasOwnSpace = (overlay: Overlay) =>
  overlay.kind === "day" ||
  overlay.kind === "pictures" ||
  overlay.kind === "pdf" ||
  overlay.kind === "channel" ||
  overlay.kind === "stays" ||
  overlay.kind === "primary owner" ||
  overlay.kind === "remove member";
