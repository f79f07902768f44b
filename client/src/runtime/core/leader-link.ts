/**
 * How any tab reaches the leader: itself while it leads, otherwise over the tabs' channel. Wishes may be
 * lost with a dying leader and are then made again by whoever cares; questions get an answer or a deadline.
 */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { FoundMentions } from "../api/notes.ts";
import type { FoundTexts } from "../api/space.ts";
import type { HandAnswer, Network } from "../api/sync.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { Device } from "./device.ts";
import { type Observable, Cell, Events } from "../../platform/observable.ts";
import type { LeaderStatus } from "./status.ts";
import type { Answer, Question, RelayAnswer, RelayQuestion, Wish } from "./tabs.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";

/** What a person does in the moments before any tab leads. */
const unheardMax = 64;
/** A little more than the leader itself waits for its relay. */
const answerWithinMs = 12_000;

/** Of the next leader. It may have heard them already, so only those that do no harm twice. */
const askedAgain: ReadonlySet<Question["kind"]> = new Set(["search", "mentions", "free files"]);

const silence: RelayAnswer = {
  kind: "refused",
  code: codes.deadline,
  detail: "no tab of this device is connected",
};

interface Leader {
  readonly status: Observable<LeaderStatus>;
  readonly onAwareness: Events<SpaceAwareness>;
  wish(wish: Wish, tab: string): void;
  ask(question: Question): Promise<Answer>;
}

export class LeaderLink {
  readonly status: Cell<LeaderStatus>;
  /** Cursors of other tabs and devices. */
  readonly onAwareness = new Events<SpaceAwareness>();
  /** Another tab leads, which has heard nothing of this one yet. */
  readonly onLeader = new Events<void>();
  /** Another tab leads than before, or this one: the last may have died between a commit and telling of it. */
  readonly onSuccession = new Events<void>();
  readonly #device: Device;
  #leader: Leader | undefined;
  #leaderTab: string | undefined;
  #wasLed = false;
  #unfollow: () => void = () => {};
  /** Made while no tab was known to lead: for the one that will. */
  #unheard: Wish[] = [];
  /** Questions that wait for an answer: a leader that has just begun has not heard them. */
  readonly #open = new Set<(leader: Leader) => void>();

  /** @param network what is said until a leader has spoken. */
  constructor(device: Device, network: Network) {
    this.#device = device;
    this.status = new Cell({ network, spaces: new Map(), desks: new Map() });
    device.tabs.on("awareness", (news) => this.onAwareness.emit(news));
    device.tabs.on("status", ({ status }, from) => {
      if (this.#leader !== undefined) return;
      this.status.set(status);
      if (from === this.#leaderTab) return;
      this.#leaderTab = from;
      this.#succeeded();
      this.onLeader.emit();
      for (const wish of this.#unheard.splice(0)) this.wish(wish);
    });
  }

  /** This tab leads, or leads no longer. */
  setLeader(leader: Leader | undefined): void {
    this.#unfollow();
    this.#leader = leader;
    this.#leaderTab = undefined;
    if (leader === undefined) {
      this.#device.tabs.post({ kind: "here" });
      return;
    }
    const follow = () => this.status.set(leader.status.get());
    const undo = [
      leader.status.subscribe(follow),
      leader.onAwareness.on((news) => this.onAwareness.emit(news)),
    ];
    this.#unfollow = () => undo.forEach((each) => each());
    follow();
    this.#succeeded();
    for (const wish of this.#unheard.splice(0)) leader.wish(wish, this.#device.tabs.id);
    for (const ask of this.#open) ask(leader);
  }

  #succeeded(): void {
    if (this.#wasLed) this.onSuccession.emit();
    this.#wasLed = true;
  }

  /** Calls back when a tab begins to lead the space: it knows of no wish, and of nothing that went untold. */
  onLed(space: SpaceTag, listener: () => void): () => void {
    const isLedNow = () => this.status.get().spaces.has(space);
    let isLed = isLedNow();
    const look = () => {
      const isNew = isLedNow() && !isLed;
      isLed = isLedNow();
      if (isNew) listener();
    };
    const undo = [
      this.status.subscribe(look),
      this.onLeader.on(() => {
        isLed = false;
        look();
      }),
    ];
    return () => undo.forEach((each) => each());
  }

  wish(wish: Wish): void {
    if (this.#leader !== undefined) this.#leader.wish(wish, this.#device.tabs.id);
    else if (this.#leaderTab === undefined && this.#unheard.length < unheardMax) {
      this.#unheard.push(wish);
    }
    // Other tabs listen too: what was read here is read there.
    this.#device.tabs.post({ kind: "wish", wish });
  }

  async ask(question: RelayQuestion): Promise<RelayAnswer> {
    const answer = await this.#ask(question);
    return answer.kind === "done" || answer.kind === "refused" ? answer : silence;
  }

  /** A code that people carry between devices (hand-codes.ts); undefined asks for one. */
  async askByHand(space: SpaceTag, code: string | undefined): Promise<HandAnswer> {
    const answer = await this.#ask({ kind: "hand", space, code });
    return answer.kind === "hand" ? answer.answer : { kind: "refused", reason: "failed" };
  }

  async search(space: SpaceTag, query: TextQuery): Promise<FoundTexts | undefined> {
    const answer = await this.#ask({ kind: "search", space, query });
    return answer.kind === "found" ? answer.found : undefined;
  }

  async mentions(
    space: SpaceTag,
    note: DocumentId,
    title: string,
  ): Promise<FoundMentions | undefined> {
    const answer = await this.#ask({ kind: "mentions", space, note, title });
    return answer.kind === "mentioned" ? answer.found : undefined;
  }

  async answerAsker(space: SpaceTag, asker: ReplicaId, letsIn: boolean): Promise<boolean> {
    const answer = await this.#ask({ kind: "answer asker", space, asker, letsIn });
    return answer.kind === "answered asker" && answer.isTold;
  }

  async freeFiles(
    space: SpaceTag,
    objects: readonly ObjectRef[],
  ): Promise<readonly BlobId[] | undefined> {
    const answer = await this.#ask({ kind: "free files", space, objects });
    return answer.kind === "freed" ? answer.files : undefined;
  }

  #ask(question: Question): Promise<Answer> {
    if (this.#leader !== undefined) return this.#leader.ask(question);
    const { env, tabs } = this.#device;
    const id = toHex(env.random.bytes(8));
    return new Promise((done) => {
      const finish = (answer: Answer) => {
        clearTimeout(deadline);
        for (const each of undo) each();
        this.#open.delete(askLeader);
        done(answer);
      };
      const askLeader = (leader: Leader): void => void leader.ask(question).then(finish);
      this.#open.add(askLeader);
      const deadline = setTimeout(() => finish(silence), answerWithinMs);
      const ask = () => tabs.post({ kind: "ask", id, question });
      const undo = [
        tabs.on("answer", (message) => {
          if (message.id === id) finish(message.answer);
        }),
        ...(askedAgain.has(question.kind) ? [this.onLeader.on(ask)] : []),
      ];
      ask();
    });
  }
}

export interface AwarenessNews {
  readonly document: DocumentId;
  readonly from: ReplicaId;
  /** Of the writer session that sent it: its client ids derive from it. */
  readonly nonce: Uint8Array;
  readonly update: Uint8Array;
}

export interface SpaceAwareness extends AwarenessNews {
  readonly space: SpaceTag;
}
