/** The places that the agenda can add events to. Those of the current space come first. */
import { t } from "../../language/t.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import type { NoteAudience } from "../../runtime/audiences/api.ts";
import { destinationsIn } from "../chat/destinations.ts";
import type { EventTarget } from "../events/event-target.tsx";

/** Readers and removed members can still write their private notes. A revoked device cannot. */
const onlyMe = (app: Engine, { tag }: Space): EventTarget[] =>
  app.isRevoked.get()
    ? []
    : [{ value: `me/${tag}`, label: t("Only me"), space: tag, isOnlyMe: true }];

/** The chats that the user can post in, and their private notes. */
export function chatTargets(app: Engine, current: Space): EventTarget[] {
  const guests = app.spaces.get().filter(({ tag }) => app.space(tag)?.guestNote.get());
  const chats = destinationsIn(app)
    .filter(({ space }) => !guests.some(({ tag }) => tag === space))
    .map((chat) => ({ ...chat, channel: chat.value }));
  const own = chats.filter(({ space }) => space === current.tag);
  const others = chats.filter(({ space }) => space !== current.tag);
  return [...own, ...onlyMe(app, current), ...others];
}

/** One for each group of readers. A calendar file is often personal, so the default is private. */
export function audienceTargets(app: Engine, current: Space): EventTarget[] {
  const names = new Map(app.spaces.get().map(({ tag, name }) => [tag, name]));
  const shared = chatTargets(app, current)
    .filter(({ isOnlyMe }) => !isOnlyMe)
    .map(
      ({ space, label }) =>
        [space, { value: space, label: names.get(space) ?? label, space }] as const,
    );
  return [...onlyMe(app, current), ...new Map(shared).values()];
}

/** Has the `value` that `audienceTargets` gives the same audience. */
export function targetOf(app: Engine, current: Space, audience: NoteAudience): EventTarget {
  const { kind, name, space } = audience;
  const [own] = kind === "me" && space.within === current.tag ? onlyMe(app, current) : [];
  const label = kind === "space" ? name : `${spaceOfNotes(app, space).name.get()} · ${name}`;
  return own ?? { value: space.tag, label, space: space.tag };
}
