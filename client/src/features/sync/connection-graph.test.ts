import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { describe, expect, it } from "vitest";
import type { MemberRow } from "../../runtime/api/members.ts";
import type { DeviceConnections } from "../../runtime/api/sync.ts";
import { connectionGraph, expectedConnections } from "./connection-graph.ts";

/** One device of each, of whom the first is this one; a name given twice is a second device. */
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

/** What device `of` says: how much passed with its relay, if it has one, and with others. */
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

describe("lines", () => {
  it("are one for each connection, whoever speaks of it", () => {
    const said = [says(0, 9, { 1: 4 }), says(1, 3, { 0: 4, 2: 6 }), says(2, undefined, { 1: 7 })];
    expect(linesOf(people("Ana", "Ben", "Eva"), said)).toEqual([
      ...["r0: relay 9", "r0 r1: direct 4", "r1: relay 3", "r1 r2: direct 7"],
    ]);
  });

  it("from this device are drawn by its own word alone", () => {
    expect(linesOf(people("Ana", "Ben"), [says(0), says(1, undefined, { 0: 5 })])).toEqual([]);
  });

  it("lead to nobody who is not in the picture, and from nobody to themselves", () => {
    expect(linesOf(people("Ana"), [says(0, undefined, { 0: 1, 8: 1 })])).toEqual([]);
  });
});

describe("places", () => {
  it("stay in the panel and apart, for one device and for twelve", () => {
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
          // An avatar is 32 px wide, with a name of 16 below.
          expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(50);
        }
      }
    }
  });

  it("are kept from the first moment on, when no device has said anything", () => {
    const members = people("Ana", "Ben", "Ana", "Eva");
    const { devices } = connectionGraph(members, expectedConnections(members));
    const known = connectionGraph(members, [says(0), says(1), says(2), says(3)]);
    const placesOf = (of: typeof devices) => of.map(({ replica, x, y }) => [replica, x, y]);
    expect(placesOf(devices)).toEqual(placesOf(known.devices));
  });
});

describe("words", () => {
  const wordsOf = (...args: Parameters<typeof connectionGraph>) =>
    connectionGraph(...args).devices.map(({ words }) => words);

  it("say the same as the lines", () => {
    const said = [says(0, 9, { 1: 4 }), says(1, undefined, { 0: 4, 2: 6 }), says(2)];
    expect(wordsOf(people("Ana", "Ben", "Ben"), said)).toEqual([
      "connected with the relay, and directly with Ben’s device 1",
      "connected directly with you and Ben’s device 2",
      "connected directly with Ben’s device 1",
    ]);
  });

  it("tell who is connected with nobody from who has not said", () => {
    const silent = { replica: "r1" as ReplicaId, connections: undefined };
    expect(wordsOf(people("Ana", "Ben"), [says(0), silent])).toEqual([
      "not connected to any device shown",
      "connections not reported yet",
    ]);
  });
});
