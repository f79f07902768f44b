/** Why own entries of a space will not reach anybody unless somebody does something about it. */
import type { SendingFault } from "../api/chat.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";

export interface SendingFaults {
  /** The relay takes none. */
  readonly refused: SendingFault | undefined;
  /** From this one on none can be sent: the disk has spoilt it, and nobody else has it. */
  readonly damagedFrom: number;
}

export const sendingFaultsOf = (
  core: Pick<SpaceCore, "tag" | "log" | "sent" | "mayOnlyRead"> & {
    readonly record: Observable<unknown>;
  },
  status: Observable<Pick<LeaderStatus, "spaces">>,
): Observable<SendingFaults> =>
  derived(
    [status, core.sent, core.record],
    ({ spaces }, { sentTo }): SendingFaults => {
      const { network, holes = [] } = spaces.get(core.tag) ?? {};
      const lost = holes.filter(({ replica, last }) => replica === core.log && last > sentTo);
      const lowered = core.mayOnlyRead ? ({ kind: "read only" } as const) : undefined;
      return {
        refused:
          network?.kind === "refused"
            ? { kind: "refused", code: network.code, relay: network.relay }
            : lowered,
        damagedFrom: Math.min(...lost.map(({ first }) => first)),
      };
    },
    sameValue,
  );
