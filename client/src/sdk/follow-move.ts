/** Extends a wait across a move: the old relay still accepts changes, which no member would get. */
import { readMoveNotice } from "../engine/relays/move-notice.ts";
import type { DocumentHost } from "./documents/binding.ts";
import { untilSwitched } from "./tools/abandoned-relay.ts";

type Host = Pick<DocumentHost, "core" | "link">;

const pollMs = 25;
/** A device that lacks some keys never catches up. */
const catchUpMsMax = 10_000;

/** A relay acknowledges changes before this device has read the moves and deletions that it missed. */
export async function untilCaughtUp({ core, link }: Host): Promise<void> {
  if (core.catchUp.isCompleteNow) return;
  const { sentTo } = core.sent.get();
  const isDone = (): boolean => {
    const status = link.status.get().spaces.get(core.tag);
    // The status lags behind the acknowledgement.
    if (status === undefined || status.sent.sentTo < sentTo) return false;
    return status.network.kind !== "connected" || status.missing + status.snapshots.coming === 0;
  };
  if (!isDone()) link.refreshStatus();
  await core.device.scheduler.poll(pollMs, isDone, catchUpMsMax);
}

/** Waits while the space uses a relay that its owners have left. False if it has never moved. */
export async function untilMoveFollowed(host: Host, signal: AbortSignal): Promise<boolean> {
  const notice = await readMoveNotice(host.core);
  if (notice === undefined) return false;
  await untilSwitched(host, signal);
  return true;
}
