/**
 * Derives a message's status (sent, delivered, read). Individual messages are never acknowledged.
 * An entry is delivered to a device if the device's delivery clock or read mark covers it. It is
 * delivered to a member if any of their devices has it. The status is computed on demand for one
 * entry, at a cost that depends on the audience's devices and not on the channel's length.
 *
 * Invariants (tests cite the numbers):
 * 1. read ≤ delivered ≤ of, and read ≤ sharing ≤ of. A read mark proves delivery.
 * 2. More evidence never lowers a status, and evidence is only ever added (`ledger.ts`).
 * 3. This device does not count as a recipient. The user's other devices make a message *sent*, and
 *    otherwise appear only in the details.
 * 4. "Read" does not wait for members who turned read receipts off. They still count if they had
 *    reported reading the message.
 */
import { getOrInsert } from "../bytes/maps.ts";
import type { DocumentId, MemberId, ReplicaId } from "../id/id.ts";

/**
 * `saving`: not committed yet. `waiting`: committed on this device only. `sent`: also stored
 * durably by a peer. `delivered`: received by the whole audience. `read`: also read by all who send
 * read receipts.
 */
export type Level = "saving" | "waiting" | "sent" | "delivered" | "read";

export const levels: readonly Level[] = ["saving", "waiting", "sent", "delivered", "read"];

export const greaterLevel = (a: Level, b: Level): Level =>
  levels.indexOf(a) >= levels.indexOf(b) ? a : b;

export interface Receipt {
  readonly level: Level;
  /** `delivered`, `read` and `of` (the total) count audience members, excluding the user. */
  readonly delivered: number;
  readonly read: number;
  readonly of: number;
  /** The number of audience members who send read receipts. */
  readonly sharing: number;
}

export type Reach = "waiting" | "delivered" | "read";

export interface DeviceInfo {
  readonly replica: ReplicaId;
  readonly reach: Reach;
  /** The time by which this device knew, in ms since 1970. It is an upper bound. */
  readonly byMs: number | undefined;
}

export interface MemberInfo {
  readonly member: MemberId;
  /** The furthest state among the member's devices. */
  readonly reach: Reach;
  /** The earliest time at which one of the devices reached that state. */
  readonly byMs: number | undefined;
  readonly devices: readonly DeviceInfo[];
  /** Whether the member sends read receipts. */
  readonly sharesReads: boolean;
}

export interface MessageInfo {
  /** The audience, in the order it was given. */
  readonly members: readonly MemberInfo[];
  readonly myOtherDevices: readonly DeviceInfo[];
  readonly sentByMs: number | undefined;
}

/** Identifies one of the user's entries and its audience. */
export interface Inquiry {
  readonly document: DocumentId;
  /** The user's replica that wrote the entry, which may be another device. */
  readonly author: ReplicaId;
  readonly seq: number;
  /** Whether the entry is durably committed on this device. */
  readonly durable: boolean;
  /** The members at the time of writing, in any order. It may include the user. */
  readonly audience: readonly MemberId[];
}

/** The current members and their devices. */
export interface Roster {
  readonly me: MemberId;
  /** This device. */
  readonly self: ReplicaId;
  /** The replica that signs a log or branch (log/branch.ts). */
  signerOf(log: ReplicaId): ReplicaId;
  replicasOf(member: MemberId): readonly ReplicaId[];
  /** A member who has left counts only for the messages that they had already received. */
  hasLeft(member: MemberId): boolean;
  /** Whether the member sends read receipts. */
  sharesReads(member: MemberId): boolean;
}

/** How far the user's logs have reached other peers: the greatest position ever known, or 0. */
export interface Evidence {
  /** The last entry that any peer other than the author's device has reported as committed. */
  storedTo(author: ReplicaId): number;
  storedByMs(author: ReplicaId, seq: number): number | undefined;
  /** According to the delivery clock of `replica`: its last received entry of each log. */
  deliveredTo(replica: ReplicaId, author: ReplicaId): number;
  deliveredByMs(replica: ReplicaId, author: ReplicaId, seq: number): number | undefined;
  /** According to the read mark of `replica`: its last read entry of each log in the document. */
  readTo(document: DocumentId, replica: ReplicaId, author: ReplicaId): number;
  readByMs(
    document: DocumentId,
    replica: ReplicaId,
    author: ReplicaId,
    seq: number,
  ): number | undefined;
}

/** How far a member has received and read one log in one document, on any of their devices. */
interface Progress {
  readonly deliveredTo: number;
  readonly readTo: number;
  readonly hasLeft: boolean;
  readonly sharesReads: boolean;
}

/** Valid for the durable entries of one log and document, until the evidence or roster changes. */
export type ProgressCache = Map<MemberId, Progress>;

export function deriveReceipt(
  evidence: Evidence,
  roster: Roster,
  inquiry: Inquiry,
  cache: ProgressCache = new Map(),
): Receipt {
  const counts = { delivered: 0, read: 0, of: 0, sharing: 0 };
  for (const member of new Set(inquiry.audience)) {
    if (member === roster.me) continue;
    const progress = getOrInsert(cache, member, () =>
      progressOf(evidence, roster, inquiry, member),
    );
    const isRead = progress.readTo >= inquiry.seq;
    const isDelivered = isRead || progress.deliveredTo >= inquiry.seq;
    if (isDelivered || !progress.hasLeft) counts.of++;
    if (isDelivered) counts.delivered++;
    if (isRead) counts.read++;
    if (isRead || (progress.sharesReads && !progress.hasLeft)) counts.sharing++;
  }
  // An entry from another of the user's devices that is stored here is already on two devices.
  const isHere = inquiry.durable && roster.signerOf(inquiry.author) !== roster.self;
  const isStored = isHere || evidence.storedTo(inquiry.author) >= inquiry.seq;
  return { level: levelOf(inquiry, isStored, counts), ...counts };
}

export function deriveMessageInfo(
  evidence: Evidence,
  roster: Roster,
  inquiry: Inquiry,
): MessageInfo {
  const { document, author, seq } = inquiry;
  const devicesOf = (member: MemberId): DeviceInfo[] =>
    roster.replicasOf(member).map((replica) => {
      const reach = reachOf(evidence, roster, inquiry, replica);
      const byMs =
        reach === "read"
          ? evidence.readByMs(document, replica, author, seq)
          : evidence.deliveredByMs(replica, author, seq);
      return { replica, reach, byMs };
    });

  const members = others(evidence, roster, inquiry).map((member): MemberInfo => {
    const devices = devicesOf(member);
    const reach = best(devices);
    const times = devices.flatMap((each) => (each.reach === reach ? each.byMs : []));
    const sharesReads = roster.sharesReads(member);
    return { member, reach, byMs: earliest(times), devices, sharesReads };
  });
  return {
    members,
    myOtherDevices: devicesOf(roster.me).filter(({ replica }) => replica !== roster.self),
    sentByMs: evidence.storedByMs(author, seq),
  };
}

/** The distinct audience members, except the user and those who left before receiving it. */
const others = (evidence: Evidence, roster: Roster, inquiry: Inquiry): MemberId[] =>
  [...new Set(inquiry.audience)].filter((member) => {
    if (member === roster.me || !roster.hasLeft(member)) return member !== roster.me;
    const reaches = roster
      .replicasOf(member)
      .map((each) => reachOf(evidence, roster, inquiry, each));
    return reaches.some((reach) => reach !== "waiting");
  });

function progressOf(
  evidence: Evidence,
  roster: Roster,
  inquiry: Inquiry,
  member: MemberId,
): Progress {
  let [deliveredTo, readTo] = [0, 0];
  for (const replica of roster.replicasOf(member)) {
    deliveredTo = Math.max(deliveredTo, heldTo(evidence, roster, inquiry, replica));
    readTo = Math.max(readTo, evidence.readTo(inquiry.document, replica, inquiry.author));
  }
  return {
    deliveredTo,
    readTo,
    hasLeft: roster.hasLeft(member),
    sharesReads: roster.sharesReads(member),
  };
}

function reachOf(evidence: Evidence, roster: Roster, inquiry: Inquiry, replica: ReplicaId): Reach {
  if (evidence.readTo(inquiry.document, replica, inquiry.author) >= inquiry.seq) return "read";
  return heldTo(evidence, roster, inquiry, replica) >= inquiry.seq ? "delivered" : "waiting";
}

function heldTo(evidence: Evidence, roster: Roster, inquiry: Inquiry, replica: ReplicaId): number {
  // The author's device has the entry, whatever its clock says so far.
  return inquiry.durable && (replica === roster.self || replica === roster.signerOf(inquiry.author))
    ? Infinity
    : evidence.deliveredTo(replica, inquiry.author);
}

function levelOf(
  { durable }: Inquiry,
  isStored: boolean,
  { delivered, read, of, sharing }: Pick<Receipt, "delivered" | "read" | "of" | "sharing">,
): Level {
  // An empty audience does not count as "delivered to everyone".
  if (of > 0 && delivered === of) return read > 0 && read === sharing ? "read" : "delivered";
  if (isStored) return "sent";
  return durable ? "waiting" : "saving";
}

function best(devices: readonly DeviceInfo[]): Reach {
  if (devices.some(({ reach }) => reach === "read")) return "read";
  return devices.some(({ reach }) => reach === "delivered") ? "delivered" : "waiting";
}

function earliest(times: readonly (number | undefined)[]): number | undefined {
  let first: number | undefined;
  for (const time of times) {
    if (time !== undefined && (first === undefined || time < first)) first = time;
  }
  return first;
}
