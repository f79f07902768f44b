import { describe, expect, it } from "vitest";
import { toHex } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import { encodeAmendment } from "../../chat/amendment.ts";
import type { RawOperation, Stamp } from "../../crdt/crdt.ts";
import { MemoryDisk } from "../../device/memory-kv.ts";
import { ProjectingStore } from "../../device/projecting-store.ts";
import {
  advanced,
  documents,
  filled,
  nothingApplied,
  post,
  space,
} from "../../device/ready-entries.contract.ts";
import type { CheckpointStep } from "../../device/snapshot/checkpoint-builder.ts";
import { decodeOperations, decodeSegment, encodeSegment } from "../../device/snapshot/contents.ts";
import {
  canonicalDigest,
  type ChannelPart,
  decodeManifest,
  encodeManifest,
  type Manifest,
  type Stored,
} from "../../device/snapshot/manifest.ts";
import { hasSameContent } from "../../device/snapshot/same-content.ts";
import {
  Checkpointer,
  openAll,
  EncryptedHistory,
  storedIn,
  suite,
  writers,
} from "../../device/snapshot/encrypted-history.contract.ts";
import { testSuite } from "../../device/store.contract.ts";
import { deviceStores } from "../../device/stores.ts";
import { fairRoller } from "../../device/stories.contract.ts";
import type { ReplicaId } from "../../id/id.ts";
import { appStore } from "../device-store.ts";
import { ReadModels } from "../read-models.ts";
import { amendedStory, attachment, ChannelStory } from "./amended-story.contract.ts";
import { checkpointRules } from "./checkpoint-rules.ts";

const [ana, ben, cleo] = writers;
const seeds = Array.from({ length: 12 }, (_, seed) => seed);
const digestOf = (manifest: Manifest) => toHex(canonicalDigest(suite, manifest));
const channelOf = ({ parts }: Manifest) =>
  parts.find((part) => part.kind === "channel") as ChannelPart;

async function built(story: ChannelStory) {
  const history = await EncryptedHistory.of(story.entries);
  const device = new Checkpointer(history);
  const manifest = await device.reach(history.vector);
  const more = async (): Promise<Manifest> => {
    for (const entry of story.entries.slice(history.batches.length)) await history.add(entry);
    return device.reach(history.vector);
  };
  return { history, device, manifest, more };
}

/** The kinds of the operations in the deferred part, and in each segment. */
async function kindsIn(device: Checkpointer, manifest: Manifest) {
  const objects = await openAll(device, manifest);
  const kinds = (stored: Stored, isSegment: boolean) => {
    const bytes = objects.get(stored) ?? new Uint8Array();
    const read = isSegment ? decodeSegment(bytes, writers) : decodeOperations(bytes, writers);
    if (isMalformed(read)) throw read;
    return ("messages" in read ? read.operations : read).map(({ kind }) => kind);
  };
  return {
    deferred: manifest.parts.flatMap((part) => (part.kind === "parked" ? kinds(part, false) : [])),
    segments: channelOf(manifest).segments.map((segment) => kinds(segment, true)),
  };
}

async function newDevice() {
  const kv = new MemoryDisk(deviceStores).open();
  const store = appStore(kv, testSuite);
  return { store, models: new ReadModels(kv), epoch: await store.takeLeadership() };
}

describe("operations in a channel's segments", () => {
  it.each(seeds)("give the same snapshot for any order and step size (seed %i)", async (seed) => {
    const { history, manifest } = await built(amendedStory(seed, 70, true));
    const roll = fairRoller(seed);
    const device = new Checkpointer(history);
    for (let turn = 0; turn < 8; turn++) {
      const target = [...history.vector].map(([log, seq]) => [log, roll(seq + 1)] as const);
      await device.step(new Map(target), 1 + roll(9));
    }
    const inSteps = await device.reach(history.vector, 1 + roll(6));
    expect(digestOf(inSteps)).toBe(digestOf(manifest));
    expect(decodeManifest(suite, space, encodeManifest(inSteps))).toEqual(inSteps);
  });

  it.each(seeds.slice(0, 4))(
    "make each segment complete without the others (seed %i)",
    async (seed) => {
      const story = amendedStory(seed, 70, false);
      const { device, manifest } = await built(story);
      const objects = await openAll(device, manifest);
      const whole = await newDevice();
      const after = advanced(nothingApplied, story.entries);
      await whole.store.apply(space, whole.epoch, nothingApplied, story.entries, after);
      const about = async ({ models }: typeof whole, { id, lamport }: Stamp) => {
        const { amendments, files } = await models.besideMessages(
          space,
          documents.channel,
          lamport,
          lamport,
        );
        const isInEntry = (each: Stamp) => each.id.replica === id.replica && each.id.seq === id.seq;
        return {
          amendments: amendments.filter(({ op, ...stamp }) =>
            isInEntry(op.kind !== "answer" && "message" in op ? op.message : stamp),
          ),
          files: files.filter(isInEntry),
          pins: await models.pins(space, documents.channel),
        };
      };
      const { segments } = channelOf(manifest);
      expect(segments.length).toBeGreaterThan(3);
      for (const segment of segments) {
        const partial = await newDevice();
        const others: readonly Stored[] = segments.filter((each) => each !== segment);
        const given = new Map([...objects].filter(([stored]) => !others.includes(stored)));
        const installation = { manifest, given, appliedAtMs: 9, root: [], unconfirmed: undefined };
        await partial.store.install(space, partial.epoch, nothingApplied, installation);
        const { messages } = await partial.models.messagesFrom(
          space,
          documents.channel,
          segment.first,
          99,
        );
        expect(messages).toHaveLength(segment.count);
        for (const message of messages)
          expect(await about(partial, message)).toEqual(await about(whole, message));
      }
    },
  );

  it("are deferred on a device without chat, so that it knows that the space has files", async () => {
    const story = new ChannelStory();
    story.say(ana, [post("a photo"), attachment("beans.jpg")]);
    const { device, manifest } = await built(story);
    const kv = new MemoryDisk(deviceStores).open();
    const store = new ProjectingStore(kv, testSuite);
    const given = await openAll(device, manifest);
    const installation = { manifest, given, appliedAtMs: 9, root: [], unconfirmed: undefined };
    await store.install(space, await store.takeLeadership(), nothingApplied, installation);
    expect(await new ReadModels(kv).documents.deferred(space)).toMatchObject([{ kind: 0x38 }]);
  });

  it("cost one segment for a reaction to the oldest message", async () => {
    const story = new ChannelStory();
    const posts = Array.from({ length: 40 }, (_, number) => story.say(ana, [post(`${number}`)]));
    for (const message of posts) story.amend(ben, { kind: "react", message, emoji: "👍" });
    const { device, manifest, more } = await built(story);
    story.amend(cleo, { kind: "react", message: posts[0] as Stamp, emoji: "🎉" });
    device.reads = 0;
    const after = await more();
    // The sessions and that segment.
    expect(device.reads).toBe(2);
    const rewritten = storedIn(after).filter((each) => !storedIn(manifest).includes(each));
    expect(rewritten).toEqual([after.sessions, channelOf(after).segments[0]]);
    expect((await kindsIn(device, after)).deferred).toEqual([]);
  });

  it("exclude pins, and a deletion until its message arrives", async () => {
    const story = new ChannelStory();
    const pinned = story.say(ana, [post("pinned")]);
    story.amend(ana, { kind: "pin", message: pinned });
    const late = { id: { replica: ben, seq: 1, index: 1 }, lamport: 1 };
    story.amend(ana, { kind: "delete", message: late });
    const { device, manifest, more } = await built(story);
    expect(await kindsIn(device, manifest)).toEqual({ deferred: [0x36, 0x32], segments: [[]] });
    expect(story.say(ben, [post("late")], [])).toEqual(late);
    expect(await kindsIn(device, await more())).toEqual({ deferred: [0x36], segments: [[0x32]] });
  });

  it("lose an erased message's edits and files, including a later edit", async () => {
    const story = new ChannelStory();
    const message = story.say(ana, [post("secret text"), attachment("secret.jpg")]);
    const other = story.say(ana, [post("stays"), attachment("secret.png")]);
    story.amend(ana, { kind: "edit", message, timeMs: 1, text: "secret edit" });
    for (let number = 0; number < 30; number++) story.say(ben, [post(`${number}`)]);
    const { device, manifest, more } = await built(story);
    const secretsIn = async (snapshot: Manifest) =>
      [...(await openAll(device, snapshot)).values()].flatMap(
        (bytes) => new TextDecoder().decode(bytes).match(/secret/g) ?? [],
      );
    expect(await secretsIn(manifest)).toHaveLength(4);
    const erasure = { kind: "erase", timeMs: 1, parent: undefined } as const;
    story.amend(ana, { ...erasure, message });
    story.amend(ana, {
      ...erasure,
      message: { ...other, id: { ...other.id, index: 2 } },
      isFile: true,
    });
    expect(await secretsIn(await more())).toEqual([]);
    story.amend(ana, { kind: "edit", message, timeMs: 2, text: "secret again" });
    expect(await secretsIn(await more())).toEqual([]);
  });

  it("are with both copies of a forked log's message, whichever step brings them", async () => {
    const { device } = await built(new ChannelStory());
    const cutLimits = {
      messagesMin: 1,
      messagesMax: 1,
      textUnitsMax: 99,
      boundaryMask: 0,
      tailMessages: 0,
    };
    const objects = new Map<Stored["object"], Uint8Array>();
    let channel: ChannelPart | undefined;
    // Ben's log stands for a branch of Ana's.
    const step: CheckpointStep = {
      ports: { ...device.ports, cutLimits },
      vector: new Map(writers.map((log) => [log, 9])),
      signerOf: (log) => (log === ben ? ana : log),
      channel: () => channel,
      put: (part) => (channel = part),
      open: async ({ object }, decode) => decode(objects.get(object) as Uint8Array) as never,
      async encrypt(_, plain) {
        const object = { key: filled(32, 0), size: plain.length, chunks: [] };
        objects.set(object, plain);
        return { digest: filled(32, 0), object };
      },
    };
    const placed = (replica: ReplicaId, lamport: number, operation: RawOperation) => ({
      ...operation,
      ...{ id: { replica, seq: lamport, index: 0 }, lamport, hash: filled(32, 0), deps: [] },
      ...{ timeMs: 1, appliedAtMs: 0, document: documents.channel, nonceAt: () => undefined },
    });
    const original = placed(ana, 1, post("original"));
    const added = [placed(ana, 2, encodeAmendment({ kind: "delete", message: original }))];
    await checkpointRules.fold(step, documents.channel, { posts: [original], held: [], added });
    const posts = [placed(ben, 1, post("copy"))];
    await checkpointRules.fold(step, documents.channel, { posts, held: [], added: [] });
    const contents = channel?.segments.map(({ object }) =>
      decodeSegment(objects.get(object) as Uint8Array, writers),
    );
    const deleted = { operations: [{ kind: 0x32 }] };
    expect(contents).toMatchObject([deleted, deleted]);
  });

  it.each([
    ["another wall clock", "👍", true],
    ["another emoji", "🎉", false],
  ])("are compared without their wall clocks: %s", async (_, emoji, isSame) => {
    const story = new ChannelStory();
    const message = story.say(ana, [post("hello")]);
    story.amend(ben, { kind: "react", message, emoji: "👍" });
    const { device, manifest } = await built(story);
    const channel = channelOf(manifest);
    const [segment] = channel.segments;
    const bytes = segment && (await openAll(device, manifest)).get(segment);
    const content = bytes && decodeSegment(bytes, writers);
    if (!segment || !content || isMalformed(content)) throw new Error("no segment");
    const reaction = encodeAmendment({ kind: "react", message, emoji });
    const operations = content.operations.map((each) => ({ ...each, ...reaction, timeMs: 7 }));
    const changed = encodeSegment({ ...content, operations });
    const digest = suite.hash("skein/manifest-part/1", changed);
    const segments = [{ ...segment, digest, object: { ...segment.object } }];
    const theirs = { ...manifest, parts: [{ ...channel, segments }] };
    const open = async (ref: Stored["object"]) => (ref === segment.object ? bytes : changed);
    expect(await hasSameContent(suite, manifest, theirs, open, true)).toBe(isSame);
  });

  it.each([0x10, 0x30, 0x40])("cannot be of kind %i", (kind) => {
    const stamp = { id: { replica: ana, seq: 1, index: 0 }, lamport: 1 };
    const operation = {
      ...stamp,
      kind,
      payload: filled(1, 0),
      hash: filled(32, 0),
      deps: [],
      timeMs: 1,
    };
    const bytes = encodeSegment({
      messages: [{ ...stamp, timeMs: 1, text: "a" }],
      operations: [operation],
    });
    expect(isMalformed(decodeSegment(bytes, writers))).toBe(true);
  });
});
