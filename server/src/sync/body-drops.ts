/**
 * Orders to let go of what entries say: carried out at once, since devices have done the same already, and
 * whoever signs has the keys to do worse. What is not held, or stands in another branch, is stepped over.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { type NamedEntry, parseBodyDrop, refusalOfBodyDrop } from "@skein/shared/log/body-drop.ts";
import { labels } from "@skein/shared/log/chain.ts";
import { lastSeq, type Run } from "@skein/shared/log/entry.ts";
import { type Refusal, refused } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { DroppedBody } from "../store/store.ts";
import type { OrderDesk } from "./truncation.ts";

/** Clocks of honest devices differ by less. */
const slackMs = 24 * 3_600_000;

/**
 * Undefined when it is done. "early": a device whose clock runs years ahead is not to take from others what
 * they have not seen yet.
 */
export async function dropBodies(
  { store, suite }: OrderDesk,
  space: SpaceTag,
  bytes: Uint8Array,
  nowMs: number,
): Promise<Refusal | "early" | undefined> {
  const drop = parseBodyDrop(bytes);
  if (isMalformed(drop)) return refused(drop.fault, drop.message);
  if (drop.dueMs > nowMs + slackMs) return "early";
  const head = (await store.heads(space)).find(({ replica }) => replica === drop.log);
  if (head === undefined) return undefined;
  const certificate = drop.by === "owner" ? await store.certificate(space) : undefined;
  const owners = certificate && parseAccessCertificate(certificate.bytes);
  if (isMalformed(owners)) return refused("foreign", "no such space");
  const key = drop.by === "owner" ? owners?.adminKey : head.publicKey;
  if (key === undefined) return refused("foreign", "no such space");
  const refusal = await refusalOfBodyDrop(suite, space, key, bytes);
  if (refusal !== undefined) return refusal;

  const held = drop.entries.filter(({ seq }) => seq >= head.from && seq <= head.to);
  for (let at = 0; at < held.length;) {
    const first = held[at]?.seq ?? 0;
    const run = await store.read(space, drop.log, first, limits.runBytesMax);
    // Somebody else has let the log begin elsewhere meanwhile.
    if (run === undefined) return undefined;
    const named = held.slice(at).filter(({ seq }) => seq <= lastSeq(run));
    const hashes = await store.hashes(space, drop.log, first, lastSeq(run));
    const bodies = named.flatMap((entry) => bodyOf(suite, run, hashes, entry) ?? []);
    if (bodies.length > 0) await store.dropBodies(space, drop.log, bodies);
    at += named.length;
  }
  return undefined;
}

function bodyOf(
  suite: OrderDesk["suite"],
  run: Run,
  hashes: readonly Uint8Array[],
  { seq, hash }: NamedEntry,
): DroppedBody | undefined {
  const at = seq - run.first;
  const [body, held] = [run.entries[at]?.body, hashes[at]];
  if (body?.kind !== "sealed" || held === undefined || !equalBytes(held, hash)) return undefined;
  return { seq, hash, bodyHash: suite.hash(labels.body, body.sealed) };
}
