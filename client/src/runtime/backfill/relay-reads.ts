/** Reads from a relay's copy of a log without storing anything, one request per session at a time. Results are unverified. */
import { ownCopy } from "@skein/shared/device/copy.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { type Entry, lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Scheduler } from "../../platform/scheduler.ts";

/** A relay does not answer for entries that it lacks. */
const silenceMsMax = 10_000;

/** Undefined if the relay does not know the hash or does not answer. */
export function fetchHash(
  scheduler: Scheduler,
  session: Session,
  replica: ReplicaId,
  seq: number,
): Promise<Uint8Array | undefined> {
  if (session.isClosed) return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const end = (hash?: Uint8Array): void => {
      cancel();
      session.reader = undefined;
      resolve(hash && new Uint8Array(hash));
    };
    const cancel = scheduler.deadline(silenceMsMax, end);
    session.reader = {
      onClosed: end,
      onHashes(frame) {
        if (frame.replica === replica && frame.first === seq) end(frame.hashes[0]);
      },
    };
    const space = session.mySpace;
    session.connection.send({
      type: "want",
      space,
      replica,
      first: seq,
      last: seq,
      form: "hashes",
    });
  });
}

/** The entries from `first` that arrived, up to `last`. The batch's signature may belong to a later entry. */
export function fetchEntries(
  scheduler: Scheduler,
  session: Session,
  replica: ReplicaId,
  first: number,
  last: number,
): Promise<Batch | undefined> {
  // Requests for entries that the device has already passed (`lend`) run one per log. A second
  // would cancel a repair or a fork search.
  if (!session.mayLend(replica, last) || session.isLending(replica))
    return Promise.resolve(undefined);
  return new Promise((resolve) => {
    const entries: Entry[] = [];
    let received: Batch | undefined;
    const end = (): void => {
      cancel();
      session.reader = undefined;
      resolve(received && { ...received, first, entries: entries.slice(0, last - first + 1) });
    };
    let cancel = scheduler.deadline(silenceMsMax, end);
    session.reader = {
      onClosed: end,
      takes(batch) {
        if (batch.replica !== replica || batch.first !== first + entries.length) return false;
        // The batch is a view of the transport's buffer.
        received = ownCopy(batch, new WeakSet()) as Batch;
        entries.push(...received.entries);
        cancel();
        if (lastSeq(batch) >= last) end();
        else cancel = scheduler.deadline(silenceMsMax, end);
        return true;
      },
    };
    session.lend(replica, first, last);
  });
}
