import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Place } from "../../model/places/place.ts";
import { chatListAfter } from "../../model/places/screens-after.ts";
import type { Engine } from "../../engine/engine.ts";
import { isPhone } from "../../ui/media.ts";
import { pageNavigation } from "../../ui/page-navigation.ts";

/** Where the list of chats is, from a screen of this space. Only a phone has one to return to. */
export const chatListPlace = (app: Engine, space: SpaceTag): Place =>
  chatListAfter(
    isPhone() ? pageNavigation().screens.get() : [],
    space,
    (tag) => !app.space(tag)?.guestNote.get(),
  );
