/**
 * Runs one channel's call on several devices, with lost, repeated and reordered signals, crashes and
 * changes of network. The faults then stop, and everybody leaves.
 */
import {
  callTickMs,
  camerasMax,
  participantExpiresMs,
  participantsMax,
  ringFreshMs,
  ringMs,
} from "@skein/client/model/calls/call-limits.ts";
import { CallRoom } from "@skein/client/model/calls/call-room.ts";
import type { CallSession } from "@skein/client/model/calls/call-session.ts";
import type { Participant } from "@skein/client/model/calls/participants.ts";
import { CallConnections } from "@skein/client/runtime/calls/call-connections.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { CallContent } from "@skein/shared/protocol/call-signal.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { CallLines, type Visit } from "./call-lines.ts";
import { FakeCallDevice, FakeCallNetwork } from "../support/fake-call-media.ts";

const delayMsMax = 4_000;
/** A caller's ringing, or a crashed session's expiry followed by a few retries. */
const calmMsMax = ringMs + 20_000;

class Device {
  readonly replica: ReplicaId;
  readonly member: MemberId;
  readonly hardware: FakeCallDevice;
  room!: CallRoom;
  connections!: CallConnections;
  cutUntilMs = 0;
  isRemoved = false;
  visit: Visit | undefined;
  /** The callers that this tab has answered or declined. */
  readonly handled = new Set<object>();
  /** The callers that this tab has declined, and those for whom it has rung. */
  readonly declined = new Set<Participant>();
  readonly rang = new Set<Participant>();
  /** The sessions whose departure this tab has received. */
  readonly departed = new Set<string>();

  constructor(number: number, member: number, network: FakeCallNetwork) {
    this.replica = `device ${number}` as ReplicaId;
    this.member = `member ${member}` as MemberId;
    this.hardware = new FakeCallDevice(network);
  }
}

export class CallSimulation {
  /** What happened, so that a test can check that its seeds reach every outcome. */
  readonly seen = new Set<string>();
  readonly #chat = new CallLines();
  readonly #random: Prng;
  readonly #isDirect: boolean;
  readonly #devices: Device[];
  readonly #loss: number;
  /** When each session was last in the call, and last ringing. */
  readonly #sessions = new Map<string, { aliveAtMs: number; ringingAtMs: number }>();
  #inFlight: { atMs: number; from: Device; to: Device; content: CallContent }[] = [];
  #hasFaults = true;
  #nowMs = 0;

  constructor(seed: number) {
    const random = new Prng(seed);
    const network = new FakeCallNetwork();
    const isCrowded = seed % 50 === 0;
    const count = isCrowded ? participantsMax + 3 : random.between(2, 4);
    const members = isCrowded ? count : random.between(2, count);
    this.#random = random;
    this.#isDirect = !isCrowded && random.chance(0.6);
    this.#loss = random.pick([0, 0.1, 0.3, 0.6]);
    this.#devices = Array.from({ length: count }, (_, at) => new Device(at, at % members, network));
    for (const device of this.#devices) this.#open(device);
  }

  /** Throws if a property does not hold. */
  run(): this {
    const random = this.#random;
    const isCrowded = this.#devices.length > participantsMax;
    for (const device of this.#devices) if (isCrowded || random.chance(0.4)) this.#join(device);
    for (const untilMs = random.between(5_000, 25_000); this.#nowMs < untilMs; this.#step())
      if (random.chance(0.12)) this.#act(random.pick(this.#devices));
    this.#hasFaults = false;
    this.#until(calmMsMax, () => this.#unsettled());
    for (const device of this.#devices) {
      if (random.chance(0.2)) this.#open(device);
      else this.#leave(device);
    }
    this.#until(participantExpiresMs + 1_000, () => this.#unsettled());
    this.#checkLines();
    return this;
  }

  #checkLines(): void {
    for (const { member, rang } of this.#devices)
      for (const { response, status } of rang)
        if (response !== "answered") this.#chat.lines.get(status.line ?? "")?.rang.add(member);
    for (const member of new Set(this.#devices.map((device) => device.member))) {
      const fault = this.#chat.fault(member);
      this.#require(fault === undefined, fault);
      for (const line of this.#chat.lines.keys()) {
        const outcome = this.#chat.outcome(line, member, true);
        this.seen.add(`line: ${typeof outcome === "number" ? "length" : outcome}`);
      }
    }
  }

  #until(limitMs: number, fault: () => string | undefined): void {
    const untilMs = this.#nowMs + limitMs;
    do this.#step();
    while (this.#nowMs < untilMs && (this.#inFlight.length > 0 || fault() !== undefined));
    this.#require(fault() === undefined, fault());
  }

  /** Starts a tab, in place of any that crashed. */
  #open(device: Device): void {
    const others = this.#devices.map(({ member }) => member).filter((id) => id !== device.member);
    const invited = [...new Set(others)];
    // Only a page that comes back adds the report that the crashed one has stored.
    const { line, parting } = device.room?.session?.attendance ?? {};
    if (line && parting && this.#random.chance(0.5))
      this.#chat.report(device.member, line, parting);
    this.#endVisit(device, "crashed");
    device.connections?.close();
    for (const set of [device.departed, device.declined, device.rang]) set.clear();
    device.room = new CallRoom(
      {
        me: device.member,
        isDirect: this.#isDirect,
        invited: () => invited,
        isMember: (replica) =>
          !this.#devices.some((one) => one.isRemoved && one.replica === replica),
        isBlocked: () => false,
        mayRing: () => true,
      },
      (name, report) => this.#chat.report(device.member, name, report),
    );
    device.connections = new CallConnections({
      media: device.hardware.newMedia(),
      now: () => this.#nowMs,
      settings: async (round) => {
        if (round > 0) this.seen.add("restarted");
        return { iceServers: [], iceTransportPolicy: "all" };
      },
      onMessage: () => {},
      onChanged: () => {},
    });
  }

  #join(device: Device): void {
    const id = Math.floor(this.#random.fraction() * 2 ** 48).toString(16);
    for (const participant of device.room.participants.all) device.handled.add(participant);
    const session = device.room.join(id, this.#nowMs);
    const { member } = device;
    device.visit = { member, lines: new Set(), talkedUnder: new Set() };
    this.#chat.visits.push(device.visit);
    const invited = new Set(this.#devices.map((each) => each.member)).size - 1;
    if (this.#isDirect ? session.isCaller : device.room.participants.all.length === 0)
      session.attendance.addLine(this.#chat.post(member, this.#isDirect ? invited : 0));
    this.#watch(device, session);
    session.media = { isMuted: false, video: this.#random.chance(0.7) ? "camera" : "off" };
    this.#sessions.set(id, { aliveAtMs: this.#nowMs, ringingAtMs: -Infinity });
  }

  #leave(device: Device): void {
    device.room.leave(this.#nowMs);
    this.#endVisit(device, "hung up");
  }

  #endVisit(device: Device, end: NonNullable<Visit["end"]>): void {
    if (device.visit) device.visit.end = end;
    device.visit = undefined;
  }

  #watch({ visit, room, member }: Device, { attendance: { line } }: CallSession): void {
    if (visit === undefined) return;
    visit.line = line;
    if (room.participants.all.some((each) => each.member !== member))
      (visit.talk ??= { fromMs: this.#nowMs, untilMs: 0 }).untilMs = this.#nowMs;
    if (line !== undefined) visit.lines.add(line);
    if (line !== undefined && visit.talk) visit.talkedUnder.add(line);
  }

  #act(device: Device): void {
    const random = this.#random;
    const caller = device.room.caller(this.#nowMs);
    if (caller !== undefined && random.chance(0.4)) {
      device.handled.add(caller);
      for (const each of device.room.participants.all)
        if (each.status.isRinging && each.response === undefined) device.declined.add(each);
      device.room.decline();
    } else if (device.room.session === undefined && random.chance(0.7)) this.#join(device);
    else if (random.chance(0.25)) this.#leave(device);
    else if (random.chance(0.24)) this.#open(device);
    else if (random.chance(0.4)) device.hardware.changeNetwork();
    else if (random.chance(0.3)) device.room.session?.links.clear();
    else if (random.chance(0.9)) device.cutUntilMs = this.#nowMs + random.between(0, 30_000);
    else device.isRemoved = true;
  }

  #step(): void {
    this.#nowMs += callTickMs;
    const nowMs = this.#nowMs;
    const due = this.#inFlight.filter(({ atMs }) => atMs <= nowMs);
    this.#inFlight = this.#inFlight.filter(({ atMs }) => atMs > nowMs);
    for (const { from, to, content } of due) {
      to.room.receive({ replica: from.replica, member: from.member }, content, nowMs);
      if (content.kind === "left") to.departed.add(content.session);
    }
    for (const device of this.#devices) {
      const { room, connections } = device;
      const { session } = room;
      const { outgoing, end } = room.tick(nowMs);
      if (session !== undefined) this.#watch(device, session);
      if (end !== undefined) this.seen.add(end);
      if (end !== undefined) this.#endVisit(device, end === "full" ? "hung up" : "by itself");
      if (room.session === undefined) connections.close();
      else connections.follow(room.session);
      if (room.session?.isOverCameraLimit) room.session.media = { isMuted: false, video: "off" };
      for (const { to, content } of outgoing) this.#send(device, to, content);
      this.#check(device);
    }
  }

  #send(from: Device, address: ReplicaId | undefined, content: CallContent): void {
    const [random, nowMs] = [this.#random, this.#nowMs];
    if (content.kind === "status" && content.isRinging)
      this.#sessions.get(content.session)!.ringingAtMs = nowMs;
    for (const to of this.#devices) {
      if (to === from || (address ?? to.replica) !== to.replica) continue;
      if (!this.#hasFaults) this.#inFlight.push({ atMs: nowMs, from, to, content });
      else if (nowMs >= Math.max(from.cutUntilMs, to.cutUntilMs) && !random.chance(this.#loss))
        do {
          const atMs = nowMs + (random.chance(0.3) ? random.between(0, delayMsMax) : 0);
          this.#inFlight.push({ atMs, from, to, content });
        } while (random.chance(0.15));
    }
  }

  /** The properties that hold at all times. */
  #check({ room, handled, declined, rang, departed, member }: Device): void {
    const nowMs = this.#nowMs;
    const slackMs = delayMsMax + 2 * callTickMs;
    if (room.session !== undefined) this.#sessions.get(room.session.id)!.aliveAtMs = nowMs;
    for (const { status, replica } of room.participants.all) {
      const goneMs = nowMs - this.#sessions.get(status.session)!.aliveAtMs;
      this.#require(goneMs <= participantExpiresMs + slackMs, "somebody stays listed");
      this.#require(!departed.has(status.session), "somebody is listed again after leaving");
      const isRemoved = this.#devices.some((one) => one.isRemoved && one.replica === replica);
      this.#require(!isRemoved, "a removed device is listed");
      if (room.session?.isCaller && status.isRinging) this.seen.add("simultaneous");
    }
    for (const { status } of declined)
      this.#chat.lines.get(status.line ?? "")?.declined.add(member);
    const caller = room.caller(nowMs);
    if (caller === undefined) return;
    this.seen.add("rang");
    rang.add(caller);
    const quietMs = nowMs - this.#sessions.get(caller.status.session)!.ringingAtMs;
    this.#require(quietMs <= ringFreshMs + slackMs, "a device rings for a call that is over");
    this.#require(!handled.has(caller), "a device rings after its user responded");
    this.#require(room.session === undefined, "a device rings for the call that it is in");
    this.#require(this.#isDirect && caller.member !== member, "a device rings without a caller");
  }

  /** The first property of a settled call that does not hold yet. */
  #unsettled(): string | undefined {
    const devices = this.#devices.filter(({ isRemoved }) => !isRemoved);
    const inCall = devices.filter(({ room }) => room.session !== undefined);
    const cameras = inCall.filter(({ room }) => room.session!.media.video !== "off");
    if (inCall.length > participantsMax) return "the call has too many participants";
    if (cameras.length > camerasMax) return "the call has too many cameras";
    if (this.#isDirect && new Set(inCall.map(({ member }) => member)).size === 1)
      return "somebody is alone in a direct call";
    const lines = new Set(inCall.map(({ room }) => room.session!.attendance.line));
    if (new Set(inCall.map(({ member }) => member)).size > 1 && lines.size > 1)
      return "the call has several lines";
    for (const device of devices) {
      const others = inCall.filter((other) => other !== device);
      const listed = device.room.participants.all.map(({ status }) => status.session);
      const expected = others.map(({ room }) => room.session!.id);
      if (listed.sort().join() !== expected.sort().join()) return "the participants differ";
      if (device.room.caller(this.#nowMs) !== undefined) return "a device rings for good";
      const { partners } = device.hardware;
      const wanted = device.room.session === undefined ? [] : others;
      if (partners.length !== wanted.length) return "a connection is missing or left over";
      if (!wanted.every(({ hardware }) => partners.includes(hardware))) return "a pair is apart";
      const links = [...(device.room.session?.links.values() ?? [])];
      if (links.some((link) => link.state(this.#nowMs) !== "connected")) return "a link is wrong";
      if (partners.length > 0) this.seen.add("connected");
    }
    return undefined;
  }

  #require(holds: boolean, fault: string | undefined): void {
    if (!holds) throw new Error(`${fault} after ${this.#nowMs} ms`);
  }
}
