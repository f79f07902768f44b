import { Roster } from "../../model/chat/roster.ts";
import type { Space } from "./space.ts";

/** The members that `@` can mention now. Views that must follow changes call `useRoster`. */
export function rosterOf(space: Pick<Space, "members" | "authors">): Roster {
  const current = new Set(space.members.get().map(({ id }) => id));
  return new Roster(
    space.authors().map((author) => ({ ...author, hasLeft: !current.has(author.id) })),
  );
}
