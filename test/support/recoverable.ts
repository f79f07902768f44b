/** Everything that somebody with a space's keys can read from a device's or a relay's store, as one text. */
import { randomFillSync } from "node:crypto";
import { decodeChange, free, getAllChanges, load } from "@automerge/automerge/slim";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import * as compression from "@skein/client/engine/spaces/object-compression.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { Reader } from "@skein/shared/bytes/reader.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { decodeHistoryIndex } from "@skein/shared/read-models/shared-note-history.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { RegisterValues } from "@skein/shared/device/register-topics.ts";
import { decodeManifest } from "@skein/shared/device/snapshot/manifest.ts";
import { decryptPart } from "@skein/shared/device/snapshot/decrypt-part.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import type { DeviceStore } from "@skein/shared/device/store.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import type { LogStore } from "@skein/shared/log/store.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { Memo } from "./virtual/memo.ts";

type GetBlob = (id: BlobId) => Promise<Uint8Array | undefined>;

export const asText = (...parts: readonly Uint8Array[]): string =>
  Buffer.concat(parts).toString("latin1");

const automergeDocument = /\x85oJ\x83.{4}\0/gsu;
/** Tests poll the same stores, and decoding a history is slow. */
const histories = new Memo<string>(64);

/** Automerge compresses a saved document, which has every value that it ever had. */
function automergeHistoriesIn(bytes: Uint8Array, text: string): string[] {
  return Array.from(text.matchAll(automergeDocument), ({ index, 0: header }) => {
    const reader = new Reader(bytes.subarray(index + header.length));
    const length = reader.varint();
    const end = index + header.length + reader.position + length;
    return histories.get(text.slice(index, end), () => historyOf(bytes.subarray(index, end)));
  });
}

function historyOf(saved: Uint8Array): string {
  // Automerge draws random bytes. From the seeded generator, a run would depend on what is cached.
  const seeded = Object.getOwnPropertyDescriptor(crypto, "getRandomValues");
  if (seeded) Reflect.set(crypto, "getRandomValues", randomFillSync);
  try {
    const doc = load(saved);
    const changes = getAllChanges(doc).map((change) => decodeChange(change).ops);
    free(doc);
    return JSON.stringify(changes);
  } finally {
    if (seeded) Object.defineProperty(crypto, "getRandomValues", seeded);
  }
}

export function textIn(value: unknown): string {
  if (value instanceof Uint8Array) {
    const text = asText(value);
    return [text, ...automergeHistoriesIn(value, text)].join(" ");
  }
  if (typeof value !== "object" || value === null) return String(value);
  const isCollection = value instanceof Map || value instanceof Set;
  return (isCollection ? [...value] : Object.values(value)).map(textIn).join(" ");
}

/** @param isOneSpace leaves out the rows of the device's other spaces. */
export async function recoverableOnDevice(core: SpaceCore, isOneSpace = false): Promise<string> {
  const { kv, store } = core.device;
  const all = isOneSpace
    ? beginningWith(core.tag)
    : { from: Number.MIN_SAFE_INTEGER, before: ["\uffff"] };
  const rows = await kv.read(deviceStores, (tx) =>
    Promise.all(deviceStores.map((name) => tx.range(name, all))),
  );
  const shelf = new SnapshotStore(kv, core.tag);
  const manifests = [await shelf.checkpoint(), (await shelf.held())?.manifest];
  const opened = await decrypted(core, store, (id) => shelf.get(id), manifests);
  return textIn([rows, opened]);
}

export const recoverableAtRelay = async (core: SpaceCore, store: RelayStore): Promise<string> =>
  textIn(await decrypted(core, store, (id) => store.blob(core.tag, id), []));

async function decrypted(
  { keyring, tag, device }: SpaceCore,
  logs: LogStore,
  getBlob: GetBlob,
  manifests: (Uint8Array | undefined)[],
): Promise<Uint8Array[]> {
  const found: Uint8Array[] = [];
  for (const { replica, from, to } of await logs.heads(tag)) {
    // A device hashes a whole segment for each of these reads, so they are not repeated per entry.
    const base = Math.max(1, from - 1);
    const hashes = await logs.hashes(tag, replica, base, to);
    const nonces = new Map<number, Promise<Uint8Array | undefined>>();
    const store = {
      read: logs.read.bind(logs),
      hashes: async (_tag, _log, first, last): Promise<readonly Uint8Array[]> =>
        hashes.slice(first - base, last - base + 1),
      sessionNonce: (_tag, _log, seq) =>
        nonces.getOrInsertComputed(seq, () => device.store.sessionNonce(tag, replica, seq)),
    } as DeviceStore;
    for (let seq = from; seq <= to; seq++) {
      const [entry] = await decryptHeld({ keyring, store }, replica, seq, 1);
      found.push(...(entry?.plain?.operations.map(({ payload }) => payload) ?? []));
    }
  }
  const open = async (ref: ObjectRef) => {
    const bytes = await decryptPart(keyring.suite, compression, ref, getBlob);
    return bytes instanceof Uint8Array ? [bytes] : [];
  };
  const board = new RegisterValues(keyring);
  await board.know([{ kind: "snapshot" }, { kind: "past" }]);
  for (const register of await logs.registers(tag)) await board.take(register);
  for (const { published } of board.notices.values()) {
    if (published !== undefined) manifests.push(...(await open(published.root)));
  }
  for (const { index } of board.pasts.values()) {
    for (const packs of (index ? await open(index) : []).map(decodeHistoryIndex)) {
      if (isMalformed(packs)) throw packs;
      for (const { object } of packs) found.push(...(await open(object)));
    }
  }
  for (const bytes of manifests) {
    const manifest = bytes && decodeManifest(keyring.suite, tag, bytes);
    if (isMalformed(manifest)) throw manifest;
    for (const part of manifest?.parts ?? []) {
      for (const { object } of part.kind === "channel" ? part.segments : [part])
        found.push(...(await open(object)));
    }
  }
  return found;
}
