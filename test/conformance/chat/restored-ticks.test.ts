/**
 * Delivery status in a restored browser profile that wrote before learning what its original had
 * sent.
 */
import { expect, it, onTestFinished } from "vitest";
import { another, eventually, type Talker, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const keyOf = ({ channel }: Talker, text: string) =>
  channel.messages.get().find((message) => message.text === text)?.key ?? "";
const untilTick = (who: Talker, text: string, level: string) =>
  expect.poll(() => who.channel.receipt(keyOf(who, text)).get().level, eventually).toBe(level);

async function read(who: Talker, text: string): Promise<void> {
  await expect.poll(() => textsIn(who.channel), eventually).toContain(text);
  who.channel.markRead(keyOf(who, text));
}

it.each([true, false])(
  "a message written after a restore from backup does not inherit another message's read status (device keeps its log id: %s)",
  async (keepsId) => {
    const world = new AppWorld();
    onTestFinished(() => world.end());
    const relay = world.relay();
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const { core } = ana.space;
    await ana.channel.post("before");
    await untilTick(ana, "before", "delivered");
    const seq = core.head.get() + 1;
    let restore = await ana.browser.backUp();
    /** Restores the backup and writes offline. The smaller hash keeps the id, so it is chosen. */
    const restoredWith = async (text: string, quarter: number): Promise<Talker> => {
      for (;;) {
        restore();
        restore = await ana.browser.backUp();
        const restored = await another(ana);
        await restored.channel.post(text);
        await untilTick(restored, text, "waiting");
        const { store } = restored.space.core.device;
        const [hash] = await store.hashes(core.tag, core.replica, seq, seq);
        if ((hash?.[0] ?? 0) >> 6 === quarter) return restored;
        restored.tab.die();
      }
    };
    ana.tab.die();
    relay.stop();
    const original = await restoredWith("original", 1);
    relay.start();
    await read(ben, "original");
    await untilTick(original, "original", "read");
    for (const { tab } of [original, ben]) tab.die();
    relay.stop();

    const copy = await restoredWith("copy", keepsId ? 0 : 2);
    const follower = await another(copy);

    relay.start();
    for (const tab of [copy, follower]) {
      await expect.poll(() => textsIn(tab.channel), eventually).toContain("original");
      await untilTick(tab, "copy", "sent");
    }
    const back = await another(ben);
    for (const tab of [copy, follower]) await untilTick(tab, "copy", "delivered");
    await read(back, "copy");
    for (const tab of [copy, follower]) await untilTick(tab, "copy", "read");
    expect(world.bugs).toEqual([]);
  },
  120_000,
);
