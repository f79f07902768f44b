import { describe, expect, it } from "vitest";
import type { ReplicaId } from "../id/id.ts";
import { branchIdOf, staysInLog } from "../log/branch.ts";
import { MemoryLogStore } from "../log/memory-store.ts";
import type { VerifiedBatch } from "../log/store.ts";
import { compareBytes } from "../bytes/bytes.ts";
import { limits } from "../protocol/limits.ts";
import { Forks, type Suspect } from "./forks.ts";
import { Holdings } from "./holdings.ts";
import { Author, newEnv, ownAppend, settle, suite, tag, TestParty } from "./parties.contract.ts";

/** Two copies of one device, and their shared entries. */
async function copies(common: readonly number[] = [2]) {
  const pair = await suite.newSigningPair();
  const [one, two] = [new Author(pair), new Author(pair)];
  const batches: VerifiedBatch[] = [];
  for (const count of common) batches.push(await one.write(count));
  [two.seq, two.hash] = [one.seq, one.hash];
  return { one, two, batches, replica: one.replica };
}

async function holdAll(party: TestParty, batches: readonly VerifiedBatch[]): Promise<void> {
  for (const batch of batches) await ownAppend(party, batch);
}

/** What a party holds of each log, as text. */
const held = (party: TestParty) =>
  [...party.exchange.holdings.logs.values()]
    .map(({ replica, to, hash }) => `${replica}:${to}:${Buffer.from(hash).toString("hex")}`)
    .sort();

/** The log and branch that result from two batches whose first entries conflict. */
function expected(replica: ReplicaId, one: VerifiedBatch, two: VerifiedBatch) {
  const [a, b] = [one.hashes[0], two.hashes[0]];
  if (a === undefined || b === undefined) throw new Error("a batch is never empty");
  const [stays, goes] = staysInLog(a, b) ? [one, two] : [two, one];
  const [hash] = goes.hashes;
  if (hash === undefined) throw new Error("a batch is never empty");
  return { stays, goes, branch: branchIdOf(suite, { signer: replica, hash }) };
}

/** Makes all parties compare their logs repeatedly, at intervals. */
const until = async (parties: readonly TestParty[]): Promise<void> => {
  for (let round = 0; round < 8; round++) {
    await settle();
    for (const party of parties) {
      for (const session of [...party.exchange.sessions]) {
        session.compare();
        session.connection.tick();
      }
    }
    for (const env of new Set(parties.map((party) => party.env as ReturnType<typeof newEnv>))) {
      env.advance(11_000);
    }
  }
  await settle();
};

const firstHash = ({ hashes: [hash] }: VerifiedBatch): Uint8Array => {
  if (hash === undefined) throw new Error("a batch is never empty");
  return hash;
};

/** A batch of the given length from each copy. The first one returned stays in the log. */
async function smaller(
  one: Author,
  two: Author,
  count: number,
): Promise<[VerifiedBatch, VerifiedBatch]> {
  const [a, b] = [await one.write(count), await two.write(count)];
  return staysInLog(firstHash(a), firstHash(b)) ? [a, b] : [b, a];
}

/** A batch of the given length that would replace `other` in the log. */
async function smallerThan(
  author: Author,
  other: VerifiedBatch,
  count: number,
  bodyBytes?: number,
): Promise<VerifiedBatch> {
  const { seq, hash } = author;
  for (;;) {
    [author.seq, author.hash] = [seq, hash];
    const batch = await author.write(count, bodyBytes);
    if (staysInLog(firstHash(batch), firstHash(other))) return batch;
  }
}

/** The same entries as one batch. */
function joined(...batches: readonly VerifiedBatch[]): VerifiedBatch {
  const [first, last] = [batches[0], batches.at(-1)];
  if (first === undefined || last === undefined) throw new Error("nothing to join");
  return {
    ...first,
    signature: last.signature,
    entries: batches.flatMap(({ entries }) => entries),
    hashes: batches.flatMap(({ hashes }) => hashes),
  };
}

/** Stores `batch` in the branch that starts with `first`, and returns the branch's id. */
async function holdBranch(
  party: TestParty,
  batch: VerifiedBatch,
  signer: ReplicaId,
  first = batch,
): Promise<ReplicaId> {
  const branch = { signer, seq: first.first, hash: firstHash(first) };
  const replica = branchIdOf(suite, branch);
  await ownAppend(party, { ...batch, replica, branch });
  return replica;
}

/** Prunes the log up to the end of `batch`. */
async function beginAt(
  party: TestParty,
  { pair: { publicKey }, replica }: Author,
  batch: VerifiedBatch,
): Promise<void> {
  const hash = batch.hashes.at(-1) ?? batch.previous;
  const seq = batch.first + batch.entries.length - 1;
  const [begun] = await party.store.begin(tag, [{ replica, publicKey, seq, hash }]);
  if (begun?.kind !== "begun") throw new Error("another log is held");
  party.exchange.began(begun.head);
}

/** Simulates disk latency. */
class SlowStore extends MemoryLogStore {
  override async append(...of: Parameters<MemoryLogStore["append"]>) {
    for (let turn = 0; turn < 6; turn++) await new Promise((done) => setImmediate(done));
    return super.append(...of);
  }
}

/** Advances time by less than the idle period that triggers a comparison. */
const halfAMinute = async (
  env: ReturnType<typeof newEnv>,
  parties: readonly TestParty[],
): Promise<void> => {
  for (let second = 0; second < 30; second++) {
    await settle();
    for (const party of parties) {
      for (const session of [...party.exchange.sessions]) session.connection.tick();
    }
    env.advance(1_000);
  }
  await settle();
};

describe("syncing a log that has forked into conflicting histories", () => {
  it.each([
    [3, 3],
    [3, 4],
    [4, 3],
  ])(
    "detects the fork without waiting for an idle timeout: %i entries against %i",
    async (atRelay, ofOther) => {
      for (const isLonger of [false, true]) {
        for (let round = 0; round < 4; round++) {
          const env = newEnv();
          const { one, two, batches, replica } = await copies([2]);
          const relay = new TestParty("relay", env);
          const a = new TestParty("device", env, [replica]);
          const b = new TestParty("device", env, [replica]);
          for (const party of [a, b]) await holdAll(party, batches);
          await ownAppend(a, await one.write(atRelay));
          await ownAppend(b, await two.write(ofOther));
          a.connect(relay);
          await settle();
          b.connect(relay);
          // Written just before or after the lists have been compared.
          if (isLonger) await ownAppend(b, await two.write(1));
          await halfAMinute(env, [a, b, relay]);
          for (const party of [a, b]) expect(held(party)).toEqual(held(relay));
          expect(held(relay).length).toBe(2);
          expect([...a.endings, ...b.endings, ...relay.endings]).toEqual([]);
        }
      }
    },
  );

  it("gives both histories to a device and its clone, which each wrote one, and to their relay", async () => {
    for (let round = 0; round < 4; round++) {
      const env = newEnv();
      const { one, two, batches, replica } = await copies([2, 3]);
      const relay = new TestParty("relay", env);
      const a = new TestParty("device", env, [replica]);
      const b = new TestParty("device", env, [replica]);
      for (const party of [a, b]) await holdAll(party, batches);
      const [ours, theirs] = [await one.write(3), await two.write(4)];
      await ownAppend(a, ours);
      await ownAppend(b, theirs);
      a.connect(relay);
      await settle();
      b.connect(relay);
      await until([a, b, relay]);
      const { stays, goes, branch } = expected(replica, ours, theirs);
      for (const party of [relay, a, b]) {
        const { holdings } = party.exchange;
        expect(holdings.head(replica)?.hash).toEqual(stays.hashes.at(-1));
        expect(holdings.head(branch)?.hash).toEqual(goes.hashes.at(-1));
        expect(holdings.head(branch)?.branch).toMatchObject({ signer: replica, seq: 6 });
      }
      expect([...a.endings, ...b.endings, ...relay.endings]).toEqual([]);
      for (const party of [a, b, relay]) {
        expect(party.session?.equal).toBe(true);
        const [batch] = [await party.store.read(tag, branch, 6, 10_000)];
        expect(batch?.entries).toHaveLength(goes.entries.length);
      }
    }
  });

  it("lets a device carry both histories between two relays that each had only one", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([4]);
    const [left, right] = [new TestParty("relay", env), new TestParty("relay", env)];
    const device = new TestParty("device", env);
    const [ours, theirs] = [await one.write(2), await two.write(2)];
    await holdAll(left, [...batches, ours]);
    await holdAll(right, [...batches, theirs]);
    device.connect(left);
    await settle();
    device.connect(right);
    await until([device, left, right]);
    const { branch } = expected(replica, ours, theirs);
    expect(held(left)).toEqual(held(device));
    expect(held(right)).toEqual(held(device));
    expect(device.exchange.holdings.to(branch)).toBe(6);
    const late = new TestParty("device", env);
    late.connect(right);
    await until([late, right]);
    expect(held(late)).toEqual(held(device));
  });

  it("transfers the later entries of both histories, and entries written after the split", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([2]);
    const relay = new TestParty("relay", env);
    const device = new TestParty("device", env);
    const [ours, theirs] = [await one.write(1), await two.write(1)];
    const [more, moreTheirs] = [await one.write(70), await two.write(80)];
    await holdAll(relay, [...batches, ours, more]);
    device.connect(relay);
    await settle();
    const late = new TestParty("relay", env);
    await holdAll(late, [...batches, theirs, moreTheirs]);
    device.connect(late);
    await until([device, relay, late]);
    expect(held(relay)).toEqual(held(device));
    expect(held(late)).toEqual(held(device));
    const { stays, branch } = expected(replica, ours, theirs);
    expect(device.exchange.holdings.to(branch)).toBe(stays === ours ? 83 : 73);
    // Further entries on the branch reach every party.
    const [writer, copy] = stays === ours ? [two, late] : [one, relay];
    const batch = await writer.write(2);
    const signed = copy.exchange.holdings.head(branch)?.branch;
    if (signed === undefined) throw new Error("no branch is held");
    await ownAppend(copy, { ...batch, replica: branch, branch: signed });
    await until([device, relay, late]);
    expect(held(relay)).toEqual(held(device));
    expect(device.exchange.holdings.to(branch)).toBe(stays === ours ? 85 : 75);
  });

  it("keeps the histories of three copies of a device as three logs on every peer", async () => {
    for (let round = 0; round < 6; round++) {
      const env = newEnv();
      const { one, two, batches, replica } = await copies([3]);
      const three = new Author(one.pair);
      [three.seq, three.hash] = [one.seq, one.hash];
      const authors = [one, two, three];
      const relays: TestParty[] = [];
      for (const [index, author] of authors.entries()) {
        const relay = new TestParty("relay", env);
        // One copy diverged a little later.
        const common = index === round % 3 ? batches : [...batches, await author.write(1)];
        await holdAll(relay, [...common, await author.write(2 + index)]);
        relays.push(relay);
      }
      const device = new TestParty("device", env);
      for (const relay of relays) {
        device.connect(relay);
        await until([device, ...relays]);
      }
      await until([device, ...relays]);
      for (const relay of relays) expect(held(relay)).toEqual(held(device));
      expect(held(device)).toHaveLength(3);
      const { logs } = device.exchange.holdings;
      expect([...logs.values()].filter(({ branch }) => branch?.signer === replica)).toHaveLength(2);
      expect([device, ...relays].flatMap(({ endings }) => endings)).toEqual([]);
    }
  });

  it("finds a fork far back in a long history", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([50, 1, 1, 200]);
    const [relay, device] = [new TestParty("relay", env), new TestParty("device", env)];
    const [ours, theirs] = [await one.write(1), await two.write(1)];
    await holdAll(relay, [...batches, ours, await one.write(700), await one.write(300)]);
    await holdAll(device, [...batches, theirs, await two.write(900)]);
    device.connect(relay);
    await until([device, relay]);
    expect(held(relay)).toEqual(held(device));
    const { branch } = expected(replica, ours, theirs);
    expect(relay.exchange.holdings.head(branch)?.branch?.seq).toBe(253);
    expect([...device.endings, ...relay.endings]).toEqual([]);
  });

  it("never splits a log on a peer's claim without proof", async () => {
    const env = newEnv();
    const { one, batches, replica } = await copies([3]);
    const [relay, liar] = [new TestParty("relay", env), new TestParty("device", env, [replica])];
    await holdAll(relay, [...batches, await one.write(2)]);
    await holdAll(liar, batches);
    const { theirs } = liar.connect(relay);
    await settle();
    const hash = new Uint8Array(32);
    for (const session of liar.exchange.sessions) {
      for (let seq = 1; seq < 5; seq++) {
        liar.session?.connection.send({
          type: "fork",
          space: session.mySpace,
          replica,
          seq,
          hash,
        });
      }
    }
    await until([relay, liar]);
    expect(relay.splits).toEqual([]);
    expect(theirs.ended).toBe(false);
    expect(relay.exchange.holdings.to(replica)).toBe(5);
    expect(held(liar)).toEqual(held(relay));
  });

  it("rejects a supposedly conflicting history that is identical to the stored log", async () => {
    const env = newEnv();
    const { one, batches, replica } = await copies([3]);
    const batch = await one.write(2);
    const [relay, liar] = [new TestParty("relay", env), new TestParty("device", env)];
    await holdAll(relay, [...batches, batch]);
    const [hash] = batch.hashes;
    if (hash === undefined) throw new Error("a batch is never empty");
    const branch = { signer: replica, seq: 4, hash };
    const into = branchIdOf(suite, branch);
    const before = held(relay);
    const [whole] = batches;
    if (whole === undefined) throw new Error("no batch is in common");
    await liar.store.append(tag, [whole, { ...batch, replica: into, branch }]);
    for (const head of await liar.store.heads(tag)) liar.exchange.ownHeld(head);
    liar.connect(relay);
    await until([relay, liar]);
    expect(held(relay)).toEqual(before);
    expect(relay.endings).toEqual([]);
  });

  it("keeps an outdated app connected and syncing other logs, without splitting its copy", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([2]);
    const relay = new TestParty("relay", env);
    const old = new TestParty("device", env, [replica], new MemoryLogStore(), { heals: false });
    const other = await Author.make();
    await holdAll(relay, [...batches, await one.write(2), await other.write(3)]);
    await holdAll(old, [...batches, await two.write(2)]);
    old.connect(relay);
    await until([relay, old]);
    expect(old.exchange.holdings.to(other.replica)).toBe(3);
    expect([...old.endings, ...relay.endings]).toEqual([]);
    expect(old.splits).toEqual([]);
  });

  it("gives everyone both histories when a new device connects to one relay that has both and another that has only one", async () => {
    for (const lag of [0, 1, 2]) {
      const env = newEnv();
      const { one, two, batches, replica } = await copies([5]);
      const [stays, goes] = await smaller(one, two, 3);
      const healed = new TestParty("relay", env);
      await holdAll(healed, [...batches, stays]);
      const branch = await holdBranch(healed, goes, replica);
      const other = new TestParty("relay", env);
      await holdAll(other, [...batches, goes]);
      const late = new TestParty("device", env, [], new SlowStore());
      late.connect(healed, lag);
      late.connect(other);
      await until([late, healed, other]);
      await until([late, healed, other]);
      for (const party of [late, healed, other]) {
        expect(party.exchange.holdings.head(replica)?.hash).toEqual(stays.hashes.at(-1));
        expect(party.exchange.holdings.head(branch)?.hash).toEqual(goes.hashes.at(-1));
      }
    }
  });

  it("works through a relay whose cache is stale because another relay split the log in their shared database", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([5]);
    const [stays, goes] = await smaller(one, two, 4);
    const store = new MemoryLogStore();
    const [first, deaf] = [
      new TestParty("relay", env, [], store),
      new TestParty("relay", env, [], store),
    ];
    await store.append(tag, [...batches, goes]);
    for (const head of await store.heads(tag)) {
      first.exchange.ownHeld(head);
      deaf.exchange.ownHeld(head);
    }
    const device = new TestParty("device", env, [replica]);
    await holdAll(device, [...batches, stays]);
    const { cut } = device.connect(first);
    await until([device, first]);
    cut();
    device.connect(deaf);
    const author = stays.hashes.at(-1) === one.hash ? one : two;
    const more = await author.write(1);
    await ownAppend(device, more);
    await until([device, deaf]);
    await until([device, deaf]);
    const [newest] = more.hashes;
    expect(deaf.exchange.holdings.head(replica)?.hash).toEqual(newest);
    expect((await store.heads(tag)).find((head) => head.replica === replica)?.to).toBe(10);
    expect([...device.endings.slice(1), ...deaf.endings]).toEqual([]);
  });

  it("leaves both histories on the device and the relay, even if the relay has pruned the start of the log", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([50, 50, 50, 50]);
    const [stays, goes] = await smaller(one, two, 150);
    const relay = new TestParty("relay", env);
    const device = new TestParty("device", env, [replica]);
    await holdAll(relay, [...batches, stays]);
    await holdAll(device, [...batches, goes]);
    const { publicKey } = one.pair;
    const hash = batches[2]?.hashes.at(-1) ?? new Uint8Array(32);
    const [begun] = await relay.store.begin(tag, [{ replica, publicKey, seq: 150, hash }]);
    if (begun?.kind !== "begun") throw new Error("the relay holds another log");
    relay.exchange.began(begun.head);
    device.connect(relay);
    await until([device, relay]);
    await until([device, relay]);
    expect(held(relay)).toEqual(held(device));
    expect(held(device)).toHaveLength(2);
  });

  it("delivers both histories to a new device, even if the entries around the fork are very large", async () => {
    const env = newEnv();
    const { one, two } = await copies([]);
    const common = await one.write(5, 35_000);
    [two.seq, two.hash] = [one.seq, one.hash];
    const ours = await one.write(1);
    const theirs = await smallerThan(two, ours, 6, 30_000);
    const left = new TestParty("relay", env);
    const right = new TestParty("device", env, [one.replica]);
    await holdAll(left, [joined(common, ours)]);
    await holdAll(right, [common, theirs]);
    right.connect(left);
    await until([left, right]);
    const newcomer = new TestParty("device", env);
    newcomer.connect(left);
    await until([left, right, newcomer]);
    expect(held(newcomer)).toHaveLength(2);
    expect(held(newcomer)).toEqual(held(left));
    expect(held(left)).toEqual(held(right));
  });

  it("still uploads new entries after the relay is wrongly told that another relay has split the log", async () => {
    const env = newEnv();
    const author = await Author.make();
    const [relay, device] = [
      new TestParty("relay", env),
      new TestParty("device", env, [author.replica]),
    ];
    await ownAppend(device, await author.write(3));
    device.connect(relay);
    await settle();
    relay.exchange.splitElsewhere(author.replica);
    await settle();
    await ownAppend(device, await author.write(1));
    await settle();
    expect(relay.exchange.holdings.to(author.replica)).toBe(4);
  });

  it("ends the search for the fork even if the log is replaced meanwhile", async () => {
    const { one, two, batches, replica } = await copies(Array.from({ length: 14 }, () => 1));
    const [theirs, ours] = [[...batches], [...batches]];
    for (let count = 14; count < 200; count++) theirs.push(await one.write(1));
    for (let count = 14; count < 20; count++) ours.push(await two.write(1));
    const { publicKey } = one.pair;
    const holdings = new Holdings([], []);
    let hashes: Uint8Array[] = [];
    const hold = (held: readonly VerifiedBatch[]): void => {
      hashes = held.map(firstHash);
      const hash = hashes.at(-1) ?? new Uint8Array(32);
      holdings.setHead({ replica, publicKey, from: 1, to: hashes.length, hash });
    };
    hold(ours);
    const asked: number[] = [];
    const outcomes: string[] = [];
    const suspect: Suspect = {
      holdsFrom: () => 1,
      holdsTo: () => 200,
      mayLend: () => true,
      isLending: () => false,
      lend: (_, first) => void asked.push(first),
    };
    const forks = new Forks({
      ...{ suite, space: tag, holdings },
      hashes: async (_, first, last) => hashes.slice(first - 1, last),
      stale: () => outcomes.push("stale"),
      common: () => outcomes.push("common"),
      split: () => outcomes.push("split"),
    });
    forks.suspect(suspect, replica);
    for (let turn = 0; turn < 60 && asked.length > turn; turn++) {
      const first = asked[turn] ?? 0;
      // Another relay on the same store splits the log meanwhile.
      if (turn === 1) hold(theirs.slice(0, 180));
      const batch = joined(...theirs.slice(first - 1, first - 1 + 22));
      await forks.look(suspect, publicKey, batch);
    }
    expect(outcomes).toEqual(["common"]);
  });

  it("accepts a second history that diverged at an entry that the device has pruned", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([3]);
    const [stays, goes] = await smaller(one, two, 900);
    const writer = stays.hashes.at(-1) === one.hash ? one : two;
    const [beneath, more] = [await writer.write(900), await writer.write(2)];
    const [relay, device] = [new TestParty("relay", env), new TestParty("device", env)];
    await holdAll(relay, [...batches, stays, beneath, more]);
    const branch = await holdBranch(relay, goes, replica);
    await beginAt(device, writer, beneath);
    await holdAll(device, [more]);
    device.connect(relay);
    await until([device, relay]);
    expect(held(device)).toEqual(held(relay));
    expect(device.exchange.holdings.head(branch)).toMatchObject({ from: 4, to: 903 });
    expect([...device.endings, ...relay.endings]).toEqual([]);
  });

  it.each(["entries of the log itself", "shown by another log"])(
    "rejects a second history without valid proof that it diverged among the pruned entries: %s",
    async (what) => {
      const env = newEnv();
      const { one, two, batches, replica } = await copies([3]);
      const three = new Author(one.pair);
      [three.seq, three.hash] = [one.seq, one.hash];
      const own = await three.write(4);
      const [stays, goes] = await smaller(one, two, 4);
      const [log, listed] = what === "shown by another log" ? [stays, goes] : [own, own];
      const [liar, device] = [new TestParty("device", env), new TestParty("relay", env)];
      await holdAll(liar, [...batches, log]);
      await holdBranch(liar, listed, replica);
      await beginAt(device, three, own);
      const before = held(device);
      liar.connect(device);
      await until([device, liar]);
      expect(held(device)).toEqual(before);
      expect(device.endings).toEqual([]);
    },
  );

  it("leaves the same three logs on a device and two relays when one of the two histories itself forks again", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([3, 2]);
    const [stays, goes] = await smaller(one, two, 2);
    const writer = goes.hashes.at(-1) === one.hash ? one : two;
    const copy = new Author(writer.pair);
    [copy.seq, copy.hash] = [writer.seq, writer.hash];
    const [keeps, leaves] = await smaller(copy, writer, 17);
    const [left, right] = [new TestParty("relay", env), new TestParty("relay", env)];
    await holdAll(left, [...batches, stays]);
    // As one batch, so that the branch could only be split below its own first entry.
    const [, common] = batches;
    if (common === undefined) throw new Error("nothing is in common");
    await holdBranch(left, joined(common, goes, leaves), replica, goes);
    await holdAll(right, [...batches, stays]);
    await holdBranch(right, goes, replica);
    await holdBranch(right, keeps, replica, goes);
    const device = new TestParty("device", env);
    device.connect(left);
    await until([device, left]);
    device.connect(right);
    await until([device, left, right]);
    await until([device, left, right]);
    expect(held(left)).toEqual(held(device));
    expect(held(right)).toEqual(held(device));
    expect(held(device)).toHaveLength(3);
    expect([device, left, right].flatMap(({ endings }) => endings)).toEqual([]);
  });

  it("ignores entries falsely labelled as one of the histories, and still syncs a new device", async () => {
    const env = newEnv();
    const { one, two, batches, replica } = await copies([3]);
    const evil = new Author(one.pair);
    [evil.seq, evil.hash] = [one.seq, one.hash];
    const common = await one.write(2);
    [two.seq, two.hash] = [one.seq, one.hash];
    const [stays, goes] = await smaller(one, two, 3);
    const bad = await smallerThan(evil, common, 5);
    const relay = new TestParty("relay", env);
    await holdAll(relay, [...batches, common, stays]);
    const branch = await holdBranch(relay, joined(common, goes), replica, goes);
    const before = held(relay);
    const member = new TestParty("device", env, [branch]);
    await holdAll(member, [...batches, common, stays]);
    await holdBranch(member, bad, replica, goes);
    member.connect(relay);
    await until([member, relay]);
    expect(held(relay)).toEqual(before);
    const newcomer = new TestParty("device", env);
    const other = await Author.make();
    await ownAppend(relay, await other.write(2));
    newcomer.connect(relay);
    await until([newcomer, relay]);
    expect(held(newcomer)).toEqual(held(relay));
    expect(newcomer.endings).toEqual([]);
  });

  it("stores only a limited number of histories from one device, without disconnecting the sender", async () => {
    const env = newEnv();
    const { one, batches, replica } = await copies([2]);
    const relay = new TestParty("relay", env);
    const member = new TestParty("device", env);
    const all: VerifiedBatch[] = [];
    for (let count = 0; count < 26; count++) {
      const author = new Author(one.pair);
      [author.seq, author.hash] = [one.seq, one.hash];
      all.push(await author.write(1));
    }
    all.sort((a, b) => compareBytes(firstHash(a), firstHash(b)));
    const [stays, ...branches] = all;
    if (stays === undefined) throw new Error("26 branches");
    await holdAll(relay, [...batches, stays]);
    await holdAll(member, [...batches, stays]);
    for (const batch of branches) await holdBranch(member, batch, replica);
    member.connect(relay);
    await until([member, relay]);
    expect(held(relay)).toHaveLength(1 + limits.branchesMax);
    expect([...relay.endings, ...member.endings]).toEqual([]);
  });
});
