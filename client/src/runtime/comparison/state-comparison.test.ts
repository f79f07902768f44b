import { describe, expect, it } from "vitest";
import { type DocumentId, documentId, type ReplicaId } from "@skein/shared/id/id.ts";
import type { ShownContent } from "@skein/shared/gossip/ephemeral-content.ts";
import { StateComparison } from "./state-comparison.ts";

it("resuming a content comparison between devices that this tab did not start sends a request to the other device", () => {
  const asked: ReplicaId[] = [];
  const ben = "ben" as ReplicaId;
  const comparison = new StateComparison({
    env: { clock: { now: () => 1 } },
    present: () => [ben],
    sendEphemeral: (to) => asked.push(to),
    version: () => 1,
    digest: () => Promise.resolve(undefined),
    onChanged: () => {},
    onBug: (error) => expect.unreachable(String(error)),
  });
  comparison.compare(false);
  expect(asked).toEqual([ben]);
  expect(comparison.facts?.isOver).toBe(false);
});

it("a content comparison reports a match when the other device's outdated and current responses arrive together", async () => {
  const ben = "ben" as ReplicaId;
  const document: DocumentId = documentId(new Uint8Array(8).fill(7));
  const digest = new Uint8Array(16).fill(9);
  const vectorAt = (time: number) => new Uint8Array(16).fill(time);
  const comparison = new StateComparison({
    env: { clock: { now: () => 1 } },
    present: () => [ben],
    sendEphemeral: () => {},
    version: () => 1,
    digest: () =>
      Promise.resolve({ vector: vectorAt(2), documents: new Map([[document, digest]]) }),
    onChanged: () => {},
    onBug: (error) => expect.unreachable(String(error)),
  });
  comparison.compare(true);
  const answerOf = (time: number) =>
    comparison.hear(ben, {
      kind: "shown",
      state: { vector: vectorAt(time), count: 1, from: 0, documents: [{ document, digest }] },
    });
  await Promise.all([answerOf(1), answerOf(2)]);
  expect(comparison.facts?.devices).toEqual([{ replica: ben, verdict: "same", different: [] }]);
});

describe("comparing content between devices in a large space", () => {
  const replicas = Array.from({ length: 100 }, (_, index) => `replica-${index}` as ReplicaId);
  const digest = new Uint8Array(16);
  const documents = new Map(
    Array.from({ length: 10_000 }, (_, index) => {
      const id = new Uint8Array(8);
      new DataView(id.buffer).setUint32(0, index);
      return [documentId(id), digest] as const;
    }),
  );
  let now = 0;
  let sentEphemerals: { readonly to: ReplicaId; readonly content: ShownContent }[] = [];
  const begin = () => {
    sentEphemerals = [];
    return new StateComparison({
      env: { clock: { now: () => now } },
      present: () => replicas,
      sendEphemeral: (to, content) => sentEphemerals.push({ to, content }),
      version: () => 1,
      digest: () => Promise.resolve({ vector: digest, documents }),
      onChanged: () => {},
      onBug: (error) => expect.unreachable(String(error)),
    });
  };

  it("reports how many devices it skipped, and queries them the next time", () => {
    const comparison = begin();
    const asked = () => new Set(sentEphemerals.map(({ to }) => to)).size;
    comparison.compare(true);
    expect([asked(), comparison.facts?.notAsked]).toEqual([32, 68]);
    const counts = [64, 96, 100];
    for (const count of counts) {
      comparison.compare(true);
      expect([asked(), comparison.facts?.notAsked]).toEqual([count, 68]);
    }
  });

  it("sends the hash of every document to a device that asks, but answers few of 100 repeated requests", async () => {
    const comparison = begin();
    const [ben] = replicas as [ReplicaId];
    let heard = 0;
    while (heard < documents.size) {
      await comparison.hear(ben, { kind: "comparison", from: heard });
      const last = sentEphemerals.at(-1)?.content;
      if (last?.kind !== "shown" || last.state.from !== heard) throw new Error("no answer");
      heard += last.state.documents.length;
    }
    for (let time = 0; time < 100; time++) {
      await comparison.hear(ben, { kind: "comparison", from: 512 });
    }
    const count = sentEphemerals.length;
    expect(count).toBeLessThan(30);
    now += 1_000;
    await comparison.hear(ben, { kind: "comparison", from: 512 });
    expect(sentEphemerals).toHaveLength(count + 1);
  });
});
