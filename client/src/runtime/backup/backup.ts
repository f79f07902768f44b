/**
 * Writes and restores backups (docs/protocol.md section 14): one encrypted file with the keys and
 * database rows of all the user's spaces. Restoring creates a new device, so the old one can stay
 * in use. The file therefore omits device secrets and the signed head of the device's own log.
 */
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { markAllAsSent } from "@skein/shared/device/unsent-marker.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { Key, Kv, Reading, Writing } from "@skein/shared/device/kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { decodeKeys, encodeKeys } from "@skein/shared/space/invite-bundle.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import { t } from "../../language/t.ts";
import { newPerson } from "../../engine/devices/first-setup.ts";
import type { Device } from "../../engine/core/device.ts";
import { identityRecords, type OwnIdentity, restoreIdentity } from "../../engine/core/identity.ts";
import { keysOf, openedBy } from "../../engine/devices/space-list.ts";
import { newReplica, type SpaceRecord, spaceRecords } from "../../engine/core/space-records.ts";
import { databaseVersion } from "../../storage/schema.ts";
import { isIntactOrRepaired, type LogRepairer } from "../../model/backup/log-repairer.ts";
import { CannotDecrypt, decryptFile, EncryptingFile } from "../../engine/api/encrypted-file.ts";
import { readValue, writeValue } from "@skein/shared/device/value-bytes.ts";
import type { Backup, BackupOptions } from "../api/transfer.ts";
import { fileUsage } from "../files/storage-usage-api.ts";
import { shownKeys } from "../../engine/core/key-record.ts";
import { onlyMeName } from "../../engine/core/space-kind.ts";

/** Stores that are not backed up, because they are specific to this device or can be rebuilt. */
const unbackedStores: readonly string[] = [
  stores.meta,
  stores.spaces,
  stores.leadership,
  stores.writers,
  stores.spares,
  stores.receipts,
  stores.words,
];
/** Content-addressed stores, which need not be read in the same transaction as the rest. */
const largeStores: readonly string[] = [stores.chunks, stores.blobs];
const spaceStores = deviceStores.filter((store) => !unbackedStores.includes(store));

const chunkBytes = 1_048_576;
const rowsAtOnce = 500;

interface SpaceHead {
  readonly tag: SpaceTag;
  readonly kind: SpaceKind;
  readonly name: string;
  readonly sinceMs: number;
  readonly within: SpaceTag | undefined;
  readonly keys: Uint8Array;
  /**
   * The space's whole chain of relay access certificates, which an empty relay needs and `keys` may
   * abridge. Older files lack it, and `links`, the invite links that the device created.
   */
  readonly certificates?: readonly Uint8Array[];
  readonly links?: SpaceRecord["links"];
}

/** The first value in the file. Each later value is a row: store, key, value. */
interface Head {
  /** The database schema version, which determines the format of the rows. */
  readonly database: number;
  readonly madeAtMs: number;
  readonly name: string;
  readonly seed: Uint8Array<ArrayBuffer>;
  readonly spaces: readonly SpaceHead[];
}

/**
 * Describes a direct conversation or guest link for the user. Other spaces go by `name`, and get
 * undefined. It reads only the record, because a restore has nothing else.
 */
function titleOf({ kind, name, within }: SpaceRecord | SpaceHead): string | undefined {
  switch (kind) {
    case "direct":
      return name === onlyMeName
        ? t("your private notes", { context: "name of a space in a backup" })
        : t("a direct conversation", { context: "name of a space in a backup" });
    case "shared":
      return within === undefined
        ? undefined
        : t("the guest link to “{name}”", { name, context: "name of a space in a backup" });
    case "private":
    case "personal":
      return undefined;
  }
}

export async function makeBackup(
  device: Device,
  { name, seed }: OwnIdentity,
  { passphrase, cost, onSpace = () => {} }: BackupOptions,
  repairer: LogRepairer,
): Promise<Backup> {
  if (seed === undefined)
    // Untranslated: an error for developers.
    throw new Error("A backup needs the recovery words, which this device does not have.");
  const { kv, suite, env } = device;
  const records = await spaceRecords(kv).all();
  // Include spaces that are still being left or removed: they may hold the only copy of a change.
  const kept = records.filter(({ value }) => !isDeletedLocally(value));
  const file = await EncryptingFile.begin(suite, env.random, passphrase, cost);
  const head: Head = {
    database: databaseVersion,
    madeAtMs: env.clock.now(),
    name,
    seed,
    spaces: kept.map(({ key, value }) => {
      const { kind, name: spaceName, sinceMs, within, links } = value;
      const [keys, { certificates }] = [encodeKeys(keysOf(value)), shownKeys(value)];
      return { tag: key, kind, name: spaceName, sinceMs, within, keys, certificates, links };
    }),
  };
  await file.add(bytesOf([head]));
  const damaged: Backup["damaged"][number][] = [];
  const lackingFiles: typeof damaged = [];
  for (const { key: tag, value } of kept) {
    const named = { kind: value.kind, name: value.name, title: titleOf(value) };
    if (value.kind !== "personal") onSpace(titleOf(value) ?? value.name);
    const isWhole = await isIntactOrRepaired(device.store, tag, repairer);
    if (!isWhole) damaged.push(named);
    const chunks = await rowsOf(kv, tag);
    // The restored device will send the unsent entries, so they count as sent. Errors are ignored,
    // so that a backup still succeeds when the disk is full.
    await markAllAsSent(kv, tag).catch(() => {});
    for (const chunk of chunks) {
      await file.add(new Uint8Array(await chunk.arrayBuffer()));
    }
    for (const store of largeStores) {
      let from: Key | undefined = beginningWith(tag).from;
      while (from !== undefined) {
        const read: Page = await kv.read([store], (tx) => page(tx, store, tag, from as Key, 16));
        if (read.rows.length > 0) await file.add(bytesOf(read.rows));
        from = read.next;
      }
    }
    // Asked last, because the budget may evict a file while the chunks are read.
    if ((await fileUsage(kv, [tag])).missing > 0) lackingFiles.push(named);
  }
  return { file: await file.finish(), damaged, lackingFiles };
}

/** Reads a space's rows in one transaction, so that they are consistent with each other. */
function rowsOf(kv: Kv, tag: SpaceTag): Promise<readonly Blob[]> {
  const scope = spaceStores.filter((store) => !largeStores.includes(store));
  return kv.read(scope, async (tx) => {
    const chunks: Blob[] = [];
    let writer = new Writer(chunkBytes);
    const flush = () => {
      if (writer.length > 0) chunks.push(new Blob([writer.finish()]));
      writer = new Writer(chunkBytes);
    };
    for (const store of scope) {
      // In `registers`, this key holds a summary of an unloaded conversation, for this device only.
      const single = store === stores.registers ? undefined : await tx.get(store, tag);
      if (single !== undefined) writeValue(writer, [store, tag, single]);
      let from: Key | undefined = beginningWith(tag).from;
      while (from !== undefined) {
        const read: Page = await page(tx, store, tag, from, rowsAtOnce);
        for (const row of read.rows) {
          writeValue(writer, row);
          if (writer.length >= chunkBytes) flush();
        }
        from = read.next;
      }
    }
    flush();
    return chunks;
  });
}

type Row = readonly [store: string, key: Key, value: unknown];
interface Page {
  readonly rows: readonly Row[];
  readonly next: Key | undefined;
}

async function page(
  tx: Reading,
  store: string,
  tag: SpaceTag,
  from: Key,
  limit: number,
): Promise<Page> {
  const found = await tx.range(store, { from, before: beginningWith(tag).before, limit });
  const last = found.at(-1)?.key;
  const isAll = found.length < limit || typeof last !== "object";
  return {
    rows: found.map(({ key, value }) => [store, key, value]),
    // Appending the smallest key part gives the key that immediately follows `last`.
    next: isAll ? undefined : [...last, Number.NEGATIVE_INFINITY],
  };
}

function bytesOf(values: readonly unknown[]): Uint8Array {
  const writer = new Writer();
  for (const value of values) writeValue(writer, value);
  return writer.finish();
}

function* valuesIn(bytes: Uint8Array): Generator {
  const reader = new Reader(bytes);
  while (reader.remaining > 0) yield readValue(reader);
}

/**
 * Restores a backup on an unused device. The identity is written last, so an interrupted restore
 * can start over. Rejects with `CannotDecrypt`.
 */
export async function restoreBackup(
  device: Device,
  file: Blob,
  { passphrase, onSpace = () => {} }: BackupOptions,
): Promise<void> {
  const { kv } = device;
  let head: Head | undefined;
  const names = new Map<unknown, string>();
  for await (const chunk of decryptFile(device.suite, file, passphrase)) {
    const values = [...valuesIn(chunk)];
    if (head === undefined) {
      head = values.shift() as Head;
      if (head.database > databaseVersion) throw new CannotDecrypt("newer version");
      for (const space of head.spaces)
        if (space.kind !== "personal") names.set(space.tag, titleOf(space) ?? space.name);
      await clear(kv);
    }
    const rows = (values as Row[]).filter(([store]) => spaceStores.includes(store));
    const [, key] = rows[0] ?? [];
    const tag = typeof key === "object" ? key[0] : key;
    const name = names.get(tag);
    if (name !== undefined && names.delete(tag)) onSpace(name);
    const scope = [...new Set(rows.map(([store]) => store))];
    if (scope.length === 0) continue;
    await writeIfUnused(kv, scope, (tx) => {
      for (const [store, rowKey, value] of rows) tx.put(store, rowKey, value);
    });
  }
  if (head === undefined) throw new CannotDecrypt("damaged");
  await storeRestoredIdentity(device, head);
}

/** Deletes what an interrupted restore left behind. */
const clear = (kv: Kv): Promise<void> =>
  writeIfUnused(kv, spaceStores, (tx) => {
    for (const store of spaceStores) {
      tx.deleteRange(store, Number.NEGATIVE_INFINITY, ["\uffff"]);
    }
  });

/** Writes only while the device has no identity: another tab may create one at any time. */
const writeIfUnused = (
  kv: Kv,
  scope: readonly string[],
  change: (tx: Writing) => void,
): Promise<void> =>
  kv.write([stores.meta, ...scope], "strict", async (tx) => {
    if ((await identityRecords(kv).read(tx, "identity")) !== undefined) {
      // Untranslated: an error for developers.
      throw new Error("This device is already in use. Restore the backup on an unused device.");
    }
    change(tx);
  });

/** Stores the identity as a new device, with a new signing key and log (replica) per space. */
async function storeRestoredIdentity(device: Device, { name, seed, spaces }: Head): Promise<void> {
  const { kv, suite } = device;
  const stored = { ...(await newPerson(device, name, seed)), isFurther: true };
  const identity = await restoreIdentity(suite, stored);
  const records: (readonly [SpaceTag, SpaceRecord])[] = [];
  for (const {
    tag,
    kind,
    name: spaceName,
    sinceMs,
    within,
    keys,
    certificates,
    links = [],
  } of spaces) {
    const spaceKeys = decodeKeys(keys);
    if (typeof spaceKeys === "string") throw new CannotDecrypt("newer version");
    const record: SpaceRecord = {
      kind,
      name: spaceName,
      sinceMs,
      ...openedBy(device, spaceKeys),
      replica: await newReplica(suite, identity, tag),
      admission: { kind: "named" },
      ...(certificates && { certificates }),
      // Drop the invite links if the relay is the same: the old device may still renew them there.
      links: spaceKeys.addresses.includes(device.relay) ? [] : links,
      ...(within !== undefined && { within }),
    };
    records.push([tag, record]);
  }
  const [people, kept] = [identityRecords(kv), spaceRecords(kv)];
  await writeIfUnused(kv, [stores.spaces], (tx) => {
    people.put(tx, "identity", stored);
    for (const [tag, record] of records) kept.put(tx, tag, record);
  });
}
