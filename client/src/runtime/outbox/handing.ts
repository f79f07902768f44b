/**
 * When own entries of one space may have left this device (shared/device/hollowing.ts has the row that says
 * so), for what was written and never left can be taken back.
 *
 * The row alone is not enough: a tab that was frozen while it led may wake up with its connections and go
 * on reading entries to send. So whoever is about to read any holds a Web Lock, shared, which nobody can
 * take away, until it has no connection left; and taking back needs that lock alone.
 *
 *   away ──an entry is to be read for somebody──▶ handing ──no connection is left──▶ away
 *
 * Invariants:
 *  1. `handing` begins with the lock, and with the row gone from the disk.
 *  2. The row comes back only while no tab of this device hands anything.
 */
import { beginHanding, type Doubt, endHanding, readDoubt } from "@skein/shared/device/hollowing.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { untilNoHold } from "./deletion-hold.ts";
import { moveEarlyPosts } from "./early-posts.ts";

export const handingLock = ({ device, tag }: SpaceCore): string => `${device.name}/handing/${tag}`;

/**
 * Runs `body` while no tab of this device hands anything, and none begins to; undefined where one may be. Who
 * comes at the same time waits: nobody is to be told that an entry may have left because another is taken back.
 */
export const whileAway = <T>(core: SpaceCore, body: () => Promise<T>): Promise<T | undefined> => {
  const { locks } = core.device.platform;
  const name = handingLock(core);
  return locks.request(`${name}/away`, () =>
    locks.request(name, { ifAvailable: true }, (lock) => (lock === null ? undefined : body())),
  );
};

interface Held {
  readonly release: () => void;
  /** The lock is given back a moment after `release`. Never rejects. */
  readonly released: Promise<unknown>;
  readonly ready: Promise<void>;
  isReady: boolean;
}

export class Handing {
  readonly #core: SpaceCore;
  /** Who might be given entries. */
  readonly #sessions: () => Iterable<Session>;
  #held: Held | undefined;
  /** Of the lock that was let go of last. */
  #released: Promise<unknown> | undefined;
  /** The row is there, as far as this tab knows. */
  #isAway = false;
  #ending = false;
  /** Somebody looked while lock or disk were waited for: once all have gone nothing else makes anybody look. */
  #isToLook = false;
  #closed = false;

  constructor(core: SpaceCore, sessions: () => Iterable<Session>) {
    this.#core = core;
    this.#sessions = sessions;
  }

  /** Before an own entry is read for somebody else. Undefined: it may be read. */
  begin(): Promise<void> | undefined {
    if (this.#held?.isReady === true) return undefined;
    this.#held ??= this.#hold();
    return this.#held.ready;
  }

  /**
   * Somebody has said what they hold. Answers with what they should not have, if there is such.
   *
   * They are given whatever is written next, which then need not wait for the lock and the disk.
   */
  async compared(): Promise<Doubt | undefined> {
    const { device, tag } = this.#core;
    await this.begin();
    return readDoubt(device.kv, tag);
  }

  /** Somebody has gone, or could not be reached. */
  look(): void {
    const [someone] = this.#sessions();
    this.#isToLook = this.#ending || this.#held?.isReady === false;
    const isOver = this.#held !== undefined || !this.#isAway;
    if (this.#closed || this.#isToLook || someone !== undefined || !isOver) return;
    this.#ending = true;
    this.#letGo();
    const ended = (): void => {
      this.#ending = false;
      this.#lookAgain();
    };
    // Where the disk refuses nothing can be taken back until it does not, and the next look tries again.
    this.#end().then(ended, ended);
  }

  close(): void {
    this.#closed = true;
    this.#letGo();
  }

  #lookAgain(): void {
    if (this.#isToLook) this.look();
  }

  /** How far others have the own log. */
  #heldTo(): number {
    const { log } = this.#core;
    return Math.max(0, ...[...this.#sessions()].map((session) => session.holdsTo(log)));
  }

  /** The last chance to cancel entries. */
  async #prepare(): Promise<void> {
    const core = this.#core;
    await untilNoHold(core, true);
    const isNew = core.record.get().admission.kind === "joiner" && core.sent.get().sentTo === 0;
    if (isNew && core.mayWrite && !this.#closed && core.head.get() + core.pending > 0) {
      // Messages in the wrong place are better than none.
      await whileAway(core, () => moveEarlyPosts(core)).catch(() => {});
      // The user may have deleted one meanwhile.
      await untilNoHold(core, true);
    }
  }

  #hold(): Held {
    const { locks } = this.#core.device.platform;
    const { promise: over, resolve: release } = Promise.withResolvers<void>();
    const granted = Promise.withResolvers<void>();
    const released = this.#prepare()
      .then(() =>
        locks.request(handingLock(this.#core), { mode: "shared" }, () => {
          granted.resolve();
          return over;
        }),
      )
      .catch(granted.reject);
    const ready = granted.promise.then(async () => {
      // A closed leader has no sessions left to send to.
      if (this.#closed) return;
      await beginHanding(this.#core.device.kv, this.#core.tag, this.#heldTo());
      this.#isAway = false;
      held.isReady = true;
    });
    const held: Held = { release, released, ready, isReady: false };
    ready.then(
      () => this.#lookAgain(),
      () => {
        // Whoever wanted to read tries again.
        if (this.#held === held) this.#letGo();
        this.#lookAgain();
      },
    );
    return held;
  }

  #letGo(): void {
    this.#held?.release();
    this.#released = this.#held?.released ?? this.#released;
    this.#held = undefined;
  }

  /** Another tab that may be handing still leaves everything as it is. */
  async #end(): Promise<void> {
    const { device, tag, log } = this.#core;
    // Else this tab's own lock may be taken for another's.
    await this.#released;
    await whileAway(this.#core, async () => {
      await endHanding(device.kv, tag, log);
      this.#isAway = true;
    });
  }
}
