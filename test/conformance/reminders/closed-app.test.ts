/**
 * A reminder's way through a real relay on SQLite to a push service on loopback.
 *
 * @module-tag real-time
 */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { remindAfterAnswer } from "@skein/client/views/reminders/event-answer.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { noBounds, StoreRefused } from "@skein/server/store/store.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import type { PushOffer } from "@skein/shared/protocol/push.ts";
import { eventually, spaceOf } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { PushService } from "../../support/push-service.ts";
import { startRelay } from "../../support/relay.ts";
import { enablePush } from "../../support/reminder-relay.ts";

it("reminds a closed app of an event answered offline, and stores no title or place", async () => {
  await using started = new AsyncDisposableStack();
  const service = started.use(await PushService.start());
  const folder = await mkdtemp(join(tmpdir(), "skein-reminders-"));
  started.defer(() => rm(folder, { recursive: true }));
  const store = await SqliteStore.open({ folder, bounds: noBounds, onDied: () => {} });
  if (store instanceof StoreRefused) throw store;
  const world = new AppWorld();
  const push = { store: store.push, services: [service.origin], contact: "mailto:a@skein.example" };
  const relay = await startRelay({ store, push, env: world.env, limits: { sweepEveryMs: 100 } });
  started.defer(() => relay.close());
  started.defer(() => world.end());
  world.realRelay = `http://127.0.0.1:${relay.port}`;
  // The push service checks the relay's signature against the real time.
  world.aheadMs = -dayMs;

  const browser = world.browser("Ben", world.realRelay);
  const tab = await browser.tab();
  await tab.app.introduce("Ben");
  const space = spaceOf(tab, await tab.app.createSpace("Club"));
  const decrypt = await enablePush({ browser, tab, space }, service.subscription("phone"));
  const { state } = await tab.app.reminders();
  const delivery = () => expect.poll(() => state.get().delivery.get(space.tag), eventually);
  await delivery().toBe("scheduled");

  await tab.app.setOffline(true);
  await expect.poll(() => space.sync.get().network.kind, eventually).toBe("off");
  const start = new Date(Date.now() + 3_600_000).toISOString().slice(0, 16);
  const when = { start, minutes: 60, zone: "UTC" };
  const note = await (await space.events()).create({ title: "Madrigals", place: "Vestry", when });
  await remindAfterAnswer(tab.app, space, note, start.slice(0, 10), "going");
  await delivery().toBe("waiting");
  await tab.app.setOffline(false);
  await delivery().toBe("scheduled");
  tab.close();

  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  const stored = await Promise.all(files.map((file) => readFile(join(file.parentPath, file.name))));
  expect(service.requests).toHaveLength(0);
  world.aheadMs = 0;
  await expect.poll(() => service.requests, eventually).toHaveLength(1);
  const { key } = (await (await fetch(`${world.realRelay}/push`)).json()) as PushOffer;
  const data = service.open(0, key).toString().slice(space.tag.length);
  const preview = await decrypt(data);
  expect(preview).toMatchObject({ space: space.tag, note, title: "Reminder" });
  expect(preview?.body).toMatch(/^Madrigals · .+ · Vestry$/u);
  const seen = Buffer.concat([...stored, Buffer.from(data, "base64url")]);
  const isSeen = [data.slice(0, 40), "Madrigals", "Vestry"].map((text) => seen.includes(text));
  expect(isSeen).toEqual([true, false, false]);
});
