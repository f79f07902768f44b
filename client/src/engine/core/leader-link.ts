/**
 * A tab's connection to the leader, the one tab of a device that syncs: direct calls while it
 * leads, otherwise a BroadcastChannel. Commands (`wish`) can be lost when a leader dies, and
 * callers that care resend them. Requests (`ask`) get a reply or time out.
 */
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Network } from "../api/sync.ts";
import type { Device } from "./device.ts";
import { type Observable, Cell, Events } from "../../platform/observable.ts";
import type { LeaderStatus } from "./status.ts";
import type { LeaderRequest, Question } from "./leader-requests.ts";
import type { LeaderCommand } from "./tabs.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";

/** The maximum number of commands queued while no leader is known. */
const queuedCommandsMax = 64;
/** Slightly longer than the leader's own timeout for its relay. */
const answerWithinMs = 12_000;

interface Leader {
  readonly status: Observable<LeaderStatus>;
  readonly onAwareness: Events<SpaceAwareness>;
  publishStatus(): void;
  wish(wish: LeaderCommand, tab: string): void;
  ask(question: Question): Promise<unknown>;
}

export class LeaderLink {
  readonly status: Cell<LeaderStatus>;
  /** Cursors of other tabs and devices. */
  readonly onAwareness = new Events<SpaceAwareness>();
  /** Fires when another tab becomes the leader. It knows nothing about this tab yet. */
  readonly onLeader = new Events<void>();
  /**
   * Fires when the leader changes, also to this tab. The previous one may have died between a
   * commit and its announcement.
   */
  readonly onSuccession = new Events<void>();
  readonly #device: Device;
  #leader: Leader | undefined;
  #leaderTab: string | undefined;
  #wasLed = false;
  #unfollow: () => void = () => {};
  /** Commands queued while no leader was known. */
  #queuedCommands: LeaderCommand[] = [];
  /** Pending requests, which are repeated if this tab becomes the leader. */
  readonly #pendingRequests = new Set<(leader: Leader) => void>();

  /** @param network the state to report until a leader sends its status. */
  constructor(device: Device, network: Network) {
    this.#device = device;
    this.status = new Cell({ network, spaces: new Map(), desks: new Map() });
    device.tabs.on("awareness", (news) => this.onAwareness.emit(news));
    device.tabs.on("status", ({ status }, from) => {
      if (this.#leader !== undefined) return;
      this.status.set(status);
      if (from === this.#leaderTab) return;
      this.#leaderTab = from;
      this.#noteLeaderChange();
      this.onLeader.emit();
      for (const wish of this.#queuedCommands.splice(0)) this.wish(wish);
    });
  }

  /** Called when this tab becomes the leader, or with undefined when it stops. */
  setLeader(leader: Leader | undefined): void {
    this.#unfollow();
    this.#leader = leader;
    this.#leaderTab = undefined;
    if (leader === undefined) {
      this.#device.tabs.post({ kind: "here" });
      return;
    }
    const follow = () => this.status.set(leader.status.get());
    const cleanups = [
      leader.status.subscribe(follow),
      leader.onAwareness.on((news) => this.onAwareness.emit(news)),
    ];
    this.#unfollow = () => cleanups.forEach((each) => each());
    follow();
    this.#noteLeaderChange();
    for (const wish of this.#queuedCommands.splice(0)) leader.wish(wish, this.#device.tabs.id);
    for (const ask of this.#pendingRequests) ask(leader);
  }

  #noteLeaderChange(): void {
    if (this.#wasLed) this.onSuccession.emit();
    this.#wasLed = true;
  }

  /**
   * Calls `listener` when a tab starts leading the space. That leader knows nothing of earlier
   * commands or unannounced changes.
   */
  onLed(space: SpaceTag, listener: () => void): () => void {
    const isLedNow = () => this.status.get().spaces.has(space);
    let isLed = isLedNow();
    const check = () => {
      const isNew = isLedNow() && !isLed;
      isLed = isLedNow();
      if (isNew) listener();
    };
    const cleanups = [
      this.status.subscribe(check),
      this.onLeader.on(() => {
        isLed = false;
        check();
      }),
    ];
    return () => cleanups.forEach((each) => each());
  }

  /** Brings `status` up to date if this tab leads. Otherwise it follows within 50 ms. */
  refreshStatus(): void {
    this.#leader?.publishStatus();
  }

  wish(wish: LeaderCommand): void {
    if (this.#leader !== undefined) this.#leader.wish(wish, this.#device.tabs.id);
    else if (this.#leaderTab === undefined && this.#queuedCommands.length < queuedCommandsMax) {
      this.#queuedCommands.push(wish);
    }
    // Other tabs listen too, for example to update their read marks.
    this.#device.tabs.post({ kind: "wish", wish });
  }

  /** Resolves with the request's fallback if no leader answers in time. */
  async ask<Fields, Reply>(
    { kind, fallback, isIdempotent = false }: LeaderRequest<Fields, Reply>,
    space: SpaceTag,
    fields: NoInfer<Fields>,
  ): Promise<Reply> {
    const question: Question = { kind, space, fields };
    const answer = await (this.#leader?.ask(question) ?? this.#post(question, isIdempotent));
    return (answer as Reply | undefined) ?? fallback;
  }

  #post(question: Question, isIdempotent: boolean): Promise<unknown> {
    const { env, tabs } = this.#device;
    const id = toHex(env.random.bytes(8));
    return new Promise((done) => {
      const finish = (answer?: unknown) => {
        for (const each of cleanups) each();
        this.#pendingRequests.delete(askLeader);
        done(answer);
      };
      const askLeader = (leader: Leader): void => void leader.ask(question).then(finish);
      this.#pendingRequests.add(askLeader);
      const ask = () => tabs.post({ kind: "ask", id, question });
      const cleanups = [
        this.#device.scheduler.deadline(answerWithinMs, () => finish()),
        tabs.on("answer", (message) => {
          if (message.id === id) finish(message.answer);
        }),
        ...(isIdempotent ? [this.onLeader.on(ask)] : []),
      ];
      ask();
    });
  }
}

export interface AwarenessNews {
  readonly document: DocumentId;
  readonly from: ReplicaId;
  /** The nonce of the sending writer session, from which its client ids are derived. */
  readonly nonce: Uint8Array;
  readonly update: Uint8Array;
}

export interface SpaceAwareness extends AwarenessNews {
  readonly space: SpaceTag;
}
