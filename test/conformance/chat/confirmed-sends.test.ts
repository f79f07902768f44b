/** What a program waits for after the relay has stored its message. */
import { untilCaughtUp } from "@skein/client/sdk/follow-move.ts";
import { expect, it, onTestFinished, vi } from "vitest";
import { talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

it("a device that is in sync needs no timer to confirm a send", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [{ browser, space, channel }] = await talking(world, "Ana");
  await untilIdle(browser);
  const { core } = space;
  const sent = core.untilSent(core.head.get() + 1);
  await channel.post("Hello");
  await sent;

  const isCaughtUp = vi.fn<() => void>();
  void untilCaughtUp(space).then(isCaughtUp);
  await new Promise((next) => setImmediate(next));
  expect(isCaughtUp).toHaveBeenCalled();
});
