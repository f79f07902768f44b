/**
 * Decides when a device introduces itself to a space, that is, announces its keys and its member.
 * Runs in the leader tab. It waits until the device has caught up: earlier messages were addressed
 * to the members of the time, and an introduction without dependencies would sort before all of
 * them (`SpaceCore.introduce`). A device that may write introduces itself in its log, and a
 * read-only one in a register (a signed value outside the log).
 */
import { prefixOf } from "@skein/shared/id/id.ts";
import { dependenciesMax } from "@skein/shared/log/plain.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import { hasLeftBy } from "./members.ts";
import { joinDependencies } from "../core/admission.ts";
import type { LedReplica } from "../core/leader-service.ts";
import { joinAgain } from "./joining-again.ts";

/**
 * If catching up takes longer than this, the device introduces itself anyway. The entry's Lamport
 * time decides which messages await the member's receipts.
 */
const catchUpTimeoutMs = 10_000;

export interface DeviceIntroductionOptions extends LedReplica {
  /** Whether a relay or peer is connected. */
  readonly isMet: () => boolean;
  /** Whether all of their entries are stored and applied here. */
  readonly hasAll: () => boolean;
  readonly onChanged: () => void;
}

export class DeviceIntroduction implements Sleeper {
  readonly #options: DeviceIntroductionOptions;
  /** When a relay or peer first connected. */
  #connectedAtMs = Number.POSITIVE_INFINITY;
  #isUnderWay = false;

  constructor(options: DeviceIntroductionOptions) {
    this.#options = options;
  }

  wakeAtMs(): number {
    return this.#waits ? this.#connectedAtMs + catchUpTimeoutMs : Number.POSITIVE_INFINITY;
  }

  /** Also called whenever more entries may have arrived. */
  tick(): void {
    if (!this.#waits) return;
    const { core, effects, hasAll } = this.#options;
    const nowMs = core.device.env.clock.now();
    this.#connectedAtMs = Math.min(this.#connectedAtMs, nowMs);
    // A demoted member does not wait. They are not new, and never get in sync while they hold
    // entries that no relay accepts.
    if (!hasAll() && !core.isIntroduced && nowMs < this.#connectedAtMs + catchUpTimeoutMs) return;
    this.#isUnderWay = true;
    effects.start(this.#introduce(), () => {
      // A read-only member who is later allowed to write introduces the device again.
      this.#isUnderWay = false;
    });
  }

  #introduce(): Promise<void> {
    const { core } = this.#options;
    if ("isAgain" in core.record.get().admission) {
      return joinAgain(this.#options, () => this.#introduceAsReader());
    }
    return core.mayWrite ? core.introduce() : this.#introduceAsReader();
  }

  get #waits(): boolean {
    return !this.#isIntroduced && !this.#isUnderWay && this.#options.isMet();
  }

  /** Whether the introduction is written or no longer needed. */
  get #isIntroduced(): boolean {
    const { core, registerStore } = this.#options;
    const { left, removed, admission } = core.record.get();
    if (left === "gone" || left === "away") return true;
    if ("isAgain" in admission) return false;
    if (removed !== undefined) return true;
    if (core.mayWrite) return core.isIntroduced || ("isDone" in admission && admission.isDone);
    const introduction = registerStore.introduction;
    if (introduction === undefined) return false;
    return left === "leaving"
      ? hasLeftBy(core, introduction)
      : introduction.lamport > this.#earlierDeparture;
  }

  /**
   * The Lamport time at which this device left under an earlier replica, or -1. That register can arrive after the
   * new introduction was written. Other devices are ignored, because they may have left since.
   */
  get #earlierDeparture(): number {
    const { core } = this.#options;
    const replicas = core.membership.get().members.get(core.me)?.replicas ?? [];
    const times = replicas.map(({ replica, device }) => {
      const plain = core.board.introductions.get(replica)?.plain;
      const isEarlier = device === core.identity().deviceId && replica !== core.replica;
      return isEarlier && plain && hasLeftBy(core, plain) ? plain.lamport : -1;
    });
    return Math.max(-1, ...times);
  }

  /**
   * Introduces a read-only device. The register holds what a log's first entry would
   * (shared/space/membership.ts, rule 10).
   */
  async #introduceAsReader(): Promise<void> {
    const { core, registerStore, replica, onChanged } = this.#options;
    const leaves = core.record.get().left === "leaving";
    const operations = [
      ...(await core.admission()),
      ...(leaves ? [encodeMembershipOperation({ kind: "remove", member: core.me, cut: [] })] : []),
    ];
    const required = await joinDependencies(core);
    const { frontier, lamport } = replica.applied;
    const deps = frontier
      .slice(0, dependenciesMax)
      .map(({ replica: log, seq }) => ({ replica: prefixOf(log), seq }));
    const latest = Math.max(lamport, core.membership.get().spokenAt, this.#earlierDeparture);
    registerStore.introduce({
      // Keep the earlier dependencies: a join that depends on its link's revocation is void.
      deps: required ?? registerStore.introduction?.deps ?? deps,
      // A departure must sort after every role change, and a return after the departure.
      lamport: leaves || core.hasLeft ? latest + 1 : lamport,
      document: core.documents.membership,
      operations,
    });
    replica.tick();
    onChanged();
  }
}
