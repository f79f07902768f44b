/**
 * Many devices that run the production presence gossip through a relay that loses, delays and
 * partitions messages. It uses toy signatures, virtual time and one seed, and counts each message's
 * size on the wire.
 */
import { varintLength } from "@skein/shared/bytes/writer.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type {
  PresenceUpdate,
  PresenceUpdateContent,
} from "@skein/shared/gossip/presence-update.ts";
import { documentId, idBytes, type ReplicaId } from "@skein/shared/id/id.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { ephemeralHeadBytes } from "@skein/shared/protocol/ephemeral.ts";
import { Gossiper, type Outgoing } from "@skein/shared/presence/gossiper.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";

export interface CrowdOptions {
  readonly seed: number;
  readonly count: number;
  /** The probability that a message is lost. */
  readonly loss: number;
  /** The messages that the relay can forward per second. Further ones queue. */
  readonly perSecond?: number;
}

/** The one-way delay through a relay. */
const delayMs = { least: 15, most: 120 };
/** Frame type, space number, public key and the cipher's tag. */
const frameBytes = ephemeralHeadBytes + 1 + 1 + 32 + 16;
const signature = new Uint8Array(64);

export interface Member {
  readonly index: number;
  readonly replica: ReplicaId;
  gossiper: Gossiper;
  isAlive: boolean;
  /** The member's side of a partition. Messages do not cross between sides. */
  side: number;
  wakeAt: number;
}

interface Arrival {
  readonly to: Member;
  readonly from: Member;
  readonly out: Outgoing;
}

export class Crowd {
  readonly members: Member[] = [];
  readonly random: Prng;
  nowMs = 1_000_000;
  /** The total traffic since the start. */
  readonly sent = { ephemerals: 0, bytes: 0 };
  readonly received = { ephemerals: 0, bytes: 0 };
  /** Called whenever a member's view of presence may have changed. */
  onChanged: (member: Member) => void = () => {};
  readonly #options: CrowdOptions;
  readonly #membersById = new Map<ReplicaId, Member>();
  /** When the relay's queue will be empty. */
  #busyUntilMs = 0;
  readonly #agenda = new Map<number, (Arrival | Member)[]>();

  /** All members know each other from the start. */
  constructor(options: CrowdOptions) {
    this.#options = options;
    this.random = new Prng(options.seed);
    const presenceUpdates: PresenceUpdate[] = [];
    for (let index = 0; index < options.count; index++) {
      const member = this.#newMember(index);
      this.members.push(member);
      this.#membersById.set(member.replica, member);
      const said = member.gossiper.due(this.nowMs);
      if (said === undefined) throw new Error("a device begins by saying that it is here");
      const presenceUpdate = signed(said);
      member.gossiper.said(presenceUpdate);
      member.gossiper.take();
      presenceUpdates.push(presenceUpdate);
    }
    for (const member of this.members) {
      const gossip = { prints: [0], whole: [], mentions: [], presenceUpdates };
      const teller = this.members[(member.index + 1) % options.count];
      if (teller === undefined) continue;
      const content = { kind: "answer", number: 0, gossip } as const;
      member.gossiper.hear(teller.replica, content, presenceUpdates, false, this.nowMs);
      member.gossiper.take();
      // Rounds begin anywhere in the first second.
      this.#wake(member, this.nowMs + 1 + Math.floor(this.random.fraction() * 1_000));
    }
  }

  get alive(): Member[] {
    return this.members.filter(({ isAlive }) => isAlive);
  }

  member(index: number): Member {
    const member = this.members[index];
    if (member === undefined) throw new Error(`no member ${index}`);
    return member;
  }

  anybody(): Member {
    const { alive } = this;
    const one = alive[Math.floor(this.random.fraction() * alive.length)];
    if (one === undefined) throw new Error("nobody lives");
    return one;
  }

  /** Opens another document. Returns the presence version that the others must learn. */
  change(member: Member): number {
    const where = documentId(this.random.bytes(idBytes.document));
    member.gossiper.set({ status: "online", where, typing: false });
    this.#look(member);
    return member.gossiper.presence.voice.presenceUpdate?.version ?? 0;
  }

  /** Restarts the device, which then knows only the up to 20 present devices that a relay lists. */
  restart(member: Member): void {
    const present = this.#some(
      this.alive.filter((each) => each !== member).map(({ replica }) => replica),
      20,
    );
    member.gossiper = this.#newMember(member.index).gossiper;
    member.isAlive = true;
    member.gossiper.meet(present, this.nowMs);
    this.#look(member);
  }

  /** Pauses the relay, which then forwards its queue in order. */
  stall(ms: number): void {
    this.#busyUntilMs = Math.max(this.#busyUntilMs, this.nowMs) + ms;
  }

  get #forwardMs(): number {
    const { perSecond } = this.#options;
    return perSecond === undefined ? 0 : 1_000 / perSecond;
  }

  /**
   * Advances virtual time. `each` is called after every second, and stops the run by returning
   * true.
   */
  run(durationMs: number, each: () => boolean = () => false): void {
    const start = this.nowMs;
    while (this.nowMs < start + durationMs) {
      this.nowMs++;
      const due = this.#agenda.get(this.nowMs);
      this.#agenda.delete(this.nowMs);
      for (const event of due ?? []) {
        if ("out" in event) this.#arrive(event);
        else if (event.isAlive && event.wakeAt === this.nowMs) this.#look(event);
      }
      if ((this.nowMs - start) % 1_000 === 0 && each()) return;
    }
  }

  #newMember(index: number): Member {
    const id = new Uint8Array(16);
    new DataView(id.buffer).setUint32(12, index);
    // Spread the ids evenly, as hashes of keys would be.
    new DataView(id.buffer).setUint32(0, Math.imul(index + 1, 0x9e37_79b1) >>> 0);
    const replica = Array.from(id, (byte) => byte.toString(16).padStart(2, "0")).join("");
    const gossiper = new Gossiper({
      self: replica as ReplicaId,
      incarnation: 1_750_000_000_000 + this.nowMs,
      replicasMax: Math.max(limits.logsMax, this.#options.count),
      random: this.random,
    });
    const isAlive = true;
    return { index, replica: replica as ReplicaId, gossiper, isAlive, side: 0, wakeAt: 0 };
  }

  #arrive({ to, from, out }: Arrival): void {
    if (!to.isAlive) return;
    this.received.ephemerals++;
    this.received.bytes += bytesOf(out);
    const isForAll = out.to === undefined;
    const genuine = to.gossiper.toCheck(from.replica, out.content);
    const has = to.gossiper.hear(from.replica, out.content, genuine, isForAll, this.nowMs);
    this.#look(to, has);
  }

  #look(member: Member, isNews = false): void {
    const { gossiper } = member;
    const said = gossiper.due(this.nowMs);
    if (said !== undefined) gossiper.said(signed(said));
    const has = gossiper.tick(this.nowMs);
    for (const out of gossiper.take()) this.#send(member, out);
    if (has || isNews || said !== undefined) this.onChanged(member);
    const wakeAt = Math.max(this.nowMs + 1, Math.ceil(gossiper.wakeAtMs));
    if (Number.isFinite(wakeAt) && wakeAt !== member.wakeAt) this.#wake(member, wakeAt);
  }

  #wake(member: Member, at: number): void {
    member.wakeAt = at;
    this.#plan(at, member);
  }

  #send(from: Member, out: Outgoing): void {
    this.sent.ephemerals++;
    this.sent.bytes += bytesOf(out);
    const to = out.to === undefined ? this.members : [this.#membersById.get(out.to)];
    for (const member of to) {
      if (member === undefined || member === from || member.side !== from.side) continue;
      if (this.random.fraction() < this.#options.loss) continue;
      const delay = delayMs.least + this.random.fraction() * (delayMs.most - delayMs.least);
      this.#busyUntilMs = Math.max(this.#busyUntilMs, this.nowMs) + this.#forwardMs;
      this.#plan(Math.ceil(this.#busyUntilMs + delay), { to: member, from, out });
    }
  }

  #plan(at: number, event: Arrival | Member): void {
    const events = this.#agenda.get(at);
    if (events === undefined) this.#agenda.set(at, [event]);
    else events.push(event);
  }

  #some<Item>(items: readonly Item[], count: number): Item[] {
    const all = [...items];
    for (let index = 0; index < Math.min(count, all.length); index++) {
      const other = index + Math.floor(this.random.fraction() * (all.length - index));
      [all[index], all[other]] = [all[other] as Item, all[index] as Item];
    }
    return all.slice(0, count);
  }
}

const signed = (content: PresenceUpdateContent): PresenceUpdate => ({ ...content, signature });

/** Wire sizes are calculated, and occasionally checked against the real encoding. */
let asked = 0;
function bytesOf({ content }: Outgoing): number {
  const length = plainLengthOf(content);
  if (asked++ % 5_000 === 0 && encodeEphemeralContent(content).length !== length) {
    throw new Error(`${length} is not what ${content.kind} takes`);
  }
  return frameBytes + length;
}

function plainLengthOf(content: Outgoing["content"]): number {
  if (content.kind === "presence") return 1 + presenceUpdatesLength(content.presenceUpdates);
  const { prints, whole, mentions, presenceUpdates } = content.gossip;
  let length = 1 + 1 + 4 * prints.length + 1 + whole.length;
  length += varintLength(mentions.length) + presenceUpdatesLength(presenceUpdates);
  for (const { incarnation, version, silentS } of mentions) {
    length += 16 + varintLength(incarnation) + varintLength(version);
    length += varintLength(silentS === undefined ? 0 : silentS + 1);
  }
  if (content.kind !== "gossip") length += varintLength(content.number);
  return length + (content.kind === "errand" ? 16 : 0);
}

const presenceUpdatesLength = (presenceUpdates: readonly PresenceUpdate[]): number =>
  presenceUpdates.reduce(
    (sum, { incarnation, version, where }) =>
      sum + 83 + varintLength(incarnation) + varintLength(version) + (where === undefined ? 0 : 8),
    varintLength(presenceUpdates.length),
  );
