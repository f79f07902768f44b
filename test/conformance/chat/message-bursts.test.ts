/** Messages in quick succession share their commits to the read models. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { spaceOf } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const count = 40;

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function start() {
  const tab = await world.browser("Ana").tab();
  await tab.app.introduce("Ana");
  const space = spaceOf(tab, await tab.app.createSpace("Garden"));
  const { core } = space;
  const channel = await space.chat.open(core.documents.general);
  await core.untilApplied(core.head.get());
  const post = async (): Promise<void> => {
    await channel.post("hello");
    await new Promise((resolve) => setTimeout(resolve, 10));
  };
  return { core, channel, post, apply: vi.spyOn(core.device.store, "apply") };
}

it("saves a burst of messages in few database transactions, and shows each message immediately", async () => {
  const { core, channel, post, apply } = await start();
  for (let posted = 1; posted <= count; posted++) {
    await post();
    expect(channel.messages.get().filter(({ pending }) => !pending)).toHaveLength(posted);
  }
  await vi.waitFor(() => expect(core.vector.get().get(core.log)).toBe(core.head.get()));
  expect(apply.mock.calls.length).toBeLessThan(count / 2);
});

it("saves a burst of messages without the batching delay when a caller is waiting for them", async () => {
  const { core, post } = await start();
  for (let posted = 0; posted < count; posted++) await post();
  expect(core.vector.get().get(core.log)).toBeLessThan(core.head.get());
  await core.untilApplied(core.head.get(), 20);
  expect(core.vector.get().get(core.log)).toBe(core.head.get());
});
