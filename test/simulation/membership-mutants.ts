/** Mistakes in the rules of members that `membership.ts` has to notice. */
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { lamportMax } from "@skein/shared/log/plain.ts";
import { Delivery } from "@skein/shared/device/delivery.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import { Judgement } from "@skein/shared/space/membership-judgement.ts";
import { MembershipRecord } from "@skein/shared/space/membership-record.ts";
import { RevokedLogs } from "@skein/shared/space/membership-revoked.ts";
import { Sights } from "@skein/shared/space/membership-sorted.ts";
import { LackingKeys } from "@skein/client/runtime/keys/lacking-keys.ts";
import { LeaderKeys } from "@skein/client/runtime/keys/leader-keys.ts";
import { SimKeys } from "./sim-keys.ts";
import type { MembershipFault } from "./membership.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";

export interface MembershipMutant {
  readonly name: string;
  readonly fault?: MembershipFault;
  /** In code that nothing is handed to; returns its own undoing. */
  readonly plant?: () => () => void;
}

/** Mistakes with keys, which show only where there are some. */
export const keyMutants: readonly MembershipMutant[] = [
  {
    name: "the relay forgets an absent member's certificate",
    fault: { ages: true, onlyAtRelay: true },
    plant: () => patched(MemoryRelayStore.prototype, "putMarkers", () => () => Promise.resolve()),
  },
  {
    name: "nobody gives the keys of before to who was never given them",
    fault: { onlyAtRelay: true },
    plant: () => patched(LackingKeys.prototype, "answer", () => () => Promise.resolve()),
  },
  {
    name: "nobody answers who was forgotten when keys changed",
    plant: () => patched(LeaderKeys.prototype, "answer", () => () => {}),
  },
  {
    name: "everybody writes on under the first key",
    plant: () =>
      patched(SimKeys.prototype, "sealsUnder", () => {
        return function (this: SimKeys) {
          return this.held.contentKeys[0];
        };
      }),
  },
];

export const membershipMutants: readonly MembershipMutant[] = [
  {
    name: "a revoked device's rulings count",
    fault: { ranks: true, steals: true },
    plant: () => patched(RevokedLogs.prototype, "surviving", () => (sorted) => sorted),
  },
  {
    name: "nobody says what they had seen when they judged",
    fault: { withSight: (operation) => [operation] },
  },
  {
    name: "nobody says that they have more of who was removed",
    fault: { unsaidSight: () => [] },
  },
  {
    name: "the links of who was removed stay open",
    fault: { closingFor: () => undefined },
  },
  {
    name: "the time that somebody writes is taken as proof of what came first",
    plant: () =>
      patched(
        Sights.prototype,
        "knows",
        () => (later, earlier) => compareStamps(earlier, later) < 0,
      ),
  },
  {
    name: "what somebody writes after their removal is applied",
    plant: () =>
      patched(MembershipGate.prototype, "passes", (passes) => {
        return function (this: MembershipGate, entry) {
          return passes.call(this, entry) === "held back" ? "held back" : "through";
        };
      }),
  },
  {
    name: "what others build on waits like the rest",
    plant: () =>
      patched(MembershipGate.prototype, "passes", (passes) => {
        return function (this: MembershipGate, entry) {
          const passage = passes.call(this, entry);
          return passage === "built on" ? "held back" : passage;
        };
      }),
  },
  {
    name: "of who is removed no more is read than what waits",
    plant: () => patched(Delivery.prototype, "isHeldBack", () => () => false),
  },
  {
    name: "what is said of members is heard whatever time it bears",
    fault: { forges: true },
    plant: () =>
      patched(MembershipRecord.prototype, "hear", (hear) => {
        return function (this: MembershipRecord) {
          hear.call(this, lamportMax);
        };
      }),
  },
  {
    name: "of two who remove each other each device lets another one stay",
    plant() {
      let turn = 0;
      return patched(Judgement.prototype, "bySeniority", (bySeniority) => {
        return function (this: Judgement, rank) {
          const order = bySeniority.call(this, rank);
          return turn++ % 2 === 0 ? order : order.toReversed();
        };
      });
    },
  },
];

function patched<Owner extends object, Name extends keyof Owner>(
  owner: Owner,
  name: Name,
  change: (before: Owner[Name]) => Owner[Name],
): () => void {
  const before = owner[name];
  owner[name] = change(before);
  return () => {
    owner[name] = before;
  };
}
