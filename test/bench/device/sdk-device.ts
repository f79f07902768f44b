/** `sdk-device.ts FOLDER` runs one SDK device, and performs the actions that its parent sends. */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as pause } from "node:timers/promises";
import { Cell, until } from "@skein/client/platform/observable.ts";
import { findChannel } from "@skein/client/sdk/channels.ts";
import { openSkein, type FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { countWork, type KvWork } from "../../support/kv-work.ts";
import { floorEncryptor, messageText, type SdkDevice } from "./actions.ts";

const entryMessages = 10;

const [data = ""] = process.argv.slice(2);
let space: FullSpace;
let work: KvWork | undefined;
let sent = 0;
const received = new Cell(0);

async function receive(): Promise<void> {
  for await (const { text } of space.subscribe()) {
    received.set(received.get() + 1);
    assert.equal(text, messageText(received.get()));
  }
}

const device: SdkDevice = {
  async create(relay) {
    const skein = await openSkein({ data, name: "Ada", relay, relayOnly: true });
    space = await skein.createSpace("Bench");
    return space.invite();
  },
  async join(link) {
    const skein = await openSkein({ data, name: "Ben", relayOnly: true });
    space = await skein.join(link);
    void receive();
  },
  async send(count) {
    for (let at = 0; at < count; at++)
      await space.waitFor(await space.send("general", messageText(++sent)), "sent");
  },
  async sendAtOnce(count) {
    const runtime = runtimeOf(space);
    const { id, home } = await findChannel(runtime.app, runtime.space, "general");
    const posts = Array.from({ length: count }, () => {
      const draft = draftPost(messageText(++sent), Date.now());
      assert.ok(draft.kind !== "refused");
      return draft.operation;
    });
    const entries = Map.groupBy(posts, (_, at) => Math.floor(at / entryMessages));
    const appends = [...entries.values()].map((operations) =>
      home.core.append(id, () => operations, { shares: true }),
    );
    await Promise.all(appends);
  },
  untilReceived: (count) => until(received, () => received.get() >= count),
  async floor(count) {
    mkdirSync(data, { recursive: true });
    using database = new DatabaseSync(join(data, "floor.db"));
    database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON");
    database.exec("CREATE TABLE IF NOT EXISTS entries (value BLOB)");
    const insert = database.prepare("INSERT INTO entries VALUES (?)");
    const encrypt = await floorEncryptor();
    for (let at = 0; at < count; at++) insert.run(await encrypt(messageText(at)));
  },
  work: async () => (work ??= countWork(runtimeOf(space).space.core.device.kv.inner)),
  async cpuMs() {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1_000;
  },
  async memoryBytes() {
    // Finalizers run between collections, and release more.
    for (let round = 0; round < 3; round++) await pause(100).then(() => globalThis.gc?.());
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  },
};

process.on("message", ([action, argument]: [keyof SdkDevice, never]) => {
  void device[action](argument).then((result) => process.send?.({ result }));
});
process.on("disconnect", () => process.exit(0));
