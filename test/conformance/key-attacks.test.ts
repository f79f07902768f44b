/** Ways around a change of keys, and ways to keep owners from making one. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  talking,
  untilMembers,
} from "../support/app-people.ts";
import { AppWorld, type RelayHost } from "../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const network = ({ space }: Person) => space.sync.get().network.kind;

/** The relay has let them in with so many certificates, and has all that they have written. */
const untilKeys = (who: Person, count: number) =>
  vi.waitFor(() => {
    const { record, sent, head } = who.space.core;
    expect(record.get().entered).toBe(count);
    expect(network(who)).toBe("connected");
    expect(sent.get().storedTo).toBe(head.get());
  }, eventually);

it("the link by which somebody came is not given the keys that are to keep them out", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const [link, other] = [await inviteFrom(ben.space), await inviteFrom(ben.space)];
  const cleo = await arrive(world, "Cleo");
  const cleos = await joined(cleo.tab, link);
  await untilMembers(ana.space, 3);
  ben.tab.close();
  // Ana's tab is closed before the relay hears that the link is revoked.
  const withdrawing = vi.spyOn(relay.store, "revokeInvite").mockResolvedValue(true);
  await ana.space.removeMember(cleos.core.me);
  await untilKeys(ana, 2);
  ana.tab.close();
  withdrawing.mockRestore();

  // Ben's device has the keys with the refusal, a while before it reads why they were made.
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
