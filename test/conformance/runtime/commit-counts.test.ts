/** Pins the database transactions that one isolated message or key costs two devices. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { type Person, talking, textsIn } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

const quietMs = 8_000;

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** Lists each transaction as its device and its durability, or "read". */
function record(people: Record<string, Person>): string[] {
  const transactions: string[] = [];
  for (const [name, { space }] of Object.entries(people)) {
    const { inner } = space.core.device.kv;
    const [read, write] = [inner.read.bind(inner), inner.write.bind(inner)];
    inner.read = (stores, body) => {
      transactions.push(`${name} read`);
      return read(stores, body);
    };
    inner.write = (stores, durability, body) => {
      transactions.push(`${name} ${durability}`);
      return write(stores, durability, body);
    };
  }
  return transactions;
}

/** The reads refresh unread counts, notifications and indexes. */
function expectQuiet(transactions: readonly string[], total: number): void {
  const writes = transactions.filter((each) => !each.endsWith("read"));
  expect(writes.slice(2).toSorted()).toEqual(["ana relaxed", "ben relaxed"]);
  expect(transactions).toHaveLength(total);
}

it("stores a message with one commit on each side, and its receipts with one more", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.channel.post("first");
  await sleep(quietMs);
  const transactions = record({ ana, ben });

  await ana.channel.post("second");
  await vi.waitFor(() => expect(textsIn(ben.channel)).toContain("second"), { interval: 1 });
  expect(transactions).toEqual(["ana strict", "ben strict"]);
  await sleep(1_000);
  ben.channel.markRead(ben.channel.messages.get().at(-1)!.key);
  await sleep(quietMs);
  expect(ana.channel.receipt(ana.channel.messages.get().at(-1)!.key).get().level).toBe("read");
  expectQuiet(transactions, 17);
});

it("stores a key with one commit on each side, and its receipts with one more", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const id = await ana.space.catalog.createNote("Seeds");
  const note = await ana.space.notes.open(id);
  const [line, text] = [new Y.XmlElement("paragraph"), new Y.XmlText()];
  line.push([text]);
  note.doc.getXmlFragment(note.fragment).push([line]);
  note.awareness.setLocalStateField("user", { name: "Ana" });
  await sleep(1_000);
  const copy = await ben.space.notes.open(id);
  copy.awareness.setLocalStateField("user", { name: "Ben" });
  // The first key after a cursor appears also records that it is in view.
  await sleep(1_000);
  text.insert(0, "a");
  await sleep(quietMs);
  const transactions = record({ ana, ben });

  text.insert(1, "b");
  const shown = copy.doc.getXmlFragment(copy.fragment);
  await vi.waitFor(() => expect(shown.toJSON()).toContain("ab"), { interval: 1 });
  expect(transactions).toEqual(["ana strict", "ben strict"]);
  await sleep(quietMs);
  expectQuiet(transactions, 18);
});
