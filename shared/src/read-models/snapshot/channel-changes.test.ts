import { describe, expect, it } from "vitest";
import { toHex } from "../../bytes/bytes.ts";
import { post } from "../../device/ready-entries.contract.ts";
import { cutLimits } from "../../device/snapshot/channel-format.ts";
import { canonicalDigest, type Manifest } from "../../device/snapshot/manifest.ts";
import {
  Checkpointer,
  EncryptedHistory,
  suite,
  writers,
} from "../../device/snapshot/encrypted-history.contract.ts";
import { amendedStory, ChannelStory } from "./amended-story.contract.ts";

const [ana] = writers;
const digestOf = (manifest: Manifest) => toHex(canonicalDigest(suite, manifest));
const segmentsOf = ({ parts }: Manifest) =>
  parts.flatMap((part) => (part.kind === "channel" ? part.segments : []));

describe("the newest messages of a channel in a snapshot", () => {
  it("have a segment of 64 to 127, and the one before it is reused while they grow", async () => {
    const story = new ChannelStory();
    const history = await EncryptedHistory.of([]);
    const device = new Checkpointer(history, { cutLimits });
    const add = async (count: number) => {
      story.say(
        ana,
        Array.from({ length: count }, () => post("hello")),
      );
      await history.add(story.entries.at(-1)!);
      return segmentsOf(await device.reach(history.vector));
    };
    expect(await add(127)).toMatchObject([{ count: 127 }]);
    const split = await add(1);
    expect(split).toMatchObject([{ count: 64 }, { count: 64 }]);
    const grown = await add(63);
    expect(grown).toEqual([split[0], expect.objectContaining({ count: 127 })]);
    expect(await add(1)).toMatchObject([{ count: 128 }, { count: 64 }]);
  });

  it("are split off a bare channel, even if none of them has an operation", async () => {
    const story = new ChannelStory();
    story.say(
      ana,
      Array.from({ length: 130 }, () => post("hello")),
    );
    const history = await EncryptedHistory.of(story.entries);
    const old = new Checkpointer(history, { cutLimits: { ...cutLimits, tailMessages: 0 } });
    const built = await old.reach(history.vector);
    const device = new Checkpointer(history, { cutLimits, blobs: old.ports.blobs });
    const parts = built.parts.map((part) => ({ ...part, carriesOperations: undefined }));
    device.manifest = { ...built, parts };
    const converted = await device.reach(history.vector);
    expect(segmentsOf(converted)).toMatchObject([{ count: 64 }, { count: 66 }]);
  });

  it.each([0, 1, 2, 3, 4, 5, 6, 7])(
    "are cut alike in steps of any size (seed %i)",
    async (seed) => {
      const history = await EncryptedHistory.of(amendedStory(seed, 90, false).entries);
      const small = {
        ...cutLimits,
        messagesMin: 4,
        messagesMax: 12,
        boundaryMask: 3,
        tailMessages: 2,
      };
      const digests = new Set<string>();
      for (const entriesMax of [1, 7, 1_000]) {
        const device = new Checkpointer(history, { cutLimits: small });
        digests.add(digestOf(await device.reach(history.vector, entriesMax)));
      }
      expect(digests.size).toBe(1);
    },
  );
});
