/** Attempts to bypass a key rotation, or to prevent owners from rotating. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { newReplica, SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { encodeAccessCertificate } from "@skein/shared/protocol/access.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { newKeys, encryptGrants } from "@skein/shared/space/rotation.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  spaceOf,
  talking,
  textsIn,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const network = ({ space }: Person) => space.sync.get().network.kind;

/**
 * Waits until the relay has admitted them with this many certificates and stored all their entries.
 */
const untilKeys = (who: Person, count: number) =>
  vi.waitFor(() => {
    const { record, sent, head } = who.space.core;
    expect(record.get().entered).toBe(count);
    expect(network(who)).toBe("connected");
    expect(sent.get().storedTo).toBe(head.get());
  }, eventually);

it("the invite link that a removed member joined with is not updated with the new keys", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [link, other] = [await inviteFrom(ben.space), await inviteFrom(ben.space)];
  const cleo = await arrive(world, "Cleo");
  const cleos = await joined(cleo.tab, link);
  await untilMembers(ana.space, 3);
  ben.tab.close();
  // Ana's tab closes before the relay learns that the link is revoked.
  const withdrawing = vi.spyOn(relay.store, "revokeInvite").mockResolvedValue(true);
  await ana.space.removeMember(cleos.core.me, { endInvites: false });
  await untilKeys(ana, 2);
  ana.tab.close();
  withdrawing.mockRestore();

  // Ben's device gets the keys with the refusal, some time before it reads the reason for them.
  const read = relay.store.read.bind(relay.store);
  vi.spyOn(relay.store, "read").mockImplementation(async (...asked) => {
    await new Promise((done) => setTimeout(done, 200));
    return read(...asked);
  });
  const put = vi.spyOn(relay.store, "putInvite");
  const { space } = await another(ben);
  const renewed = () => space.core.record.get().links.find(({ url }) => url === other);
  await vi.waitFor(() => expect(renewed()?.underKeys).toBe(2), eventually);
  expect(put).toHaveBeenCalledOnce();
  const { tab } = await arrive(world, "Cleo again");
  expect(await tab.app.readInvite(link)).toMatchObject({ reason: "unknown or revoked" });
});

it("no device encrypts with a key forged by an editor, with or without a relay", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core } = ben.space;
  const { suite, env } = core.device;
  const [certificate = new Uint8Array()] = core.record.get().certificates;
  const keys = await newKeys(
    suite,
    env.random,
    { certificate, admin: env.random.bytes(32) },
    false,
  );
  const parsed = parseAccessCertificate(keys.certificates[0] ?? new Uint8Array());
  if (isMalformed(parsed)) throw parsed;
  // The signature cannot be checked, because nobody has the previous certificate.
  const rootless = encodeAccessCertificate({ ...parsed, previous: env.random.bytes(32) });
  const grants = await encryptGrants(suite, core.tag, keys, staying(core.membership.get()));
  const { keyring, record } = ana.space.core;
  const used = new Set([keyring.current]);
  record.subscribe(() => used.add(keyring.current));
  const payload = encodeEpoch(rootless, grants);
  await core.append(core.documents.membership, () => [{ kind: membershipKinds.epoch, payload }]);
  await vi.waitFor(() => expect(keyring.keys).toContainEqual(keys.contentKey), eventually);

  relay.stop();
  await vi.waitFor(() => expect(network(ana)).not.toBe("connected"), eventually);
  // Any membership operation makes the device re-evaluate its keys.
  await ana.space.core.appendMembership({ kind: "name", spaceName: "Orchard" });
  await new Promise((done) => setTimeout(done, 100));
  used.add(keyring.current);
  expect(used.size).toBe(1);
});

it("a stranger with an owner's keys cannot join by claiming to be the space's founder", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.space.setRole(ben.space.core.me, "owner");
  const { record, tag } = ben.space.core;
  await vi.waitFor(() => expect(record.get().seeds.role).toBe("owner"), eventually);
  // A modified app, with a new person and Ben's keys.
  const { browser, tab } = await arrive(world, "Eve");
  const { device, identity } = spaceOf(tab, await tab.app.createSpace("Hers")).core;
  const replica = await newReplica(device.suite, identity(), tag);
  await new SpaceRecords(device.kv).add(tag, {
    ...record.get(),
    replica,
    admission: { kind: "founder" },
  });
  tab.close();
  await browser.tab();

  const { core, members, sync } = ana.space;
  await vi.waitFor(() => expect(sync.get().unknownDevices).toBe(1), eventually);
  await vi.waitFor(() => expect(core.membership.get().strangers.size).toBe(1), eventually);
  expect(members.get().map(({ name }) => name)).toEqual(["Ana", "Ben"]);
});

it("an entry that depends on a nonexistent entry does not stop owners from sharing new keys and revoking links", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const link = await inviteFrom(ana.space);
  const cleo = await arrive(world, "Cleo");
  const cleos = await joined(cleo.tab, link);
  await untilMembers(ana.space, 3);
  const { store } = ben.space.core.device;
  ben.space.core.ownLog.leading = undefined;
  const writerBase = store.writerBase.bind(store);
  vi.spyOn(store, "writerBase").mockImplementation(async (...asked) => {
    const base = await writerBase(...asked);
    const frontier = [{ replica: ana.space.core.log, seq: 1_000 }];
    return { ...base, applied: { ...base.applied, frontier } };
  });
  await ben.channel.post("Wait for it");
  await vi.waitFor(() => expect(ana.space.sync.get().missing).toBe(1), eventually);

  // Dora has fetched the old keys, and no member knows of her yet.
  const { browser, tab } = await arrive(world, "Dora");
  const dora = { browser, tab, space: await joined(tab, await inviteFrom(ana.space)) };
  browser.online.set(false);
  await ana.space.removeMember(cleos.core.me, { endInvites: false });
  await untilKeys(ana, 2);
  browser.online.set(true);
  await untilKeys(dora, 2);
  const closed = () => ana.space.core.membership.get().invites.filter((each) => each.closed);
  await vi.waitFor(() => expect(closed()).toHaveLength(1), eventually);
  expect(textsIn(ana.channel)).toEqual([]);
});
