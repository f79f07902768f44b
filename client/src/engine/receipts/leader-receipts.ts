/**
 * In the leader tab, exchanges a large space's receipts as ephemeral (unstored) messages, because
 * the stored registers that also carry them are published less often there. It sends how far this
 * device has received and read each log (shared/device/receipt-messages.ts), receives the same from
 * others, and asks for a resend after a loss. An empty receipt message is that request. It sends
 * nothing in small spaces, or between members who both get receipts through an inbox at the relay.
 */
import { type Addressee, ReceiptSender } from "@skein/shared/device/receipt-messages.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LeaderPresence } from "../peers/leader-presence.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LedReplica } from "../core/leader-service.ts";

/**
 * Online devices should have acknowledged an entry within this time. It doubles with each retry.
 */
const missedAfterMs = 5_000;
const missedAfterMsMax = 3_600_000;
/** With more devices than this, one broadcast replaces individual requests. */
const askedMax = 20;

export class LeaderReceipts {
  readonly #core: SpaceCore;
  readonly #registers: OwnRegisterStore;
  readonly #presence: LeaderPresence;
  readonly #post: ReceiptSender;
  /** The length of this device's log when this tab became the leader. */
  readonly #headBefore: number;
  readonly #cleanups: readonly (() => void)[];
  #missedAfterMs = missedAfterMs;
  #missedAtMs = Number.POSITIVE_INFINITY;

  constructor({ core, registerStore }: LedReplica, presence: LeaderPresence) {
    this.#core = core;
    this.#registers = registerStore;
    this.#presence = presence;
    this.#post = new ReceiptSender(core.device.env, registerStore);
    this.#headBefore = core.head.get();
    this.#cleanups = [
      core.head.subscribe(() => {
        this.#missedAfterMs = missedAfterMs;
        this.#missedAtMs = this.#now() + missedAfterMs;
      }),
      // Ephemeral receipts are not stored, so request them again for a new tab.
      core.device.tabs.on("here", () => {
        if (registerStore.isInLargeSpace) this.#askOwn();
      }),
    ];
  }

  /** Called when the set of online devices may have changed. */
  look(): void {
    this.#post.look();
  }

  /**
   * Called when a session starts. Receipts sent while this device was disconnected are lost. So it
   * asks the user's other devices for their read marks, or asks everyone if this device has written
   * anything.
   */
  met(present: readonly ReplicaId[], wasCutOff: boolean): void {
    this.#post.tellAgain(present);
    if (!wasCutOff || !this.#registers.isInLargeSpace) return;
    const { routes } = this.#registers;
    if (routes?.isAddressing === true && routes.withoutInbox.size === 0) return;
    // Other members have receipts for this device only if it has written since it started.
    if (this.#core.head.get() > this.#headBefore) return this.#presence.tellReceipts(undefined, []);
    this.#askOwn();
  }

  #askOwn(): void {
    const own = this.#core.ownReplicas();
    this.#ask(this.#here().filter((replica) => own.has(replica)));
  }

  hear(from: ReplicaId, parts: readonly ReceiptPart[]): void {
    if (parts.length === 0) return this.#post.tellAgain([from]);
    const { device, tag } = this.#core;
    device.tabs.post({ kind: "receipts", space: tag, from, parts });
    this.#core.registers.heardReceipts(from, parts);
  }

  wakeAtMs(): number {
    if (!this.#registers.isInLargeSpace) return Number.POSITIVE_INFINITY;
    return Math.min(this.#post.wakeAtMs(), this.#missedAtMs);
  }

  /** Call this only while connected. */
  tick(): void {
    if (!this.#registers.isInLargeSpace) return;
    const core = this.#core;
    const messages = this.#post.take(() => ({
      here: this.#withoutInbox(),
      me: core.me,
      memberOf: (log) => {
        const signer = core.signerOf(core.scope.logOf(log));
        return signer === core.replica ? undefined : core.memberOf(signer);
      },
    }));
    for (const { to, parts } of messages) this.#presence.tellReceipts(to, parts);
    if (this.#now() >= this.#missedAtMs) this.#askUnacknowledged();
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }

  /**
   * Asks online devices that have not acknowledged the newest entry. A relay can drop ephemeral
   * messages without the sender knowing.
   */
  #askUnacknowledged(): void {
    const { ledger, log, head } = this.#core;
    const missed = this.#here().filter((each) => ledger.deliveredTo(each, log) < head.get());
    this.#missedAfterMs = Math.min(2 * this.#missedAfterMs, missedAfterMsMax);
    this.#missedAtMs =
      missed.length === 0 ? Number.POSITIVE_INFINITY : this.#now() + this.#missedAfterMs;
    this.#ask(missed);
  }

  #ask(replicas: readonly ReplicaId[]): void {
    if (replicas.length > askedMax) return this.#presence.tellReceipts(undefined, []);
    for (const replica of replicas) this.#presence.tellReceipts(replica, []);
  }

  #here(): readonly ReplicaId[] {
    return this.#withoutInbox().map(({ replica }) => replica);
  }

  /** The online devices that may not get receipts through an inbox. */
  #withoutInbox(): readonly Addressee[] {
    const { routes } = this.#registers;
    if (routes?.isAddressing !== true) return this.#presence.here();
    return this.#presence.here().filter(({ replica }) => {
      const member = routes.memberOf(replica);
      return member !== undefined && routes.withoutInbox.has(member);
    });
  }

  #now(): number {
    return this.#core.device.env.clock.now();
  }
}
