/** Planted bugs that `membership.ts` must find. */
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import { lamportMax } from "@skein/shared/log/plain.ts";
import { Delivery } from "@skein/shared/device/delivery.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import { Judgement } from "@skein/shared/space/membership-judgement.ts";
import { MembershipRecord } from "@skein/shared/space/membership-record.ts";
import { RevokedLogs } from "@skein/shared/space/membership-revoked.ts";
import { Sights } from "@skein/shared/space/membership-sorted.ts";
import { LackingKeys } from "@skein/client/engine/keys/lacking-keys.ts";
import { LeaderKeys } from "@skein/client/engine/keys/leader-keys.ts";
import { SimKeys } from "./sim-keys.ts";
import type { MembershipFault } from "./membership.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";

export interface MembershipMutant {
  readonly name: string;
  readonly fault?: MembershipFault;
  /** Patches code that cannot be injected. Returns a function that undoes the patch. */
  readonly plant?: () => () => void;
}

/** Bugs in key handling, which need seeds with keys. */
export const keyMutants: readonly MembershipMutant[] = [
  {
    name: "the relay forgets an absent member's certificate",
    fault: { ages: true, onlyAtRelay: true },
    plant: () => patched(MemoryRelayStore.prototype, "putMarkers", () => () => Promise.resolve()),
  },
  {
    name: "requests for earlier content keys get no reply",
    fault: { onlyAtRelay: true },
    plant: () => patched(LackingKeys.prototype, "answer", () => () => Promise.resolve()),
  },
  {
    name: "a device omitted from a rotation gets no reply to its key request",
    plant: () => patched(LeaderKeys.prototype, "answer", () => () => {}),
  },
  {
    name: "devices keep writing with the first key",
    plant: () =>
      patched(SimKeys.prototype, "encryptsUnder", () => {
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
    name: "removals and role changes omit what their author had seen",
    fault: { withSight: (operation) => [operation] },
  },
  {
    name: "devices do not report the late entries that they applied from a removed member",
    fault: { unsaidSight: () => [] },
  },
  {
    name: "a removed member's links stay open",
    fault: { closingFor: () => undefined },
  },
  {
    name: "Lamport times are trusted as proof of causal order",
    plant: () =>
      patched(
        Sights.prototype,
        "knows",
        () => (later, earlier) => compareStamps(earlier, later) < 0,
      ),
  },
  {
    name: "entries written after their author's removal are applied",
    plant: () =>
      patched(MembershipGate.prototype, "passes", (passes) => {
        return function (this: MembershipGate, entry) {
          return passes.call(this, entry) === "held back" ? "held back" : "through";
        };
      }),
  },
  {
    name: "a removed member's entries stay blocked although valid entries depend on them",
    plant: () =>
      patched(MembershipGate.prototype, "passes", (passes) => {
        return function (this: MembershipGate, entry) {
          const passage = passes.call(this, entry);
          return passage === "built on" ? "held back" : passage;
        };
      }),
  },
  {
    name: "a removed member's blocked log is not read ahead",
    plant: () => patched(Delivery.prototype, "isHeldBack", () => () => false),
  },
  {
    name: "membership operations count whatever their Lamport time",
    fault: { forges: true },
    plant: () =>
      patched(MembershipRecord.prototype, "hear", (hear) => {
        return function (this: MembershipRecord) {
          hear.call(this, lamportMax);
        };
      }),
  },
  {
    name: "devices pick different winners when two owners remove each other",
    plant() {
      let turn = 0;
      return patched(Judgement.prototype, "bySeniority", (bySeniority) => {
        return function (this: Judgement, rank) {
          const command = bySeniority.call(this, rank);
          return turn++ % 2 === 0 ? command : command.toReversed();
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
