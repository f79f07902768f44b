import { expect, it } from "vitest";
import type { MemberId, ReplicaId } from "../../id/id.ts";
import { isBackedByOwner, savesDownload } from "./absence.ts";
import type { Manifest } from "./manifest.ts";

const [owner, ben, cleo] = ["owner", "ben", "cleo"] as [MemberId, MemberId, MemberId];
const log = "log" as ReplicaId;

it.each([
  ["accepts an owner's confirmed snapshot", owner, [ben], [], true],
  ["accepts a snapshot that an owner has confirmed", ben, [owner], [], true],
  ["rejects a snapshot that no known owner backs", ben, [cleo], [], false],
  ["rejects an unconfirmed snapshot", owner, [], [], false],
  ["rejects a disputed snapshot", owner, [ben], [cleo], false],
])("%s", (_, author, witnesses, refusedBy, expected) => {
  const offer = { author: log, witnesses, refusedBy };
  expect(isBackedByOwner({ owners: new Set([owner]) }, offer, () => author)).toBe(expected);
});

it.each([
  ["prefers a snapshot that is smaller than the missed grants", 5e6, 9_000, 9_000, true],
  ["prefers entries to a snapshot of a larger history", 70e6, 9_000, 9_000, false],
  ["prefers entries to a snapshot that covers few of them", 5e6, 100, 9_000, false],
  ["prefers entries if a peer has already supplied the rotations", 5e6, 5, 5, false],
])("%s", (_, size, skipped, missing, expected) => {
  const logs = [{ replica: log, seq: 1_000 + skipped }];
  const manifest = { logs, parts: [], sessions: { object: { size } } } as unknown as Manifest;
  const absence = { rotations: 500, rotationBytes: 130_000 };
  expect(savesDownload(absence, manifest, new Map([[log, 1_000]]), missing)).toBe(expected);
});
