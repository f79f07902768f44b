/**
 * Decides which members get delivery and read receipts through their inbox, where the relay stores
 * those addressed to one member. The others need a broadcast, because a device of theirs syncs
 * without a relay.
 */
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { registerPace } from "@skein/shared/device/register-pace.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { advertiseInbox, lacksInbox } from "../core/features.ts";
import { mayUseInboxes, usesInboxes } from "../core/inbox-use.ts";
import type { LeaderService, LedReplica } from "../core/leader-service.ts";
import { confirmsAdmission, readmittedMembers } from "../core/readmitted.ts";

/** A relay reconnects within this time. */
const graceMs = 2_000;

/** A review visits every device, and a newcomer receives several registers from each. */
const largeSpaceReviewMs = 250;

export class ReceiptRouting implements LeaderService {
  readonly #space: LedReplica;
  readonly #undo: readonly (() => void)[];
  #withoutInbox: ReadonlySet<MemberId> = new Set();
  #reviewAtMs = Infinity;
  /** Set while only other devices are connected. */
  #relayLostAtMs: number | undefined;
  #readmission: OpId | undefined;
  #routed = "";

  constructor(space: LedReplica, onDue: () => void) {
    this.#space = space;
    const { core } = space;
    const review = (): void => {
      if (!usesInboxes(core)) return;
      const atMs = this.#nowMs + (space.registerStore.isInLargeSpace ? largeSpaceReviewMs : 0);
      this.#reviewAtMs = Math.min(this.#reviewAtMs, atMs);
      onDue();
    };
    this.#undo = [core.membership.subscribe(review), core.registersVersion.subscribe(review)];
    // Delay the first receipts until their routes are known. A large space would not broadcast them
    // before this time anyway.
    const untilMs = this.#nowMs + registerPace.renewMs;
    space.registerStore.awaitRoutes(() => this.#nowMs < untilMs && this.#looksLarge());
    this.#reviewDevices();
    this.tick();
  }

  wakeAtMs(): number {
    return usesInboxes(this.#space.core)
      ? Math.min(this.#reviewAtMs, this.#switchAtMs())
      : Infinity;
  }

  tick(): void {
    const { core, registerStore, replica } = this.#space;
    const isUsed = usesInboxes(core);
    if (!isUsed && registerStore.routes === undefined) return;
    if (this.#reviewAtMs <= this.#nowMs) this.#reviewDevices();
    if (this.#switchAtMs() <= this.#nowMs) {
      advertiseInbox(
        registerStore,
        [...replica.exchange.sessions].some(({ withRelay }) => withRelay),
      );
    }
    const isAddressing = isUsed && !lacksInbox(registerStore.features) && !this.#isReturning();
    const withoutInbox = this.#withoutInbox;
    const { size } = core.membership.get().memberByReplica;
    const isReadmitted = this.#readmission !== undefined;
    const routed = [
      isAddressing,
      isReadmitted,
      size,
      core.scope.branchCount,
      ...withoutInbox,
    ].join();
    if (routed === this.#routed) return;
    this.#routed = routed;
    replica.routeReceipts({
      me: core.me,
      ownReplicas: [...core.ownReplicas()],
      isAddressing,
      withoutInbox,
      isReadmitted,
      memberOf: (row) => core.memberOf(core.signerOf(core.scope.logOf(row))),
    });
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  /** Every member offers keys to a readmitted one, until a broadcast clock shows them back. */
  #isReturning(): boolean {
    const { core, registerStore } = this.#space;
    if (this.#readmission === undefined) return false;
    const clock = [...registerStore.vectors()].find(({ document }) => document === undefined);
    return clock === undefined || !confirmsAdmission(core, clock.given, this.#readmission);
  }

  /**
   * Estimates the size from the number of logs, which a joining device learns before the members.
   */
  #looksLarge(): boolean {
    const { holdings, sessions } = this.#space.replica.exchange;
    const logs = Math.max(holdings.logs.size, ...[...sessions].map(({ backlog }) => backlog.logs));
    return logs > registerPace.smallSpaceLogs && mayUseInboxes(this.#space.core);
  }

  /** When to announce that this device has lost or regained its inbox. Being offline changes nothing. */
  #switchAtMs(): number {
    const { registerStore, replica } = this.#space;
    const sessions = [...replica.exchange.sessions];
    const hasOnlyPeers = sessions.length > 0 && !sessions.some(({ withRelay }) => withRelay);
    this.#relayLostAtMs = hasOnlyPeers ? (this.#relayLostAtMs ?? this.#nowMs + graceMs) : undefined;
    const isAnnounced =
      sessions.some(({ withRelay }) => withRelay) !== lacksInbox(registerStore.features);
    return sessions.length === 0 || isAnnounced ? Infinity : (this.#relayLostAtMs ?? this.#nowMs);
  }

  #reviewDevices(): void {
    const { core } = this.#space;
    const membership = core.membership.get();
    const withoutInbox = new Set<MemberId>();
    const isNested = core.record.get().within !== undefined;
    this.#readmission = isNested ? readmittedMembers(core).get(core.me) : undefined;
    this.#reviewAtMs = Infinity;
    for (const { id, hasLeft, replicas } of membership.members.values()) {
      for (const { replica } of hasLeft ? [] : replicas) {
        if (isRevokedLog(membership, replica)) continue;
        if (lacksInbox(core.board.features.get(replica)?.items ?? [])) withoutInbox.add(id);
      }
    }
    this.#withoutInbox = withoutInbox;
  }

  get #nowMs(): number {
    return this.#space.core.device.env.clock.now();
  }
}
