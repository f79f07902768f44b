import { afterEach, beforeEach, expect, it } from "vitest";
import { previewText } from "@skein/client/views/channels/preview-text.ts";
import { another, eventually, type Talker, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { conversationOf, idle, keyOf, remove } from "../../support/chatting.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function listOf({ tab, space }: Talker) {
  const list = await tab.app.conversations.openList(space.tag);
  const lines = () =>
    list.page.get()?.rows.map(({ name, last }) => `${name}: ${last ? previewText(last) : "-"}`);
  return { list, expectRows: (...all: string[]) => expect.poll(lines, eventually).toEqual(all) };
}

it("sorts chats by their last message, and follows edits and deletions", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { expectRows } = await listOf(ben);
  await ana.channel.post("**Plums** today");
  await expectRows("general: Plums today");
  await conversationOf("direct", ana, ben);
  await expectRows("Ana: hello", "general: Plums today");
  await ana.channel.post("Pears");
  await expectRows("general: Pears", "Ana: hello");
  await ana.channel.edit(await keyOf(ana, "Pears"), "Figs");
  await expectRows("general: Figs", "Ana: hello");
  await remove(ana, "Figs");
  await expectRows("Ana: hello", "general: Plums today");
});

it("the chat list hides a blocked member's messages and direct chat", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ben.channel.post("Mine");
  await conversationOf("direct", ana, ben);
  await idle(ana, ben);
  await ana.channel.post("Hers");
  const { list, expectRows } = await listOf(ben);
  await expectRows("general: Hers", "Ana: hello");
  await (await ben.space.moderation()).setBlocked(ana.space.core.me, true);
  await expectRows("general: Mine");
  expect(list.page.get()?.rows[0]?.hasOnlyBlocked).toBe(false);
  await remove(ben, "Mine");
  await expectRows("general: -");
  expect(list.page.get()?.rows[0]?.hasOnlyBlocked).toBe(true);
});

it("the chat list clears a preview when its disappearing message expires", async () => {
  const [ana] = await talking(world, "Ana");
  await ana.space.catalog.setStays(ana.channel.id, 1);
  await ana.channel.post("Secret");
  await idle(ana);
  const expiresMs = ana.channel.messages.get()[0]!.expiresMs!;
  ana.tab.close();
  world.aheadMs = expiresMs - Date.now() - 3_000;
  const { expectRows } = await listOf(await another(ana));
  await expectRows("general: Secret");
  await expectRows("general: -");
});

it("the chat list puts pinned chats first, omits archived ones and is paginated", async () => {
  const [ana] = await talking(world, "Ana");
  const beds = [];
  for (let bed = 0; bed < 12; bed++) beds.push(await ana.space.catalog.createChannel(`bed ${bed}`));
  await ana.space.chat.pin(beds[11]!, true);
  await ana.space.chat.archive(beds[10]!, true);
  await ana.channel.post("Hello");
  const { list, expectRows } = await listOf(ana);
  const all = ["bed 11: -", "general: Hello", ...beds.slice(0, 10).map((_, at) => `bed ${at}: -`)];
  await expectRows(...all.slice(0, 10));
  expect(list.page.get()?.hasMore).toBe(true);
  list.loadMore();
  await expectRows(...all);
  expect(list.page.get()?.hasMore).toBe(false);
});
