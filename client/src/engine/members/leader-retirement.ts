/**
 * Keeps the registers of former members and revoked devices out of this device's comparisons, and
 * their logs out of its count. On an owner's device, it also has relays do the same.
 */
import { WithholdingView } from "@skein/shared/device/withholding-view.ts";
import { signerOf } from "@skein/shared/log/branch.ts";
import { RetiredReplicas } from "@skein/shared/protocol/retirement.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { RegisterView, RetirementRules } from "@skein/shared/sync/retirement-rules.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import { retiredGroups, type TopicNames, topicNamesOf } from "./retired-groups.ts";
import { RetirementDelivery, type RetirementOptions } from "./retirement-delivery.ts";

/** Resolves with a function that starts the features. */
export async function prepareRetirement(
  options: RetirementOptions,
): Promise<() => readonly LeaderFeature[]> {
  const topics = await topicNamesOf(options.core);
  return () => {
    const rules = new LeaderRetirement(options, topics);
    options.replica.exchange.retirement = rules;
    return [rules, new RetirementDelivery(options, () => rules.retired)];
  };
}

class LeaderRetirement implements LeaderFeature, RetirementRules {
  readonly #options: RetirementOptions;
  readonly #topics: TopicNames;
  readonly #views = new WeakMap<Session, WithholdingView>();
  readonly #unsubscribers: readonly (() => void)[];
  #retired: RetiredReplicas | undefined;
  /** The last result since the members changed. Registers do not affect who is on it. */
  #listed: RetiredReplicas | undefined;

  constructor(options: RetirementOptions, topics: TopicNames) {
    const { membership, registersVersion } = options.core;
    this.#options = options;
    this.#topics = topics;
    this.#unsubscribers = [
      membership.subscribe(() => (this.#retired = this.#listed = undefined)),
      registersVersion.subscribe(() => (this.#retired = undefined)),
    ];
  }

  get retired(): RetiredReplicas {
    const { core, replica } = this.#options;
    return (this.#retired ??= new RetiredReplicas(
      retiredGroups(core, replica.exchange.holdings, this.#topics),
    ));
  }

  viewFor(session: Session): RegisterView {
    const { holdings } = this.#options.replica.exchange;
    const view = this.#views.get(session) ?? new WithholdingView(holdings, () => this.retired);
    this.#views.set(session, view);
    return view;
  }

  uncountedLogs(): number {
    const { holdings } = this.#options.replica.exchange;
    const listed = (this.#listed ??= this.retired);
    const logs = [...holdings.logs.values()].filter((head) => listed.has(signerOf(head)));
    return Math.min(logs.length, limits.logsEverMax - limits.logsMax);
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
  }
}
