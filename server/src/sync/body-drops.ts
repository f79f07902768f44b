/**
 * Executes signed commands to erase the bodies of entries. They take effect immediately, because
 * devices have already erased their copies and the signer's keys could do worse anyway. Entries
 * that are missing or on another branch are skipped. The author of a disappearing message sends
 * its command in advance, and the store then erases the entry when it is due.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { type NamedEntry, parseBodyDrop, refusalOfBodyDrop } from "@skein/shared/log/body-drop.ts";
import { labels } from "@skein/shared/log/chain.ts";
import { lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import { type Refusal, refused } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { DroppedBody } from "../store/store.ts";
import type { CommandContext } from "./commands.ts";

/** The tolerated clock difference between a device and the relay. */
const slackMs = 24 * 3_600_000;

/**
 * Returns undefined on success. Returns "early" if the entries are not due yet, so that a device
 * with a fast clock cannot erase what others have not read.
 */
export async function dropBodies(
  { store, suite }: CommandContext,
  space: SpaceTag,
  bytes: Uint8Array,
  nowMs: number,
): Promise<Refusal | "early" | undefined> {
  const drop = parseBodyDrop(bytes);
  if (isMalformed(drop)) return refused(drop.fault, drop.message);
  const isScheduled = drop.by === "author, when due";
  if (!isScheduled && drop.dueMs > nowMs + slackMs) return "early";
  // Readers get a day, also if the message was sent late or its author's clock is behind.
  const dueMs = Math.max(drop.dueMs, nowMs + slackMs);
  const head = (await store.heads(space)).find(({ replica }) => replica === drop.log);
  // A peer can acknowledge an entry before this relay has it.
  if (isScheduled && drop.entries.some(({ seq }) => seq > (head?.to ?? 0))) return "early";
  if (head === undefined) return undefined;
  const certificate = drop.by === "owner" ? await store.certificate(space) : undefined;
  const owners = certificate && parseAccessCertificate(certificate.bytes);
  if (isMalformed(owners)) return refused("foreign", "the relay does not know this space");
  const key = drop.by === "owner" ? owners?.adminKey : head.publicKey;
  if (key === undefined) return refused("foreign", "the relay does not know this space");
  const refusal = await refusalOfBodyDrop(suite, space, key, bytes);
  if (refusal !== undefined) return refusal;

  const held = drop.entries.filter(({ seq }) => seq >= head.from && seq <= head.to);
  for (let at = 0; at < held.length;) {
    const first = held[at]?.seq ?? 0;
    const batch = await store.read(space, drop.log, first, limits.batchBytesMax);
    // The log was pruned in the meantime.
    if (batch === undefined) return undefined;
    const named = held.slice(at).filter(({ seq }) => seq <= lastSeq(batch));
    const hashes = await store.hashes(space, drop.log, first, lastSeq(batch));
    const bodies = named.flatMap((entry) => bodyOf(suite, batch, hashes, entry) ?? []);
    at += named.length;
    if (bodies.length === 0) continue;
    if (isScheduled) await store.putExpiries(space, drop.log, bodies, dueMs);
    else await store.dropBodies(space, drop.log, bodies);
  }
  return undefined;
}

function bodyOf(
  suite: CommandContext["suite"],
  batch: Batch,
  hashes: readonly Uint8Array[],
  { seq, hash }: NamedEntry,
): DroppedBody | undefined {
  const at = seq - batch.first;
  const [body, held] = [batch.entries[at]?.body, hashes[at]];
  if (body?.kind !== "encrypted" || held === undefined || !equalBytes(held, hash)) return undefined;
  return { seq, hash, bodyHash: suite.hash(labels.body, body.encrypted) };
}
