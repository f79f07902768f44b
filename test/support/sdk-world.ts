/** SDK devices on one relay, for the duration of a test. */
import { join } from "node:path";
import { openSkein, type SkeinOptions } from "@skein/client/sdk/index.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { onTestFinished, vi } from "vitest";
import { tempFolder } from "./admin.ts";
import { startRelay } from "./relay.ts";

export const patience = { timeout: 30_000 };

/** Ana owns a space that Bot has joined. */
export async function sdkPair(relayOptions: Parameters<typeof startRelay>[0] = {}) {
  const [folder, store] = [tempFolder(), new MemoryRelayStore()];
  const relay = await startRelay({ ...relayOptions, store });
  onTestFinished(() => relay.close());
  const open = async (name: string, options: Partial<SkeinOptions> = {}) => {
    const skein = await openSkein({
      data: join(folder, name),
      name,
      relay: relay.address,
      relayOnly: true,
      ...options,
    });
    onTestFinished(() => skein.close());
    return skein;
  };
  const [anaDevice, botDevice] = [await open("Ana"), await open("Bot")];
  const ana = await anaDevice.createSpace("Workshop");
  const bot = await botDevice.join(await ana.invite());
  await vi.waitUntil(async () => (await ana.members()).length === 2, patience);
  return { folder, store, open, ana, anaDevice, bot, botDevice };
}

/** Fills the result as items arrive. */
export function collect<Item>(items: AsyncIterable<Item>): Item[] {
  const all: Item[] = [];
  void (async () => {
    for await (const item of items) all.push(item);
  })();
  return all;
}
