/** Tests which content key is used for writing when several owners rotate keys concurrently. */
import { beforeEach, expect, it } from "vitest";
import { toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { Stamp } from "../crdt/crdt.ts";
import type { DeviceId, MemberId } from "../id/id.ts";
import { lamportMax } from "../log/plain.ts";
import { parseAccessCertificate } from "../protocol/access-certificate.ts";
import { encodeAccessCertificate } from "../protocol/access.ts";
import { encodeEpoch, retiredGrant } from "./epoch-operation.ts";
import { type Epoch, Epochs, holdingOf, untoldEpochs } from "./epochs.ts";
import { invite, member, replica, Story } from "./membership-story.contract.ts";
import { newSpace, type NewSpace } from "./new-space.ts";
import { newKeys, type NewKeys, saltOf } from "./rotation.ts";
import { allJoinedKeys, isSplit, joinedKeys, writingKey } from "./writing-key.ts";
import { isExposed } from "./denials.ts";

let next = 1;
const random = {
  bytes: (length: number) => new Uint8Array(length).fill(next++),
  fraction: () => 0,
};
const suite = nobleSuite(random);
const people = { a: member("a"), b: member("b"), c: member("c"), d: member("d") } as const;
type Name = keyof typeof people;
const log = (name: Name) => replica(name.repeat(2));

let story: Story;
let space: NewSpace;
let epochs: Epochs;
beforeEach(async () => {
  story = new Story();
  story.found(log("a"), people.a);
  story.invite(log("a"), invite("e"), "owner");
  for (const name of ["b", "c", "d"] as const) story.join(log(name), people[name], invite("e"));
  space = await newSpace(suite, random);
  epochs = new Epochs(suite);
});

/** Rotates the given keys, and grants the new ones to all of `to`. */
async function change(
  before: Pick<NewKeys, "certificates" | "seeds">,
  to: string,
  reused?: Uint8Array,
) {
  const [certificate = space.certificate] = before.certificates;
  const made = await newKeys(suite, random, { certificate, admin: before.seeds.admin }, false);
  const keys = reused === undefined ? made : withContentKey(made, reused);
  const grants = to.split("").map((name) => ({
    recipient: `d${log(name as Name).slice(1)}` as DeviceId,
    ephemeral: new Uint8Array(32),
    encrypted: new Uint8Array(145),
  }));
  const [newest = space.certificate] = keys.certificates;
  // Story's device ids cannot be encoded as bytes, so the log's state is built by hand.
  const payload = encodeEpoch(newest, []);
  const said: Stamp = story.name(log("a"), "Garden");
  epochs.take(said, payload);
  const held = new Map(grants.map(({ recipient }) => [recipient, "owner"] as const));
  for (const epoch of epochs.all) {
    if (toHex(epoch.certificate) === toHex(newest)) Object.assign(epoch, { held });
  }
  return keys;
}

function withContentKey(keys: NewKeys, contentKey: Uint8Array): NewKeys {
  const parsed = parseAccessCertificate(keys.certificates[0] ?? new Uint8Array());
  if (isMalformed(parsed)) throw parsed;
  const certificate = encodeAccessCertificate({ ...parsed, salt: saltOf(suite, contentKey) });
  return { ...keys, contentKey, certificates: [certificate] };
}

/** Attributes the keys to another author, at the given time. */
function saidBy(name: Name, { contentKey }: Pick<NewKeys, "contentKey">, since: Stamp) {
  const epoch = epochs.all.find(({ salt }) => salt === toHex(saltOf(suite, contentKey)));
  Object.assign(epoch ?? {}, { since, authors: new Set([log(name)]) });
}

const first = () => ({ certificates: [space.certificate], seeds: space.seeds });
const writes = (...keys: readonly { readonly contentKey: Uint8Array }[]) => {
  const all = [space.contentKey, ...keys.map(({ contentKey }) => contentKey)];
  return writingKey(suite, story.membership, epochs.all, all);
};
const remove = (by: Name, whom: MemberId) => story.remove(log(by), whom);

it("new entries are encrypted with the initial key until a key rotation, and then with the newest key", async () => {
  expect(writes()).toEqual(space.contentKey);
  remove("a", people.d);
  const one = await change(first(), "abc");
  expect(writes(one)).toEqual(one.contentKey);
  remove("a", people.c);
  const two = await change(one, "ab");
  expect(writes(one, two)).toEqual(two.contentKey);
});

it("of two concurrent keys, new entries use the one that a removed member was not given", async () => {
  const one = await change(first(), "abcd");
  remove("a", people.d);
  const other = await change(first(), "abc");
  expect(writes(one, other)).toEqual(other.contentKey);
});

it("if two concurrent key rotations each exclude a different removed member, new entries use a key derived from both", async () => {
  remove("a", people.d);
  const one = await change(first(), "abc");
  remove("b", people.c);
  const other = await change(first(), "abd");
  const joined = writes(one, other);
  expect([space, one, other].map(({ contentKey }) => contentKey)).not.toContainEqual(joined);
  // The result is independent of arrival order, and the same for writers and readers.
  expect(writes(other, one)).toEqual(joined);
  const all = [space, one, other].map(({ contentKey }) => contentKey);
  expect(joinedKeys(suite, epochs.all, all)).toEqual([joined]);
  // A removed member holds only one of the keys, and cannot derive the result.
  expect(joinedKeys(suite, epochs.all, all.slice(0, 2))).toEqual([]);
  const last = await change(one, "ab");
  expect(writes(one, other, last)).toEqual(last.contentKey);
});

it("new entries stop using either of two concurrently rotated keys once a member who may know both has left", async () => {
  const other = await change(first(), "ab");
  remove("a", people.d);
  const one = await change(first(), "abc");
  expect(writes(one, other)).toEqual(one.contentKey);
  // This applies although no former member is known to hold the other key.
  story.remove(log("c"), people.c);
  const joined = writes(one, other);
  expect([one, other].map(({ contentKey }) => contentKey)).not.toContainEqual(joined);
});

it("new entries avoid a key that a removed member knows, even if their remover is no longer an owner", async () => {
  const known = await change(first(), "abcd");
  const removal = remove("b", people.d);
  const own = await change(first(), "abc");
  saidBy("b", own, removal);
  story.appoint(log("a"), people.b, "editor");
  const joined = writes(known, own);
  expect(known.contentKey).not.toEqual(joined);
  const all = [space, known, own].map(({ contentKey }) => contentKey);
  expect(joinedKeys(suite, epochs.all, all)).toEqual([joined]);

  // Keys that an owner created without the removed member also work.
  const later = await change(known, "abc");
  remove("a", people.c);
  expect(writes(known, own, later)).toEqual(later.contentKey);
});

it("after a removal without a key rotation, new entries use a key derived partly from one that the removed member never had", async () => {
  const known = await change(first(), "abcd");
  const other = await change(first(), "abc");
  saidBy("b", other, story.name(log("b"), "Orchard"));
  story.appoint(log("a"), people.b, "editor");
  expect(writes(known, other)).toEqual(known.contentKey);

  remove("c", people.d);
  const all = [space, known, other].map(({ contentKey }) => contentKey);
  expect([writes(known, other)]).toEqual(joinedKeys(suite, epochs.all, all));
});

it("if competing key changes were made before and after a member's removal, new entries use a combination of their keys", async () => {
  const one = await change(first(), "abc");
  const newest = await change(one, "abc");
  remove("c", people.d);
  const other = await change(first(), "abc");
  saidBy("b", other, story.name(log("b"), "Orchard"));
  story.appoint(log("a"), people.b, "editor");

  const all = [space, newest, other].map(({ contentKey }) => contentKey);
  expect([writes(one, newest, other)]).toEqual(joinedKeys(suite, epochs.all, all));
});

it("a removed member cannot derive the key for new entries, even from eight keys of concurrent rotations", async () => {
  const known: NewKeys[] = [];
  for (let at = 0; at < 4; at++) {
    const one = await change(first(), "abcd");
    known.push(one, await change(one, "abcd"));
  }
  const removal = remove("b", people.d);
  const own = await change(first(), "abc");
  saidBy("b", own, removal);
  story.appoint(log("a"), people.b, "editor");
  const theirs = [space, ...known].map(({ contentKey }) => contentKey);
  expect(joinedKeys(suite, epochs.all, theirs, 12)).not.toContainEqual(writes(...known, own));
});

it("new entries keep using the newest key after its creator stops being an owner", async () => {
  epochs.take(story.name(log("a"), "Garden"), encodeEpoch(space.certificate, []));
  const one = await change(first(), "abc");
  saidBy("b", one, story.name(log("b"), "Orchard"));
  story.appoint(log("a"), people.b, "editor");
  expect(writes(one)).toEqual(one.contentKey);

  const two = await change(one, "abc");
  saidBy("b", two, story.name(log("b"), "Orchard"));
  // The previous key is not in any log: a relay delivered it.
  Object.assign(epochs.all[1] ?? {}, { authors: new Set() });
  expect(writes(one, two)).toEqual(two.contentKey);
});

it("new entries use the newest rotated key as is, even if the previous key came from an owner who has since been demoted", async () => {
  epochs.take(story.name(log("a"), "Garden"), encodeEpoch(space.certificate, []));
  const one = await change(first(), "abcd");
  saidBy("b", one, story.name(log("b"), "Orchard"));
  const two = await change(one, "abcd");
  story.appoint(log("a"), people.b, "editor");
  remove("a", people.d);
  expect(writes(one, two)).toEqual(two.contentKey);
});

it("an encryption key that predates a member's removal needs rotating, unless both have the maximum Lamport time", async () => {
  await change(first(), "abc");
  remove("a", people.d);
  const [newest] = epochs.all;
  if (newest === undefined) throw new Error("no change of keys");
  const { membership } = story;
  expect(isSplit(membership, [newest], newest)).toBe(true);
  const since = { ...newest.since, lamport: newest.since.lamport + 2 };
  expect(isSplit(membership, [{ ...newest, since }], newest)).toBe(false);

  // A malicious removal: no rotation could ever have a later time.
  const lastTime = <Said extends Stamp>(said: Said): Said => ({ ...said, lamport: lamportMax });
  const atTheEnd = { ...membership, events: membership.events.map(lastTime) };
  expect(isSplit(atTheEnd, [newest], newest)).toBe(true);
  const last = { ...newest, since: lastTime(newest.since) };
  expect(isSplit(atTheEnd, [last], last)).toBe(false);
});

it("derives a combined encryption key for every set of concurrent key rotations, but not for sequential ones", async () => {
  const apart = [
    await change(first(), "abc"),
    await change(first(), "abd"),
    await change(first(), "acd"),
  ];
  const [one = apart[0]] = apart;
  if (one === undefined) throw new Error("three changes");
  const later = await change(one, "a");
  const keys = [space, ...apart, later].map(({ contentKey }) => contentKey);
  const joined = joinedKeys(suite, epochs.all, keys);
  // The three keys give three pairs and a triple. The first key's successor adds two pairs and a
  // triple.
  expect(new Set(joined.map(toHex)).size).toBe(7);
  const epochOf = ({ hash }: Epoch) => hash;
  expect(epochs.all.map(epochOf)).toHaveLength(4);
});

it("keys announced by a removed owner or an editor are not used for new entries, and trigger no rotation", async () => {
  remove("a", people.d);
  const real = await change(first(), "abc");
  const [newest] = epochs.all;
  if (newest === undefined) throw new Error("no change of keys");
  // Dan was an owner until then. Eve never was one. Both know the first key.
  story.invite(log("a"), invite("f"), "editor");
  story.join(replica("ee"), member("e"), invite("f"));
  const [salt, n] = [toHex(saltOf(suite, space.contentKey)), 4_000_000_000];
  const invented = [log("d"), replica("ee")].map((by): Epoch => ({
    ...newest,
    hash: by,
    previous: by,
    n,
    salt,
    authors: new Set([by]),
  }));
  const keys = [space.contentKey, real.contentKey];
  for (const previous of ["", newest.hash]) {
    const all = [newest, ...invented.map((epoch) => (previous ? { ...epoch, previous } : epoch))];
    expect(writingKey(suite, story.membership, all, keys)).toEqual(real.contentKey);
    expect(isSplit(story.membership, all, newest)).toBe(false);
  }
});

it("new entries use the newest key alone after 3,000 successive rotations", async () => {
  const count = 3_000;
  const hashOf = (n: number) => n.toString(16).padStart(64, "0");
  const keys = Array.from({ length: count }, (_, n) => suite.hash("key", Uint8Array.of(n, n >> 8)));
  const row = keys.map((key, n) => ({
    ...{ certificate: new Uint8Array(), hash: hashOf(n + 1), previous: hashOf(n), n },
    salt: toHex(saltOf(suite, key)),
    since: { id: { replica: log("a"), seq: n + 1, index: 0 }, lamport: n + 1 },
    ...{ grants: [], authors: new Set([log("a")]), held: new Map() },
  }));
  expect(writingKey(suite, story.membership, row, keys)).toEqual(keys.at(-1));
  expect(joinedKeys(suite, row, keys)).toEqual([]);
});

const phone = "f".repeat(32) as DeviceId;

/** The membership once `a` has revoked a device that wrote the log of `d`. */
function withRevoked(device = phone) {
  const { membership } = story;
  const replicas = membership.members.get(people.d)?.replicas ?? [];
  const since = { id: { replica: log("a"), seq: 1, index: 0 }, lamport: 1 };
  const proof = new Uint8Array();
  const revoked = {
    member: people.a,
    device,
    proof,
    replicas,
    since,
    isLogged: true,
    isConfirmed: true,
  };
  return { ...membership, revoked: [revoked] };
}

function denied(by: Name, { contentKey }: NewKeys): Epoch | undefined {
  const epoch = epochs.all.find(({ salt }) => salt === toHex(saltOf(suite, contentKey)));
  return (
    epoch && Object.assign(epoch, { denials: [{ device: phone, reason: "revoked", by: log(by) }] })
  );
}

const writesRevoked = (...keys: readonly NewKeys[]) =>
  writingKey(
    suite,
    withRevoked(),
    epochs.all,
    [space, ...keys].map(({ contentKey }) => contentKey),
  );

it.each([0, 1] as const)(
  "of two concurrently rotated keys, new entries use the one that a revoked device did not receive (key %i)",
  async (at) => {
    const rivals = [await change(first(), "abc"), await change(first(), "abc")] as const;
    denied("a", rivals[at]);
    expect(writesRevoked(...rivals)).toEqual(rivals[at].contentKey);
  },
);

it("new entries stop using a key made by a revoked device once there is a key that this device was not given", async () => {
  const one = await change(first(), "abc");
  const two = await change(one, "abc");
  const three = await change(two, "abc");
  for (const keys of [two, three]) saidBy("d", keys, story.name(log("d"), "Garden"));
  expect(writesRevoked(one, two, three)).toEqual(three.contentKey);
  const safe = await change(one, "abc");
  denied("a", safe);
  expect(writesRevoked(one, two, three, safe)).toEqual(safe.contentKey);
});

it("a claim that a key was withheld from a revoked device is trusted only from an owner's unrevoked device", async () => {
  const keys = await change(first(), "abc");
  const membership = { ...withRevoked(), owners: [people.a, people.d] };
  const exposed = (["a", "b", "d"] as const).map((by) => isExposed(membership, denied(by, keys)));
  expect(exposed).toEqual([false, true, true]);
  const bens = membership.members.get(people.b)?.replicas[0]?.device;
  expect(isExposed(withRevoked(bens), undefined)).toBe(false);
});

it("if a removed member is accidentally sent the newest key, new entries use a key derived from it and the previous key", async () => {
  const removal = remove("a", people.d);
  const one = await change(first(), "abc");
  saidBy("a", one, removal);
  const two = await change(one, "abcd");
  const all = [space, one, two].map(({ contentKey }) => contentKey);
  const combined = writingKey(suite, story.membership, epochs.all, all);
  expect([combined]).toEqual(allJoinedKeys(suite, epochs.all, all));
  const three = await change(two, "abc");
  const later = writingKey(suite, story.membership, epochs.all, [...all, three.contentKey]);
  expect(later).toEqual(three.contentKey);
});

it("the last of six removed members cannot derive the current encryption key, even if the newest rotation is not logged yet", async () => {
  const others = ["1", "2", "3", "4", "5", "6"];
  for (const name of others) story.join(log(name as Name), member(name), invite("e"));
  const rotations: NewKeys[] = [];
  for (const [at, name] of others.entries()) {
    const removal = remove("a", member(name));
    const keys = await change(rotations.at(-1) ?? first(), `abcd${others.slice(at + 1).join("")}`);
    saidBy("a", keys, removal);
    rotations.push(keys);
  }
  const logged = [...epochs.all];
  const secret = rotations.pop() as NewKeys;
  const newest = await change(secret, "abcd");
  const all = [...logged, ...untoldEpochs(suite, newest.certificates, logged)];
  const theirs = [...rotations, newest].map(({ contentKey }) => contentKey);
  expectSecret(theirs, secret.contentKey, all);
});

it("if a revoked device may know the newest key, new entries use a key derived from it and an earlier key that the device lacks", async () => {
  const one = await change(first(), "abc");
  denied("a", one);
  const two = await change(one, "abc");
  const all = [space, one, two].map(({ contentKey }) => contentKey);
  const combined = writingKey(suite, withRevoked(), epochs.all, all);
  expect([combined]).toEqual(allJoinedKeys(suite, epochs.all, all));
});

/** Removes d, and returns the keys made with that removal. */
async function removeD(before: Pick<NewKeys, "certificates" | "seeds">) {
  const removal = remove("a", people.d);
  const keys = await change(before, "abc");
  saidBy("a", keys, removal);
  return keys;
}

/** Expects a write key that cannot be derived from `theirs`, but can by the other members. */
function expectSecret(
  theirs: readonly Uint8Array[],
  secret: Uint8Array,
  all: readonly Epoch[] = epochs.all,
) {
  const derived = (keys: readonly Uint8Array[]) => [...keys, ...allJoinedKeys(suite, all, keys)];
  const keys = [space.contentKey, ...theirs];
  const written = writingKey(suite, story.membership, all, [...keys, secret]);
  expect(derived(keys)).not.toContainEqual(written);
  expect(derived([...keys, secret])).toContainEqual(written);
}

it.each([1, 2])(
  "a removed member cannot derive the key for new entries when a key they know is reused in %i later rotations",
  async (count) => {
    const one = await removeD(first());
    const { contentKey } = await change(first(), "abcd");
    for (let made = 0; made < count; made++) await change(one, "abc", contentKey);
    expectSecret([contentKey], one.contentKey);
    // This makes an owner rotate.
    expect(holdingOf(story.membership, epochs.all.at(-1)).gone).toEqual([people.d]);
  },
);

it("if a rotation reuses a key from before a removal, that key cannot decrypt new entries and another rotation is required", async () => {
  const old = await change(first(), "abc");
  const one = await removeD(old);
  await change(one, "abc", old.contentKey);
  expectSecret([old.contentKey], one.contentKey);
  expect(isSplit(story.membership, epochs.all, epochs.all.at(-1) as Epoch)).toBe(true);
});

it("a removed member cannot derive the current encryption key from a reused old key, even if its first use was never logged", async () => {
  const before = { certificate: space.certificate, admin: space.seeds.admin };
  const old = await newKeys(suite, random, before, false);
  const one = await removeD(old);
  await change(one, "abc", old.contentKey);
  const all = [...epochs.all, ...untoldEpochs(suite, old.certificates, epochs.all)];
  expectSecret([old.contentKey], one.contentKey, all);
});

it("a removed member cannot derive the current encryption key when a rotation reuses a key derived from keys they know", async () => {
  const rivals = [await change(first(), "abcd"), await change(first(), "abcd")] as const;
  const theirs = rivals.map(({ contentKey }) => contentKey);
  const [joined = new Uint8Array()] = joinedKeys(suite, epochs.all, [space.contentKey, ...theirs]);
  const one = await removeD(rivals[0]);
  await change(one, "abc", joined);
  expectSecret([...theirs, joined], one.contentKey);
});

it("a reused key that predates a device's revocation counts as known to that device, even if it is marked as withheld", async () => {
  const old = await change(first(), "abc");
  const one = await change(old, "abc");
  const { denials } = denied("a", one) as Epoch;
  await change(one, "abc", old.contentKey);
  const reused = Object.assign(epochs.all.at(-1) as Epoch, { denials });
  expect(isExposed(withRevoked(), reused)).toBe(true);
});

it("a removed member cannot derive the current encryption key when a rotation reuses a key derived from two copies of one they know", async () => {
  const old = await change(first(), "abcd");
  await change(first(), "abcd", old.contentKey);
  const keys = [space.contentKey, old.contentKey];
  const [joined = new Uint8Array()] = joinedKeys(suite, epochs.all, keys);
  const one = await removeD(old);
  await change(one, "abc", joined);
  expectSecret([old.contentKey, joined], one.contentKey);
});

it("a reused encryption key counts as known to former members once its original recipient list has been deleted", async () => {
  const first = await change({ certificates: [space.certificate], seeds: space.seeds }, "");
  story.remove(log("d"), people.d);
  await change(first, "abc", first.contentKey);
  const gone = () => holdingOf(story.membership, epochs.all.at(-1)).gone;
  expect(gone()).toEqual([]);
  const [certificate = space.certificate] = first.certificates;
  epochs.take(story.name(log("a"), "Garden"), encodeEpoch(certificate, [retiredGrant]));
  expect(gone()).toEqual([people.d]);
});
