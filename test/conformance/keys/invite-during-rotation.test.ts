import { assert, expect, it, onTestFinished, vi } from "vitest";
import { Connection } from "@skein/shared/sync/connection.ts";
import { arrive, joined, together, untilMembers } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

it("an invite link works even if a member's removal changes the keys while the link is being created", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const requested = Promise.withResolvers<void>();
  // oxlint-disable-next-line typescript/unbound-method -- called with its connection below
  const { send } = Connection.prototype;
  const spy = vi.spyOn(Connection.prototype, "send");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: Connection, frame) {
    return frame.type === "invite" ? requested.resolve() : send.call(this, frame);
  });

  const invite = ben.space.createInvite({ role: "editor", expiresMs: undefined, uses: undefined });
  await requested.promise;
  spy.mockRestore();
  await ana.space.removeMember(cleo.space.core.me);
  const link = await invite;
  assert(link.kind === "link", JSON.stringify(link));
  await untilIdle(ana.browser, ben.browser);
  const space = await joined((await arrive(world, "Dev")).tab, link.url);
  await untilMembers(space, 3);
  expect(space.members.get().map(({ name }) => name)).toEqual(["Ana", "Ben", "Dev"]);
});
