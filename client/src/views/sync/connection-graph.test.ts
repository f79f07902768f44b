import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { describe, expect, it } from "vitest";
import type { MemberRow } from "../../engine/api/members.ts";
import type { DeviceConnections } from "../../engine/api/sync.ts";
import { connectionGraph, expectedConnections } from "./connection-graph.ts";

/** One device per name, starting with the local device. A repeated name adds a second device. */
function people(...names: readonly string[]): MemberRow[] {
  return [...new Set(names)].map((name): MemberRow => {
    const devices = names.flatMap((each, at) =>
      each === name
        ? [
            {
              replica: `r${at}` as ReplicaId,
              isThis: at === 0,
              presence: "online" as const,
              ...{ lastSeen: undefined, path: undefined, behind: undefined },
            },
          ]
        : [],
    );
    return {
      ...{ id: name as MemberId, name, role: "editor", isMe: name === names[0] },
      ...{ presence: "online", lastSeen: undefined, where: undefined, typingIn: undefined },
      ...{ isVerified: false, namesake: undefined },
      devices,
    };
  });
}

/** The report of device `of`: its traffic with its relay, if any, and with its peers. */
const says = (
  of: number,
  relay?: number,
  peers: Readonly<Record<number, number>> = {},
): DeviceConnections => ({
  replica: `r${of}` as ReplicaId,
  connections: {
    relay,
    peers: Object.entries(peers).map(([at, passed]) => ({
      ...{ replica: `r${at}` as ReplicaId, passed },
    })),
  },
});

const linesOf = (...args: Parameters<typeof connectionGraph>) =>
  connectionGraph(...args).lines.map(({ id, way, passed }) => `${id}: ${way} ${passed}`);

describe("the connection graph's edges", () => {
  it("appear once per connection, whichever end reports it", () => {
    const said = [says(0, 9, { 1: 4 }), says(1, 3, { 0: 4, 2: 6 }), says(2, undefined, { 1: 7 })];
    expect(linesOf(people("Ana", "Ben", "Eva"), said)).toEqual([
      ...["r0: relay 9", "r0 r1: direct 4", "r1: relay 3", "r1 r2: direct 7"],
    ]);
  });

  it("omit a connection to this device that only the other device reports", () => {
    expect(linesOf(people("Ana", "Ben"), [says(0), says(1, undefined, { 0: 5 })])).toEqual([]);
  });

  it("exclude self-loops and devices outside the graph", () => {
    expect(linesOf(people("Ana"), [says(0, undefined, { 0: 1, 8: 1 })])).toEqual([]);
  });
});

describe("the connection graph's nodes", () => {
  it("stay inside the panel without overlapping, for one device and for twelve", () => {
    for (let count = 1; count <= 12; count++) {
      const names = Array.from({ length: count }, (_, at) => `Person ${at}`);
      const said = names.map((_, at) => says(at, 0));
      const { devices, relay, width, height, nameWidth } = connectionGraph(people(...names), said);
      const points = [relay, ...devices];
      expect(nameWidth).toBeGreaterThan(50);
      expect(points).toHaveLength(count + 1);
      for (const { x, y } of points) {
        expect(x).toBeGreaterThanOrEqual(nameWidth / 2);
        expect(x).toBeLessThanOrEqual(width - nameWidth / 2);
        expect(y).toBeGreaterThanOrEqual(16);
        expect(y).toBeLessThanOrEqual(height - 34);
      }
      for (const [at, a] of points.entries()) {
        for (const b of points.slice(at + 1)) {
          // An avatar is 32 px wide, with a 16 px label below it.
          expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(50);
        }
      }
    }
  });

  it("are in the same positions before and after the devices report their connections", () => {
    const members = people("Ana", "Ben", "Ana", "Eva");
    const { devices } = connectionGraph(members, expectedConnections(members));
    const known = connectionGraph(members, [says(0), says(1), says(2), says(3)]);
    const placesOf = (of: typeof devices) => of.map(({ replica, x, y }) => [replica, x, y]);
    expect(placesOf(devices)).toEqual(placesOf(known.devices));
  });
});

describe("the connection graph's text descriptions", () => {
  const wordsOf = (...args: Parameters<typeof connectionGraph>) =>
    connectionGraph(...args).devices.map(({ words }) => words);

  it("match the drawn edges", () => {
    const said = [says(0, 9, { 1: 4 }), says(1, undefined, { 0: 4, 2: 6 }), says(2)];
    expect(wordsOf(people("Ana", "Ben", "Ben"), said)).toEqual([
      "connected with the relay, and directly with Ben’s device 1",
      "connected directly with you and Ben’s device 2",
      "connected directly with Ben’s device 1",
    ]);
  });

  it("distinguish a device without connections from one that has not reported its connections", () => {
    const silent = { replica: "r1" as ReplicaId, connections: undefined };
    expect(wordsOf(people("Ana", "Ben"), [says(0), silent])).toEqual([
      "not connected to any device shown",
      "connections not reported yet",
    ]);
  });
});
