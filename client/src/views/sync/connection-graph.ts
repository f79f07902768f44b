/**
 * Computes the layout of the network map. The relay and all devices are on one circle, so no line
 * between two nodes passes through a third.
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type MemberRow, disambiguatedName } from "../../engine/api/members.ts";
import type { DeviceConnections } from "../../engine/api/sync.ts";
import { formatNames } from "../../language/formatting.ts";

/** A position in pixels from the top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface GraphDevice extends Point {
  readonly replica: ReplicaId;
  readonly member: MemberRow;
  readonly presence: MemberRow["presence"];
  readonly isThis: boolean;
  /** The device's number, from 1, if its member has several devices. */
  readonly number: number | undefined;
  /** A text description of the device's connections. */
  readonly words: string;
}

export interface GraphLine {
  /** The ids of both devices, or of the one device for a line to the relay. */
  readonly id: string;
  readonly way: "direct" | "relay";
  readonly from: Point;
  readonly to: Point;
  /** A counter of the changes sent over this connection. */
  readonly passed: number;
}

export interface Graph {
  readonly width: number;
  readonly height: number;
  /** The maximum width of a name label. */
  readonly nameWidth: number;
  readonly relay: Point;
  readonly devices: readonly GraphDevice[];
  readonly lines: readonly GraphLine[];
}

const devicesMax = 12;
/** The width of a 320 px panel without its margins. */
const width = 280;
/** The label width with twelve devices. */
const nameWidthMin = 52;
/** The room above an avatar's centre (half of it, and its ring) and below (with the name). */
const [above, below] = [20, 36] as const;
/** The preferred distance between neighbours on the circle. */
const apart = 72;
const radiusMin = 56;
const radiusMax = (width - nameWidthMin) / 2;

/** Places this device first, then the others in member order. Omits those of unknown members. */
export function connectionGraph(
  members: readonly MemberRow[],
  connections: readonly DeviceConnections[],
): Graph {
  const reportsByReplica = new Map(
    connections.map((each) => [each.replica, each.connections] as const),
  );
  const shown = members
    .flatMap((member) => member.devices.map((device, index) => ({ member, device, index })))
    .filter(({ device }) => reportsByReplica.has(device.replica))
    .sort((a, b) => Number(b.device.isThis) - Number(a.device.isThis));
  const count = shown.length + 1;
  const radius = Math.min(radiusMax, Math.max(radiusMin, (apart * count) / (2 * Math.PI)));
  const [relay = center(radius), ...places] = circle(count, radius);
  const placeOf = new Map(shown.map(({ device }, at) => [device.replica, places[at] ?? relay]));

  const self = shown.find(({ device }) => device.isThis)?.device.replica;
  const lines = new Map<string, GraphLine>();
  for (const [replica, report] of reportsByReplica) {
    const from = placeOf.get(replica);
    if (from === undefined || report === undefined) continue;
    if (report.relay !== undefined) {
      lines.set(replica, { id: replica, way: "relay", from, to: relay, passed: report.relay });
    }
    for (const { replica: peer, passed } of report.peers) {
      const to = placeOf.get(peer);
      // Ignore other devices' reports of connections to this one, which knows its own.
      if (to === undefined || peer === replica || peer === self) continue;
      const id = idOf(replica, peer);
      const known = lines.get(id);
      // Both ends count the same changes, so the higher count is the more recent.
      const most = Math.max(passed, known?.passed ?? 0);
      lines.set(id, { id, way: "direct", from, to, passed: most });
    }
  }

  const nameOf = new Map(
    shown.map(({ member, device, index }) => [device.replica, nameInSentence(member, index)]),
  );
  const devices = shown.map(({ member, device, index }): GraphDevice => {
    const { replica, isThis, presence } = device;
    const neighbours = [...nameOf]
      .filter(([other]) => lines.has(idOf(replica, other)))
      .map(([, name]) => name);
    const hasReported = reportsByReplica.get(replica) !== undefined;
    return {
      ...(placeOf.get(replica) ?? relay),
      replica,
      member,
      presence,
      isThis,
      number: member.devices.length > 1 ? index + 1 : undefined,
      words: describeConnections(lines.has(replica), neighbours, hasReported),
    };
  });
  const height = 2 * radius + above + below;
  // A label may extend to the margin or to its neighbour's label.
  const between = 2 * radius * Math.sin(Math.PI / count);
  const nameWidth = Math.floor(Math.min(between, width - 2 * radius));
  return { width, height, nameWidth, relay, devices, lines: [...lines.values()] };
}

/** The devices that will probably be shown, for the layout before connections are reported. */
export function expectedConnections(members: readonly MemberRow[]): readonly DeviceConnections[] {
  return members
    .flatMap(({ devices }) => devices)
    .filter(({ isThis, presence }) => isThis || presence !== "offline")
    .sort((a, b) => Number(b.isThis) - Number(a.isThis))
    .slice(0, devicesMax)
    .map(({ replica }) => ({ replica, connections: undefined }));
}

/** Returns a label such as "You" or "Ben, device 2". */
export function nameOfDevice(member: MemberRow, index: number): string {
  const { isMe, devices } = member;
  const whose = isMe ? t("You") : disambiguatedName(member);
  return devices.length > 1
    ? t("{name}, device {number}", { name: whose, number: index + 1 })
    : whose;
}

function nameInSentence(member: MemberRow, index: number): string {
  const [{ isMe, devices }, name] = [member, disambiguatedName(member)];
  if (devices.length === 1) return isMe ? t("you", { context: "connected directly with" }) : name;
  return isMe
    ? t("your device {number}", { number: index + 1 })
    : t("{name}’s device {number}", { name, number: index + 1 });
}

function describeConnections(
  hasRelay: boolean,
  neighbours: readonly string[],
  hasReported: boolean,
): string {
  if (neighbours.length > 0) {
    const names = formatNames(neighbours, 12);
    return hasRelay
      ? t("connected with the relay, and directly with {names}", { names })
      : t("connected directly with {names}", { names });
  }
  if (hasRelay) return t("connected with the relay");
  return hasReported ? t("not connected to any device shown") : t("connections not reported yet");
}

const idOf = (...ends: readonly [ReplicaId, ReplicaId]): string => ends.toSorted().join(" ");

const center = (radius: number): Point => ({ x: width / 2, y: radius + above });

/** Returns evenly spaced points, clockwise from the top. */
function circle(count: number, radius: number): Point[] {
  const { x, y } = center(radius);
  return Array.from({ length: count }, (_, at) => {
    const angle = (2 * Math.PI * at) / count;
    return { x: x + radius * Math.sin(angle), y: y - radius * Math.cos(angle) };
  });
}
