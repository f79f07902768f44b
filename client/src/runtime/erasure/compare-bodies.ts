/** Finds the entries of some notes that are erased at the relay but not here, and the reverse. */
import { subjectOf } from "@skein/shared/catalog/item-fields.ts";
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { decryptEntries, type Decryption } from "@skein/shared/device/decryption.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { restores, type SuppliedBody } from "@skein/shared/log/body-restore.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { type Entry, lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { disappears } from "@skein/shared/read-models/expiring.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { fetchEntries } from "../backfill/relay-reads.ts";

export interface ComparedEntry extends DecryptedEntry, SuppliedBody {
  /** The note that it edits, names or comments on. */
  readonly note: DocumentId;
  readonly erasedAt: "device" | "relay" | undefined;
}

export const relayOf = (core: SpaceCore): Session | undefined =>
  [...core.catchUp.sessions()].find(({ withRelay, isFollowing }) => withRelay && isFollowing);

/**
 * The notes' applied entries that both sides store, ascending within each log. Disappearing entries
 * are left out. Undefined if the relay has to be asked again.
 */
export async function compareBodies(
  core: SpaceCore,
  notes: readonly DocumentId[],
): Promise<ComparedEntry[] | undefined> {
  const { store, suite } = core.device;
  const relay = relayOf(core);
  if (relay === undefined) return undefined;
  const noteByDocument = new Map<DocumentId | undefined, DocumentId>();
  for (const note of notes) noteByDocument.set(note, note).set(commentsOn(suite, note), note);
  const noteOf = (entry: DecryptedEntry): DocumentId | undefined =>
    disappears(entry) ? undefined : noteByDocument.get(entry.plain && subjectOf(entry.plain));

  const found: ComparedEntry[] = [];
  const { vector } = await store.applied(core.tag);
  for (const { replica, from } of await store.heads(core.tag)) {
    const last = Math.min(seqOf(vector, replica), relay.holdsTo(replica));
    for (let seq = Math.max(from, relay.holdsFrom(replica)); seq <= last;) {
      const batch = await store.read(core.tag, replica, seq, limits.batchBytesMax);
      const entries = batch?.entries.slice(0, last - seq + 1) ?? [];
      const compared = batch && (await compareBatch(core, relay, { ...batch, entries }, noteOf));
      if (compared === undefined) return undefined;
      found.push(...compared);
      seq += entries.length;
    }
  }
  return found;
}

export const positionOf = ({ replica, seq }: Pick<ComparedEntry, "replica" | "seq">): string =>
  `${replica}:${seq}`;

/** The entries that the relay lacks, except comments that were erased in their own right. */
export function lostAmong(entries: readonly ComparedEntry[]): ComparedEntry[] {
  const targets = ({ plain }: ComparedEntry, kind: "erase" | "edit"): string[] =>
    (plain?.operations ?? [])
      .map(amendmentOf)
      .flatMap((op) => (op?.kind === kind ? [positionOf(op.message.id)] : []));
  const erased = new Set(entries.flatMap((entry) => targets(entry, "erase")));
  const isErasedComment = (entry: ComparedEntry): boolean =>
    entry.plain?.document !== entry.note &&
    [positionOf(entry), ...targets(entry, "edit")].some((position) => erased.has(position));
  return entries.filter((entry) => entry.erasedAt === "relay" && !isErasedComment(entry));
}

async function compareBatch(
  core: SpaceCore,
  relay: Session,
  ours: Batch,
  noteOf: (entry: DecryptedEntry) => DocumentId | undefined,
): Promise<ComparedEntry[] | undefined> {
  if (!ours.entries.some(isErased) && !(await open(core, ours)).some(noteOf)) return [];
  const theirs = await fetchAll(core, relay, ours.replica, ours.first, lastSeq(ours));
  if (theirs === undefined) return undefined;
  const entries = ours.entries.map((entry, at) => {
    const body = theirs[at]?.body;
    const fits =
      body?.kind === "encrypted" && restores(core.device.suite, body.encrypted, entry.body);
    return fits ? { ...entry, body } : entry;
  });
  return (await open(core, { ...ours, entries })).flatMap((entry, at): ComparedEntry[] => {
    const [note, body] = [noteOf(entry), entries[at]?.body];
    if (note === undefined || body?.kind !== "encrypted") return [];
    const atRelay = isErased(theirs[at]) ? "relay" : undefined;
    const erasedAt = isErased(ours.entries[at]) ? "device" : atRelay;
    return [{ ...entry, note, encrypted: body.encrypted, erasedAt }];
  });
}

const isErased = (entry: Entry | undefined): boolean => entry?.body.kind === "erased";

async function fetchAll(
  { device }: SpaceCore,
  relay: Session,
  log: ReplicaId,
  first: number,
  last: number,
): Promise<Entry[] | undefined> {
  const entries: Entry[] = [];
  while (first + entries.length <= last) {
    if (relay.reader !== undefined) return undefined;
    const batch = await fetchEntries(device.scheduler, relay, log, first + entries.length, last);
    if (batch === undefined) {
      // The log may have been pruned since the relay listed it.
      relay.refresh();
      return undefined;
    }
    entries.push(...batch.entries);
  }
  return entries;
}

async function open(
  { device, keyring, tag }: SpaceCore,
  batch: Batch,
): Promise<readonly DecryptedEntry[]> {
  const { store } = device;
  const stored = await store.hashes(
    tag,
    batch.replica,
    Math.max(1, batch.first - 1),
    lastSeq(batch),
  );
  const [previous = zeroHash, ...hashes] = batch.first === 1 ? [zeroHash, ...stored] : stored;
  const decryption: Decryption = {
    keyring,
    sessionNonce: (log, at) => store.sessionNonce(tag, log, at),
  };
  return (await decryptEntries(decryption, { ...batch, previous, hashes }, new Map())).decrypted;
}
