/** Exporting a space's messages, and importing them into a new space. */
import { tmpdir } from "node:os";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import {
  readSpaceFile,
  type SavedMessage,
  type SpaceFile,
} from "@skein/client/model/export/space-file.ts";
import { importSpace } from "@skein/client/headless/import-space.ts";
import { longestLifetimeDays } from "@skein/client/runtime/catalog/longest-lifetime.ts";
import type { Space } from "@skein/client/engine/space.ts";
import {
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  talking,
  textsIn,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

async function exported(space: Space): Promise<SpaceFile> {
  const written = new Map<string, unknown>();
  await space.exportTo({ write: async (path, content) => void written.set(path, content) }, {});
  const file = readSpaceFile(String(written.get("space.json")));
  if (typeof file === "string") throw new Error(file);
  return file;
}

const messagesIn = ({ channels }: SpaceFile) => channels.flatMap(({ messages }) => messages);

async function importedOf({ tab }: Person, messages: readonly SavedMessage[]): Promise<Space> {
  const channels = [{ name: "old", messages }];
  const file = {
    format: "skein space",
    version: 4,
    name: "Garden",
    members: [],
    notes: [],
  } as const;
  return importSpace(
    tab.app,
    { file: { ...file, channels }, folder: tmpdir() },
    { namesAuthors: true },
  );
}

it("threads, pins and message lifetimes survive export and import", async () => {
  const [ana] = await talking(world, "Ana");
  const { channel, space } = ana;
  const say = async (text: string, answered?: string) => {
    await channel.post(text, answered);
    await vi.waitFor(() => expect(space.core.pending).toBe(0), eventually);
    return channel.messages.get().at(-1)?.key ?? "";
  };
  const plums = await say("Plums?");
  await say("Beans?");
  await channel.edit(await say("No", plums), "Yes");
  await channel.pin(plums, true);
  await channel.react(plums, "👍", true);
  await space.catalog.setStays(channel.id, 7);
  await vi.waitFor(() => expect(space.chat.channels.get()[0]?.stays?.days).toBe(7), eventually);
  await say("The code is 1234");
  const said = { at: expect.any(String) as string, author: "Ana" };
  const reactions = [{ emoji: "👍", by: ["Ana"] }];
  const messages = await vi.waitFor(async () => {
    const all = messagesIn(await exported(space));
    expect(all).toEqual([
      { ...said, text: "Plums?", pinned: true, reactions },
      { ...said, text: "Beans?" },
      { ...said, text: "Yes", answers: 0, edited: true },
      { ...said, text: "The code is 1234", disappearsAfterDays: 7 },
    ]);
    return all;
  }, eventually);

  const at = new Date(Date.now() - 8 * dayMs).toISOString();
  const over = { at, author: "Ana", text: "The code was 4321", disappearsAfterDays: 7 };
  const again = await importedOf(ana, [...messages, over]);
  await vi.waitFor(async () => {
    expect(messagesIn(await exported(again))).toEqual([
      { ...said, text: "Ana: Plums?", pinned: true },
      { ...said, text: "Ana: Beans?" },
      { ...said, text: "Ana: Yes", answers: 0, edited: true },
      { ...said, text: "Ana: The code is 1234", disappearsAfterDays: 7 },
    ]);
  }, eventually);
});

it("importing a 90-day disappearing message sets the space's longest message lifetime to 90 days, but leaves the channel's expiry off", async () => {
  const [{ tab, space }] = await talking(world, "Ana");
  const at = new Date(world.env.clock.now()).toISOString();
  const messages = [{ at, author: "Ana", text: "Brief", disappearsAfterDays: 90 }];
  const file = { ...(await exported(space)), channels: [{ name: "general", messages }] };
  const again = await importSpace(tab.app, { file, folder: tmpdir() }, { namesAuthors: false });
  await expect.poll(() => longestLifetimeDays(again.core), eventually).toBe(90);
  expect(again.chat.channels.get()[0]?.stays?.days).toBe(0);
});

it("two channels with the default channel's name stay separate after import", async () => {
  const [{ tab }] = await talking(world, "Ana");
  const channels = ["one", "two"].map((topic) => ({ name: "general", topic, messages: [] }));
  const file = {
    format: "skein space",
    version: 4,
    name: "Garden",
    members: [],
    notes: [],
    channels,
  } as const;
  const again = await importSpace(tab.app, { file, folder: tmpdir() }, { namesAuthors: false });
  await vi.waitFor(
    () => expect(again.chat.channels.get().map(({ topic }) => topic)).toEqual(["one", "two"]),
    eventually,
  );
});

it("a renamed default channel is still the default after import", async () => {
  const [{ tab, space, channel }] = await talking(world, "Ana");
  await space.chat.describe(channel.id, { name: "lobby" });
  await vi.waitFor(() => expect(space.chat.channels.get()[0]?.name).toBe("lobby"), eventually);
  const found = { file: await exported(space), folder: tmpdir() };
  const again = await importSpace(tab.app, found, { namesAuthors: false });
  await vi.waitFor(
    () => expect(again.chat.channels.get()).toMatchObject([{ name: "lobby", general: true }]),
    eventually,
  );
});

it("importing a maximum-length message puts its author's name in a separate message", async () => {
  const [ana] = await talking(world, "Ana");
  const text = "x".repeat(limits.postBytesMax);
  const message = { at: new Date().toISOString(), author: "Ben", text };
  const again = await importedOf(ana, [
    message,
    { ...message, files: [{ name: "a.png", size: 1 }] },
  ]);
  await vi.waitFor(async () => {
    const texts = messagesIn(await exported(again)).map((each) => each.text);
    expect(texts).toEqual(["Ben:", text, "Ben:", text, "a.png is missing"]);
  }, eventually);
});

it("an export distinguishes a member who copied another's name", async () => {
  const [ana, mal] = await talking(world, "Ana", "Mal");
  await mal.channel.post("I agree");
  await mal.tab.app.rename("Ana");
  await vi.waitFor(async () => {
    expect(textsIn(ana.channel)).toEqual(["I agree"]);
    const file = await exported(ana.space);
    expect(messagesIn(file).map(({ author }) => author)).toEqual(["another Ana"]);
    expect(file.members.map(({ name }) => name).toSorted()).toEqual(["Ana", "another Ana"]);
  }, eventually);
});

it("a space that has not synced yet is not exported as empty", async () => {
  const [ana] = await talking(world, "Ana");
  const link = await inviteFrom(ana.space);
  const { tab } = await arrive(world, "Ben");
  const space = await joined(tab, link);
  relay.stop();
  await expect(exported(space)).rejects.toThrow("has not finished syncing");
});
