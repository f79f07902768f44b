/** Decides which registers of former members and revoked devices nobody needs any more. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { namesOf, type RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { RetiredGroup } from "@skein/shared/protocol/retirement.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { archivePagesMax } from "@skein/shared/space/key-pages.ts";
import { displayName } from "@skein/shared/space/member.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import type { Holdings } from "@skein/shared/sync/holdings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { formerLogs } from "../core/former-logs.ts";
import { hasTrait } from "../core/features.ts";
import { deviceTopics } from "../core/space-registers.ts";

type Kind = RegisterTopic["kind"];
export type TopicNames = readonly (readonly [RegisterName, RegisterTopic])[];

/** So many of the latest replicas to leave keep their receipts in the inboxes of absent authors. */
const recentMax = 128;

/** A reader's membership, and what may be the only way to pruned entries or to old keys. */
const lasting: readonly Kind[] = ["introduction", "snapshot", "past", "keys"];
/** Read marks are not among them, because what a member read on a revoked device stays read. */
const voidOnRevocation: readonly Kind[] = ["profile", "photo", "receipts", "push", "features"];

export const topicNamesOf = ({ keyring }: SpaceCore): Promise<TopicNames> =>
  namesOf(keyring, [
    ...deviceTopics,
    { kind: "photo" },
    ...Array.from({ length: archivePagesMax }, (_, page) => ({ kind: "keys", page }) as const),
  ]);

export function retiredGroups(
  core: SpaceCore,
  holdings: Holdings,
  topics: TopicNames,
): readonly RetiredGroup[] {
  const groups = new Map<string, RetiredGroup & { readonly replicas: ReplicaId[] }>();
  const listed = new Set<ReplicaId>();
  const add = (replica: ReplicaId, scope: RetiredGroup["scope"], kinds: readonly Kind[]): void => {
    if (replica === core.replica || listed.has(replica) || listed.size >= limits.logsEverMax)
      return;
    listed.add(replica);
    const group = getOrInsert(groups, [scope, ...kinds].join(), () => ({
      scope,
      names: topics.flatMap(([name, { kind }]) => (kinds.includes(kind) ? [name] : [])),
      replicas: [],
    }));
    group.replicas.push(replica);
  };
  const latestFirst = [...formerLogs(core)].sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
  for (const [at, [replica]] of latestFirst.entries()) {
    const heldNumber = (kind: Kind): number | undefined => {
      const [name] = topics.find(([, topic]) => topic.kind === kind) ?? [];
      return name && holdings.register(replica, name)?.number;
    };
    const kinds = [...lasting, ...stillNeeded(core, replica, heldNumber)];
    add(replica, at < recentMax ? "other broadcast" : "all other", kinds);
  }
  for (const { replicas, isConfirmed } of revokedDevices(core.membership.get())) {
    // The member's device that confirmed the revocation had caught up, so its clock covers more.
    const kinds: readonly Kind[] = isConfirmed ? [...voidOnRevocation, "clock"] : voidOnRevocation;
    for (const { replica } of replicas) add(replica, "named", kinds);
  }
  return [...groups.values()];
}

/** The registers that say more about a former member than the log does, or are not decrypted yet. */
function stillNeeded(
  core: SpaceCore,
  replica: ReplicaId,
  heldNumber: (kind: Kind) => number | undefined,
): readonly Kind[] {
  const { board } = core;
  const id = core.memberOf(replica);
  const member = id && core.membership.get().members.get(id);
  if (member === undefined) return [];
  const kinds: Kind[] = [];
  const isRenamed = displayName(member, (each) => board.profile(each)) !== member.name;
  if (isRenamed || board.profile(replica)?.number !== heldNumber("profile")) kinds.push("profile");
  const { number, handovers = [] } = board.handovers.get(replica) ?? {};
  if (handovers.length > 0 || number !== heldNumber("handovers")) kinds.push("handovers");
  if (hasTrait(core, member.id, "program")) kinds.push("features");
  if (!board.sharesReads(member.replicas.map((each) => each.replica))) kinds.push("receipts");
  return kinds;
}
