/**
 * Convergence check: every device reports its visible state, and one that differs is identified.
 */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { stores } from "@skein/shared/device/stores.ts";
import { compared, eventually, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld, type Browser } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/**
 * Replaces the displayed text with other text of equal length, as tampering or corruption would.
 */
async function tamper(
  { disks }: Browser,
  store: typeof stores.messages | typeof stores.tails,
  from: string,
  to: string,
): Promise<number> {
  let count = 0;
  const all = { from: Number.MIN_SAFE_INTEGER, before: ["\uffff"] };
  const inBytes = (bytes: Uint8Array): Uint8Array => {
    const at = Buffer.from(bytes).indexOf(from);
    if (at < 0) return bytes;
    count++;
    const changed = bytes.slice();
    changed.set(Buffer.from(to), at);
    return changed;
  };
  const change = (value: unknown): unknown => {
    if (value === from) {
      count++;
      return to;
    }
    if (value instanceof Uint8Array) return inBytes(value);
    if (Array.isArray(value)) return value.map(change);
    if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
    if (value instanceof Map) return value;
    return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, change(part)]));
  };
  for (const disk of disks.values()) {
    await disk.open().write([store], "strict", async (tx) => {
      for (const { key, value } of await tx.range(store, all)) tx.put(store, key, change(value));
    });
  }
  return count;
}

it("comparing content between devices identifies the device and the document that differ", async () => {
  const [ana, ben, eva] = await talking(world, "Ana", "Ben", "Eva");
  await ana.channel.post("Nine o’clock");
  await ben.channel.post("See you there");
  const note = await ben.space.catalog.createNote("Beans");
  const open = await ben.space.notes.open(note);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText("Sow them in May")]);
  open.doc.getXmlFragment(open.fragment).push([paragraph]);
  await open.close();
  await vi.waitFor(() => {
    for (const { channel, space } of [ana, ben, eva]) {
      expect(textsIn(channel)).toHaveLength(2);
      expect(space.catalog.notes.get().map(({ id }) => id)).toEqual([note]);
    }
  }, eventually);

  const same = await compared(ana.space);
  expect(same.devices.map(({ verdict }) => verdict)).toEqual(["same", "same"]);
  // The channel, the note, the list of notes, their titles and the members.
  expect(same.documents).toBe(5);

  const [nine, five] = ["Nine o’clock", "Five o’clock"];
  expect(await tamper(eva.browser, stores.messages, nine, five)).toBeGreaterThan(0);
  expect(await tamper(ben.browser, stores.tails, "in May", "in Mud")).toBeGreaterThan(0);
  await ana.channel.post("Bring gloves");
  await vi.waitFor(() => expect(textsIn(eva.channel)).toContain("Bring gloves"), eventually);
  const { devices } = await compared(ana.space);
  const found = new Map(devices.map((device) => [device.replica, device]));
  const differsIn = ({ space }: typeof ben) => {
    const { verdict, different = [] } = found.get(space.core.replica) ?? {};
    return [verdict, ...different.map(({ document }) => document)];
  };
  expect(differsIn(ben)).toEqual(["different", note]);
  expect(differsIn(eva)).toEqual(["different", ana.space.chat.channels.get()[0]?.id]);
});
