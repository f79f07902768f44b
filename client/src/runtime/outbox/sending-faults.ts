/** The reasons why this device's entries in a space cannot be delivered without intervention. */
import type { SendingFault } from "../chat/api.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";

export interface SendingFaults {
  /** Set if the relay accepts none of them. */
  readonly refused: SendingFault | undefined;
  /**
   * The first seq that is corrupted and that nobody else has. Nothing from there on can be sent.
   * Infinity if there is none.
   */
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
      const readOnly = core.mayOnlyRead ? ({ kind: "read only" } as const) : undefined;
      return {
        refused:
          network?.kind === "refused"
            ? { kind: "refused", code: network.code, relay: network.relay }
            : readOnly,
        damagedFrom: Math.min(...lost.map(({ first }) => first)),
      };
    },
    sameValue,
  );
