/**
 * Deterministic gossip scenarios. They measure how fast a change spreads, how many devices are
 * wrongly shown as offline, how soon a dead device is noticed, and how soon a partition heals.
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { Crowd, type CrowdOptions, type Member } from "./crowd.ts";

export interface Spread {
  /** For each change, the seconds until the last device knew of it. */
  readonly allKnewS: readonly number[];
  /** Per replica and second. */
  readonly sentBytes: number;
  readonly receivedBytes: number;
  /** The fraction of live members that others showed as offline. */
  readonly wronglyGone: number;
}

/** Makes one change per second in the whole group. */
export function spread(options: CrowdOptions, seconds: number, patienceS = 30): Spread {
  const crowd = new Crowd(options);
  const open = new Map<ReplicaId, { version: number; atMs: number; left: Set<Member> }>();
  const allKnewS: number[] = [];
  crowd.onChanged = (member) => {
    for (const [replica, change] of open) {
      if (!change.left.has(member)) continue;
      const known = member.gossiper.presence.presenceUpdateOf(replica)?.version ?? 0;
      if (known < change.version) continue;
      change.left.delete(member);
      if (change.left.size > 0) continue;
      allKnewS.push((crowd.nowMs - change.atMs) / 1_000);
      open.delete(replica);
    }
  };
  let looks = 0;
  let gone = 0;
  const look = (): void => {
    for (let time = 0; time < Math.min(20, options.count); time++) {
      for (const { presence } of crowd.anybody().gossiper.presence.devices(crowd.nowMs)) {
        looks++;
        if (presence === "offline") gone++;
      }
    }
  };
  crowd.run(2_000);
  const before = { sent: crowd.sent.bytes, received: crowd.received.bytes };
  let changes = 0;
  crowd.run(seconds * 1_000, () => {
    const member = crowd.anybody();
    if (!open.has(member.replica)) {
      const left = new Set(crowd.members.filter((each) => each !== member));
      // Record the change first, because small groups receive it immediately.
      const change = { version: Number.POSITIVE_INFINITY, atMs: crowd.nowMs, left };
      open.set(member.replica, change);
      change.version = crowd.change(member);
      changes++;
    }
    look();
    return false;
  });
  const perMember = (bytes: number): number => bytes / options.count / seconds;
  const sentBytes = perMember(crowd.sent.bytes - before.sent);
  const receivedBytes = perMember(crowd.received.bytes - before.received);
  crowd.run(patienceS * 1_000, () => open.size === 0);
  while (allKnewS.length < changes) allKnewS.push(Number.POSITIVE_INFINITY);
  return { allKnewS, sentBytes, receivedBytes, wronglyGone: gone / looks };
}

export interface Death {
  /** Seconds until the first device noticed. `allS` is the time until all showed it as offline. */
  readonly noticedS: number;
  readonly allS: number;
}

export function death(options: CrowdOptions, patienceS = 60, afterMs = 2_000): Death {
  const crowd = new Crowd(options);
  crowd.run(afterMs + Math.floor((crowd.random.fraction() * afterMs) / 2));
  const dead = crowd.anybody();
  dead.isAlive = false;
  const diedAt = crowd.nowMs;
  let noticedS = Number.POSITIVE_INFINITY;
  crowd.onChanged = (member) => {
    if (noticedS < Number.POSITIVE_INFINITY || member.gossiper.presence.isHere(dead.replica))
      return;
    noticedS = (crowd.nowMs - diedAt) / 1_000;
  };
  let allS = Number.POSITIVE_INFINITY;
  const shows = ({ gossiper }: Member): boolean =>
    gossiper.presence
      .devices(crowd.nowMs)
      .some(({ replica, presence }) => replica === dead.replica && presence !== "offline");
  crowd.run(patienceS * 1_000, () => {
    if (crowd.alive.some(shows)) return false;
    allS = (crowd.nowMs - diedAt) / 1_000;
    return true;
  });
  return { noticedS, allS };
}

/** Partitions the group in half. Returns the seconds from healing until all devices see each other. */
export function heal(options: CrowdOptions, cutS: number, patienceS = 120): number {
  const crowd = new Crowd(options);
  crowd.run(2_000);
  for (const member of crowd.members) member.side = member.index % 2;
  crowd.run(cutS * 1_000);
  for (const member of crowd.members) member.side = 0;
  const healedAt = crowd.nowMs;
  let healedS = Number.POSITIVE_INFINITY;
  crowd.run(patienceS * 1_000, () => {
    if (!crowd.members.every(knowsAll(crowd))) return false;
    healedS = (crowd.nowMs - healedAt) / 1_000;
    return true;
  });
  return healedS;
}

/** Seconds until a restarted device and all others see each other. */
export function comeBack(options: CrowdOptions, patienceS = 60): number {
  const crowd = new Crowd(options);
  crowd.run(2_000);
  const newcomer = crowd.anybody();
  newcomer.isAlive = false;
  crowd.run(60_000);
  crowd.restart(newcomer);
  const cameAt = crowd.nowMs;
  let knownS = Number.POSITIVE_INFINITY;
  crowd.run(patienceS * 1_000, () => {
    if (!crowd.members.every(knowsAll(crowd))) return false;
    knownS = (crowd.nowMs - cameAt) / 1_000;
    return true;
  });
  return knownS;
}

export interface Stall {
  /** The peak fraction of devices that were wrongly shown as offline. */
  readonly goneMost: number;
  /** Messages per device and second, after the stall and at the peak. */
  readonly ephemeralsAfter: number;
  readonly ephemeralsMost: number;
}

/** Pauses a relay that has little spare capacity. No device should appear offline as a result. */
export function stall(options: CrowdOptions, seconds: number): Stall {
  const crowd = new Crowd(options);
  crowd.run(3_000);
  crowd.stall(seconds * 1_000);
  let [said, goneMost, ephemeralsMost, ephemeralsAfter] = [crowd.sent.ephemerals, 0, 0, 0];
  crowd.run((seconds + 60) * 1_000, () => {
    ephemeralsAfter = (crowd.sent.ephemerals - said) / options.count;
    ephemeralsMost = Math.max(ephemeralsMost, ephemeralsAfter);
    said = crowd.sent.ephemerals;
    const shown = crowd.members.flatMap(({ gossiper }) => gossiper.presence.devices(crowd.nowMs));
    const gone = shown.filter(({ presence }) => presence === "offline").length;
    goneMost = Math.max(goneMost, gone / shown.length);
    return false;
  });
  return { goneMost, ephemeralsAfter, ephemeralsMost };
}

/** The bytes that an idle device sends per second. */
export function quiet(options: CrowdOptions, seconds: number): number {
  const crowd = new Crowd(options);
  crowd.run(20_000);
  const before = crowd.sent.bytes;
  crowd.run(seconds * 1_000);
  return (crowd.sent.bytes - before) / options.count / seconds;
}

const knowsAll =
  (crowd: Crowd) =>
  ({ gossiper }: Member): boolean =>
    gossiper.presence.hereCount === crowd.members.length - 1;

/** The value that the fraction `part` of the values does not exceed. */
export function quantile(values: readonly number[], part: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.ceil(part * sorted.length) - 1)] ?? Number.NaN;
}
