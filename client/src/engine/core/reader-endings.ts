/** Finds the events that end the published addresses and guest links of a space's notes. */
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DeviceId, MemberId } from "@skein/shared/id/id.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { SpaceCore } from "./space-core.ts";

export interface ReaderEnding extends Pick<Stamp, "id"> {
  readonly target: MemberId | DeviceId;
}

/**
 * Removals that end links, device revocations, and the rotations that complete those. For a
 * conversation, this includes its participants' removals from the enclosing space.
 * @param after omits the revocations up to this entry, which the rotation covers if they were pending.
 */
export function readerEndings(core: SpaceCore, after?: Stamp): ReaderEnding[] {
  const membership = core.membership.get();
  const { endings = [], members } = membership;
  const outer = core.outer?.()?.membership.get().endings ?? [];
  const removals = [...endings, ...outer.filter(({ member }) => members.has(member))];
  return [
    ...removals.map(({ id, member }) => ({ id, target: member })),
    ...revokedDevices(membership).flatMap(({ since, device, isLogged }) =>
      isLogged && !(after && compareStamps(since, after) < 0)
        ? { id: since.id, target: device }
        : [],
    ),
  ];
}

/** A published address lets its holder write, so it also ends whenever an editor stops being one. */
export function addressEndings(core: SpaceCore): ReaderEnding[] {
  const endings = readerEndings(core);
  const counted = new Set(endings.map(({ id }) => `${id.replica} ${id.seq}`));
  const editors = new Set<MemberId>();
  for (const event of core.membership.get().events) {
    const { id, member } = event;
    if (event.kind === "founded" || ("role" in event && event.role !== "reader"))
      editors.add(member);
    else if (editors.delete(member) && !counted.has(`${id.replica} ${id.seq}`))
      endings.push({ id, target: member });
  }
  return endings;
}
