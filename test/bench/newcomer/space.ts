/**
 * Fills a relay with a space of six members. Five write the messages, one per entry, straight into
 * the owner's database. The owner writes the notes. The result is cached for the day.
 */
import { existsSync } from "node:fs";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Space } from "@skein/client/engine/space.ts";
import { writeFirstText } from "@skein/client/runtime/import/first-text.ts";
import { NotePeers } from "@skein/client/engine/core/note-peers.ts";
import { parseNote } from "@skein/client/sdk/note-text.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Writer } from "@skein/shared/device/writer.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { freePort } from "../../support/free-port.ts";
import { spaceOf, startRelay, until } from "../chat/history.ts";
import { addMember } from "../company/members.ts";
import { start, untilSynced } from "../company/prepare.ts";

export const newestText = "This is the newest message.";
const messagesPerNote = 50;
const writers = 5;
const filler = "shall we meet at the garden tomorrow and bring the seedlings from the shed ";

export interface PreparedSpace {
  /** The port in the invite link. */
  readonly port: number;
  readonly link: string;
  /** Folders for `startRelay`: before any snapshot, and after the owner's device has been idle. */
  readonly busy: string;
  readonly idle: string;
}

export async function prepareSpace(messages: number): Promise<PreparedSpace> {
  const folder = join(tmpdir(), `skein-bench-newcomer-${messages}`);
  const file = join(folder, `${new Date().toISOString().slice(0, 10)}.json`);
  if (existsSync(file)) return JSON.parse(await readFile(file, "utf8")) as PreparedSpace;
  await rm(folder, { recursive: true, force: true });
  const [busy, idle] = [join(folder, "busy"), join(folder, "idle")];
  const port = await freePort();
  const origin = `http://localhost:${port}`;
  const disk = new MemoryDisk(deviceStores);
  const { tag, link } = await withRelay(busy, port, () => fill(disk, origin, messages));
  await cp(busy, idle, { recursive: true });
  if (messages >= snapshotPolicy.publishEntries)
    await withRelay(idle, port, () => publishSnapshot(disk, origin, tag));
  const prepared = { port, link, busy, idle };
  await writeFile(file, JSON.stringify(prepared));
  return prepared;
}

export async function withRelay<T>(
  folder: string,
  port: number,
  work: () => Promise<T>,
  publicPort: number = port,
): Promise<T> {
  const relay = await startRelay(folder, port, { SKEIN_ORIGIN: `http://localhost:${publicPort}` });
  try {
    return await work();
  } finally {
    await relay.kill("SIGTERM");
  }
}

async function fill(
  disk: MemoryDisk,
  origin: string,
  messages: number,
): Promise<{ tag: SpaceTag; link: string }> {
  const neverPublish = { ...snapshotPolicy, publishEntries: Infinity };
  let app = await start(disk, origin, neverPublish);
  await app.introduce("Ana");
  const tag = await app.createSpace("Garden");
  const space = spaceOf(app, tag);
  await untilSynced(app, tag);
  const invite = await space.createInvite({
    role: "editor",
    expiresMs: undefined,
    uses: undefined,
  });
  if (invite.kind === "failed") throw new Error(invite.detail);
  await writeNotes(space, messages / messagesPerNote);
  await untilSynced(app, tag);
  app.close();

  const kv = disk.open();
  const store = appStore(kv, space.core.device.suite);
  const { general } = space.core.documents;
  for (let number = 0; number < writers; number++) {
    const writer = await addMember(space.core, { kv, store }, number);
    const texts = Array.from({ length: messages / writers - 1 }, (_, turn) =>
      `${turn * writers + number} ${filler}`.slice(0, 65),
    );
    await Promise.all(texts.map((text) => post(writer, general, text)));
  }

  app = await start(disk, origin, neverPublish);
  await untilSynced(app, tag);
  const { core } = spaceOf(app, tag);
  await post(core, general, newestText);
  await core.untilSent(core.head.get());
  app.close();
  return { tag, link: invite.url };
}

async function writeNotes({ core, catalog }: Space, count: number): Promise<void> {
  const peers = new NotePeers(core.device.suite, core.replica, core.nonce);
  const content = parseNote("".padEnd(1_000, filler), { find: () => undefined });
  for (let number = 0; number < count; number++) {
    const note = await catalog.createNote(`Note ${number}`);
    await writeFirstText(core, peers, note, { content, files: [] });
  }
  await core.untilApplied(core.head.get());
}

async function post(log: Pick<Writer, "append">, channel: DocumentId, text: string): Promise<void> {
  const draft = draftPost(text, Date.now());
  if (draft.kind !== "ready") throw new Error(`the message is ${draft.kind}`);
  await log.append(channel, () => [draft.operation], { shares: true });
}

/** Skips only the random delay of up to five minutes. */
async function publishSnapshot(disk: MemoryDisk, origin: string, tag: SpaceTag): Promise<void> {
  const app = await start(disk, origin, { ...snapshotPolicy, spreadMs: 0 });
  const { board, replica } = spaceOf(app, tag).core;
  await until(() => board.notices.get(replica)?.published !== undefined);
  // Registers have no acknowledgement to wait for.
  await sleep(3_000);
  app.close();
}
