/**
 * Two users, one with two devices, write offline and reconnect in any order, some after a crash.
 * All end with the same list, in which no reply precedes its parent.
 */
import { afterEach, beforeEach, expect, inject, it, vi } from "vitest";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { deviceKey, deviceValue } from "@skein/client/model/settings/notify-settings.ts";
import type { Message } from "@skein/client/runtime/chat/api.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { another, eventually, talking, type Talker } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { alsoOn } from "../../support/second-device.ts";
import "../../support/property-seed.ts";

const schedules = 20;
const messages = 50;

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const latest = { timeout: 30_000, interval: 10 };

async function attach({ space }: Talker, name: string): Promise<AttachedFile> {
  const files = await space.files();
  const object = await files.keep(new Blob([name]), () => {}, new AbortController().signal);
  const file = { name, object, preview: undefined };
  await files.say([file]);
  return file;
}

/** As a person sees it. */
const shown = ({ channel }: Talker) =>
  channel.messages
    .get()
    .map(
      ({ text, answers, files }) =>
        `${text} ${answers?.text ?? ""} ${files.map(({ name }) => name).join()}`,
    );

it("offline messages converge to one order, with replies after their parents and no duplicate notifications", async () => {
  const dice = new Prng(inject("propertySeed"));
  const [ana, ben] = await talking(world, "Ana", "Ben");
  let devices = [ana, await alsoOn(world, ana), ben] as Talker[];
  const me = ben.tab.app.me.get()?.device;
  if (me === undefined) throw new Error("nobody");
  await ben.tab.app.notifyPermission(true);
  await ben.tab.app.setSetting(deviceKey(me), deviceValue("text"));
  ben.tab.active.set(false);
  const { tray } = ben.browser;

  for (let schedule = 0; schedule < schedules; schedule++) {
    for (const { browser } of devices) browser.online.set(false);
    const written = devices.map(() => [] as string[]);
    for (let at = 0; at < messages; at++) {
      const who = dice.between(0, 2);
      const [device, own] = [devices[who], written[who]];
      if (device === undefined || own === undefined) throw new Error("nobody");
      const { channel } = device;
      const before = channel.messages.get();
      const text = `${schedule}.${at}`;
      const chance = dice.between(1, 10);
      const mine = before.findLast((message) => message.isMine && !message.pending);
      if (chance === 1 && mine !== undefined) {
        await channel.edit(mine.key, `${mine.text.split(" ")[0]} edited ${text}`);
        continue;
      }
      const asked = chance <= 4 ? before[before.length - dice.between(1, 5)] : undefined;
      const files = chance === 5 ? [await attach(device, `${text}.txt`)] : [];
      const posted = await channel.post(text, asked?.key, files);
      expect(posted.kind).toBe("posted");
      own.push(text);
    }
    // One device crashes, and restarts while still offline.
    const crashed = dice.between(0, 2);
    const victim = devices[crashed];
    if (victim === undefined) throw new Error("nobody");
    const isCommitted = () => victim.channel.messages.get().every(({ pending }) => !pending);
    await vi.waitFor(() => expect(isCommitted()).toBe(true), latest);
    victim.tab.die();
    const back = await another(victim, { isUnattended: true });
    devices = devices.map((device) => (device === victim ? back : device));

    for (const { browser } of devices.toSorted(() => dice.fraction() - 0.5)) {
      browser.online.set(true);
      await new Promise((done) => setTimeout(done, dice.between(0, 30)));
    }
    const [first, ...others] = devices;
    if (first === undefined) throw new Error("nobody");
    const all = written.flat().toSorted();
    const came = (device: Talker) =>
      device.channel.messages
        .get()
        .map(({ text }) => text.split(" ")[0] ?? "")
        .filter((text) => text.startsWith(`${schedule}.`))
        .toSorted();
    for (const device of devices) {
      await vi.waitFor(() => expect(came(device)).toEqual(all), latest);
    }
    for (const device of others) {
      await vi.waitFor(
        () => expect(shown(device).slice(-all.length)).toEqual(shown(first).slice(-all.length)),
        latest,
      );
    }
    for (const { channel } of devices) expect(early(channel.messages.get())).toEqual([]);
  }
  // Each notification covered more messages than the previous one.
  await vi.waitFor(() => expect(tray.heard).not.toEqual([]), eventually);
  const counts = tray.heard.map((line) => Number(/^(\d+) messages/.exec(line)?.[1] ?? 1));
  expect(counts).toEqual([...new Set(counts)].toSorted((a, b) => a - b));
}, 240_000);

/** Replies that precede their parent. */
function early(list: readonly Message[]): string[] {
  const places = new Map(list.map(({ key }, at) => [key, at]));
  return list.flatMap(({ answers, text }, at) => {
    const asked = answers === undefined ? undefined : places.get(answers.message);
    return asked !== undefined && asked > at ? [text] : [];
  });
}
