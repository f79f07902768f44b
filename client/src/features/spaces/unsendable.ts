/** Counts the unsent changes that a read-only member loses by deleting a space from the device. */
import type { App } from "../../runtime/api/app.ts";
import type { Space } from "../../runtime/api/space.ts";

/**
 * The space's `waiting` count includes its conversations. Those are subtracted, because a reader
 * can write there and they will be sent.
 */
export const unsendable = (app: Pick<App, "space">, space: Space): number =>
  space.innerSpaces
    .get()
    .reduce(
      (left, row) => left - (app.space(row.space)?.sync.get().waiting ?? 0),
      space.sync.get().waiting,
    );
