/** Relay stores with rows in every table, and what a relay reads back from them. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { readConfig } from "@skein/server/base/config.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { PostgresStore } from "@skein/server/store/postgres/store.ts";
import { openFile } from "@skein/server/store/sqlite/file.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { StoreRefused } from "@skein/server/store/store.ts";
import { registerName, replicaId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import { register, TestLog } from "@skein/shared/log/test-log.contract.ts";
import type { Settings } from "./admin.ts";

const bytes = (length: number, value: number) => new Uint8Array(length).fill(value);
const replica = (value: number) => replicaId(bytes(16, value));
const blob = (value: number) =>
  [blobIdOf(relaySuite(), bytes(40, value)), bytes(40, value)] as const;
const farMs = 4_000_000_000_000;

export const team = spaceTag(bytes(16, 0xa0));
/** Sponsored by `team`. */
export const conversation = spaceTag(bytes(16, 0xb0));
export const blocked = spaceTag(bytes(16, 0xc0));
const room = "notes/'ü'";

export async function openRelayStore(
  settings: Settings,
  env = systemEnv,
): Promise<SqliteStore | PostgresStore> {
  const verdict = readConfig(settings);
  if (verdict.kind === "refused") throw new Error(verdict.problems.join());
  const { databaseUrl: url, dataFolder: folder, s3 } = verdict.config;
  const bucket = s3 && new (await import("@skein/server/blobs/s3-bucket.ts")).S3Bucket(s3);
  const store = await (url === undefined
    ? SqliteStore.open({ folder, bucket, env, onDied: () => {} })
    : PostgresStore.open({ url, bucket, clock: env.clock, startingWithinMs: 0 }));
  if (store instanceof StoreRefused) throw store;
  return store;
}

export async function fillFolder(folder: string): Promise<void> {
  const store = await openRelayStore({ SKEIN_DATA: folder });
  for (const space of [team, conversation]) {
    const certificate = { n: 1, bytes: bytes(20, 1), hash: bytes(32, 1) };
    await store.putCertificate(space, certificate);
    for (const value of [9, 3, 7]) {
      const change = { previous: bytes(32, 0), next: bytes(32, 1), bytes: bytes(8, value) };
      await store.putRotation(space, { ...change, before: certificate.hash, certificate });
    }
    const [forked, cut] = [new TestLog(replica(1)), new TestLog(replica(2))];
    const [batches, only] = [[forked.batch(2), forked.batch(1)], cut.batch(3)] as const;
    await store.append(space, [...batches, only]);
    const branch = { signer: replica(1), seq: 3, hash: batches[1].hashes[0] ?? bytes(0, 0) };
    await store.split(space, { replica: replica(1), branch, into: replica(3) });
    await store.begin(space, [{ ...only, seq: 1, hash: only.hashes[0] ?? bytes(0, 0) }]);
    await store.putRegisters(space, [register(replica(1), registerName(bytes(16, 5)), 7)]);
    for (const value of [1, 2]) await store.putBlob(space, ...blob(value), farMs);
    await store.dropBlobs(space, [blob(2)[0]], farMs);
    const expiring = { seq: 2, hash: bytes(32, 2), bodyHash: bytes(32, 3) };
    await store.putExpiries(space, replica(2), [expiring], farMs);
    await store.putCommand(space, { number: 1, bytes: bytes(9, 9), dueMs: farMs });
    for (const value of [1, 2]) {
      const invite = { expiresMs: farMs, uses: 2, preview: bytes(4, 1), keys: bytes(4, 2) };
      await store.putInvite(space, { ...invite, codeHash: inviteCode(space, value) }, 0);
    }
    await store.revokeInvite(space, inviteCode(space, 2));
  }
  await store.commandDone(team, 1);
  await store.registry.recordActivity([team, conversation], Date.UTC(2030, 0, 2, 3, 4));
  await store.yjs.append([{ room, updates: [bytes(3, 1), bytes(3, 2)] }], 1_000);
  await store.yjs.compact(room, { last: 1, bytes: bytes(5, 3) }, 0);
  await store.close();
  const database = new DatabaseSync(join(folder, "skein.db"));
  database.exec(`
    INSERT INTO sponsored_spaces VALUES (x'${conversation}', x'${team}');
    INSERT INTO push_keys VALUES (1, '{}');
    INSERT INTO push_subscriptions SELECT tag, 'phone', '{}', ${farMs} FROM spaces;
    INSERT INTO scheduled_pushes
      SELECT tag, 'phone', 'reminder', 'owner', 'device', tag, ${farMs - 1}, ${farMs}, 0, 'preview' FROM spaces;
    INSERT INTO spaces (tag) VALUES (x'${blocked}');
    INSERT INTO blocked_spaces VALUES (last_insert_rowid(), 1000)`);
  database.close();
}

export const inviteCode = (space: SpaceTag, value: number) =>
  bytes(16, value + (space === team ? 0 : 8));

/** Reads through the store's own methods, which share no SQL with `skein admin`. */
export async function contentOf(settings: Settings) {
  const store = await openRelayStore(settings);
  const read = async (space: SpaceTag) => {
    const heads = (await store.heads(space)).toSorted((a, b) => a.replica.localeCompare(b.replica));
    return plain([
      heads,
      await Promise.all(heads.map((head) => store.read(space, head.replica, head.from, 1e6))),
      await Promise.all(heads.map((head) => store.hashes(space, head.replica, 1, head.to))),
      await store.certificate(space),
      await store.registers(space),
      await store.rotations(space, bytes(32, 0)),
      await store.usage(space),
      await store.command(space),
      (await store.dueCommands(farMs, 9)).filter((due) => due.space === space),
      await store.blob(space, blob(1)[0]),
      await Promise.all([1, 2].map((value) => store.peekInvite(inviteCode(space, value), 0))),
    ]);
  };
  try {
    return {
      team: await read(team),
      conversation: await read(conversation),
      room: plain(await store.yjs.read(room, 0)),
      blocked: await store.registry.blockedSpaces(),
    };
  } finally {
    await store.close();
  }
}

/** Removes the difference between `Buffer` and `Uint8Array`. */
const plain = (value: unknown): unknown => structuredClone(value);

/** Writes one log with a row per entry, which is the worst case for the row count. */
export function fillLargeFolder(folder: string, entries: number): void {
  const { database, close } = openFile(folder);
  database.exec(`
    INSERT INTO spaces (id, tag, certificate_n, certificate, certificate_hash)
      VALUES (1, x'${team}', 0, randomblob(214), randomblob(32));
    INSERT INTO logs (id, space, replica, public_key, first, last, hash)
      VALUES (1, 1, randomblob(16), randomblob(32), 1, ${entries}, randomblob(32));
    WITH RECURSIVE seqs (seq) AS (SELECT 1 UNION ALL SELECT seq + 1 FROM seqs LIMIT ${entries})
    INSERT INTO runs (log, first, last, body_bytes, items, hashes, signature)
      SELECT 1, seq, seq, 100, randomblob(120), randomblob(32), randomblob(64) FROM seqs`);
  close();
}
