import type { ConnectionsContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { beforeEach, expect, it } from "vitest";
import { ConnectionWatch, devicesToAsk } from "./connection-watch.ts";

const replica = (byte: number) => byte.toString(16).padStart(2, "0").repeat(16) as ReplicaId;
const [self, ben, eva, late] = [replica(1), replica(2), replica(3), replica(4)] as const;

let nowMs = 0;
let present: ReplicaId[] = [];
let said: { readonly to: ReplicaId; readonly content: ConnectionsContent }[] = [];
let watch: ConnectionWatch;
beforeEach(() => {
  nowMs = 1_000;
  present = [ben, eva];
  said = [];
  watch = new ConnectionWatch({
    clock: { now: () => nowMs },
    self,
    sessions: () => [
      { withRelay: true, proven: new Set(), passed: 7 },
      { withRelay: false, proven: new Set([ben]), passed: 2 },
    ],
    present: () => present,
    sendEphemeral: (to, content) => said.push({ to, content }),
    onChanged: () => {},
  });
});

const own = { relay: 7, peers: [{ replica: ben, passed: 2 }] };
const theirs = { relay: undefined, peers: [{ replica: self, passed: 2 }] };

it("does not ask devices about their connections, or list any, until a tab displays them", () => {
  expect(watch.facts()).toEqual([]);
  expect(said).toEqual([]);
});

it("reports local connections immediately, and other devices' when they respond", () => {
  watch.watch();
  expect(said).toEqual([ben, eva].map((to) => ({ to, content: { kind: "inquiry" } })));
  watch.hear(ben, { kind: "connections", connections: theirs });
  expect(watch.facts()).toEqual([
    { replica: self, connections: own },
    { replica: ben, connections: theirs },
    { replica: eva, connections: undefined },
  ]);
});

it("asks each device about its connections only once when two tabs want them at nearly the same time", () => {
  watch.watch();
  nowMs += 100;
  watch.watch();
  expect(said).toHaveLength(2);
  nowMs += 3_000;
  watch.watch();
  expect(said).toHaveLength(4);
});

it("forgets a device's connections when it stops answering, and all connections when no tab displays them", () => {
  watch.watch();
  watch.hear(ben, { kind: "connections", connections: theirs });
  nowMs += 9_000;
  watch.watch();
  nowMs += 1_000;
  expect(watch.facts()[1]).toEqual({ replica: ben, connections: undefined });
  nowMs += 9_000;
  expect(watch.facts()).toEqual([]);
});

it("ignores a list of connections from a device that was not asked", () => {
  watch.watch();
  watch.hear(late, { kind: "connections", connections: theirs });
  expect(watch.facts().map((each) => each.replica)).toEqual([self, ben, eva]);
});

it("tells each asking device about this device's connections at most once a second", () => {
  for (const from of [ben, ben, eva]) watch.hear(from, { kind: "inquiry" });
  const content = { kind: "connections", connections: own };
  expect(said).toEqual([ben, eva].map((to) => ({ to, content })));
  nowMs += 1_000;
  watch.hear(ben, { kind: "inquiry" });
  expect(said).toHaveLength(3);
});

it("a device asks only 11 of 40 devices for their connection lists, starting with those directly connected to it", () => {
  const all = Array.from({ length: 40 }, (_, at) => replica(at + 100));
  const asked = devicesToAsk(replica(130), all, new Set([replica(105), replica(138)]));
  const rest = [131, 132, 133, 134, 135, 136, 137, 139, 100];
  expect(asked).toEqual([138, 105, ...rest].map(replica));
});
