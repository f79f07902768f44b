/** Counts the unsent changes that a read-only member loses by deleting a space from the device. */
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

/**
 * The space's `waiting` count includes its conversations. Those are subtracted, because a reader
 * can write there and they will be sent. It already omits those that the user was removed from.
 */
export const unsendable = (app: Pick<Engine, "space">, space: Space): number =>
  space.innerSpaces
    .get()
    .flatMap((row) => app.space(row.space) ?? [])
    .filter(({ isRemoved }) => !isRemoved.get())
    .reduce((left, { sync }) => left - sync.get().waiting, space.sync.get().waiting);
