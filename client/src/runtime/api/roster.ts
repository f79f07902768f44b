import { Roster } from "../../model/chat/roster.ts";
import type { Space } from "../../engine/space.ts";

/** The members that `@` can mention now. Views that must follow changes call `useRoster`. */
export function rosterOf(space: Pick<Space, "members" | "people">): Roster {
  const current = new Set(space.members.get().map(({ id }) => id));
  return new Roster(
    space.people.authors().map((author) => ({ ...author, hasLeft: !current.has(author.id) })),
  );
}
