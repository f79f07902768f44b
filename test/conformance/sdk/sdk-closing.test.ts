/** A program that closes right after it has received or read something still sends its receipts. */
import { setTimeout as sleep } from "node:timers/promises";
import { LeaderMarks } from "@skein/client/engine/leader/leader-marks.ts";
import type { FullSpace } from "@skein/client/sdk/types.ts";
import { Comparison } from "@skein/shared/sync/comparison.ts";
import { afterEach, describe, expect, it, vi } from "vitest";
import { dropConnections } from "../../support/dropped-connections.ts";
import { patience, sdkPair } from "../../support/sdk-world.ts";

vi.setConfig({ testTimeout: 90_000 });
afterEach(() => void vi.restoreAllMocks());

const soon = () => ({ signal: AbortSignal.timeout(patience.timeout) });

async function exchange(from: FullSpace, to: FullSpace, channel: string, text: string) {
  const message = await from.send(channel, text);
  await expect
    .poll(() => to.messages(channel), patience)
    .toContainEqual(expect.objectContaining({ text }));
  return message;
}

describe.each([
  ["a channel", async () => "general"],
  ["a direct conversation", async (ana: FullSpace) => (await ana.startConversation(["Bot"])).id],
])("closing in %s", (_place, channelOf) => {
  it.each(["delivered", "read"] as const)(
    "sends a %s receipt that waits for the pause after the previous one",
    async (level) => {
      const { ana, bot, botDevice } = await sdkPair();
      const channel = await channelOf(ana);
      const receive = async (text: string) => {
        const message = await exchange(ana, bot, channel, text);
        if (level === "read") await bot.markRead(message);
        return message;
      };
      await ana.waitFor(await receive("one"), level, soon());
      const last = await receive("two");
      await botDevice.close();
      await expect(ana.waitFor(last, level, soon())).resolves.toBeUndefined();
    },
  );
});

it("closing sends a receipt to the author's inbox, as spaces with four devices do", async () => {
  const { ana, bot, botDevice, open } = await sdkPair();
  for (const name of ["Cy", "Di"]) await (await open(name)).join(await ana.invite());
  await expect.poll(() => bot.members(), patience).toHaveLength(4);
  await ana.waitFor(await exchange(ana, bot, "general", "one"), "delivered", soon());
  const last = await exchange(ana, bot, "general", "two");
  await botDevice.close();
  await expect(ana.waitFor(last, "delivered", soon())).resolves.toBeUndefined();
});

it("a message that is marked read before its space has begun to sync stays read", async () => {
  const { ana, bot, botDevice, open } = await sdkPair();
  const message = await exchange(ana, bot, "general", "one");
  await ana.waitFor(message, "delivered", soon());
  await botDevice.close();
  const beginning = vi.spyOn(LeaderMarks.prototype, "begin");
  beginning.mockImplementation(async function (this: LeaderMarks) {
    await sleep(500);
    beginning.mockRestore();
    await this.begin();
  });
  const brief = await open("Bot");
  await brief.space().markRead(message);
  await brief.close();
  await open("Bot");
  await expect(ana.waitFor(message, "read", soon())).resolves.toBeUndefined();
});

it("closing right after a sync sends a receipt that was written offline", async () => {
  const { ana, bot, botDevice, open } = await sdkPair();
  const message = await exchange(ana, bot, "general", "one");
  await botDevice.close();
  let isOffline = true;
  dropConnections(() => isOffline);
  const offline = await open("Bot");
  await offline.space().markRead(message);
  await offline.close();

  isOffline = false;
  // The lists of registers follow those of logs, so a device is in sync before it has compared them.
  const comparing = vi.spyOn(Comparison.prototype, "onVersions").mockImplementation(() => {});
  const online = await open("Bot");
  await online.space().sync();
  const closing = online.close();
  await sleep(100);
  const { calls, contexts } = comparing.mock;
  const delayed = calls.map(([rows], index) => ({ rows, side: contexts[index] as Comparison }));
  comparing.mockRestore();
  for (const { rows, side } of delayed) side.onVersions(rows);
  await closing;
  await expect(ana.waitFor(message, "read", soon())).resolves.toBeUndefined();
});
