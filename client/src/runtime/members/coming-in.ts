/**
 * When a device tells the others in a space who it is, in the leading tab: once it has all that there is. What
 * others wrote was for those who were in by then, so a first word that knew of nothing would stand before all that
 * was ever said (`SpaceCore.introduce`). Who may write says it in their log, who may only read in a register.
 */
import type { RegisterDesk } from "@skein/shared/device/register-desk.ts";
import { prefixOf } from "@skein/shared/id/id.ts";
import { dependenciesMax } from "@skein/shared/log/plain.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { hasLeftBy } from "./members.ts";

/** Of a space that takes longer to come, a newcomer does not know everything when they come in. */
const comesInAfterMs = 10_000;

export interface ComingInOptions {
  readonly core: SpaceCore;
  readonly desk: RegisterDesk;
  readonly replica: Replica;
  readonly effects: Effects;
  /** Somebody is there to fetch from. */
  readonly isMet: () => boolean;
  /** All that they hold is held and applied here. */
  readonly hasAll: () => boolean;
  readonly onChanged: () => void;
}

export class ComingIn implements Sleeper {
  readonly #options: ComingInOptions;
  /** Since when somebody is there to hear of what there is in the space. */
  #metAtMs = Number.POSITIVE_INFINITY;
  #isUnderWay = false;

  constructor(options: ComingInOptions) {
    this.#options = options;
  }

  wakeAtMs(): number {
    return this.#waits ? this.#metAtMs + comesInAfterMs : Number.POSITIVE_INFINITY;
  }

  /** Also whenever more may have come. */
  tick(): void {
    if (!this.#waits) return;
    const { core, effects, hasAll } = this.#options;
    const nowMs = core.device.env.clock.now();
    this.#metAtMs = Math.min(this.#metAtMs, nowMs);
    // Who was lowered is no newcomer, and never level while they hold what no relay takes.
    if (!hasAll() && !core.isIntroduced && nowMs < this.#metAtMs + comesInAfterMs) return;
    this.#isUnderWay = true;
    effects.start(core.mayWrite ? core.introduce() : this.#comeInToRead(), () => {
      // Who is allowed to write later comes in once more.
      this.#isUnderWay = false;
    });
  }

  get #waits(): boolean {
    return !this.#isIn && !this.#isUnderWay && this.#options.isMet();
  }

  /** Others know who we are, or will as soon as they hear of us. */
  get #isIn(): boolean {
    const { core, desk } = this.#options;
    const { left, removed, admission } = core.record.get();
    if (left === "gone" || left === "away" || removed !== undefined) return true;
    if (core.mayWrite) return core.isIntroduced || ("isDone" in admission && admission.isDone);
    const said = desk.introduction;
    if (said === undefined) return false;
    return left === "leaving" ? hasLeftBy(core, said) : said.lamport > this.#earlierDeparture;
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

  /** A register says what the first entry of a log would (shared/space/membership.ts, rule 10). */
  async #comeInToRead(): Promise<void> {
    const { core, desk, replica, onChanged } = this.#options;
    const leaves = core.record.get().left === "leaving";
    const operations = [
      ...(await core.admission()),
      ...(leaves ? [encodeMembershipOperation({ kind: "remove", member: core.me, cut: [] })] : []),
    ];
    const { frontier, lamport } = replica.applied;
    const deps = frontier
      .slice(0, dependenciesMax)
      .map(({ replica: log, seq }) => ({ replica: prefixOf(log), seq }));
    const latest = Math.max(lamport, core.membership.get().spokenAt, this.#earlierDeparture);
    desk.introduce({
      // Those of before: a joining is void that knows of its link's being revoked.
      deps: desk.introduction?.deps ?? deps,
      // Leaving follows every role that they were given, and coming back their leaving.
      lamport: leaves || core.hasLeft ? latest + 1 : lamport,
      document: core.documents.membership,
      operations,
    });
    replica.tick();
    onChanged();
  }
}
