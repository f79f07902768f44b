/**
 * One device among those who gossip: it tells a few others at once what is new, looks each round whether
 * somebody is still there, and compares on that occasion what both know. Nobody keeps who is here, and
 * nobody says again what others know: while nothing happens a round costs a question and an answer,
 * however many are here.
 *
 *   news ──▶ a few others at once ──▶ each of them a few others …      most know it in a second
 *        └─▶ mentioned in the next probes, O(log n) of them            nearly all know it
 *   all else: prints differ, and where they do both sides compare      everybody knows it
 *
 * Pure: the caller signs what is `due`, checks what comes in, whispers what `take` gives and wakes it.
 */
import type { Random } from "../env.ts";
import { type Gossip, joinedPrint, type Mention } from "../gossip/gossip.ts";
import { Prober, type ProberStep } from "../gossip/prober.ts";
import type { Rumour, RumourContent } from "../gossip/rumour.ts";
import type { GossipContent, WhisperContent } from "../gossip/whisper-content.ts";
import type { ReplicaId } from "../id/id.ts";
import { Newcomer } from "./newcomer.ts";
import { News } from "./news.ts";
import { Presence, type PresenceOptions } from "./presence.ts";
import { knowsFew, knowsNobody, Reply } from "./reply.ts";
import { Restraint } from "./restraint.ts";
import type { OwnPresence } from "./voice.ts";

const gossiperTimes = {
  /** While there is news, or something to find out. */
  roundMs: 1_000,
  quietRoundMs: 2_000,
  /** Of who is away: their device answers all the same. */
  idleRoundMs: 15_000,
  /** News that come closer together than this are passed on together. */
  passGapMs: 250,
  /** Timers of hidden pages wait up to a minute: whoever did nothing for longer has slept. */
  sleptMs: 90_000,
  /** Whoever fell silent is asked now and then for so long: they may be behind a cut that heals. */
  rememberMs: 3_600_000,
  /** Whoever fell silent so long ago may be back with many others. */
  backSoonMs: 600_000,
} as const;

/** Up to so many others a rumour goes to all present, in one whisper; beyond it is passed on. */
const smallCrowd = 20;
/** So many hear at once of what this device does, and so many of what it was told. */
const tellOwn = 4;
const tellOn = 2;
/** A device that is away, with nothing to learn or watch, probes in one of so many rounds. */
const restingRounds = 4;
/** Between the questions of who learns who is here. */
const learnGapMs = 50;

export interface Outgoing {
  /** Undefined: everybody present. */
  readonly to: ReplicaId | undefined;
  readonly content: GossipContent | Extract<WhisperContent, { kind: "presence" }>;
}

export class Gossiper {
  readonly presence: Presence;
  readonly #self: ReplicaId;
  readonly #random: Random;
  readonly #prober: Prober;
  #out: Outgoing[] = [];
  readonly #news: News;
  #passAt = Number.NEGATIVE_INFINITY;
  #roundAt = Number.NEGATIVE_INFINITY;
  readonly #newcomer = new Newcomer();
  /** Whoever spoke last knew the same. */
  #isLevel = false;
  #wasWorthIt = false;
  #awakeAt = Number.POSITIVE_INFINITY;
  #isTurnOfNext = false;
  #roundsRested = 0;
  readonly #restraint = new Restraint();

  constructor(options: PresenceOptions) {
    this.presence = new Presence(options);
    this.#news = new News(this.presence);
    this.#self = options.self;
    this.#random = options.random;
    this.#prober = new Prober(options.random);
  }

  set(own: OwnPresence): void {
    this.presence.voice.set(own);
  }

  /** What to sign and hand to `said`. */
  due(now: number): RumourContent | undefined {
    return this.presence.voice.due(now);
  }

  said(rumour: Rumour): void {
    if (!this.presence.voice.said(rumour)) return;
    this.#news.add(this.#self, false);
    this.#tellOwn(rumour);
  }

  /** There are others to talk to, these among them. */
  meet(present: readonly ReplicaId[], now: number): void {
    this.#newcomer.meet(
      present.filter((replica) => replica !== this.#self && !this.presence.isHere(replica)),
    );
    this.#roundAt = now;
    const own = this.presence.voice.rumour;
    if (own !== undefined) this.#tellOwn(own);
  }

  /** There is nobody to talk to. */
  cutOff(now: number): void {
    this.presence.cutOff(now);
  }

  /** Of what `from` whispered: the rumours whose signatures are to be checked, one of each replica. */
  toCheck(from: ReplicaId, content: Outgoing["content"]): readonly Rumour[] {
    const all = new Map(rumoursOf(content).map((rumour) => [rumour.replica, rumour]));
    const isWorthIt = (rumour: Rumour) => rumour.replica === from || this.presence.isNews(rumour);
    return [...all.values()].filter(isWorthIt);
  }

  /**
   * What `from` whispered. Whether what is shown may be another.
   * @param genuine those of its rumours that are signed by whom they name; the others are hearsay.
   * @param isForAll it was whispered to everybody present: nobody needs to pass it on.
   */
  hear(
    from: ReplicaId,
    content: Outgoing["content"],
    genuine: readonly Rumour[],
    isForAll: boolean,
    now: number,
  ): boolean {
    // One whisper must not make everybody answer, or run errands.
    if (isForAll && content.kind !== "presence") return false;
    if (!this.#restraint.mayHear(from, now)) return false;
    this.#wakeUp(now);
    const lost = this.presence.reconnected(now);
    if (lost > 0) this.#startAnew(lost);
    const isFound = this.presence.gaveSign(from, now);
    if (isFound) this.#news.add(from, false);
    for (const step of this.#prober.heard(from, now)) this.#do(step, now);

    const fresh = this.presence.hear(genuine, from, now);
    // What others tell a newcomer they all know.
    const isOld = this.#newcomer.isLearning && content.kind === "answer";
    if (fresh.length > 0 && this.presence.hereCount === fresh.length) {
      // Until now there was nobody to ask.
      this.#roundAt = Math.min(this.#roundAt, now + gossiperTimes.roundMs);
    }
    for (const { replica } of fresh) {
      if (!isOld) this.#news.add(replica, !isForAll);
    }
    if (content.kind === "presence") {
      // Heard twice is no matter; but who comes back from long ago has to go beyond what is known.
      const own = genuine.find(({ replica }) => replica === from);
      const newer = own === undefined ? undefined : this.presence.newerThan(own);
      if (newer !== undefined) this.#whisper(from, { kind: "presence", rumours: [newer] });
      return isFound || fresh.length > 0;
    }

    if (content.kind === "answer") this.#prober.answered(from, content.number, now);
    if (content.kind === "errand") {
      this.#do(this.#prober.run(from, content.number, content.replica, now), now);
    }
    const isNews = this.#answer(from, content, genuine, now) || fresh.length > 0;
    // Where one thing was missing more may be.
    if (content.kind === "answer") {
      this.#wasWorthIt = isNews;
      this.#newcomer.answered(isNews || content.gossip.mentions.length > 0);
    }
    return isFound || isNews;
  }

  /** Whether what is shown may be another. */
  tick(now: number): boolean {
    this.#wakeUp(now);
    const has = this.presence.expire(now);
    for (const step of this.#prober.tick(now, () => this.presence.anybody())) this.#do(step, now);
    if (now >= this.#roundAt) this.#round(now);
    if (this.#news.isUrgent && now >= this.#passAt) this.#pass(now);
    return has;
  }

  /** When to call `due` and `tick`. */
  get wakeAtMs(): number {
    return Math.min(
      this.presence.voice.dueAtMs,
      this.presence.wakeAtMs,
      this.#prober.wakeAtMs,
      this.#roundAt,
      this.#news.isUrgent ? this.#passAt : Number.POSITIVE_INFINITY,
    );
  }

  /** What is to be whispered, since it was last asked. */
  take(): readonly Outgoing[] {
    const out = this.#out;
    this.#out = [];
    return out;
  }

  /** What was known before a laptop was closed is nothing to tell others. */
  #wakeUp(now: number): void {
    if (now > this.#awakeAt + gossiperTimes.sleptMs) this.presence.cutOff(this.#awakeAt);
    this.#awakeAt = now;
  }

  // Rounds

  #round(now: number): void {
    // Rounds stay short, because a long pause is taken for sleep.
    if (this.#mayRest() && ++this.#roundsRested < restingRounds) {
      return this.#beginRound(now, gossiperTimes.idleRoundMs);
    }
    this.#roundsRested = 0;
    const stranger = this.#newcomer.nextStranger(this.presence.hereCount > 0);
    const next = stranger ?? this.#nextToAsk();
    if (next !== undefined) this.#do(this.#prober.ask(next, now), now);
    // A cut heals unannounced.
    const isTurn = next === undefined || this.#random.fraction() < 0.2;
    const gone = isTurn ? this.#anySilent(now) : undefined;
    if (gone !== undefined) this.#do(this.#prober.call(gone, now), now);
    const { roundMs, quietRoundMs, idleRoundMs } = gossiperTimes;
    const isIdle = this.presence.voice.own.status === "away" && !this.#newcomer.isLearning;
    const isAlone = next === undefined && gone === undefined;
    const isQuiet = this.#news.isNone && this.#isLevel;
    this.#beginRound(now, isIdle || isAlone ? idleRoundMs : isQuiet ? quietRoundMs : roundMs);
  }

  /** Not while the next device by id is in use: this one is the first to notice if it disappears. */
  #mayRest(): boolean {
    const { presence } = this;
    if (presence.voice.own.status !== "away" || this.#newcomer.isLearning) return false;
    if (!this.#isLevel || !this.#news.isNone) return false;
    const next = presence.after(this.#self);
    return next !== undefined && presence.rumourOf(next)?.status === "away";
  }

  /**
   * In turns the one whose id follows, so that everybody is asked by somebody in every other round, and
   * anybody, so that all compare with all.
   */
  #nextToAsk(): ReplicaId | undefined {
    this.#isTurnOfNext = !this.#isTurnOfNext;
    return this.#isTurnOfNext ? this.presence.after(this.#self) : this.presence.next();
  }

  /** Where answers take long, rounds do, too. */
  #beginRound(now: number, afterMs: number): void {
    const pause = Math.max(afterMs, 2 * this.#prober.patienceMs);
    this.#roundAt = now + pause * (1 + 0.2 * this.#random.fraction());
  }

  #do(step: ProberStep | undefined, now: number): void {
    switch (step?.kind) {
      case undefined:
        return;
      case "probe":
        return this.#whisper(step.to, {
          kind: "probe",
          number: step.number,
          gossip: this.#opening(step.to, now),
        });
      case "errand": {
        const { number, replica } = step;
        return this.#whisper(step.to, { kind: "errand", number, replica, gossip: this.#nothing() });
      }
      case "answer":
        return this.#whisper(step.to, {
          kind: "answer",
          number: step.number,
          gossip: this.#nothing(),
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

  /** What a question says besides. */
  #opening(to: ReplicaId, now: number): Gossip {
    const mentions = this.#news.mentions(now);
    // So that it can say that it is there.
    const isMentioned = mentions.some(({ replica }) => replica === to);
    if (!isMentioned && !this.presence.isHere(to)) {
      mentions.push(this.presence.mentionOf(to, now));
    }
    const { prints } = this.presence;
    const looksFurther = this.#newcomer.isLearning || (!this.#isLevel && this.#looksFurther(now));
    return {
      prints: looksFurther ? prints : [joinedPrint(prints)],
      whole: [],
      mentions,
      rumours: [],
    };
  }

  /** News on their way make a difference, too: they need no search, unless some may be back after a cut. */
  #looksFurther(now: number): boolean {
    // At the idle pace, news have long arrived by the next round.
    if (this.presence.voice.own.status === "away") return true;
    if (this.#news.isNone || this.#wasWorthIt || this.#random.fraction() < 0.1) return true;
    const [silent] = this.presence.silent(now - gossiperTimes.backSoonMs);
    return silent !== undefined;
  }

  #nothing(): Gossip {
    return { prints: [joinedPrint(this.presence.prints)], whole: [], mentions: [], rumours: [] };
  }

  /** Perhaps everybody was cut off, and nobody knows of anybody any more. */
  #startAnew(lost: number): void {
    this.#newcomer.startAnew(lost);
    const own = this.presence.voice.rumour;
    if (own === undefined) return;
    this.#news.add(this.#self, false);
    this.#tellOwn(own);
  }

  // Answers

  /** Says what `from` lacks and asks for what this device does; whether it learned of a silence. */
  #answer(
    from: ReplicaId,
    content: GossipContent,
    genuine: readonly Rumour[],
    now: number,
  ): boolean {
    const { prints, whole, rumours: told } = content.gossip;
    const { presence } = this;
    this.#isLevel = joinedPrint(prints) === joinedPrint(presence.prints);
    if (this.#isLevel) this.#newcomer.isLevel();
    // At the idle pace, repeating what others already know would go on for minutes.
    if (this.#isLevel && presence.voice.own.status === "away") this.#news.stopMentioning();

    let isNews = false;
    const reply = new Reply(presence, this.#self);
    const checked = new Set(genuine);
    const hearsay = told.filter((rumour) => !checked.has(rumour)).map(mentionedBy);
    const mentions = [...content.gossip.mentions, ...hearsay];
    for (const mention of mentions) {
      isNews = this.#react(mention, from, reply, now) || isNews;
    }
    const mentioned = new Set(mentions.map(({ replica }) => replica));
    reply.complete(whole, mentioned);
    if (knowsFew(prints) && this.#restraint.mayTellMuch(from)) reply.welcome();
    if (!this.#isLevel) reply.compare(prints, this.#random);
    if (knowsNobody(prints)) reply.recall(now);
    if (content.kind === "probe" && !this.#isLevel) reply.addNews(this.#news, mentioned);
    const gossip = reply.finish(from, now);
    if (content.kind === "probe") {
      this.#whisper(from, { kind: "answer", number: content.number, gossip });
    } else if (gossip.rumours.length + gossip.mentions.length + gossip.whole.length > 0) {
      this.#whisper(from, { kind: "gossip", gossip });
    }
    // Whoever learns goes on at once.
    if (content.kind === "answer" && this.#newcomer.isLearning) {
      this.#roundAt = Math.min(this.#roundAt, now + learnGapMs);
    }
    return isNews;
  }

  /** To one mention; whether it was news of somebody. */
  #react(mention: Mention, from: ReplicaId, reply: Reply, now: number): boolean {
    const { replica } = mention;
    switch (this.presence.hearMention(mention, from, now)) {
      case "tell":
        reply.tell(replica, mention);
        return false;
      case "ask":
        if (this.#restraint.mayAskFor(replica, now)) reply.mention(replica);
        return false;
      case "warn":
        reply.mention(replica);
        return false;
      case "doubt":
        this.#doubt(mention, now);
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

  /** Tells somebody that they are said to be silent: they say otherwise, or do not answer here either. */
  #doubt(mention: Mention, now: number): void {
    if (!this.#restraint.mayDoubt(now)) return;
    const step = this.#prober.ask(mention.replica, now);
    if (step?.kind !== "probe") return;
    const gossip = { ...this.#nothing(), mentions: [mention] };
    this.#whisper(step.to, { kind: "probe", number: step.number, gossip });
  }

  // News

  #tellOwn(rumour: Rumour): void {
    const content = { kind: "presence", rumours: [rumour] } as const;
    const crowd = this.#newcomer.crowd(this.presence.hereCount);
    if (crowd < smallCrowd) return this.#whisper(undefined, content);
    const told = this.#some(tellOwn);
    told.push(...this.#newcomer.strangers.slice(0, tellOwn - told.length));
    for (const to of told) this.#whisper(to, content);
  }

  #pass(now: number): void {
    this.#passAt = now + Math.max(gossiperTimes.passGapMs, this.#prober.patienceMs / 2);
    const { rumours, mentions } = this.#news.take(now);
    const gossip = { ...this.#nothing(), mentions, rumours };
    const content =
      mentions.length === 0
        ? ({ kind: "presence", rumours } as const)
        : ({ kind: "gossip", gossip } as const);
    if (rumours.length + mentions.length === 0) return;
    for (const to of this.#some(tellOn)) this.#whisper(to, content);
  }

  #some(count: number): ReplicaId[] {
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

  #whisper(to: ReplicaId | undefined, content: Outgoing["content"]): void {
    this.#out.push({ to, content });
  }
}

const rumoursOf = (content: Outgoing["content"]): readonly Rumour[] =>
  content.kind === "presence" ? content.rumours : content.gossip.rumours;

const mentionedBy = ({ replica, incarnation, version }: Rumour): Mention => ({
  ...{ replica, incarnation, version },
  silentS: undefined,
});
