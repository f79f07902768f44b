/**
 * Chooses the content key for new entries: the newest one that no former member has. Each rotation
 * creates an epoch (a key generation) that descends from the last. If owners removed members
 * concurrently, each new key was given to the member whom the other excludes. Until the next
 * rotation, devices then write with a joined key: a hash of several, which needs them all.
 */
import { compareBytes, equalBytes, toHex } from "../bytes/bytes.ts";
import { getOrInsert } from "../bytes/maps.ts";
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import { lamportMax } from "../log/plain.ts";
import { earlierUsesOfKey, type Epoch, holdingOf } from "./epochs.ts";
import type { Membership } from "./membership.ts";
import { saltOf } from "./rotation.ts";
import { isExposed, protectionFrom } from "./denials.ts";
import { isRevokedLog, revokedDevices } from "./membership-revocation.ts";

const joinedLabel = "skein/joined-content-keys";
/** The limit on concurrent rotations whose keys are joined. It exceeds what happens in practice. */
const joinedMax = 4;

/** How many of the newest keys `allJoinedKeys` combines: 781 hashes. */
const combinedMax = 12;

/** @param contentKeys all content keys that this device has, `K_0` first. */
export function writingKey(
  suite: VerifyingSuite,
  membership: Membership,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
): Uint8Array | undefined {
  const all = withKeys(suite, withUnloggedUses(epochs), contentKeys);
  // Everyone who ever joined knows the first key, even if it was granted again or presented as new.
  // Likewise, everyone who has the parts of a combination knows it.
  const [first = new Uint8Array()] = contentKeys;
  const combined = combinedKeysAmong(suite, epochs, contentKeys);
  const changed = all.filter(
    ({ epoch, key }) => epoch.n > 0 && !equalBytes(key, first) && !combined.includes(key),
  );
  const known = changed.length > 0 ? changed : all;
  // A non-owner may have left behind or invented keys that appear to be the newest.
  const held = known.map(({ epoch }) => epoch);
  const vouched = known.filter(({ epoch }) => isVouchedFor(membership, epoch, held));
  // Keys known only through a relay may be older than those of an owner who has left.
  const isAnnounced = vouched.some(({ epoch }) => epoch.authors.size > 0);
  const heads = leavesOf(isAnnounced ? vouched : known, epochs);
  // Only the newest keys qualify. Earlier ones may since have been given to any member
  // (client/src/engine/keys/lacking-keys.ts).
  const clean = heads.find(
    ({ epoch }) =>
      epoch.n === heads[0]?.epoch.n &&
      holdingOf(membership, epoch).gone.length === 0 &&
      !isExposed(membership, epoch) &&
      isAfterRemovals(membership, epoch),
  );
  if (clean !== undefined) return clean.key;
  const newest = heads.slice(0, joinedMax);
  const against = [
    ...againstWhoKnows(membership, known, newest),
    ...againstRevoked(membership, known, newest),
  ];
  const candidates = [...new Set([...against, ...newest])];
  const ends = leavesOf(candidates, epochs);
  const ancestors = neededAncestors(membership, candidates, ends);
  // Keys that exclude someone come first, as that person may know all others, even newer ones.
  const joined = ends.toSorted((a, b) => +against.includes(b) - +against.includes(a));
  const parts = [...ancestors, ...joined].map(({ key }) => key);
  // Readers derive combinations with an ancestor from distinct keys.
  const keys = (ancestors.length > 0 ? [...new Set(parts)] : parts).slice(0, joinedMax);
  return keys.length > 1 ? join(suite, keys) : (keys[0] ?? contentKeys[0]);
}

/** Adds the certificates known only from a relay to the uses of each content key. */
function withUnloggedUses(epochs: readonly Epoch[]): readonly Epoch[] {
  const unlogged = Map.groupBy(
    epochs.filter(({ authors }) => authors.size === 0),
    ({ salt }) => salt,
  );
  return epochs.map((epoch) => {
    const uses = unlogged.get(epoch.salt)?.map((use) => [use.hash, use] as const);
    return uses ? { ...epoch, sameKey: new Map([...(epoch.sameKey ?? []), ...uses]) } : epoch;
  });
}

/** Deriving all combinations is slow, and a device's keys and epochs rarely change. */
const combinedKeysCache = new WeakMap<
  readonly Uint8Array[],
  { readonly epochCount: number; readonly keys: readonly Uint8Array[] }
>();

/** Those of `contentKeys` that are combinations of others. */
function combinedKeysAmong(
  suite: VerifyingSuite,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
): readonly Uint8Array[] {
  const cached = combinedKeysCache.get(contentKeys);
  if (cached?.epochCount === epochs.length) return cached.keys;
  const concurrent = joinedKeys(suite, epochs, contentKeys, combinedMax);
  const combined = new Set(
    [...concurrent, ...allJoinedKeys(suite, epochs, contentKeys)].map(toHex),
  );
  const keys = contentKeys.filter((key) => combined.has(toHex(key)));
  combinedKeysCache.set(contentKeys, { epochCount: epochs.length, keys });
  return keys;
}

/**
 * The candidates that exclude a removed member or a revoked device when none of `ends` does. A descendant does not
 * always replace its ancestor: an owner can get a key from a relay, and rotate before reading whom it excludes.
 */
function neededAncestors(
  membership: Membership,
  candidates: readonly EpochKey[],
  ends: readonly EpochKey[],
): readonly EpochKey[] {
  const holders = new Map<Epoch, ReadonlySet<MemberId>>();
  const formerHolders = (epoch: Epoch): ReadonlySet<MemberId> =>
    getOrInsert(holders, epoch, () => new Set(holdingOf(membership, epoch).gone));
  const requirements = [
    ...standingRemovals(membership).map(
      (removal) => (epoch: Epoch) =>
        isAfter(epoch, removal) && !formerHolders(epoch).has(removal.member),
    ),
    (epoch: Epoch) => !isExposed(membership, epoch),
  ];
  const chosen = [...ends];
  // A newer key excludes the members of earlier removals too. The oldest would need one place for each
  // removal, and a combination has only `joinedMax`.
  const newestFirst = candidates.toSorted((a, b) => b.epoch.n - a.epoch.n);
  for (const isMetBy of requirements) {
    if (chosen.some(({ epoch }) => isMetBy(epoch))) continue;
    // The first of a rotation's two certificates has no grants, so it does not show who holds its key.
    const ancestor = newestFirst.find(
      ({ epoch, key }) =>
        epoch.held.size > 0 && isMetBy(epoch) && !chosen.some((each) => equalBytes(each.key, key)),
    );
    if (ancestor !== undefined) chosen.push(ancestor);
  }
  return chosen.slice(ends.length);
}

interface Removal extends Stamp {
  readonly member: MemberId;
  /** Whether that member also left voluntarily at some time. */
  readonly hasEverLeft: boolean;
}

function removalsIn({ events }: Membership): readonly Removal[] {
  const left = new Set(events.filter(({ kind }) => kind === "left").map(({ member }) => member));
  return events
    .filter(({ kind }) => kind === "removed")
    .map(({ id, lamport, member }) => ({ id, lamport, member, hasEverLeft: left.has(member) }));
}

const standingRemovals = (membership: Membership): readonly Removal[] =>
  removalsIn(membership).filter(({ member }) => membership.members.get(member)?.hasLeft === true);

/**
 * Returns the keys created with the removal of a member who knows all of `others`. They count even
 * if their creator is no longer an owner, so that the removed member does not regain access.
 */
function againstWhoKnows(
  membership: Membership,
  known: readonly EpochKey[],
  others: readonly EpochKey[],
): readonly EpochKey[] {
  const gone = others.map(({ epoch }) => ({ epoch, ids: holdingOf(membership, epoch).gone }));
  const removals = standingRemovals(membership).filter((event) =>
    gone.every(({ epoch, ids }) => ids.includes(event.member) || !isAfter(epoch, event)),
  );
  const entries = new Set(removals.map(entryOf));
  const against = known.filter(({ epoch }) => entries.has(entryOf(epoch.since)));
  if (new Set(against.map(({ epoch }) => entryOf(epoch.since))).size === entries.size)
    return against;
  // This device was not given the key of some removal. Substitute the newest key that no former
  // member has, preferably one created after the removals.
  const candidates = known
    .toSorted((a, b) => b.epoch.n - a.epoch.n)
    .filter(({ epoch }) => epoch.held.size > 0);
  const isClean = ({ epoch }: EpochKey): boolean => holdingOf(membership, epoch).gone.length === 0;
  // The cheap test comes first: a device that is catching up has hundreds of exposed keys.
  const former = [...membership.members.values()].filter(({ hasLeft }) => hasLeft);
  const devices = former.flatMap(({ replicas }) => replicas.map(({ device }) => device));
  const clean = candidates.filter(
    (each) => !devices.some((device) => each.epoch.held.has(device)) && isClean(each),
  );
  const substitute = clean.find(({ epoch }) => isAfterRemovals(membership, epoch)) ?? clean[0];
  return substitute === undefined ? against : [...against, substitute];
}

/** The newest key that no revoked device has, if `others` are exposed. Its creator may be gone. */
function againstRevoked(
  membership: Membership,
  known: readonly EpochKey[],
  others: readonly EpochKey[],
): readonly EpochKey[] {
  const isSafe = ({ epoch }: EpochKey): boolean => !isExposed(membership, epoch);
  return others.some(isSafe) ? [] : known.filter(isSafe).slice(-1);
}

const entryOf = ({ id }: Stamp): string => `${id.replica}:${id.seq}`;

/** Returns the keys that have no direct or indirect descendant in `known`, newest first. */
function leavesOf(known: readonly EpochKey[], epochs: readonly Epoch[]): readonly EpochKey[] {
  const previous = new Map(epochs.map((epoch) => [epoch.hash, epoch.previous]));
  const followed = new Set<string>();
  for (const { epoch } of known) {
    for (
      let before: string | undefined = epoch.previous;
      before !== undefined && !followed.has(before);
      before = previous.get(before)
    )
      followed.add(before);
  }
  return known
    .filter(({ epoch }) => !followed.has(epoch.hash))
    .toSorted((a, b) => b.epoch.n - a.epoch.n);
}

/**
 * Whether the epoch's creator may have known of every removal. One who did not may still be giving
 * these keys to the removed member. Every removal comes with newer keys.
 */
const isAfterRemovals = (membership: Membership, epoch: Epoch): boolean =>
  // No Lamport time is later than the maximum, so rotating again would never help.
  epoch.since.lamport === lamportMax ||
  standingRemovals(membership).every((removal) => isAfter(epoch, removal));

/** Whether the epoch's content key was created after the removal. */
const isAfter = (epoch: Epoch, removal: Removal): boolean =>
  [epoch, ...earlierUsesOfKey(epoch)].every((use) => isAnnouncedAfter(use, removal));

/**
 * Whether the epoch was announced after the removal. A later Lamport time usually suffices, because a
 * creator who was unaware of the removal has visibly granted the keys to that member. A member who
 * had left gets no grant but could fetch the keys through their invite link, so then the epoch must
 * have seen the removal.
 */
function isAnnouncedAfter({ since, seen = [] }: Epoch, removal: Removal): boolean {
  if (entryOf(removal) === entryOf(since)) return true;
  if (compareStamps(removal, since) >= 0) return false;
  const { replica, seq } = removal.id;
  return !removal.hasEverLeft || seen.some((log) => log.replica === replica && log.seq >= seq);
}

/** Whether a new epoch must record the log positions that its creator has seen. */
export const asksForSight = (membership: Membership): boolean =>
  removalsIn(membership).some(({ hasEverLeft }) => hasEverLeft);

/**
 * Whether another rotation is needed. It is if a concurrent rotation got at least as far as
 * `newest`, or if the creator of `newest` may have missed a removal. Epochs announced only by
 * former owners are ignored.
 */
export const isSplit = (
  membership: Membership,
  epochs: readonly Epoch[],
  newest: Pick<Epoch, "n" | "hash">,
): boolean =>
  epochs.some((epoch) => {
    if (epoch.hash === newest.hash) return epoch.n > 0 && !isAfterRemovals(membership, epoch);
    return epoch.n >= newest.n && epoch.n > 0 && isVouchedFor(membership, epoch, epochs);
  });

/**
 * Whether a current owner announced the epoch, or nobody has yet because it came from a relay.
 * @param others a revoked device's keys count until one of these epochs excludes that device.
 * Before that, they may be the only ones that exclude a former member.
 */
export function isVouchedFor(
  membership: Membership,
  { n, authors }: Epoch,
  others: readonly Epoch[] = [],
): boolean {
  const { members, memberByReplica } = membership;
  const isReplaced = (log: ReplicaId): boolean =>
    revokedDevices(membership).some(
      (revoked) =>
        isRevokedLog({ ...membership, revoked: [revoked] }, log) &&
        others.some((epoch) => protectionFrom(membership, epoch, revoked) !== "none"),
    );
  const isOwner = (log: ReplicaId) => {
    if (isReplaced(log)) return false;
    const id = memberByReplica.get(log);
    const member = id && members.get(id);
    return member !== undefined && !member.hasLeft && member.role === "owner";
  };
  return n === 0 || authors.size === 0 || [...authors].some(isOwner);
}

/**
 * Returns the joined keys that other devices may have written with, if they knew only some of the
 * rotations.
 * @param countMax how many of the newest concurrent rotations to consider. Those announced only by
 * former owners have the lowest priority.
 */
export function joinedKeys(
  suite: VerifyingSuite,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
  countMax = joinedMax,
  membership?: Membership,
): readonly Uint8Array[] {
  const known = withKeys(suite, epochs, contentKeys);
  const isConcurrent = concurrencyTest(known);
  const rank = ({ epoch }: EpochKey) =>
    Number(!membership || isVouchedFor(membership, epoch, epochs));
  const apart = known.filter((each) => isConcurrent(each)).toSorted((a, b) => rank(a) - rank(b));
  return combinations(suite, apart.slice(-countMax), isConcurrent);
}

/** The combinations of the newest keys, including those of a key with its descendants. */
export function allJoinedKeys(
  suite: VerifyingSuite,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
): readonly Uint8Array[] {
  const rotations = withKeys(suite, epochs, contentKeys).filter(({ epoch }) => epoch.n > 0);
  const distinct = new Map(rotations.map((each) => [each.epoch.salt, each]));
  return combinations(suite, [...distinct.values()].slice(-combinedMax), () => true);
}

/**
 * Twelve keys, each combined with each earlier one. A device writes with such a pair while it
 * has a relay's keys but is still reading the log, however far behind it is.
 * @param round selects the twelve: first the newest, then those before, in a cycle.
 */
export function pairedKeys(
  suite: VerifyingSuite,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
  round: number,
): readonly Uint8Array[] {
  const keys = [...new Set(withKeys(suite, epochs, contentKeys).map(({ key }) => key))].reverse();
  const from = (round % Math.ceil(keys.length / combinedMax)) * combinedMax;
  return keys
    .slice(from, from + combinedMax)
    .flatMap((newer, at) => keys.slice(from + at + 1).map((older) => join(suite, [newer, older])));
}

function combinations(
  suite: VerifyingSuite,
  parts: readonly EpochKey[],
  fits: (one: EpochKey, other: EpochKey) => boolean,
): readonly Uint8Array[] {
  let sets: (readonly EpochKey[])[] = [[]];
  for (const each of parts) {
    const fitting = sets.filter(
      (set) => set.length < joinedMax && set.every((other) => fits(each, other)),
    );
    sets = [...sets, ...fitting.map((set) => [...set, each])];
  }
  const joined = sets
    .filter(({ length }) => length > 1)
    .map((set) => set.map(({ key }) => key))
    .map((keys) => join(suite, keys));
  // Remove duplicates: the two certificates of one rotation share a content key.
  return [...new Map(joined.map((key) => [toHex(key), key])).values()];
}

interface EpochKey {
  readonly epoch: Epoch;
  readonly key: Uint8Array;
}

const withKeys = (
  suite: VerifyingSuite,
  epochs: readonly Epoch[],
  contentKeys: readonly Uint8Array[],
): readonly EpochKey[] => {
  const bySalt = new Map(contentKeys.map((key) => [toHex(saltOf(suite, key)), key]));
  return epochs.flatMap((epoch) => {
    const key = epoch.n === 0 ? contentKeys[0] : bySalt.get(epoch.salt);
    return key === undefined ? [] : [{ epoch, key }];
  });
};

/**
 * Returns a test for whether two epochs are concurrent (neither descends from the other), or, given
 * one, whether any epoch is concurrent with it. Epochs form trees, so a depth-first walk numbers
 * each one's descendants as an interval. This takes linear time, since a space may have thousands
 * of rotations.
 */
function concurrencyTest(known: readonly EpochKey[]): (one: EpochKey, other?: EpochKey) => boolean {
  const hashes = new Set(known.map(({ epoch }) => epoch.hash));
  const following = Map.groupBy(known, ({ epoch }) => epoch.previous);
  const places = new Map<string, { from: number; to: number; depth: number }>();
  let count = 0;
  const due = known
    .filter(({ epoch }) => !hashes.has(epoch.previous))
    .map(({ epoch }) => ({ epoch, depth: 0 }));
  for (let next = due.at(-1); next !== undefined; next = due.at(-1)) {
    const { epoch, depth } = next;
    const place = places.get(epoch.hash);
    if (place !== undefined) {
      place.to = count;
      due.pop();
      continue;
    }
    places.set(epoch.hash, { from: count++, to: 0, depth });
    for (const later of following.get(epoch.hash) ?? []) {
      due.push({ epoch: later.epoch, depth: depth + 1 });
    }
  }
  const placeOf = ({ epoch }: EpochKey) => places.get(epoch.hash) ?? { from: 0, to: 0, depth: 0 };
  return (one, other) => {
    const { from, to, depth } = placeOf(one);
    // Check for an epoch other than this one, its ancestors and its descendants.
    if (other === undefined) return known.length > depth + (to - from);
    const at = placeOf(other).from;
    const isAfter = at >= from && at < to;
    const isBefore = from >= at && from < placeOf(other).to;
    return !isAfter && !isBefore;
  };
}

/** The result does not depend on the order of the keys. */
const join = (suite: VerifyingSuite, keys: readonly Uint8Array[]): Uint8Array =>
  suite.hash(joinedLabel, ...keys.toSorted(compareBytes));
