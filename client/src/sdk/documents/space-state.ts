/** Reads a space's connection state from the leader tab's status, in a provider's terms. */
import { hasOutdatedKeys } from "../../runtime/keys/outdated-keys.ts";
import { waitingForFirst } from "../../runtime/members/own-standing.ts";
import type { ProviderStatus } from "../provider-types.ts";
import type { DocumentHost } from "./binding.ts";

export function connectionStatus({ core, link }: DocumentHost): ProviderStatus {
  if (core.record.get().removed !== undefined) return "disconnected";
  const space = link.status.get().spaces.get(core.tag);
  if (space === undefined) return "connecting";
  if (space.network.kind === "connected" || space.peers.direct.length > 0) return "connected";
  return space.network.kind === "connecting" ? "connecting" : "disconnected";
}

/** Whether this device has stored and applied all that a connected relay or peer has. */
export function hasHistory({ core, link }: DocumentHost): boolean {
  const space = link.status.get().spaces.get(core.tag);
  if (space === undefined || waitingForFirst(core).get()) return false;
  const { equal, missing, snapshots } = space;
  return equal && missing + snapshots.coming === 0 && snapshots.phase === "settled";
}

/** Why the space cannot sync until somebody acts. Empty if it can. */
export function refusalOf({ core, link }: DocumentHost): string {
  if (core.record.get().removed !== undefined) return "This member was removed from the space.";
  const network = link.status.get().spaces.get(core.tag)?.network;
  if (network?.kind !== "refused" || hasOutdatedKeys(network)) return "";
  return `${network.relay} refuses this space: ${network.reason}`;
}
