/**
 * Keeps offering a conversation's keys to the members who have not joined it yet, after this device
 * has deleted it. Nobody else may have those keys.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import { until } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import {
  partingHandovers,
  recipientsOutside,
  encryptKeysOf,
} from "../conversations/handing-over.ts";
import { pendingReadmissions, readmissionId } from "../conversations/readmissions.ts";
import { untilOwnApplied } from "../../engine/core/rulings.ts";
import type { PartingHandover } from "../../engine/core/space-records.ts";
import { loadFamily } from "./departure-record.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

/** Only the leader tab publishes, and there may be none. */
const publishedWithinMs = 3_000;
/** A parent space that cannot catch up must not keep the user from leaving. */
const inSyncWithinMs = 10_000;

/** Call before this device gives up a conversation, or a space with its conversations. */
export async function leaveKeysBehind(spaces: OpenSpaces, tag: SpaceTag): Promise<void> {
  const parent = spaces.space(spaces.space(tag)?.within ?? tag)?.core;
  if (parent === undefined || parent.record.get().removed !== undefined) return;
  const added: PartingHandover[] = [];
  for (const { core, within } of await loadFamily(spaces, tag))
    if (within === parent.tag && core.mayWrite) added.push(...(await handoversOf(parent, core)));
  await publish(parent, added);
}

/**
 * Call just before a conversation's keys are deleted. If the user gave it up offline, an awaited
 * member may have replaced their devices meanwhile, and the new ones cannot open the first offer.
 */
export async function renewKeysLeftBehind(spaces: OpenSpaces, tag: SpaceTag): Promise<void> {
  const space = spaces.space(tag);
  const parent = space?.within && spaces.space(space.within)?.core;
  if (!space || !parent) return;
  if (partingHandovers(parent).every(({ conversation }) => conversation !== tag)) return;
  const { isInSync } = parent.catchUp;
  await parent.device.scheduler.within(
    inSyncWithinMs,
    until(isInSync, () => isInSync.get()),
  );
  // Another tab may have finished first.
  if (space.core.mayWrite && !isDeletedLocally(space.core.record.get()))
    await publish(parent, await handoversOf(parent, space.core));
}

async function publish(parent: SpaceCore, added: readonly PartingHandover[]): Promise<void> {
  const newest = added.at(-1)?.handover;
  if (newest === undefined) return;
  const isKept = ({ conversation }: PartingHandover): boolean =>
    !added.some((each) => each.conversation === conversation);
  await parent.changeRecord((record) => ({
    ...record,
    partingHandovers: [...partingHandovers(parent, record).filter(isKept), ...added],
  }));
  // A departure makes the owners change the keys, after which this device can publish nothing.
  const isPublished = (): boolean =>
    parent.board.handovers
      .get(parent.replica)
      ?.handovers.some(({ keys }) => equalBytes(keys, newest.keys)) === true;
  const published = until(parent.registersVersion, isPublished);
  await parent.device.scheduler.within(publishedWithinMs, published);
}

async function handoversOf(parent: SpaceCore, core: SpaceCore): Promise<PartingHandover[]> {
  // The entry that adds the members may just have been written.
  if (!core.hasApplied(core.head.get())) await untilOwnApplied(core);
  const returning = pendingReadmissions(core);
  const handovers: PartingHandover[] = [];
  const absent = [...core.membership.get().members.values()]
    .filter(({ id, hasLeft, replicas }) => !hasLeft && replicas.length === 0 && id !== core.me)
    .map(({ id }) => id);
  const groups = [
    { awaited: absent, member: undefined },
    ...Array.from(returning.keys(), (member) => ({ awaited: [member], member })),
  ];
  for (const { awaited, member } of groups) {
    const recipients = [...recipientsOutside(parent, core, member).values()];
    if (awaited.length === 0 || recipients.length === 0) continue;
    const inviteSeed = readmissionId(member && returning.get(member));
    const handover = await encryptKeysOf(parent, core.record.get(), recipients, inviteSeed);
    handovers.push({ conversation: core.tag, awaited, handover });
  }
  return handovers;
}
