/**
 * Keeps messages cancellable that are written before the leader has found the relay unreachable:
 * just after a start, or while a connection attempt hangs. The unsent marker must precede them.
 */
import { endSendingOwnEntries } from "@skein/shared/device/unsent-marker.ts";
import type { Space } from "../../engine/space.ts";
import { whileNotSending } from "./sending-lock.ts";

/** Returns a function that stops it. */
export function markBeforePosting({ core, link, catalog }: Space): () => void {
  const { device, tag } = core;
  const isConnected = (): boolean => {
    const status = link.status.get().spaces.get(tag);
    return status?.network.kind === "connected" || Boolean(status?.peers.direct.length);
  };
  /** In any other state, the leader tab has either connected or written the marker. */
  const isUndecided = (): boolean =>
    (link.status.get().spaces.get(tag)?.network.kind ?? "connecting") === "connecting" &&
    !isConnected();
  let isMarked = false;
  let marking: Promise<void> | undefined;
  const mark = async (): Promise<void> => {
    await endSendingOwnEntries(device.kv, tag, core.log);
    isMarked = true;
  };
  // Without the marker the message is still sent, so a failure needs no report.
  const done = (): void => (marking = undefined);
  core.ownLog.beforeAppend = (document) => {
    if (isMarked || !isUndecided() || device.platform.traits?.includes("program")) return marking;
    if (catalog.channels.get().some(({ id }) => id === document))
      marking ??= whileNotSending(core, mark, { ifAvailable: true }).then(done, done);
    return marking;
  };
  return link.status.subscribe(() => (isMarked &&= !isConnected()));
}
