/**
 * Measures the cost of key rotation on member removal: the time to open a 200-member space after
 * ten rotations and after none, and the bytes per rotation. Uses complete apps and a relay, with
 * in-memory disks and sockets.
 */
import { webcrypto } from "node:crypto";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import {
  introductionPayload,
  makeDeviceCertificate,
  makeReplicaCertificate,
  memberIdOf,
  newIdentity,
  publicKeysOf,
} from "@skein/shared/crypto/identity.ts";
import { encryptEntry } from "@skein/shared/crypto/entry-cipher.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import {
  encodeMembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import { arrive, joined, spaceOf } from "../support/app-people.ts";
import { AppWorld, type Browser, type Tab } from "../support/app-world.ts";
import type { Bench, Figure } from "./figure.ts";

const membersLeft = 200;

const ways = [
  ["furtherTab", "open in a further tab"],
  ["leading", "open and be level with the relay"],
  ["newcomer", "join with an empty device"],
] as const;

export const keysBench: Bench = {
  name: "keys",
  about: "changes of keys in a space of 200 members: opening it after ten of them, bytes of each",
  async run(say, isShort) {
    const changes = isShort ? 2 : 10;
    const rounds = isShort ? 1 : 7;
    const before = await measure(say, 0, rounds);
    const after = await measure(say, changes, rounds);
    const each = changes * membersLeft;
    const figures: Figure[] = [
      ...ways.map(([way, words]) => ({
        figure: `${words}: ${membersLeft} members, ${changes} changes of keys (median; reference: none)`,
        ...{ value: after[way], unit: "ms", reference: before[way], goal: null },
      })),
      {
        figure: "a change of keys, for each member, in the log",
        ...{ value: after.inLog / each, unit: "bytes", reference: null, goal: null },
      },
      {
        figure: "the same at the relay",
        ...{ value: after.atRelay / each, unit: "bytes", reference: null, goal: null },
      },
    ];
    return figures;
  },
};

/** Measures a space after `changes` separate removals, which leave `membersLeft` members. */
async function measure(say: (words: string) => void, changes: number, rounds: number) {
  const world = new AppWorld();
  const relay = world.relay();
  const { browser, tab } = await arrive(world, "Ana");
  const tag = await tab.app.createSpace("Garden");
  const space = spaceOf(tab, tag);
  say(`${membersLeft + changes - 1} members come in`);
  const { core } = space;
  await until(() => space.sync.get().network.kind === "connected");
  const suite = await webSuite(webcrypto as unknown as Crypto);
  const inviteSeed = crypto.getRandomValues(new Uint8Array(32));
  const { publicKey } = await suite.signingPairFromSeed(inviteSeed);
  const terms = { expiresMs: undefined, uses: undefined, codeHash: new Uint8Array(16) };
  await core.appendMembership({ kind: "invite", publicKey, role: "editor", ...terms });
  const runs: VerifiedBatch[] = [];
  while (runs.length < membersLeft + changes - 1) {
    runs.push(await joins(suite, space, inviteSeed, runs.length));
  }
  relay.stop();
  await relay.store.append(tag, runs);
  relay.start();
  const count = () => space.members.get().length;
  await until(() => count() === membersLeft + changes);

  const removed = space.members.get().filter(({ isMe }) => !isMe);
  for (const [index, { id }] of removed.slice(0, changes).entries()) {
    say(`change ${index + 1} of ${changes}`);
    await space.removeMember(id, { endInvites: false });
    await until(() => core.record.get().undelivered === undefined);
  }
  await until(() => count() === membersLeft);
  await until(() => core.sent.get().storedTo === core.head.get());

  const operations = await core.device.models.operations(tag, core.documents.membership);
  const inLog = operations
    .filter(({ kind }) => kind === membershipKinds.epoch)
    .reduce((sum, { payload }) => sum + payload.length, 0);
  let atRelay = 0;
  for (const certificate of core.record.get().certificates) {
    const hash = core.device.suite.hash("skein/access-certificate", certificate.subarray(0, 150));
    for (const { length } of await relay.store.rotations(tag, hash)) atRelay += length;
  }
  tab.close();
  say("it is opened");
  const times = await openings(world, browser, tag, rounds);
  await world.end();
  return { ...times, inLog, atRelay };
}

/** Median times in ms until the space is open with all its members. */
interface Openings {
  /** A second tab beside the leader tab, which reads only the database. */
  readonly furtherTab: number;
  /** A device's only tab, until it is connected and in sync with the relay. */
  readonly leading: number;
  /** An empty device, from opening the invite link. Each run adds a member. */
  readonly newcomer: number;
}

/** @param owner Must have no open tab, and has none afterwards. */
async function openings(
  world: AppWorld,
  owner: Browser,
  tag: SpaceTag,
  rounds: number,
): Promise<Openings> {
  const isLevel = ({ sync }: Space) => sync.get().network.kind === "connected" && sync.get().equal;
  const leading = await medianOf(rounds, async () => {
    const tab = await owner.tab();
    await until(() => isLevel(spaceOf(tab, tag)));
    return tab;
  });
  const first = await owner.tab();
  const space = spaceOf(first, tag);
  await until(() => isLevel(space));
  const furtherTab = await medianOf(rounds, async () => {
    const tab = await owner.tab();
    await spaceOf(tab, tag).core.ready;
    return tab;
  });
  const link = await space.createInvite({ role: "editor", expiresMs: undefined, uses: undefined });
  if (link.kind !== "link") throw new Error(link.detail);
  const count = space.members.get().length;
  const tabs: Tab[] = [];
  while (tabs.length < rounds) tabs.push((await arrive(world, `Newcomer ${tabs.length}`)).tab);
  const newcomer = await medianOf(rounds, async (round) => {
    const tab = tabs[round];
    if (tab === undefined) throw new Error("nobody to come in");
    const theirs = await joined(tab, link.url);
    await until(() => isLevel(theirs) && theirs.members.get().length >= count);
    return tab;
  });
  first.close();
  return { furtherTab, leading, newcomer };
}

async function medianOf(rounds: number, open: (round: number) => Promise<Tab>): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const began = performance.now();
    const tab = await open(round);
    times.push(performance.now() - began);
    tab.close();
  }
  return times.toSorted((a, b) => a - b)[Math.floor(rounds / 2)] ?? Number.NaN;
}

/** Builds the first entry of a member who joins with the invite. */
async function joins(
  suite: Suite,
  { tag, core }: Space,
  inviteSeed: Uint8Array,
  number: number,
): Promise<VerifiedBatch> {
  const [member, device] = [await newIdentity(suite), await newIdentity(suite)];
  const pair = await suite.newSigningPair();
  const replica = replicaIdOf(suite, pair.publicKey);
  const invite = await suite.signingPairFromSeed(inviteSeed);
  const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
  const admission = { space: tag, member: memberIdOf(suite, publicKeysOf(member)), replica };
  const signature = await signAdmission(suite, invite.secret, "skein/join", admission);
  const deviceCertificate = await makeDeviceCertificate(suite, member, publicKeysOf(device));
  const replicaCertificate = await makeReplicaCertificate(
    suite,
    device.signing,
    tag,
    pair.publicKey,
  );
  const payload = introductionPayload(deviceCertificate, replicaCertificate);
  const name = `Member ${number}`;
  const operations = [
    encodeMembershipOperation({ kind: "introduce", payload }),
    encodeMembershipOperation({ kind: "join", publicKey: invite.publicKey, name, signature }),
  ];
  const nonce = crypto.getRandomValues(new Uint8Array(16));
  const {
    entry,
    hash,
    signature: head,
  } = await encryptEntry(
    { keyring: new Keyring(suite, tag, firstKey), space: tag, replica, ...pair },
    {
      ...{ seq: 1, previous: zeroHash, nonce, writer: { kind: "opens", nonce } },
      plain: { deps: [], lamport: 10, document: core.documents.membership, operations },
    },
  );
  return {
    ...{ replica, publicKey: pair.publicKey, first: 1, entries: [entry] },
    ...{ signature: head, previous: zeroHash, hashes: [hash] },
  };
}

async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await new Promise((done) => setTimeout(done, 2));
}
