/** Subscriptions, idempotency keys and credentials, across crashes, forks and key changes. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { UsedLinks } from "@skein/client/engine/invites/used-links.ts";
import { ChannelWriter } from "@skein/client/runtime/chat/channel-writer.ts";
import { SendKeys } from "@skein/client/sdk/send-keys.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { afterEach, assert, expect, it, vi } from "vitest";
import { dropConnections } from "../../support/dropped-connections.ts";
import { collect, patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 120_000 });
afterEach(() => void vi.restoreAllMocks());

const textsOf = (messages: readonly { text: string }[]) => messages.map(({ text }) => text);

it("an idempotency key sends once, whether a crash comes before or after the message is stored", async () => {
  const { bot, botDevice, open } = await sdkPair();
  vi.spyOn(ChannelWriter.prototype, "post").mockRejectedValueOnce(new Error("crash"));
  await expect(bot.send("general", "OK", { key: "before" })).rejects.toThrow("crash");
  const plain = await bot.send("general", "OK");
  vi.spyOn(SendKeys.prototype, "finish").mockRejectedValueOnce(new Error("crash"));
  await expect(bot.send("general", "OK", { key: "after" })).rejects.toThrow("crash");
  await botDevice.close();

  const again = (await open("Bot")).space();
  const send = (key: string) => again.send("general", "OK", { key });
  const [after, before] = await Promise.all([send("after"), send("before"), send("before")]);
  expect(await again.messages("general")).toEqual([plain, after, before]);
  await again.deleteMessage(after);
  expect(await send("after")).toEqual({ ...after, text: "" });
  expect(await again.messages("general")).toEqual([plain, before]);
});

it("a subscription gets each message exactly once when two copies of a device wrote different messages offline", async () => {
  const { ana, bot, botDevice, open, folder } = await sdkPair();
  const heard = collect(ana.subscribe({ name: "all" }));
  expect(() => ana.subscribe({ name: "all" })).toThrow("is running");
  await bot.waitFor(await bot.send("general", "shared"), "sent");
  await botDevice.close();
  let isOffline = true;
  dropConnections(() => isOffline);
  const copies: { name: string; hash: Uint8Array }[] = [];
  for (const name of ["first", "second"]) {
    cpSync(join(folder, "Bot"), join(folder, name), { recursive: true });
    const device = await open(name, { name: "Bot", catchUpMs: 0 });
    const { core } = runtimeOf(device.space()).space;
    await device.space().send("general", `${name} 1`);
    const { head } = await core.device.store.writerBase(core.tag, core.replica);
    assert(head);
    copies.push({ name, hash: head.hash });
    await device.space().send("general", `${name} 2`);
    await device.close();
  }
  isOffline = false;
  const expected = ["shared"];
  // The smaller hash arrives last, and so moves the handled messages to a branch.
  for (const { name } of copies.sort((a, b) => Buffer.compare(b.hash, a.hash))) {
    const device = await open(name, { name: "Bot" });
    expected.push(`${name} 1`, `${name} 2`);
    await expect.poll(() => textsOf(heard), patience).toEqual(expected);
    await device.close();
  }
});

it("a bot credential still posts to public and private channels after key rotations, without creating extra logs", async () => {
  const { ana, bot, botDevice, open, store } = await sdkPair();
  await ana.createChannel("builds", { members: ["Bot"] });
  await expect.poll(() => bot.channels(), patience).toHaveLength(2);
  const credential = await botDevice.credential();
  await botDevice.close();
  for (const name of ["Cem", "Dan"]) {
    await (await open(name)).join(await ana.invite());
    await expect.poll(() => ana.members(), patience).toHaveLength(3);
    await ana.removeMember(name);
    await ana.sync();
  }
  for (const job of ["one", "two"]) {
    const device = await open(job, { name: undefined, credential });
    const space = device.space();
    await space.sync();
    for (const channel of ["builds", "general"])
      await space.waitFor(await space.send(channel, job), "sent");
    await device.close();
  }
  for (const channel of ["builds", "general"])
    await expect.poll(() => ana.messages(channel).then(textsOf), patience).toEqual(["one", "two"]);
  expect(await store.heads(ana.id as SpaceTag)).toHaveLength(4);

  await expect(open("cut", { credential: credential.slice(0, -20) })).rejects.toMatchObject({
    code: "invalid-input",
  });
  dropConnections(() => true);
  const offline = await open("offline", { name: undefined, credential, catchUpMs: 0 });
  await expect(offline.space().send("general", "lost")).rejects.toMatchObject({
    code: "unreachable",
  });
});

it("joining again with a spent single-use link returns the same space, even if the device failed to record the first use", async () => {
  const { ana, open } = await sdkPair();
  const [link, device] = [await ana.invite({ uses: 1 }), await open("Peer")];
  await ana.sync();
  vi.spyOn(UsedLinks.prototype, "add").mockResolvedValueOnce();
  await device.join(link);
  expect((await device.join(link)).id).toBe(ana.id);
});
