/** Reads what a space with an outline needs in order to load, from few rows instead of thousands. */
import type { Memo } from "@skein/shared/bytes/memo.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import { keysIn } from "@skein/shared/device/kv.ts";
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import { readBundles } from "@skein/shared/device/register-bundles.ts";
import { namesOf } from "@skein/shared/device/register-topics.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { hashBytes } from "@skein/shared/log/entry.ts";
import type { LogHead, StoredRegister } from "@skein/shared/log/store.ts";
import { cachedEvaluation } from "@skein/shared/space/cached-evaluation.ts";
import { missesMin } from "../../engine/core/opening-cache.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PreviewReads } from "../../engine/core/space-preview.ts";
import { deviceTopics, type OpeningRegisters } from "../../engine/core/space-registers.ts";

export const previewReads: PreviewReads = {
  membership: readMembership,
  evaluation: (memo) => cachedEvaluation(memo, () => (memo.misses += missesMin)),
  registers: readRegisters,
};

/**
 * Reads only the keys of the membership's operations, and takes the values from the cache. Only a
 * fork or a snapshot can put another operation under the same key.
 */
async function readMembership(
  { device, tag, documents }: SpaceCore,
  heads: Promise<readonly LogHead[]>,
  cache: Promise<Memo>,
): Promise<readonly KeptOperation[]> {
  const read = (): Promise<readonly KeptOperation[]> =>
    device.models.operations(tag, documents.membership);
  const { from, before } = beginningWith(tag, documents.membership);
  const [keys, logs, memo] = await Promise.all([
    device.kv.read([stores.operations], (tx) => keysIn(tx, stores.operations, from, before)),
    heads,
    cache,
  ]);
  if (logs.some(({ branch }) => branch !== undefined)) return read();
  const name = [keys.map((key) => partOf<string>(key, 2)), logs.map((log) => log.from)].join();
  const packed = await memo.get(`packed ${name}`, async () => {
    memo.misses += missesMin;
    return pack(await read());
  });
  return unpack(packed);
}

/** A database reads one long byte array much faster than thousands of short ones. */
interface PackedOperations {
  /** Each operation's hash, then its payload. */
  readonly bytes: Uint8Array;
  readonly operations: readonly (Omit<KeptOperation, "hash" | "payload"> & { size: number })[];
}

function pack(all: readonly KeptOperation[]): PackedOperations {
  const writer = new Writer();
  const operations = all.map(({ hash, payload, ...rest }) => {
    writer.raw(hash).raw(payload);
    return { ...rest, size: payload.length };
  });
  return { bytes: writer.finish(), operations };
}

function unpack({ bytes, operations }: PackedOperations): KeptOperation[] {
  const reader = new Reader(bytes);
  return operations.map(({ size, ...rest }) => ({
    ...rest,
    hash: reader.raw(hashBytes),
    payload: reader.raw(size),
  }));
}

const versionOf = ({ replica, name, number }: StoredRegister): string => replica + name + number;

/** Other members' receipts are most of a large space's bytes, so they are read later. */
async function readRegisters({
  device,
  tag,
  keyring,
  preview,
}: SpaceCore): Promise<OpeningRegisters> {
  const own = preview?.outline?.own ?? [];
  const readAll = (): Promise<readonly StoredRegister[]> => device.store.registers(tag);
  const topics = deviceTopics.filter(({ kind }) => kind !== "clock");
  const names = (await namesOf(keyring, topics)).map(([name]) => name);
  const parts = await Promise.all([
    // A full disk cannot store a bundle.
    readBundles(device.kv, tag, names).catch(readAll),
    ...own.map((replica) => device.store.registers(tag, replica)),
  ]);
  const registers = parts.flat();
  return {
    registers,
    async readRest() {
      const known = new Set(registers.map(versionOf));
      return (await readAll()).filter((each) => !known.has(versionOf(each)));
    },
  };
}
