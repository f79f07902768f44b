/**
 * Decides when a guest link closes after its host was removed or made a reader.
 *
 * Closing cannot be undone, but a ruling can: if Ben demotes the host while Ana takes his owner
 * role, Ben's ruling is void, and the host's device may receive it first. So where owners can race,
 * the link only pauses until the ruling has stood for a minute.
 */
import type { Space } from "../../engine/space.ts";
import { canEdit } from "./note-ref.ts";

/** Owners replace the keys of a void removal about 30 seconds after they learn of it. */
const askAfterMs = 50_000;
const replyWithinMs = 10_000;

export type HostRights = "held" | "in doubt" | "lost";

/** Former owners count, because a device can learn of an owner's demotion before their last ruling. */
function hasHadOneOwner({ core }: Space): boolean {
  const owners = core.membership
    .get()
    .events.filter(
      (event) => event.kind === "founded" || ("role" in event && event.role === "owner"),
    );
  return new Set(owners.map(({ member }) => member)).size < 2;
}

/** Write keys arrive some time after the role, so their absence alone proves nothing. */
const isRuledOut = (space: Space): boolean =>
  space.isRemoved.get() || !canEdit(space, space.core.me);

export class LostRights {
  /** When this tab first saw the loss. The clock of the ruling's author may be wrong. */
  #sinceMs: number | undefined;
  #askedAtMs: number | undefined;

  /**
   * Call it repeatedly, while online, for as long as the result is "in doubt".
   * @param denying the spaces in which this device lacks a right that the link needs.
   */
  judge(denying: readonly Space[]): HostRights {
    const ruling = denying.filter(isRuledOut);
    const [space] = ruling;
    if (space === undefined) {
      this.#sinceMs = this.#askedAtMs = undefined;
      return denying.length === 0 ? "held" : "in doubt";
    }
    if (ruling.some(hasHadOneOwner)) return "lost";
    const nowMs = space.core.device.env.clock.now();
    this.#sinceMs ??= nowMs;
    if (this.#askedAtMs === undefined && nowMs - this.#sinceMs >= askAfterMs) {
      // Nobody can tell a removed device that it is back, so it has to ask.
      if (space.isRemoved.get()) space.engine.connectNow();
      this.#askedAtMs = nowMs;
    }
    return nowMs - (this.#askedAtMs ?? nowMs) >= replyWithinMs ? "lost" : "in doubt";
  }
}
