/**
 * Stored snapshots of one channel in each manifest format. Release 0.5.0 wrote format 1. Format 19
 * is 3 with compressed objects, and omits its entries' details. Never regenerate the fixture.
 */
import { readFileSync } from "node:fs";
import * as compression from "@skein/client/engine/spaces/object-compression.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { firstKey } from "@skein/shared/crdt/order-key.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import {
  clock,
  documents,
  nothingApplied,
  space,
  TestSpace,
} from "@skein/shared/device/ready-entries.contract.ts";
import { withBareSegments } from "@skein/shared/device/snapshot/bare-segments.ts";
import {
  canonicalDigest,
  decodeManifest,
  essentialsOf,
  type Manifest,
  type PartRef,
} from "@skein/shared/device/snapshot/manifest.ts";
import { decryptPart } from "@skein/shared/device/snapshot/decrypt-part.ts";
import { hasSameContent } from "@skein/shared/device/snapshot/same-content.ts";
import {
  Checkpointer,
  openAll,
  EncryptedHistory,
  suite,
  writers,
} from "@skein/shared/device/snapshot/encrypted-history.contract.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { blobIdOf } from "@skein/shared/log/blob.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { expect, it } from "vitest";

type Format = 1 | 3 | 19;
interface Fixture extends Record<Format, { readonly manifest: string; readonly chunks: string[] }> {
  /** Each is the author's index, the indexes of its dependencies' authors, and its operations. */
  readonly entries: readonly string[];
}

const fixture = JSON.parse(
  readFileSync(new URL("fixtures/snapshot-formats.json", import.meta.url), "utf8"),
) as Fixture;
const digestOf = (manifest: Manifest) => toHex(canonicalDigest(suite, manifest));
const writerAt = (index: string) => writers[Number(index)] ?? writers[0];

function storedStory(): TestSpace {
  const story = new TestSpace();
  for (const line of fixture.entries) {
    const [author = "", seen = "", ...encoded] = line.split(" ");
    const operations = encoded
      .map((each) => Uint8Array.fromBase64(each))
      .map((bytes) => ({ kind: bytes[0] ?? 0, payload: bytes.slice(1) }));
    story.write(writerAt(author), documents.channel, operations, Array.from(seen, writerAt));
  }
  return story;
}

/** A device whose checkpoint is the stored snapshot. */
async function opened(format: Format, tailMessages = 0) {
  const story = storedStory();
  const history = await EncryptedHistory.of(story.entries);
  const { cutLimits } = new Checkpointer(history).ports;
  const device = new Checkpointer(history, {
    cutLimits: { ...cutLimits!, tailMessages },
    compression,
  });
  for (const chunk of fixture[format].chunks.map((each) => Uint8Array.fromBase64(each)))
    device.blobs.set(blobIdOf(suite, chunk), chunk);
  const manifest = decodeManifest(suite, space, Uint8Array.fromBase64(fixture[format].manifest));
  if (isMalformed(manifest)) throw manifest;
  device.manifest = manifest;
  return { story, history, device, manifest };
}

/** Reads objects from any of the devices. */
const openerOf =
  (...devices: Checkpointer[]) =>
  async (ref: PartRef) => {
    const bytes = await decryptPart(suite, compression, ref, async (id) =>
      devices.find(({ blobs }) => blobs.has(id))?.blobs.get(id),
    );
    return bytes instanceof Uint8Array ? bytes : undefined;
  };

/** The verdict of a device whose own snapshot is `ours`, on the stored one of format 1. */
async function agreesWithFormat1(device: Checkpointer, ours: Manifest) {
  const old = await opened(1);
  const open = openerOf(device, old.device);
  const { manifest, objects } = (await withBareSegments(suite, ours, old.manifest, open))!;
  const openEither = async (ref: PartRef) => objects?.get(ref) ?? open(ref);
  return hasSameContent(suite, manifest, old.manifest, openEither, false);
}

/** Installs the snapshot, fills its parts one by one, and reads the channel. */
async function loaded(format: Format) {
  const { device, manifest } = await opened(format);
  const objects = await openAll(device, manifest);
  const kv = new MemoryDisk(deviceStores).open();
  const [store, models] = [appStore(kv, suite), new ReadModels(kv)];
  const epoch = await store.takeLeadership();
  const given = new Map([...objects].filter(([each]) => essentialsOf(manifest).includes(each)));
  const installation = { manifest, given, appliedAtMs: 0, root: [], unconfirmed: undefined };
  await store.install(space, epoch, nothingApplied, installation);
  for (const part of await models.documents.pending(space)) {
    const found = [...objects].find(([{ digest }]) => toHex(digest) === toHex(part.row.digest));
    expect(await store.fill(space, epoch, part, found?.[1] ?? new Uint8Array(), 0)).toBe("applied");
  }
  return {
    messages: (await models.messagesFrom(space, documents.channel, firstKey, 99)).messages,
    pins: await models.pins(space, documents.channel),
    ...(await models.besideMessages(space, documents.channel, 0, 999)),
  };
}

it("loads the same messages, amendments, replies, files and pins from every format", async () => {
  const old = await loaded(1);
  for (const rows of Object.values(old)) expect(rows.length).toBeGreaterThan(0);
  expect(await loaded(3)).toEqual(old);
  expect(await loaded(19)).toEqual(old);
});

it("builds the stored snapshot of format 19 from the entries, and from the one of format 1", async () => {
  const { history, manifest } = await opened(19);
  expect(digestOf(await new Checkpointer(history).reach(history.vector))).toBe(digestOf(manifest));
  const { device } = await opened(1);
  expect(digestOf(await device.reach(history.vector))).toBe(digestOf(manifest));
});

it("reproduces the digest of format 1, in order to give a verdict on it", async () => {
  const { device, manifest } = await opened(3);
  const old = (await opened(1)).manifest;
  const reproduced = await withBareSegments(suite, manifest, old, openerOf(device));
  expect(reproduced && digestOf(reproduced.manifest)).toBe(digestOf(old));
});

it("confirms the snapshots of formats 1 and 3, whose entry details it has omitted", async () => {
  const [{ device, manifest }, older] = [await opened(19), await opened(3)];
  expect(digestOf(manifest)).not.toBe(digestOf(older.manifest));
  const open = openerOf(device, older.device);
  expect(await hasSameContent(suite, manifest, older.manifest, open, false)).toBe(true);
  expect(await agreesWithFormat1(device, manifest)).toBe(true);
});

it("splits a tail off a snapshot of format 1, and joins it again to give a verdict", async () => {
  const { history, device, manifest: old } = await opened(1, 1);
  const converted = await device.reach(history.vector);
  const count = ({ parts }: Manifest) =>
    parts.flatMap((part) => (part.kind === "channel" ? part.segments : [])).length;
  expect(count(converted)).toBe(count(old) + 1);
  const { cutLimits } = device.ports;
  const built = await new Checkpointer(history, { cutLimits }).reach(history.vector);
  expect(digestOf(converted)).toBe(digestOf(built));
  expect(await agreesWithFormat1(device, converted)).toBe(true);
});

it("erases a message of a format 1 snapshot whose entries were pruned", async () => {
  const { story, history, device, manifest } = await opened(1);
  await history.store.begin(space, manifest.logs);
  const target = (await loaded(1)).messages.findLast(({ text }) => text.startsWith("text"));
  if (target === undefined) throw new Error("no message");
  const erase = encodeAmendment({ kind: "erase", message: target, timeMs: 1, parent: undefined });
  await history.add(story.write(target.id.replica, documents.channel, [clock(9), erase]));
  const after = await device.reach(history.vector);
  const hasText = async (snapshot: Manifest) =>
    [...(await openAll(device, snapshot)).values()].some((bytes) =>
      new TextDecoder().decode(bytes).includes(target.text),
    );
  expect([await hasText(manifest), await hasText(after)]).toEqual([true, false]);
  const whole = await EncryptedHistory.of(story.entries);
  expect(digestOf(after)).toBe(digestOf(await new Checkpointer(whole).reach(whole.vector)));
});
