/** Tells whether a space has followed its owners to their new relay. */
import { readMoveNotice } from "../../engine/relays/move-notice.ts";
import { relayName } from "../../transport/address.ts";
import type { DocumentHost } from "../documents/binding.ts";
import { pause } from "../pause.ts";

type Host = Pick<DocumentHost, "core" | "link">;

const recheckMs = 100;

/** While this holds, the status and the marks of what is sent concern the old relay. */
export async function isAtAbandonedRelay({ core, link }: Host): Promise<boolean> {
  if (core.isClosed) return false;
  const notice = await readMoveNotice(core);
  const { relays, removed } = core.record.get();
  if (notice === undefined || removed !== undefined) return false;
  if (relays.some((relay) => notice.from.includes(relay))) return true;
  const network = link.status.get().spaces.get(core.tag)?.network;
  return (
    network !== undefined && "relay" in network && !relays.map(relayName).includes(network.relay)
  );
}

export async function untilSwitched(host: Host, signal: AbortSignal): Promise<void> {
  while (await isAtAbandonedRelay(host)) await pause(recheckMs, signal);
}
