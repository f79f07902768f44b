import { useMemo } from "react";
import { Roster } from "../../model/chat/roster.ts";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** The current and former members. The object is stable until one joins, leaves or is renamed. */
export function useRoster(): Roster {
  const space = useSpace();
  const members = useShown(space.members, (rows) => {
    const current = new Set(rows.map(({ id }) => id));
    return space.people
      .authors()
      .map((author) => ({ ...author, hasLeft: !current.has(author.id) }));
  });
  return useMemo(() => new Roster(members), [members]);
}
