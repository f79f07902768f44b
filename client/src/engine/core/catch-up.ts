/**
 * Tracks how far this device's copy of a space is behind the relays and peers that it syncs with.
 */
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import type { Exchange } from "@skein/shared/sync/exchange.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "./space-core.ts";
import type { LeaderStatus } from "./status.ts";

/**
 * Receivers defer an entry whose Lamport time exceeds this number times the count of entries that
 * they have applied.
 */
const lamportPerEntryMax = 2 ** 16;

const pollMs = 20;
/** A device that lacks some keys never gets the whole history, and its other writes wait too. */
const firstHistoryMsMax = 15_000;

export class CatchUp {
  /** A reader's own unsent entries do not count, because they can never be sent. */
  readonly isInSync = new Cell(false);
  readonly isInSyncWithRelay = new Cell(false);
  /** The connections to relays and peers. Empty in a tab that does not lead. */
  readonly sessions = (): Iterable<Session> => this.#sessions ?? [];
  #sessions: Iterable<Session> | undefined;
  /**
   * Counts the entries that exist here or at a connected peer. The leader knows this before its
   * status reports it.
   */
  #countAtLeader: (() => number) | undefined;
  #equalsRelay: (() => boolean) | undefined;
  #hasParts: (() => boolean) | undefined;
  readonly #core: SpaceCore;
  #firstHistory: Promise<void> | undefined;
  #reported = 0;
  #isOnline = true;
  #wasInSync = false;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** Returns a function that stops following. */
  follow(status: Observable<LeaderStatus>): () => void {
    const update = (): void => {
      const {
        equal = false,
        equalsRelay = false,
        hasAll = false,
        missing = 0,
        network = status.get().network,
      } = status.get().spaces.get(this.#core.tag) ?? {};
      if (missing > 0) this.#reported = entriesWithin(this.#core.vector.get()) + missing;
      this.#isOnline = network.kind === "connecting" || network.kind === "connected";
      this.#wasInSync ||= equal;
      this.isInSync.set(equal || hasAll);
      this.isInSyncWithRelay.set(equal && equalsRelay);
    };
    update();
    return status.subscribe(update);
  }

  /** Returns a function to call when this tab no longer leads. */
  lead(
    { sessions, holdings }: Exchange,
    equalsRelay?: () => boolean,
    hasParts?: () => boolean,
  ): () => void {
    this.#sessions = sessions;
    this.#hasParts = hasParts;
    this.#equalsRelay = equalsRelay;
    this.#countAtLeader = () =>
      [...holdings.logs.values()].reduce(
        (sum, { to }) => sum + to,
        Math.max(0, ...Array.from(sessions, ({ missing }) => missing)),
      );
    return () => (this.#countAtLeader = this.#equalsRelay = this.#sessions = undefined);
  }

  /** `isInSyncWithRelay` without the delay of the status. False in a tab that does not lead. */
  get equalsRelayNow(): boolean {
    return this.#equalsRelay?.() === true;
  }

  /** Like `equalsRelayNow`, and no part of a snapshot is still to come. */
  get isCompleteNow(): boolean {
    return this.equalsRelayNow && this.#hasParts?.() === true;
  }

  get isOnline(): boolean {
    return this.#isOnline;
  }

  /** False for a new member who has not received anything from a peer yet. */
  get knowsHistory(): boolean {
    const { record, vector, log } = this.#core;
    if (this.#wasInSync || record.get().admission.kind !== "joiner") return true;
    return this.historyEnd > 0 || [...vector.get().keys()].some((each) => each !== log);
  }

  /** Whether this device is still receiving the space for the first time, or after an absence. */
  get isArriving(): boolean {
    if (this.#wasInSync || this.isInSync.get()) return false;
    const { record, vector, log } = this.#core;
    const { admission, removed } = record.get();
    if (removed !== undefined) return false;
    const isNew = admission.kind !== "founder";
    const hasNothing = [...vector.get().keys()].every((each) => each === log);
    return this.historyEnd > 0 || (isNew && hasNothing);
  }

  /**
   * Waits while a new member's history arrives, since it has the rules for their first messages.
   * Undefined if there is nothing to wait for. An offline device does not wait.
   */
  untilFirstHistory(): Promise<void> | undefined {
    const { isIntroduced, device } = this.#core;
    const isHere = (): boolean => this.knowsHistory && this.historyEnd === 0;
    const mustWait = isIntroduced ? !this.knowsHistory : !isHere();
    if (this.#firstHistory === undefined && mustWait) {
      this.#firstHistory = device.scheduler
        .poll(pollMs, () => !this.#isOnline || isHere(), firstHistoryMsMax)
        .then(() => (this.#firstHistory = undefined));
    }
    return this.#firstHistory;
  }

  /**
   * A Lamport time that no entry still to be loaded exceeds, since honest times never exceed the number of entries.
   * A post's time exceeds it, so that the post follows the history.
   * It is 0 once the history is here.
   */
  get historyEnd(): number {
    if (this.#wasInSync) return 0;
    const applied = entriesWithin(this.#core.vector.get());
    const unapplied = this.#core.head.get() - (this.#core.vector.get().get(this.#core.log) ?? 0);
    const known = Math.max(this.#reported, this.#countAtLeader?.() ?? 0);
    if (known <= applied + unapplied) return 0;
    // A relay that exaggerates must not block this log.
    return Math.min(known, lamportPerEntryMax * Math.max(1, applied));
  }
}
