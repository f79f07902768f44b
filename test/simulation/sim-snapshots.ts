/**
 * Snapshot settings for small runs, which publish one every few entries. One device starts late, so
 * that it loads a snapshot, and an owner orders relays to prune.
 */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { snapshotEngines } from "@skein/shared/read-models/snapshot/engines.ts";
import type { SnapshotEngines } from "@skein/shared/device/snapshot/checkpoint-builder.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { Operation } from "@skein/shared/device/store.ts";
import type { SnapshotMaintenanceHost } from "@skein/shared/device/snapshot/maintenance.ts";
import { encodePruneCommand, pruneLabel, pruneStatement } from "@skein/shared/log/prune-command.ts";
import type { SnapshotOptions } from "@skein/shared/simulated/party.ts";
import { catalog } from "./books.ts";
import type { Ground } from "./ground.ts";
import type { Options } from "./options.ts";

/**
 * How long a relay keeps entries after a pruning order. Seeds with forks use the real month,
 * because a fork among pruned entries cannot be found.
 */
export const retentionMs = ({ forks }: Options): number => (forks ? month : 1_500);
const month = 30 * 86_400_000;
/** How long a relay keeps a blob whose lease is not renewed. */
export const leaseMs = 60_000;

const policy: SnapshotPolicy = {
  worthEntries: 5,
  decideWithinMs: 1_000,
  idleAfterMs: 0,
  publishEntries: 6,
  spreadMs: 300,
  stepEntries: 4,
  witnesses: 2,
  replayEntriesMax: 10_000,
  renewEveryMs: 60_000,
  pruneEntries: 6,
  againAfterMs: 1_000,
};

/** The snapshot options for a device's tabs. The first device is the owner's. */
export const snapshotsOf = (ground: Ground, device: number): SnapshotOptions => ({
  policy,
  engines: async () => engines(ground),
  cutLimits: {
    messagesMin: 2,
    messagesMax: 6,
    textUnitsMax: 200,
    boundaryMask: 1,
    tailMessages: 1,
  },
  isOwner: device === 0,
  // Simulated tabs do not remember which own entries were acknowledged, so no snapshot may replace
  // those.
  ...(ground.options.forks && { ownStoredTo: 0 }),
});

const engines = (ground: Ground): SnapshotEngines =>
  ground.options.documents ? snapshotEngines(ground.suite, catalog) : opaqueEngine(ground);

/** An engine whose state is the set of its updates. Updates on different branches may share an id. */
const opaqueEngine = ({ suite }: Ground): SnapshotEngines => ({
  async advance(_document, snapshot, updates) {
    const known =
      snapshot === undefined ? [] : (JSON.parse(new TextDecoder().decode(snapshot)) as string[]);
    const named = updates.map(({ id: { replica, seq, index }, kind, payload }) =>
      [replica, seq, index, kind, toHex(payload)].join(":"),
    );
    const all = [...known, ...named].sort();
    if (new Set(all).size < all.length) throw new Error("an update was replayed twice");
    const bytes = new TextEncoder().encode(JSON.stringify(all));
    return { bytes, digest: suite.hash("sim/engine", bytes) };
  },
});

/** The updates in a snapshot of the opaque engine. */
export function updatesIn(snapshot: Uint8Array): Operation[] {
  const named = JSON.parse(new TextDecoder().decode(snapshot)) as string[];
  return named.map((name) => {
    const [kind, payload] = name.split(":").slice(3);
    return { kind: Number(kind), payload: fromHex(payload ?? "") };
  });
}

/** Signs an owner's command. */
export async function signedCommand(
  { suite, space }: Ground,
  ...[number, snapshot, rows]: Parameters<SnapshotMaintenanceHost["command"]>
): Promise<Uint8Array> {
  const { secret } = await suite.signingPairFromSeed(space.seeds.admin);
  const statement = { suite: suite.id, space: space.tag, number, snapshot, rows };
  const signature = await suite.sign(secret, pruneLabel, pruneStatement(statement));
  return encodePruneCommand({ ...statement, signature });
}
