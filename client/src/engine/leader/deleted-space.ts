/** Leaves a space that an owner has deleted for everyone, and deletes it at the relay. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { readEnding } from "../spaces/ending.ts";
import type { LeaderTab } from "./leader-tab.ts";
import { deleteSpaceAtRelay } from "../spaces/ending-at-relay.ts";

export async function endSpace(leader: LeaderTab, tag: SpaceTag): Promise<void> {
  const { engine } = leader;
  if (!(await isDeletionDue(leader, tag))) return;
  for (const feature of engine.features) await feature.beforeParting?.(engine, tag, "deletion");
  const inner = engine.held.all.get().filter(({ within }) => within === tag);
  for (const each of inner) await deleteAtRelay(leader, each.tag);
  if (await deleteAtRelay(leader, tag)) await engine.held.exit.part(tag, "leave");
}

/** Requires everything that the relay has: the deletion may have been cancelled, and leaving cannot be undone. */
async function isDeletionDue({ network, spaces }: LeaderTab, tag: SpaceTag): Promise<boolean> {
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
async function deleteAtRelay({ network, spaces }: LeaderTab, space: SpaceTag): Promise<boolean> {
  await spaces.whenConnected(space);
  const core = spaces.get(space)?.core;
  if (core === undefined || network.transport.session(space) === undefined) return false;
  return deleteSpaceAtRelay(core, (request) => network.transport.request(space, request));
}
