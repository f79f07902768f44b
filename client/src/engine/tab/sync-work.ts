/** Reports the unfinished saving and sync work of a tab (see core/pending-work.ts). */
import { namesWhere, type WorkReport } from "../core/pending-work.ts";
import type { Engine } from "../engine.ts";

/** The work that any tab can report, whether or not it is the leader. */
export function tabWork({ device, held, link }: Engine): Partial<WorkReport> {
  const ofSpaces = held.cores.get().flatMap((core) => {
    const status = link.status.get().spaces.get(core.tag);
    return namesWhere({
      "waiting for a leader": status === undefined,
      connecting: status?.network.kind === "connecting",
      "applying own entries": !core.hasApplied(core.head.get()),
    });
  });
  return { pending: [...namesWhere({ saving: device.troubles.saving.get() }), ...ofSpaces] };
}
