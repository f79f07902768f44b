/** Builds a device in Node and copies its database into a browser. The interface takes seconds for each conversation. */
import type { BrowserContext } from "@playwright/test";
import { createSpaceWithWelcome } from "@skein/client/views/spaces/create-space.ts";
import { pathOf } from "@skein/client/model/places/place.ts";
import { nodePlatform } from "@skein/client/node/node-platform.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { readSummaries } from "@skein/client/runtime/conversations/idle-rows.ts";
import { databaseName } from "@skein/client/storage/idb-kv.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { type SnapshotPolicy, snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { setTimeout as pause } from "node:timers/promises";
import { DeviceTab } from "../../browser/harness/device.ts";
import { spaceOf, until } from "../chat/history.ts";
import { copyDatabase } from "./copy-database.ts";
import { addMember } from "./members.ts";

export interface Company {
  /** Each is a space of its own. */
  readonly conversations: number;
  /** The number of workspaces, which take the conversations in turn. One if omitted. */
  readonly spaces?: number;
  /** The number of other members. Each has written a message, and read those before it. */
  readonly members: number;
}

/** The app restarts after this many conversations, which leaves the earlier ones idle. */
const conversationsAtOnce = 40;
const memberRoundsMax = 20;

/** Creates a separate device in the browser. Resolves with the URL of its first channel. */
export async function prepare(
  browser: BrowserContext,
  origin: string,
  replica: string,
  company: Company,
): Promise<string> {
  const disk = new MemoryDisk(deviceStores);
  const path = await fill(disk, origin, company);
  await copyDatabase(disk.open(), browser, origin, databaseName(replica));
  const address = `${origin}/?replica=${replica}#${path}`;
  await using page = await browser.newPage();
  await page.goto(address);
  await new DeviceTab(page).keptForOffline();
  return address;
}

async function fill(disk: MemoryDisk, origin: string, company: Company): Promise<string> {
  const kv = disk.open();
  let app = await start(disk, origin);
  await app.introduce("Ana");
  const { space: tag } = await createSpaceWithWelcome(app, "Garden");
  const tags = [tag];
  while (tags.length < (company.spaces ?? 1))
    tags.push((await createSpaceWithWelcome(app, `Club ${tags.length}`)).space);
  for (let count = 0; count < company.conversations;) {
    const within = tags[count % tags.length] ?? tag;
    const name = `bed ${count++}`;
    await say(
      spaceOf(app, await app.conversations.start(within, { kind: "private", name, others: [] })),
      ["who waters it?"],
    );
    if (count % conversationsAtOnce > 0 && count < company.conversations) continue;
    while ((await readSummaries(kv)).size < count) await pause(250);
    app.close();
    app = await start(disk, origin);
  }
  if (company.members > 0) {
    await untilSynced(app, tag);
    await spaceOf(app, tag).createInvite({ role: "editor", expiresMs: undefined, uses: undefined });
  }
  const atOnce = Math.max(10, company.members / memberRoundsMax);
  for (let count = 0; count < company.members; count += atOnce) {
    await untilSynced(app, tag);
    const { core } = spaceOf(app, tag);
    app.close();
    const store = appStore(kv, core.device.suite);
    for (let at = 0; at < atOnce; at++) await addMember(core, { kv, store }, count + at);
    app = await start(disk, origin);
  }
  await untilSynced(app, tag);
  const space = spaceOf(app, tag);
  await until(() => space.members.get().length === company.members + 1);
  await say(
    space,
    Array.from({ length: 30 }, (_, number) => `pear ${number}.`),
  );
  await until(() => space.reads.isCounted);
  await untilSynced(app, tag);
  app.close();
  return pathOf({ kind: "channel", space: tag, channel: space.core.documents.general });
}

export async function start(
  disk: MemoryDisk,
  origin: string,
  snapshots: SnapshotPolicy = snapshotPolicy,
): Promise<Engine> {
  const relay = relayOrigin(origin);
  if (relay === undefined) throw new Error(`${origin} is no relay`);
  const platform = nodePlatform({
    kv: disk.open(),
    relay,
    newPeerSocket: undefined,
    isReader: false,
  });
  const app = await openApp({
    platform: { ...platform, snapshots },
    first: { space: undefined, shown: Promise.resolve() },
    onBug: (error) => {
      throw error;
    },
  });
  await until(() => app.isWhole.get());
  return app;
}

export const untilSynced = (app: Engine, tag: SpaceTag): Promise<void> =>
  until(() => {
    const { equal, unknownDevices } = spaceOf(app, tag).sync.get();
    return equal && unknownDevices === 0;
  });

async function say(space: Space, texts: readonly string[]): Promise<void> {
  const { core } = space;
  const channel = await space.chat.open(core.documents.general);
  for (const text of texts) {
    const seq = core.head.get() + 1;
    await channel.post(text);
    await core.untilApplied(seq);
  }
  await channel.markAllRead();
  channel.close();
}
