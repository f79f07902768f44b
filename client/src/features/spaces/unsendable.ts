/** What a reader loses by deleting a space from the device. */
import type { App } from "../../runtime/api/app.ts";
import type { Space } from "../../runtime/api/space.ts";

/** How many changes. Those in conversations count as waiting, too, but there a reader may write: they are sent. */
export const unsendable = (app: Pick<App, "space">, space: Space): number =>
  space.innerSpaces
    .get()
    .reduce(
      (left, row) => left - (app.space(row.space)?.sync.get().waiting ?? 0),
      space.sync.get().waiting,
    );
