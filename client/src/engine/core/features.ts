/**
 * Tells what kind of device each member uses. A device lists its traits in its `features` register,
 * a signed value that syncs to all members.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { MemberReplica } from "@skein/shared/space/membership.ts";
import type { SpaceCore } from "./space-core.ts";

const utf8 = new TextEncoder();

const traitNames = {
  /** A bot or script. */
  program: utf8.encode("program"),
  /** It does not stay to receive, so delivery receipts do not wait for it. */
  "send-only": utf8.encode("send-only"),
  /** It can take part in voice and video calls. */
  calls: utf8.encode("calls"),
};

export type Trait = keyof typeof traitNames;

const noInbox = utf8.encode("no-inbox");

/**
 * Whether a device says that it syncs without a relay that has inboxes, where receipts are stored
 * for one member.
 */
export const lacksInbox = (features: readonly Uint8Array[]): boolean =>
  features.some((item) => equalBytes(item, noInbox));

export function advertiseFeatures(
  registers: OwnRegisterStore,
  traits: readonly Trait[] = [],
): void {
  registers.setItems("features", [
    ...traits.map((trait) => traitNames[trait]),
    ...(lacksInbox(registers.features) ? [noInbox] : []),
  ]);
}

export function advertiseInbox(registers: OwnRegisterStore, hasInbox: boolean): void {
  const others = registers.features.filter((item) => !equalBytes(item, noInbox));
  registers.setItems("features", hasInbox ? others : [...others, noInbox]);
}

/** The member's replicas that list the trait. A conversation relies on those of its space. */
export function replicasWithTrait(
  core: SpaceCore,
  member: MemberId,
  trait: Trait,
): readonly MemberReplica[] {
  const { membership, board } = core.outer?.() ?? core;
  return (membership.get().members.get(member)?.replicas ?? []).filter(({ replica }) =>
    board.features.get(replica)?.items.some((item) => equalBytes(item, traitNames[trait])),
  );
}

/** Whether every device of the member has the trait. */
export function hasTrait(core: SpaceCore, member: MemberId, trait: Trait): boolean {
  if (member === core.me) return core.device.platform.traits?.includes(trait) === true;
  const { membership } = core.outer?.() ?? core;
  const replicas = membership.get().members.get(member)?.replicas ?? [];
  const listing = replicasWithTrait(core, member, trait);
  // A device that has joined again also has a replica that publishes nothing.
  return (
    listing.length > 0 &&
    replicas.every(({ device }) => listing.some((each) => each.device === device))
  );
}
