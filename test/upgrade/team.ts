/** What record-team.ts and the tests of its fixtures share. */
import { baseSpaceFacade } from "@skein/client/sdk/base-space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import { type SnapshotPolicy, snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { Person } from "../support/app-people.ts";

export interface TeamFacts {
  /** A link that never expires. */
  readonly invite: string;
  /** The event's first start, in UTC. */
  readonly start: string;
}

/** Each has posted `From NAME`. */
export const formerMembers = Array.from({ length: 15 }, (_, index) => `Visitor ${index + 1}`);

/** A device verifies every snapshot at once. */
export const eagerSnapshots: SnapshotPolicy = {
  ...snapshotPolicy,
  idleAfterMs: 100,
  spreadMs: 0,
  againAfterMs: 200,
  witnesses: 5,
};

/** The SDK's methods for programs' documents and files. */
export function documentsOf({ tab, space }: Person) {
  const [{ core, link, peers }, life] = [space, new Lifetime()];
  return {
    ...baseSpaceFacade(tab.app, space, life),
    ...documentsFacade({ core, link, peers }, life),
  };
}
