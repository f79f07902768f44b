/** Derives a space's sync indicator state from the leader's status and this device's log. */
import type { Network, SyncState } from "../api/sync.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import { isCutOff } from "../core/cut-off.ts";
import { availableTo } from "../core/unsent-entries.ts";

export function syncStateOf(
  core: SpaceCore,
  status: Observable<LeaderStatus>,
  outbox: Observable<{ readonly silent: number }>,
): Observable<SyncState> {
  const ignored = derived(
    [core.sent, core.record, core.membership, core.registersVersion],
    ({ storedTo }) => isCutOff(core, { replica: core.log, seq: storedTo }),
  );
  return derived(
    [status, core.head, core.sent, outbox, core.outgoing, ignored, core.record],
    (
      { network: ofDevice, spaces, isEntering },
      head,
      _sent,
      { silent },
      files,
      hasIgnoredChanges,
    ) => {
      const space = spaces.get(core.tag);
      const network = space?.network ?? notYet(ofDevice);
      const sendsFiles = files.size > 0;
      const unsent = Math.max(0, head - availableTo(core));
      const online = space?.presence.filter(({ presence }) => presence !== "offline") ?? [];
      const coming = space?.snapshots.coming ?? 0;
      return {
        network,
        waiting: Math.max(sendsFiles ? 1 : 0, unsent - silent),
        sendsFiles,
        filesStand: [...files].map((name) => space?.transfers.get(name)?.stands).find(Boolean),
        mayOnlyRead: unsent > silent && core.mayOnlyRead,
        ...(hasIgnoredChanges && { hasIgnoredChanges }),
        missing: space?.missing ?? 0,
        equal: space !== undefined && space.equal && unsent === 0 && !sendsFiles,
        devicesOnline: online.length,
        devicesDirect: space?.peers.direct.length ?? 0,
        unknownDevices: space?.unknownDevices ?? 0,
        coming,
        ...((isEntering || coming > 0 || core.catchUp.isArriving) && { isArriving: true }),
        ...(space?.logsUsed !== undefined && { logsUsed: space.logsUsed }),
      };
    },
    sameValue,
  );
}

/**
 * The state of a new space that the leader has not connected yet. The device's refusals concern
 * other spaces.
 */
const notYet = (ofDevice: Network): Network =>
  ofDevice.kind === "connected" || ofDevice.kind === "refused"
    ? { kind: "connecting", relay: ofDevice.relay }
    : ofDevice;
