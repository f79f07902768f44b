/** The options and state that the parts of `skein sync` share while syncing one directory. */
import { KvFailure } from "@skein/shared/device/kv.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { Disk } from "./disk.ts";
import type { GitGuard } from "./git.ts";
import type { AttachmentRecord, Listing, NoteRecord } from "./records.ts";
import type { Table } from "./state.ts";

export interface SyncOptions {
  readonly app: Pick<Engine, "space" | "sharing">;
  readonly space: Space;
  readonly disk: Disk;
  readonly isDryRun: boolean;
  /** Sync the git branch that is checked out at the start, whichever was synced before. */
  readonly adoptsBranch?: boolean;
  /** The user says that their editor always has the current file. */
  readonly editorReloads?: boolean;
  /** Upload photos and videos with their metadata. */
  readonly keepsLocation?: boolean;
  /** How long a pass (one round of syncing) waits for attachments that nobody is sending. */
  readonly patienceMs: number;
  /** Ends a pass after its current batch. */
  readonly signal: AbortSignal;
  /** Runs a task that appends to the log. */
  readonly write: (task: () => Promise<unknown>) => Promise<unknown>;
  readonly onChange: (action: string, path: string) => void;
  /** The path is `.` for the whole folder. */
  readonly onProblem: (path: string, message: string) => void;
}

export interface Context extends SyncOptions {
  readonly records: Table<NoteRecord>;
  readonly attachments: Table<AttachmentRecord>;
  readonly git: GitGuard;
  listing: Listing;
}

/** Stores the sync's records, after flushing the files that they describe. */
export async function commit({ isDryRun, disk, records, attachments }: Context): Promise<void> {
  if (isDryRun) return;
  disk.flush();
  await attachments.commit();
  await records.commit();
}

/** Runs a task for one file. A failure is reported, and does not stop the other files. */
export async function attempt<Result>(
  { onProblem }: Context,
  path: string,
  task: () => Result | Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await task();
  } catch (error) {
    if (error instanceof KvFailure || !(error instanceof Error)) throw error;
    onProblem(path, error.message);
    return undefined;
  }
}

export function* batchesOf<Item>(
  items: readonly Item[],
  size: number,
  { signal }: Context,
): Generator<Item[]> {
  for (let at = 0; at < items.length && !signal.aborted; at += size)
    yield items.slice(at, at + size);
}
