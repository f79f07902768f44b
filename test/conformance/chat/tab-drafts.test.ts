/** Two tabs of one device have the same chat open, and neither erases the other's draft. */
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Draft } from "@skein/client/runtime/chat/api.ts";
import { another, eventually, type Talker, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

async function twoTabs() {
  const [first] = await talking(world, "Ana");
  await first.channel.post("Plums");
  await untilIdle(first.browser);
  const message = first.channel.nameOf(first.channel.messages.get()[0]?.key ?? "") ?? "";
  return { first, second: await another(first), message };
}

async function goTo(to: Talker, from: Talker): Promise<void> {
  for (const { tab } of [from, to]) tab.active.set(false);
  await untilIdle(to.browser);
  to.tab.active.set(true);
  await untilIdle(to.browser);
}

async function type({ channel, browser }: Talker, change: Partial<Draft>): Promise<void> {
  channel.changeDraft(change);
  await untilIdle(browser);
}

async function reload(talker: Talker): Promise<Talker> {
  talker.tab.close();
  await untilIdle(talker.browser);
  return another(talker);
}

type Field = (text: string, message: string) => Partial<Draft>;
const fields: Record<string, Field> = {
  message: (text) => ({ text }),
  reply: (text, message) => ({ text, answers: text ? message : undefined }),
  thread: (text, message) => ({ threads: text ? { [message]: text } : undefined }),
  edit: (text, message) => ({ edit: text ? { message, text } : undefined }),
};
const cases = Object.entries(fields).flatMap(([name, field]) =>
  ["has not seen", "replaces", "deletes"].map((how) => [name, how, field] as const),
);

it.each(cases)(
  "a tab keeps its drafted %s when another tab %s it and sends something else",
  async (name, how, field) => {
    const { first, second, message } = await twoTabs();
    const mine = { text: "", ...field("Half a thought", message) };
    await type(first, mine);
    const isSeen = how !== "has not seen";
    if (isSeen) await goTo(second, first);
    await expect
      .poll(() => second.channel.draft.get(), eventually)
      .toEqual(isSeen ? mine : { text: "" });
    if (how === "deletes") await type(second, field("", message));
    await type(second, field("Something else", message));
    if (name === "edit") await second.channel.edit(message, "Something else");
    else await second.channel.post("Something else");
    await type(second, field("", message));
    expect(second.channel.draft.get()).toEqual({ text: "" });
    await goTo(first, second);
    expect(first.channel.draft.get()).toEqual(mine);
    expect((await reload(first)).channel.draft.get()).toEqual(mine);
  },
);

it("each tab has its own draft after a reload, and one tab offers both in turn", async () => {
  const { first, second } = await twoTabs();
  await type(first, { text: "One" });
  await type(second, { text: "Two" });
  const tabs = [await reload(first), await reload(second)];
  expect(tabs.map(({ channel }) => channel.draft.get().text)).toEqual(["One", "Two"]);
  for (const { tab } of tabs) tab.close();
  await untilIdle(first.browser);
  const only = await another(first);
  expect(only.channel.draft.get().text).toBe("Two");
  await type(only, { text: "" });
  expect((await reload(only)).channel.draft.get().text).toBe("One");
});

it("a draft that the user continues in another tab is cleared in both when it is sent", async () => {
  const { first, second } = await twoTabs();
  await type(first, { text: "Half" });
  await goTo(second, first);
  await type(second, { text: "Half a thought" });
  await expect.poll(() => first.channel.draft.get().text, eventually).toBe("Half a thought");
  await second.channel.post("Half a thought");
  await type(second, { text: "" });
  await expect.poll(() => first.channel.draft.get().text, eventually).toBe("");
  expect((await reload(first)).channel.draft.get().text).toBe("");
});
