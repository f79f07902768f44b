/**
 * A tab's connection to the leader, the one tab of a device that syncs: direct calls while it
 * leads, otherwise a BroadcastChannel. Commands (`wish`) can be lost when a leader dies, and
 * callers that care resend them. Requests (`ask`) get a reply or time out.
 */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { HandAnswer, Network } from "../api/sync.ts";
import type { EngineDevice } from "./engine-device.ts";
import { type Observable, Cell, Events } from "../../platform/observable.ts";
import type { LeaderStatus } from "./status.ts";
import {
  type Answer,
  type LeaderRequest,
  type LeaderRequests,
  engineRequests,
  type Refusal,
} from "./leader-requests.ts";
import type { LeaderCommand } from "./tabs.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";

/** The maximum number of commands queued while no leader is known. */
const queuedCommandsMax = 64;
/** Slightly longer than the leader's own timeout for its relay. */
const answerWithinMs = 12_000;

const noLeaderAnswer: Refusal = {
  kind: "refused",
  code: codes.deadline,
  detail: "no tab of this device is connected",
};

interface Leader {
  readonly status: Observable<LeaderStatus>;
  readonly onAwareness: Events<SpaceAwareness>;
  wish(wish: LeaderCommand, tab: string): void;
  ask(question: LeaderRequest): Promise<Answer>;
}

export class EngineLink {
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
  protected readonly requests: Partial<LeaderRequests> = engineRequests;
  readonly #device: EngineDevice;
  #leader: Leader | undefined;
  #leaderTab: string | undefined;
  #wasLed = false;
  #unfollow: () => void = () => {};
  /** Commands queued while no leader was known. */
  #queuedCommands: LeaderCommand[] = [];
  /** Pending requests, which are repeated if this tab becomes the leader. */
  readonly #pendingRequests = new Set<(leader: Leader) => void>();

  /** @param network the state to report until a leader sends its status. */
  constructor(device: EngineDevice, network: Network) {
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

  wish(wish: LeaderCommand): void {
    if (this.#leader !== undefined) this.#leader.wish(wish, this.#device.tabs.id);
    else if (this.#leaderTab === undefined && this.#queuedCommands.length < queuedCommandsMax) {
      this.#queuedCommands.push(wish);
    }
    // Other tabs listen too, for example to update their read marks.
    this.#device.tabs.post({ kind: "wish", wish });
  }

  /** Sends a request (leader-requests.ts). It is refused if no leader answers in time. */
  async ask<Request extends LeaderRequest>(
    question: Request,
  ): Promise<Answer<Request["kind"]> | Refusal> {
    const answer = await (this.#leader?.ask(question) ?? this.#post(question));
    return answer as Answer<Request["kind"]> | Refusal;
  }

  /**
   * Submits a manual connection code (hand-codes.ts), or requests a new one if `code` is undefined.
   */
  async askByHand(space: SpaceTag, code: string | undefined): Promise<HandAnswer> {
    const answer = await this.ask({ kind: "hand", space, code });
    return answer.kind === "hand" ? answer.answer : { kind: "refused", reason: "failed" };
  }

  async answerAsker(space: SpaceTag, asker: ReplicaId, letsIn: boolean): Promise<boolean> {
    const answer = await this.ask({ kind: "answer asker", space, asker, letsIn });
    return answer.kind === "answered asker" && answer.isTold;
  }

  async freeFiles(
    space: SpaceTag,
    objects: readonly ObjectRef[],
  ): Promise<readonly BlobId[] | undefined> {
    const answer = await this.ask({ kind: "free files", space, objects });
    return answer.kind === "freed" ? answer.files : undefined;
  }

  #post(question: LeaderRequest): Promise<Answer> {
    const { env, tabs } = this.#device;
    const id = toHex(env.random.bytes(8));
    return new Promise((done) => {
      const finish = (answer: Answer) => {
        for (const each of cleanups) each();
        this.#pendingRequests.delete(askLeader);
        done(answer);
      };
      const askLeader = (leader: Leader): void => void leader.ask(question).then(finish);
      this.#pendingRequests.add(askLeader);
      const ask = () => tabs.post({ kind: "ask", id, question });
      const cleanups = [
        this.#device.scheduler.deadline(answerWithinMs, () => finish(noLeaderAnswer)),
        tabs.on("answer", (message) => {
          if (message.id === id) finish(message.answer);
        }),
        ...(this.requests[question.kind]?.isIdempotent ? [this.onLeader.on(ask)] : []),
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
