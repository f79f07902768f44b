/** A removed member whose access an owner restores. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { another, eventually, type Person, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { revoke, untilProgress } from "../../support/revoking.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** Long enough for a removed device to make all of its key requests. */
const outlastRequests = () => new Promise((done) => setTimeout(done, 20_000));

async function reload(person: Person) {
  person.tab.close();
  return another(person);
}

it.each([0, 100, 500])(
  "a removed and readmitted member gets new messages after one reload, when a disk write takes %i ms",
  async (slowMs) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    ben.browser.slowMs = slowMs;
    await ana.space.removeMember(ben.space.core.me);
    await outlastRequests();
    expect(ben.space.isRemoved.get()).toBe(true);
    await ana.space.setRole(ben.space.core.me, "editor");
    await ana.channel.post("Welcome back");
    const { channel } = await reload(ben);
    await expect.poll(() => textsIn(channel), eventually).toEqual(["Welcome back"]);
  },
);

it("a device revoked while its user was removed reads nothing new, and the revocation completes after their readmission", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const name = ana.space.name.get();
  await untilIdle(ana.browser, ben.browser, phone.browser);
  await ana.space.removeMember(ben.space.core.me);
  await vi.waitUntil(() => ben.space.isRemoved.get(), eventually);
  await revoke(ben.tab, phone);
  // Only the revoked phone is to ask for the keys at first.
  ben.tab.active.set(false);
  await outlastRequests();

  await ana.space.setRole(ben.space.core.me, "editor");
  await ana.channel.post("Welcome back");
  const { channel } = await reload(phone);
  await outlastRequests();
  expect.soft(textsIn(channel)).toEqual([]);
  await untilProgress(ben.tab, phone, { [name]: "removed" });
  await untilProgress((await reload(ben)).tab, phone, { [name]: "done" });
});

it("a removed member's unread messages are still unread once their access is restored", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("@Ben please water the beans");
  await untilIdle(ana.browser, ben.browser);
  await ana.space.removeMember(ben.space.core.me);
  await outlastRequests();
  await ana.space.setRole(ben.space.core.me, "editor");
  await ana.channel.post("Welcome back");
  const { space, channel } = await reload(ben);
  await expect.poll(() => textsIn(channel), eventually).toHaveLength(2);
  await expect
    .poll(() => space.chat.news.get(), eventually)
    .toMatchObject([{ count: 2, mentions: { length: 1 } }]);
});
