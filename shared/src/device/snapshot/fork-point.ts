/**
 * Finds where a log forks from a snapshot, that is, where two copies of a device began to sign
 * different entries. A snapshot has no old hashes, but lists every writer session (running tab). A
 * restored copy starts a new one, so the first session that differs marks the fork.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { ownFirst, signerOf } from "../../log/branch.ts";
import type { LogHead } from "../../log/store.ts";
import type { WriterNonces } from "../store.ts";
import { inheritedNonces, type Sessions } from "./contents.ts";
import type { ManifestLog } from "./manifest.ts";

export interface ForkPoint {
  /** Of the signer's logs in the snapshot, the one that shares the most entries. */
  readonly log: ManifestLog;
  readonly sharedTo: number;
}

export function forkPoint(
  head: LogHead,
  ours: WriterNonces,
  logs: readonly ManifestLog[],
  sessions: Sessions,
): ForkPoint | undefined {
  const ofParents = inheritedNonces(logs, sessions);
  let best: ForkPoint | undefined;
  for (const log of logs.filter((each) => signerOf(each) === signerOf(head))) {
    const { replica } = log;
    const theirs = new Map([...(ofParents.get(replica) ?? []), ...(sessions.get(replica) ?? [])]);
    const isSameLog = replica === head.replica;
    const first = isSameLog ? ownFirst(head.branch) : 1;
    let sharedTo = Math.min(head.to, log.seq);
    for (const seq of [...ours.keys(), ...theirs.keys()]) {
      const [one, other] = [ours.get(seq), theirs.get(seq)];
      const isEqual = one !== undefined && other !== undefined && equalBytes(one, other);
      if (seq >= first && !isEqual) sharedTo = Math.min(sharedTo, seq - 1);
    }
    const most = best?.sharedTo ?? -1;
    if (sharedTo > most || (sharedTo === most && isSameLog)) best = { log, sharedTo };
  }
  return best;
}
