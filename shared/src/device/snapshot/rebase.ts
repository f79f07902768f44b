/**
 * Decides whether a restored device can sign its unsent entries again on top of a snapshot. Such
 * entries may conflict with those of another copy (a fork). Normally they become a separate log, a
 * branch, but peers accept one only beside the conflicting entry, which the relay may have pruned.
 *
 * Invariants:
 *  1. Only entries that the snapshot lacks are signed again, and all of them or none.
 *  2. The log never gets shorter, since tabs rely on its head only growing.
 */
import { toHex } from "../../bytes/bytes.ts";
import { isMalformed } from "../../bytes/malformed.ts";
import { decode } from "../../bytes/reader.ts";
import { amendmentOf } from "../../chat/amendment.ts";
import { orderKey } from "../../chat/order-key.ts";
import type { RawOperation } from "../../crdt/crdt.ts";
import type { EntrySealer } from "../../crypto/seal.ts";
import type { ReplicaId } from "../../id/id.ts";
import { type Branch, signerOf } from "../../log/branch.ts";
import { DamagedEntries } from "../../log/damage.ts";
import { clockKind } from "../../log/plain.ts";
import type { LogHead } from "../../log/store.ts";
import { versionNameKind } from "../../note/note-kinds.ts";
import { limits } from "../../protocol/limits.ts";
import { membershipKinds } from "../../space/membership-operation.ts";
import { setKind, understandSetting } from "../../space/setting.ts";
import type { OpenedEntry } from "../delivery.ts";
import { openHeld } from "../opening.ts";
import { modelOf } from "../operation-kinds.ts";
import type { DeviceStore, WriterNonces } from "../store.ts";
import type { Sessions } from "./contents.ts";
import { type ForkPoint, forkPoint } from "./fork-point.ts";
import { type Installation, prepare, type Prepared } from "./install.ts";
import type { Stored } from "./manifest.ts";
import { hasSharedEntries, partsAbout } from "./rebase-evidence.ts";
import { reissue } from "./reissue.ts";
import type { OwnLogState, Rebase } from "./unsent.ts";

export interface RebaseOptions extends OwnLogState {
  readonly sealer: EntrySealer;
  readonly store: DeviceStore;
  /** No connected relay has the log's entries up to here. */
  readonly prunedTo: number;
  /** The branches that those relays list, or that this device holds. */
  readonly branches: readonly (readonly [ReplicaId, Branch])[];
}

/**
 * `unneeded`: there is no fork, or it can heal as a branch. `unsafe`: the user has to decide.
 * `unusable`: parts of the snapshot could not be loaded.
 */
export async function planRebase(
  options: RebaseOptions,
  installation: Installation,
  fetch: (parts: Stored[]) => Promise<Installation["given"] | undefined>,
): Promise<Rebase | "unusable" | "unneeded" | "unsafe"> {
  const { sealer, store, replica, storedTo, prunedTo } = options;
  const { manifest } = installation;
  const snapshot = prepare(sealer.keyring.suite, installation);
  const { head } = await store.writerBase(sealer.space, replica);
  const ours = await store.sessionNonces?.(sealer.space, replica);
  const base = manifest.logs.find((log) => log.replica === replica);
  if (isMalformed(snapshot) || !head || !ours || !base) return "unneeded";
  const fork = forkPoint(head, ours, manifest.logs, snapshot.sessions);
  if (fork === undefined) return "unneeded";
  const { log, sharedTo } = fork;
  if (log === base && sharedTo >= Math.min(prunedTo, base.seq)) return "unneeded";
  // The relay may have these entries on a branch that the snapshot lacks, or has only the start of.
  const mayBeBranch = options.branches.some(
    ([id, { signer, seq }]) =>
      signer === sealer.replica &&
      seq === sharedTo + 1 &&
      !manifest.logs.some((each) => each.replica === id),
  );
  if (sharedTo < head.to && (mayBeBranch || sharedTo === log.seq)) return "unsafe";

  const first = Math.min(sharedTo + 1, Math.max(storedTo + 1, head.from));
  const entries = await openFrom(options, head, first);
  if (entries === undefined) return "unsafe";
  const unsent = entries.filter(({ seq }) => seq > sharedTo);
  // A restored virtual machine continues its session, so equal sessions prove nothing.
  const isResumed = entries.some((each) => each.seq <= sharedTo && isLater(each, log.timeMs));
  if (isResumed || wasReissued(unsent, ours, snapshot.sessions)) return "unsafe";
  const missing = partsAbout(entries, manifest, fork).filter((part) => !snapshot.given.has(part));
  const given = new Map([...snapshot.given, ...((await fetch(missing)) ?? [])]);
  const loaded = prepare(sealer.keyring.suite, { ...installation, given });
  if (isMalformed(loaded) || !missing.every((part) => given.has(part))) return "unusable";
  if (!hasSharedEntries(loaded, entries, fork)) return "unsafe";
  const kept = withoutOutdated(unsent, loaded, fork);
  if (!kept.every(({ plain }) => plain?.operations.every(isRepeatable) ?? true)) return "unsafe";
  try {
    return { replaces: head, sharedTo, ...(await reissue(sealer, manifest, base, head, kept)) };
  } catch (error) {
    // Larger numbers can push an entry over the size limit.
    if (error instanceof RangeError) return "unsafe";
    throw error;
  }
}

/** Undefined unless all entries from `first` on can be read. */
async function openFrom(
  { sealer: { keyring }, store }: RebaseOptions,
  { replica, to }: LogHead,
  first: number,
): Promise<OpenedEntry[] | undefined> {
  const entries: OpenedEntry[] = [];
  for (let seq = first; seq <= to; seq = first + entries.length) {
    const more = await openHeld({ keyring, store }, replica, seq, limits.runBytesMax).catch(
      (error: unknown) => {
        if (error instanceof DamagedEntries) return [];
        throw error;
      },
    );
    if (more.length === 0) return undefined;
    entries.push(...more.filter((entry) => entry.seq <= to));
  }
  return entries;
}

function isLater({ plain }: OpenedEntry, thanMs = 0): boolean {
  const clock = plain?.operations.find(({ kind }) => kind === clockKind);
  const timeMs = clock && decode(clock.payload, (reader) => reader.varint());
  return typeof timeMs === "number" && timeMs > thanMs;
}

/** Whether another copy has rebased one of these sessions. Nothing shows how much of it was sent. */
function wasReissued(
  entries: readonly OpenedEntry[],
  ours: WriterNonces,
  theirs: Sessions,
): boolean {
  const used = new Set(entries.flatMap(({ nonces }) => [...nonces.values()].map(toHex)));
  const known = new Set([...ours].map(([seq, nonce]) => `${seq}/${toHex(nonce)}`));
  return [...theirs.values()].some((nonces) =>
    [...nonces].some(
      ([seq, nonce]) => used.has(toHex(nonce)) && !known.has(`${seq}/${toHex(nonce)}`),
    ),
  );
}

/** Drops operations that the log already has, and changes that a branch would have overridden. */
function withoutOutdated(
  entries: readonly OpenedEntry[],
  { contents }: Prepared,
  fork: ForkPoint,
): OpenedEntry[] {
  const setAt = new Map<string | undefined, number>();
  for (const content of contents.values()) {
    for (const operation of content.kind === "operations" ? content.operations : []) {
      const key = overwrittenKey(operation, fork);
      if (key !== undefined) setAt.set(key, Math.max(operation.lamport, setAt.get(key) ?? 0));
    }
  }
  const { introduce, join, seen } = membershipKinds;
  return entries.map((entry) => {
    const { plain, seq } = entry;
    if (plain === undefined) return entry;
    const dropped: readonly number[] = seq === 1 ? [introduce, join, seen] : [seen];
    const operations = plain.operations.filter(
      (each) =>
        !dropped.includes(each.kind) &&
        plain.lamport > (setAt.get(overwrittenKey(each, fork)) ?? 0),
    );
    return { ...entry, plain: { ...plain, operations } };
  });
}

/** Of the operations that share a key, the latest wins. */
function overwrittenKey(operation: RawOperation, { log, sharedTo }: ForkPoint): string | undefined {
  // The first eight bytes identify the version.
  if (operation.kind === versionNameKind)
    return `version/${toHex(operation.payload.subarray(0, 8))}`;
  const op = amendmentOf(operation);
  if (op?.kind === "edit" || op?.kind === "pin" || op?.kind === "unpin") {
    const { replica, seq } = op.message.id;
    // After the fork, the copies use the same stamps for different messages.
    if (replica === signerOf(log) && seq > sharedTo) return undefined;
    return `${op.kind === "edit" ? "text" : "pin"}/${orderKey(op.message)}`;
  }
  const setting = operation.kind === setKind ? understandSetting(operation) : undefined;
  return setting?.kind === "known" ? `setting/${setting.op.key}` : undefined;
}

/** What a membership change means depends on its position, and an unknown kind's might too. */
const isRepeatable = ({ kind }: RawOperation): boolean =>
  modelOf(kind) !== "parked" && !Object.values<number>(membershipKinds).includes(kind);
