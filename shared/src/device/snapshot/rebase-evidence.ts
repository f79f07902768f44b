/**
 * A restored device signs again only the entries that a snapshot lacks, and discards the rest (a
 * rebase). This checks that the snapshot really contains those that no peer has acknowledged.
 */
import { equalBytes, toHex } from "../../bytes/bytes.ts";
import { timeKey } from "../../crdt/order-key.ts";
import { seqOf } from "../../clock/version-vector.ts";
import { signerOf } from "../../log/branch.ts";
import { clockKind } from "../../log/plain.ts";
import { membershipKinds } from "../../space/membership-operation.ts";
import type { DecryptedEntry } from "../delivery.ts";
import { placementOf } from "../placement.ts";
import { messageKind } from "./channel-format.ts";
import type { ForkPoint } from "./fork-point.ts";
import type { Prepared } from "./installation.ts";
import type { ChannelPart, Manifest, Stored } from "./manifest.ts";
import type { RebaseRules } from "./rebase.ts";

/** The parts that may contain these entries, or changes that compete with them. */
export function partsAbout(
  entries: readonly DecryptedEntry[],
  { parts }: Manifest,
  { sharedTo }: ForkPoint,
  rules: RebaseRules | undefined,
): Stored[] {
  const found = new Set<Stored>();
  for (const { seq, plain } of entries) {
    if (plain === undefined) continue;
    const times = plain.operations.flatMap((operation) => rules?.amendedAt(operation) ?? []);
    const hasPost = plain.operations.some(({ kind }) => kind === messageKind);
    if (hasPost && seq <= sharedTo) times.push(plain.lamport);
    for (const part of parts.filter(({ document }) => document === plain.document)) {
      if (part.kind === "parked") found.add(part);
      if (part.kind !== "channel") continue;
      for (const segment of times.flatMap((time) => segmentsAt(part, time))) found.add(segment);
    }
  }
  return [...found];
}

/** The segments that can hold a message with this Lamport time. */
const segmentsAt = ({ segments }: ChannelPart, lamport: number): Stored[] =>
  segments.filter(({ first }, at) => {
    const next = segments[at + 1]?.first;
    return first < timeKey(lamport + 1) && (next === undefined || next > timeKey(lamport));
  });

export function hasSharedEntries(
  snapshot: Prepared,
  entries: readonly DecryptedEntry[],
  { log, sharedTo }: ForkPoint,
  rules: RebaseRules | undefined,
): boolean {
  const shared = entries.filter(({ seq }) => seq <= sharedTo);
  const last = shared.at(-1);
  if (last === undefined) return true;
  if (last.seq === log.seq) return equalBytes(last.hash, log.hash);
  // Entries form a chain, so one that is found vouches for all before it.
  const unproven = shared.slice(shared.findLastIndex(foundIn(snapshot, rules)) + 1);
  // CRDT states contain no entries to compare. For a copy of a closed profile, the shared session
  // ends at the same entry on both sides.
  const next = entries[shared.length];
  const endsAlike =
    snapshot.sessions.get(log.replica)?.has(sharedTo + 1) === true &&
    (next === undefined || next.openedAt === next.seq);
  const isInEngine = ({ seq, plain }: DecryptedEntry): boolean =>
    snapshot.manifest.parts.some(
      (part) =>
        part.kind === "engine" &&
        part.document === plain?.document &&
        seqOf(part.vector, signerOf(log)) >= seq,
    );
  return unproven.every((entry) =>
    (entry.plain?.operations ?? []).every(({ kind }) =>
      placementOf(kind) === "tail"
        ? endsAlike && isInEngine(entry)
        : kind === clockKind || kind === membershipKinds.seen,
    ),
  );
}

function foundIn(
  { contents }: Prepared,
  rules: RebaseRules | undefined,
): (entry: DecryptedEntry) => boolean {
  const all = [...contents.values()];
  const operations = all.flatMap((each) => (each.kind === "engine" ? [] : each.operations));
  const messages = all.flatMap((each) => (each.kind === "messages" ? each.messages : []));
  const hashes = new Set(operations.map(({ hash }) => toHex(hash)));
  const posts = new Set(
    messages.map(({ id, lamport, timeMs, text }) => `${id.seq}/${lamport}/${timeMs}/${text}`),
  );
  return ({ seq, hash, plain }) =>
    hashes.has(toHex(hash)) ||
    (plain?.operations ?? []).some((operation) => {
      const post = rules?.messageOf(operation);
      // An erased message keeps its time and loses its text.
      return (
        post !== undefined &&
        [post.text, ""].some((text) => posts.has(`${seq}/${plain?.lamport}/${post.timeMs}/${text}`))
      );
    });
}
