/**
 * Runs the presence gossip protocol for one device. It pushes changes to a few peers immediately.
 * In each round it probes one peer and compares state with it. There is no central list and known
 * state is not resent, so an idle round costs one probe and one reply in a space of any size.
 * While nothing changes, active devices exchange heartbeats instead (heartbeats.ts).
 *
 *   change ──▶ a few peers at once ──▶ a few more each …       reaches most in a second
 *          └─▶ mentioned in the next O(log n) probes           reaches nearly all
 *   the rest: peers compare where their fingerprints differ    reaches all
 *
 * It does no I/O. The caller signs the result of `due`, verifies incoming presence updates (signed presence
 * updates), sends the messages from `take`, and calls `tick`.
 */
import type { Random } from "../env.ts";
import { type Gossip, joinedPrint, type Mention } from "../gossip/gossip.ts";
import { Prober, type ProberStep } from "../gossip/prober.ts";
import type { PresenceUpdate, PresenceUpdateContent } from "../gossip/presence-update.ts";
import type { GossipContent, EphemeralContent } from "../gossip/ephemeral-content.ts";
import type { ReplicaId } from "../id/id.ts";
import { Heartbeats } from "./heartbeats.ts";
import { Newcomer } from "./newcomer.ts";
import { News } from "./news.ts";
import { Presence, type PresenceOptions } from "./presence.ts";
import { knowsFew, knowsNobody, Reply } from "./reply.ts";
import { GossipRateLimits } from "./rate-limits.ts";
import type { OwnPresence } from "./voice.ts";

const gossiperTimes = {
  /** The round interval while changes are spreading or peers disagree. */
  roundMs: 1_000,
  quietRoundMs: 2_000,
  /** The round interval while the user is away. The device still replies to probes. */
  idleRoundMs: 15_000,
  /** Changes within this interval are forwarded in one batch. */
  passGapMs: 250,
  /** A longer gap between calls means sleep. Timers in hidden pages can lag by a minute. */
  sleptMs: 90_000,
  /** How long a silent replica is still probed occasionally, in case a network partition heals. */
  rememberMs: 3_600_000,
  /** A replica that went silent this recently may return with many others, after a partition. */
  backSoonMs: 600_000,
} as const;

/** With fewer peers than this, a presence update is broadcast. Otherwise it spreads by gossip. */
const broadcastPeersMax = 20;
/** How many peers get this device's own updates, and how many get forwarded ones. */
const ownFanout = 4;
const forwardFanout = 2;
/** An away device with nothing to learn or monitor probes once in this many rounds. */
const restingRounds = 4;
/** The interval between probes while the device discovers who is present. */
const learnGapMs = 50;

export interface Outgoing {
  /** Undefined for a broadcast. */
  readonly to: ReplicaId | undefined;
  readonly content: GossipContent | Extract<EphemeralContent, { kind: "presence" }>;
}

export class Gossiper {
  readonly presence: Presence;
  readonly #self: ReplicaId;
  readonly #random: Random;
  readonly #prober: Prober;
  readonly #heartbeats = new Heartbeats();
  #out: Outgoing[] = [];
  readonly #news: News;
  #forwardAt = Number.NEGATIVE_INFINITY;
  #roundAt = Number.NEGATIVE_INFINITY;
  readonly #newcomer = new Newcomer();
  /** Whether the last peer's fingerprint matched ours. */
  #isInSync = false;
  #lastReplyHadNews = false;
  #awakeAt = Number.POSITIVE_INFINITY;
  #isTurnOfNext = false;
  #roundsRested = 0;
  readonly #limits = new GossipRateLimits();

  constructor(options: PresenceOptions) {
    this.presence = new Presence(options);
    this.#news = new News(this.presence);
    this.#self = options.self;
    this.#random = options.random;
    this.#prober = new Prober(options.random);
  }

  set(own: OwnPresence): void {
    // The next round joins or leaves the ring of heartbeats.
    if (own.status !== this.presence.voice.own.status) this.#hastenRound(this.#awakeAt);
    this.presence.voice.set(own);
  }

  /** Returns the update, if one is due, that the caller must sign and pass to `said`. */
  due(now: number): PresenceUpdateContent | undefined {
    return this.presence.voice.due(now);
  }

  said(presenceUpdate: PresenceUpdate): void {
    if (!this.presence.voice.said(presenceUpdate)) return;
    this.#news.add(this.#self, false);
    this.#sendOwnPresenceUpdate(presenceUpdate);
  }

  /** Called when peers become reachable. `present` lists some of them. */
  meet(present: readonly ReplicaId[], now: number): void {
    this.#newcomer.meet(
      present.filter((replica) => replica !== this.#self && !this.presence.isHere(replica)),
    );
    this.#roundAt = now;
    const own = this.presence.voice.presenceUpdate;
    if (own !== undefined) this.#sendOwnPresenceUpdate(own);
  }

  /** Checks now whether a present replica still responds. */
  probe(replica: ReplicaId, now: number): void {
    if (this.presence.isHere(replica)) this.#do(this.#prober.ask(replica, now), now);
  }

  /** Called when no peer is reachable. */
  cutOff(now: number): void {
    this.presence.cutOff(now);
  }

  /** Selects the presence updates whose signatures the caller must verify, at most one per replica. */
  toCheck(from: ReplicaId, content: Outgoing["content"]): readonly PresenceUpdate[] {
    const all = new Map(
      presenceUpdatesOf(content).map((presenceUpdate) => [presenceUpdate.replica, presenceUpdate]),
    );
    const isWorthIt = (presenceUpdate: PresenceUpdate) =>
      presenceUpdate.replica === from || this.presence.isNews(presenceUpdate);
    return [...all.values()].filter(isWorthIt);
  }

  /**
   * Handles a message. Returns whether the displayed presence may have changed.
   * @param genuine the presence updates whose signatures were verified. The others are treated as mentions.
   * @param isForAll whether the message was a broadcast, which needs no forwarding.
   */
  hear(
    from: ReplicaId,
    content: Outgoing["content"],
    genuine: readonly PresenceUpdate[],
    isForAll: boolean,
    now: number,
  ): boolean {
    // A single broadcast must not make every device reply or send probes.
    if (isForAll && content.kind !== "presence") return false;
    if (!this.#limits.mayHear(from, now)) return false;
    this.#wakeUp(now);
    const lost = this.presence.reconnected(now);
    if (lost > 0) this.#restartDiscovery(lost);
    const isFound = this.presence.gaveSign(from, now);
    if (isFound) this.#news.add(from, false);
    this.#heartbeats.incoming.noteMessage(from, now);
    for (const step of this.#prober.heard(from, now)) this.#do(step, now);

    const fresh = this.presence.hear(genuine, from, now);
    // Replies to a newcomer hold state that the others already have, so it is not forwarded.
    const isOld = this.#newcomer.isLearning && content.kind === "answer";
    if (fresh.length > 0 && this.presence.hereCount === fresh.length) {
      // These are the first known peers, so start probing soon.
      this.#hastenRound(now);
    }
    for (const { replica } of fresh) {
      if (!isOld) this.#news.add(replica, !isForAll);
    }
    if (content.kind === "presence") {
      // A returning sender with an outdated version must learn which version to exceed.
      const own = genuine.find(({ replica }) => replica === from);
      const newer = own === undefined ? undefined : this.presence.newerThan(own);
      if (newer !== undefined) this.#send(from, { kind: "presence", presenceUpdates: [newer] });
      return isFound || fresh.length > 0;
    }

    if (content.kind === "answer") this.#prober.answered(from, content.number, now);
    if (content.kind === "errand") {
      this.#do(this.#prober.run(from, content.number, content.replica, now), now);
    }
    const isNews = this.#answer(from, content, genuine, now) || fresh.length > 0;
    // If this reply had something new, more may be missing.
    if (content.kind === "answer") {
      this.#lastReplyHadNews = isNews;
      this.#newcomer.answered(isNews || content.gossip.mentions.length > 0);
    }
    return isFound || isNews;
  }

  /** Runs the timers. Returns whether the displayed presence may have changed. */
  tick(now: number): boolean {
    this.#wakeUp(now);
    const has = this.presence.expire(now);
    for (const step of this.#prober.tick(now, () => this.presence.anybody())) this.#do(step, now);
    if (now >= this.#roundAt) this.#round(now);
    this.#exchangeHeartbeats(now);
    if (this.#news.isUrgent && now >= this.#forwardAt) this.#forwardChanges(now);
    return has;
  }

  /** When to call `due` and `tick`. */
  get wakeAtMs(): number {
    return Math.min(
      this.presence.voice.dueAtMs,
      this.presence.wakeAtMs,
      this.#prober.wakeAtMs,
      this.#heartbeats.wakeAtMs,
      this.#roundAt,
      this.#news.isUrgent ? this.#forwardAt : Number.POSITIVE_INFINITY,
    );
  }

  /** Returns and clears the queue of outgoing messages. */
  take(): readonly Outgoing[] {
    const out = this.#out;
    this.#out = [];
    return out;
  }

  /** Detects sleep, so that stale state is not gossiped after waking. */
  #wakeUp(now: number): void {
    if (now > this.#awakeAt + gossiperTimes.sleptMs) this.presence.cutOff(this.#awakeAt);
    this.#awakeAt = now;
  }

  // Rounds

  #round(now: number): void {
    const others = this.#isActive(this.#self) ? [...this.presence.here()] : [];
    this.#heartbeats.setRing(
      this.#self,
      others.filter((each) => this.#isActive(each)),
      now,
    );
    // Skip rounds instead of lengthening them, because a long pause is treated as sleep.
    if (this.#mayRest() && ++this.#roundsRested < restingRounds) {
      return this.#beginRound(now, gossiperTimes.idleRoundMs);
    }
    this.#roundsRested = 0;
    const stranger = this.#newcomer.nextStranger(this.presence.hereCount > 0);
    const next = stranger ?? this.#nextToAsk();
    if (next !== undefined && this.#needsProbe(next)) this.#do(this.#prober.ask(next, now), now);
    // Probe a silent replica occasionally, because nothing announces that a partition has healed.
    const isTurn = next === undefined || this.#random.fraction() < 0.2;
    const gone = isTurn ? this.#anySilent(now) : undefined;
    if (gone !== undefined) this.#do(this.#prober.call(gone, now), now);
    const { roundMs, quietRoundMs, idleRoundMs } = gossiperTimes;
    const isIdle = this.presence.voice.own.status === "away" && !this.#newcomer.isLearning;
    const isAlone = next === undefined && gone === undefined;
    const isQuiet = this.#news.isNone && this.#isInSync;
    this.#beginRound(now, isIdle || isAlone ? idleRoundMs : isQuiet ? quietRoundMs : roundMs);
  }

  #hastenRound(now: number): void {
    this.#roundAt = Math.min(this.#roundAt, now + gossiperTimes.roundMs);
  }

  #isActive(replica: ReplicaId): boolean {
    return this.presence.presenceUpdateOf(replica)?.status === "online";
  }

  /** False if heartbeats monitor the replica, and there is nothing to spread or find out. */
  #needsProbe(replica: ReplicaId): boolean {
    if (!this.#news.isNone || !this.#isInSync || this.#newcomer.isLearning) return true;
    if (this.#prober.wakeAtMs < Infinity) return true;
    return !this.#isActive(this.#self) || !this.#isActive(replica);
  }

  #exchangeHeartbeats(now: number): void {
    const late = this.#heartbeats.incoming.takeDue(now);
    if (late !== undefined) this.probe(late, now);
    const to = this.#heartbeats.outgoing.takeDue(now);
    if (to !== undefined) this.#send(to, { kind: "gossip", gossip: this.#emptyGossip() });
  }

  /**
   * Whether rounds may be skipped: not while the next device by id, which we monitor, is active.
   */
  #mayRest(): boolean {
    const { presence } = this;
    if (presence.voice.own.status !== "away" || this.#newcomer.isLearning) return false;
    if (!this.#isInSync || !this.#news.isNone) return false;
    const next = presence.after(this.#self);
    return next !== undefined && presence.presenceUpdateOf(next)?.status === "away";
  }

  /**
   * Alternates between the next replica by id, so that each is probed every other round, and a
   * random one, so that all pairs eventually compare.
   */
  #nextToAsk(): ReplicaId | undefined {
    this.#isTurnOfNext = !this.#isTurnOfNext;
    return this.#isTurnOfNext ? this.presence.after(this.#self) : this.presence.next();
  }

  /** Schedules the next round. Slow replies lengthen the interval. */
  #beginRound(now: number, afterMs: number): void {
    const pause = Math.max(afterMs, 2 * this.#prober.patienceMs);
    this.#roundAt = now + pause * (1 + 0.2 * this.#random.fraction());
  }

  #do(step: ProberStep | undefined, now: number): void {
    switch (step?.kind) {
      case undefined:
        return;
      case "probe":
        return this.#send(step.to, {
          kind: "probe",
          number: step.number,
          gossip: this.#gossipForProbe(step.to, now),
        });
      case "errand": {
        const { number, replica } = step;
        return this.#send(step.to, {
          kind: "errand",
          number,
          replica,
          gossip: this.#emptyGossip(),
        });
      }
      case "answer":
        return this.#send(step.to, {
          kind: "answer",
          number: step.number,
          gossip: this.#emptyGossip(),
        });
      case "silent":
        if (!this.presence.isHere(step.replica)) return;
        this.presence.fellSilent(step.replica, step.sinceMs, now);
        this.#news.add(step.replica, true);
        return;
      case "cut off":
        return this.presence.cutOff(now);
    }
  }

  /** Builds the gossip that is attached to a probe. */
  #gossipForProbe(to: ReplicaId, now: number): Gossip {
    const mentions = this.#news.mentions(now);
    // Tell a target that is considered absent, so that it can refute that.
    const isMentioned = mentions.some(({ replica }) => replica === to);
    if (!isMentioned && !this.presence.isHere(to)) {
      mentions.push(this.presence.mentionOf(to, now));
    }
    const { prints } = this.presence;
    const looksFurther = this.#newcomer.isLearning || (!this.#isInSync && this.#looksFurther(now));
    return {
      prints: looksFurther ? prints : [joinedPrint(prints)],
      whole: [],
      mentions,
      presenceUpdates: [],
    };
  }

  /**
   * Whether to send per-bucket fingerprints. Changes that are still spreading also cause a
   * mismatch, but need no search unless replicas may be returning from a partition.
   */
  #looksFurther(now: number): boolean {
    // At the idle interval, changes have finished spreading by the next round.
    if (this.presence.voice.own.status === "away") return true;
    if (this.#news.isNone || this.#lastReplyHadNews || this.#random.fraction() < 0.1) return true;
    const [silent] = this.presence.silent(now - gossiperTimes.backSoonMs);
    return silent !== undefined;
  }

  #emptyGossip(): Gossip {
    return {
      prints: [joinedPrint(this.presence.prints)],
      whole: [],
      mentions: [],
      presenceUpdates: [],
    };
  }

  /** Restarts discovery after a long disconnection, in which others may have lost state too. */
  #restartDiscovery(lost: number): void {
    this.#newcomer.startAnew(lost);
    const own = this.presence.voice.presenceUpdate;
    if (own === undefined) return;
    this.#news.add(this.#self, false);
    this.#sendOwnPresenceUpdate(own);
  }

  // Replies

  /**
   * Sends the state that `from` lacks and requests the state that this device lacks. Returns
   * whether a replica was found to be silent or back.
   */
  #answer(
    from: ReplicaId,
    content: GossipContent,
    genuine: readonly PresenceUpdate[],
    now: number,
  ): boolean {
    const { prints, whole, presenceUpdates: received } = content.gossip;
    const { presence } = this;
    this.#isInSync = joinedPrint(prints) === joinedPrint(presence.prints);
    if (this.#isInSync) this.#newcomer.isLevel();
    // At the idle interval, repeating known changes would go on for minutes.
    if (this.#isInSync && presence.voice.own.status === "away") this.#news.stopMentioning();

    let isNews = false;
    const reply = new Reply(presence, this.#self);
    const checked = new Set(genuine);
    const hearsay = received
      .filter((presenceUpdate) => !checked.has(presenceUpdate))
      .map(mentionedBy);
    const mentions = [...content.gossip.mentions, ...hearsay];
    for (const mention of mentions) {
      isNews = this.#react(mention, from, reply, now) || isNews;
    }
    const mentioned = new Set(mentions.map(({ replica }) => replica));
    reply.complete(whole, mentioned);
    if (knowsFew(prints) && this.#limits.mayTellMuch(from)) reply.welcome();
    if (!this.#isInSync) reply.compare(prints, this.#random);
    if (knowsNobody(prints)) reply.recall(now);
    if (content.kind === "probe" && !this.#isInSync) reply.addNews(this.#news, mentioned);
    const gossip = reply.finish(from, now);
    if (content.kind === "probe") {
      this.#send(from, { kind: "answer", number: content.number, gossip });
    } else if (gossip.presenceUpdates.length + gossip.mentions.length + gossip.whole.length > 0) {
      this.#send(from, { kind: "gossip", gossip });
    }
    // During discovery, send the next probe almost immediately.
    if (content.kind === "answer" && this.#newcomer.isLearning) {
      this.#roundAt = Math.min(this.#roundAt, now + learnGapMs);
    }
    return isNews;
  }

  /** Handles a peer's unsigned report of a replica's version. Returns whether presence changed. */
  #react(mention: Mention, from: ReplicaId, reply: Reply, now: number): boolean {
    const { replica } = mention;
    switch (this.presence.hearMention(mention, from, now)) {
      case "tell":
        reply.tell(replica, mention);
        return false;
      case "ask":
        if (this.#limits.mayAskFor(replica, now)) reply.mention(replica);
        return false;
      case "warn":
        reply.mention(replica);
        return false;
      case "doubt":
        this.#verifySilence(mention, now);
        return false;
      case "found":
        this.#news.add(replica, false);
        return true;
      case "warned":
        this.#news.add(replica, true);
        return true;
      case undefined:
        return false;
    }
  }

  /** Probes a replica that was reported silent. It either refutes the report or fails again. */
  #verifySilence(mention: Mention, now: number): void {
    if (!this.#limits.mayDoubt(now)) return;
    const step = this.#prober.ask(mention.replica, now);
    if (step?.kind !== "probe") return;
    const gossip = { ...this.#emptyGossip(), mentions: [mention] };
    this.#send(step.to, { kind: "probe", number: step.number, gossip });
  }

  // Spreading changes

  #sendOwnPresenceUpdate(presenceUpdate: PresenceUpdate): void {
    const content = { kind: "presence", presenceUpdates: [presenceUpdate] } as const;
    const crowd = this.#newcomer.crowd(this.presence.hereCount);
    if (crowd < broadcastPeersMax) return this.#send(undefined, content);
    const received = this.#randomPeers(ownFanout);
    received.push(...this.#newcomer.strangers.slice(0, ownFanout - received.length));
    for (const to of received) this.#send(to, content);
  }

  #forwardChanges(now: number): void {
    this.#forwardAt = now + Math.max(gossiperTimes.passGapMs, this.#prober.patienceMs / 2);
    const { presenceUpdates, mentions } = this.#news.take(now);
    // Peers that forwarding misses send no probes, so ours have to reach them.
    if (this.#isActive(this.#self)) this.#hastenRound(now);
    const gossip = { ...this.#emptyGossip(), mentions, presenceUpdates };
    const content =
      mentions.length === 0
        ? ({ kind: "presence", presenceUpdates } as const)
        : ({ kind: "gossip", gossip } as const);
    if (presenceUpdates.length + mentions.length === 0) return;
    for (const to of this.#randomPeers(forwardFanout)) this.#send(to, content);
  }

  #randomPeers(count: number): ReplicaId[] {
    const some = new Set<ReplicaId>();
    for (let tries = 0; tries < 2 * count && some.size < count; tries++) {
      const one = this.presence.anybody();
      if (one !== undefined) some.add(one);
    }
    return [...some];
  }

  #anySilent(now: number): ReplicaId | undefined {
    const silent = [...this.presence.silent(now - gossiperTimes.rememberMs)];
    return silent[Math.floor(this.#random.fraction() * silent.length)];
  }

  #send(to: ReplicaId | undefined, content: Outgoing["content"]): void {
    if (content.kind !== "presence") this.#heartbeats.outgoing.noteMessage(to, this.#awakeAt);
    this.#out.push({ to, content });
  }
}

const presenceUpdatesOf = (content: Outgoing["content"]): readonly PresenceUpdate[] =>
  content.kind === "presence" ? content.presenceUpdates : content.gossip.presenceUpdates;

const mentionedBy = ({ replica, incarnation, version }: PresenceUpdate): Mention => ({
  replica,
  incarnation,
  version,
  silentS: undefined,
});
