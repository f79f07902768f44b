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
import type { RawOperation } from "../../crdt/crdt.ts";
import type { EntryEncryptor } from "../../crypto/entry-cipher.ts";
import type { ReplicaId } from "../../id/id.ts";
import type { Branch } from "../../log/branch.ts";
import { DamagedEntries } from "../../log/damage.ts";
import { clockKind } from "../../log/plain.ts";
import type { LogHead } from "../../log/store.ts";
import { limits } from "../../protocol/limits.ts";
import { membershipKinds } from "../../space/membership-operation.ts";
import { setKind, understandSetting } from "../../space/setting.ts";
import type { DecryptedEntry } from "../delivery.ts";
import { decryptHeld } from "../decrypt-held.ts";
import { placementOf } from "../placement.ts";
import type { DeviceStore, WriterNonces } from "../store.ts";
import type { SnapshotMessage } from "./channel-format.ts";
import type { Sessions } from "./contents.ts";
import { type ForkPoint, forkPoint } from "./fork-point.ts";
import { type Installation, prepare, type Prepared } from "./installation.ts";
import type { Stored } from "./manifest.ts";
import { hasSharedEntries, partsAbout } from "./rebase-evidence.ts";
import { reissue } from "./reissue.ts";
import type { OwnLogState, Rebase } from "./unsent.ts";

/** How an application's operations are signed again. Without these rules, that is `unsafe`. */
export interface RebaseRules {
  knows(kind: number): boolean;
  /** Of the operations that share a key, the latest wins. */
  overwrittenKey(operation: RawOperation, fork: ForkPoint): string | undefined;
  /** Updates the operation's references to the signer's entries that have moved. */
  moved(operation: RawOperation, signer: ReplicaId, moves: Rebase["moves"]): RawOperation;
  /** The Lamport time of the earlier message that the operation amends, if any. */
  amendedAt(operation: RawOperation): number | undefined;
  /** What a snapshot stores of the operation, if it is a valid message. */
  messageOf(operation: RawOperation): Pick<SnapshotMessage, "timeMs" | "text"> | undefined;
}

export interface RebaseOptions extends OwnLogState {
  readonly rules: RebaseRules | undefined;
  readonly encryptor: EntryEncryptor;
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
  const { encryptor, store, replica, storedTo, prunedTo, rules } = options;
  const { manifest } = installation;
  const snapshot = prepare(encryptor.keyring.suite, installation);
  const { head } = await store.writerBase(encryptor.space, replica);
  const ours = await store.sessionNonces(encryptor.space, replica);
  const base = manifest.logs.find((log) => log.replica === replica);
  if (isMalformed(snapshot) || !head || !base) return "unneeded";
  const fork = forkPoint(head, ours, manifest.logs, snapshot.sessions);
  if (fork === undefined) return "unneeded";
  const { log, sharedTo } = fork;
  if (log === base && sharedTo >= Math.min(prunedTo, base.seq)) return "unneeded";
  // The relay may have these entries on a branch that the snapshot lacks, or has only the start of.
  const mayBeBranch = options.branches.some(
    ([id, { signer, seq }]) =>
      signer === encryptor.replica &&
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
  const missing = partsAbout(entries, manifest, fork, rules).filter(
    (part) => !snapshot.given.has(part),
  );
  const given = new Map([...snapshot.given, ...((await fetch(missing)) ?? [])]);
  const loaded = prepare(encryptor.keyring.suite, { ...installation, given });
  if (isMalformed(loaded) || !missing.every((part) => given.has(part))) return "unusable";
  if (!hasSharedEntries(loaded, entries, fork, rules)) return "unsafe";
  const kept = withoutOutdated(unsent, loaded, fork, rules);
  const operations = kept.flatMap(({ plain }) => plain?.operations ?? []);
  if (!operations.every(({ kind }) => isRepeatable(kind, rules))) return "unsafe";
  try {
    const reissued = await reissue(encryptor, manifest, base, head, kept, rules);
    return { replaces: head, sharedTo, ...reissued };
  } catch (error) {
    // Larger numbers can push an entry over the size limit.
    if (error instanceof RangeError) return "unsafe";
    throw error;
  }
}

/** Undefined unless all entries from `first` on can be read. */
async function openFrom(
  { encryptor: { keyring }, store }: RebaseOptions,
  { replica, to }: LogHead,
  first: number,
): Promise<DecryptedEntry[] | undefined> {
  const entries: DecryptedEntry[] = [];
  for (let seq = first; seq <= to; seq = first + entries.length) {
    const more = await decryptHeld({ keyring, store }, replica, seq, limits.batchBytesMax).catch(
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

function isLater({ plain }: DecryptedEntry, thanMs = 0): boolean {
  const clock = plain?.operations.find(({ kind }) => kind === clockKind);
  const timeMs = clock && decode(clock.payload, (reader) => reader.varint());
  return typeof timeMs === "number" && timeMs > thanMs;
}

/** Whether another copy has rebased one of these sessions. Nothing shows how much of it was sent. */
function wasReissued(
  entries: readonly DecryptedEntry[],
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
  entries: readonly DecryptedEntry[],
  { contents }: Prepared,
  fork: ForkPoint,
  rules: RebaseRules | undefined,
): DecryptedEntry[] {
  const keyOf = (operation: RawOperation): string | undefined =>
    settingKey(operation) ?? rules?.overwrittenKey(operation, fork);
  const setAt = new Map<string | undefined, number>();
  for (const content of contents.values()) {
    for (const operation of content.kind === "engine" ? [] : content.operations) {
      const key = keyOf(operation);
      if (key !== undefined) setAt.set(key, Math.max(operation.lamport, setAt.get(key) ?? 0));
    }
  }
  const { introduce, join, seen } = membershipKinds;
  return entries.map((entry) => {
    const { plain, seq } = entry;
    if (plain === undefined) return entry;
    const dropped: readonly number[] = seq === 1 ? [introduce, join, seen] : [seen];
    const operations = plain.operations.filter(
      (each) => !dropped.includes(each.kind) && plain.lamport > (setAt.get(keyOf(each)) ?? 0),
    );
    return { ...entry, plain: { ...plain, operations } };
  });
}

function settingKey(operation: RawOperation): string | undefined {
  const setting = operation.kind === setKind ? understandSetting(operation) : undefined;
  return setting?.kind === "known" ? `setting/${setting.op.key}` : undefined;
}

/** What a membership change means depends on its position, and an unknown kind's might too. */
const isRepeatable = (kind: number, rules: RebaseRules | undefined): boolean =>
  (placementOf(kind) !== "deferred" || rules?.knows(kind) === true) &&
  !Object.values<number>(membershipKinds).includes(kind);
