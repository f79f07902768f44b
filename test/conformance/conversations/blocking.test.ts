import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { eventually, talking, wordsAlone } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf, idle } from "../../support/chatting.ts";
import { alsoOn } from "../../support/second-device.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

it("blocking hides a member on all of the user's devices until they are unblocked", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const phone = await alsoOn(world, ben);
  const [earlier] = await conversationOf("private", ana, ben);
  await conversationOf("direct", ana, ben);
  const moderation = await ben.space.moderation();
  const written = ben.space.core.head.get();
  await moderation.setBlocked(ana.space.core.me, true);
  await conversationOf("private", ana, ben);
  const files = await ana.space.files();
  const object = await files.keep(new Blob(["1234"]), () => {}, new AbortController().signal);
  const file = { name: "plan.txt", object, preview: undefined };
  await files.say([file]);
  await ana.channel.post("@Ben look", undefined, [file]);
  const listed = async () => ({
    texts: (await ben.space.search(wordsAlone("look")))?.texts.length,
    files: (await (await ben.space.files()).list(ben.channel.id)).files.length,
  });
  await idle(ana, ben, phone);
  expect(ben.space.core.head.get()).toBe(written);
  await vi.waitFor(() => {
    for (const { space, channel } of [ben, phone]) {
      expect(space.conversations.rows.get()).toMatchObject([
        { space: earlier.space.tag, unread: 0 },
      ]);
      expect(channel.messages.get()).toMatchObject([{ isBlocked: true }]);
      expect(space.chat.news.get()).toEqual([]);
    }
  }, eventually);
  expect(await listed()).toEqual({ texts: 0, files: 0 });

  await (await phone.space.moderation()).setBlocked(ana.space.core.me, false);
  await vi.waitFor(async () => {
    expect(await listed()).toEqual({ texts: 1, files: 1 });
    expect(ben.space.conversations.rows.get().map(({ unread }) => unread)).toEqual([1, 1, 1]);
    expect(ben.channel.messages.get()[0]).not.toHaveProperty("isBlocked");
  }, eventually);
});
