/** Renews the relay's leases on the snapshots that a new device may need, whoever published them. */
import { dominates, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { RegisterName } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { namesOf, RegisterValues } from "@skein/shared/device/register-topics.ts";
import { blobsOf, vectorOf } from "@skein/shared/device/snapshot/manifest.ts";
import { type MemberOf, offersOf } from "@skein/shared/device/snapshot/offers.ts";
import { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import { SnapshotSource } from "@skein/shared/device/snapshot/source.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { RelayStorage } from "./relay-storage.ts";

const topics = [{ kind: "snapshot" }, { kind: "past" }] as const;

/** Decodes the registers that refer to blobs. Undefined if one cannot be read. */
export async function publishedIn(
  { keyring }: SpaceCore,
  registers: readonly StoredRegister[],
): Promise<{ readonly board: RegisterValues; readonly names: RegisterName[] } | undefined> {
  const names = (await namesOf(keyring, topics)).map(([name]) => name);
  const board = new RegisterValues(keyring);
  await board.know(topics);
  for (const register of registers) {
    if (names.includes(register.name) && !(await board.take(register))) return undefined;
  }
  return { board, names };
}

export function renewalOf(
  core: SpaceCore,
  board: RegisterValues,
  session: Session,
  relay: RelayStorage,
): Renewal {
  const { tag: space, device } = core;
  const shelf = new SnapshotStore(device.kv, space);
  const source = new SnapshotSource({
    suite: device.suite,
    space,
    shelf,
    sessions: () => [session],
  });
  const writerOf: MemberOf = (replica) => {
    if (isRevokedLog(core.membership.get(), replica)) return undefined;
    const { memberByReplica, members } = core.membership.get();
    const id = memberByReplica.get(replica);
    const member = id && members.get(id);
    return member?.removedBy === undefined && member?.role !== "reader" ? id : undefined;
  };
  return { board, source, relay, writerOf };
}

export interface Renewal {
  readonly board: RegisterValues;
  readonly source: SnapshotSource;
  readonly relay: RelayStorage;
  /** Undefined for read-only and removed members, who must not be able to prevent reclaiming. */
  readonly writerOf: MemberOf;
}

/**
 * A snapshot is no longer renewed once another covers it that is confirmed, undisputed and complete
 * at the relay. Until then even a removed member's may be the only copy of pruned entries.
 */
export async function renewSnapshots({
  board,
  source,
  relay,
  writerOf,
}: Renewal): Promise<boolean> {
  const offered = offersOf(board.notices, writerOf).map((offer) => ({
    ...offer,
    isTrusted: offer.refusedBy.length === 0 && (offer.witnesses.length > 0 || offer.isOwnWitness),
  }));
  const former = [...board.notices].flatMap(([author, { published }]) =>
    published && writerOf(author) === undefined ? [{ ...published, author, isTrusted: false }] : [],
  );
  const replacements: VersionVector[] = [];
  for (const snapshot of [...offered, ...former]) {
    const manifest = await source.manifest(snapshot);
    if (manifest === undefined && (await isGone(relay, snapshot.root))) continue;
    if (manifest === "void" && writerOf(snapshot.author) === undefined) continue;
    if (manifest === undefined || manifest === "void") return false;
    const vector = vectorOf(manifest);
    if (replacements.some((newer) => dominates(newer, vector))) continue;
    const outcome = await relay.renew([...snapshot.root.chunks, ...blobsOf(manifest)]);
    if (outcome === "unreachable") return false;
    if (outcome === "complete" && snapshot.isTrusted) replacements.push(vector);
  }
  return true;
}

/** Distinguishes an object that the relay lacks from a download that failed. */
export const isGone = async (relay: RelayStorage, { chunks }: ObjectRef): Promise<boolean> =>
  (await relay.renew(chunks)) === "incomplete";
