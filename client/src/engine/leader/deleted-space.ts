/** Checks with the relay that the deletion of a space is due, and deletes the space there. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { readEnding } from "../spaces/ending.ts";
import type { LeaderNetwork } from "./leader-network.ts";
import type { LedSpaces } from "./led-spaces.ts";

interface Sources {
  readonly network: LeaderNetwork;
  readonly spaces: LedSpaces;
}

/** Requires everything that the relay has: the deletion may have been cancelled, and leaving cannot be undone. */
export async function isDeletionDue({ network, spaces }: Sources, tag: SpaceTag): Promise<boolean> {
  const [space, relay] = [spaces.get(tag), network.transport.session(tag)];
  if (space === undefined || relay === undefined || !space.hasAllOf(relay)) return false;
  const { device } = space.core;
  const { settings, membership } = space.core.documents;
  const coming = (await device.models.pending(tag)).filter(
    ({ document }) => document === settings || document === membership,
  );
  const ending = await readEnding(space.core);
  return coming.length === 0 && ending !== undefined && device.env.clock.now() >= ending.atMs;
}

/** False if the request did not reach the space's relay. The caller retries. */
export async function deleteAtRelay(
  { network, spaces }: Sources,
  space: SpaceTag,
): Promise<boolean> {
  await spaces.whenConnected(space);
  const core = spaces.get(space)?.core;
  if (core === undefined || network.transport.session(space) === undefined) return false;
  const loaded = await import("../spaces/ending-at-relay.ts").catch(() => undefined);
  if (loaded === undefined) return false;
  return loaded.deleteSpaceAtRelay(core, (request) => network.transport.request(space, request));
}
