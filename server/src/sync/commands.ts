/**
 * Handles pruning commands: an owner's signed commands to delete log entries that a snapshot covers.
 * A command is stored on receipt and executed after the retention period, which leaves time to
 * recover from a mistake or a stolen key.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { branchesForkedFrom, ifBranch, signerOf } from "@skein/shared/log/branch.ts";
import { isRefusal, type Refusal, refused } from "@skein/shared/log/refusal.ts";
import type { LogBase, LogHead } from "@skein/shared/log/store.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  baseOfRow,
  parsePruneCommand,
  verifyPruneCommand,
} from "@skein/shared/log/prune-command.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { DueCommand, OrderPlace, RelayStore } from "../store/store.ts";

export interface CommandContext {
  readonly store: RelayStore;
  readonly suite: VerifyingSuite;
}

/**
 * Stores a command if an owner signed it and it may replace the stored one. Returns its new log
 * bases, so that logs not stored here can adopt them immediately. Returns none if another command
 * stays in place, even one with the same number, unless this one continues it.
 */
export async function takeCommand(
  { store, suite }: CommandContext,
  space: SpaceTag,
  bytes: Uint8Array,
  dueMs: number,
): Promise<readonly LogBase[] | Refusal> {
  const certificate = await store.certificate(space);
  const parsed = certificate && parseAccessCertificate(certificate.bytes);
  if (parsed === undefined || isMalformed(parsed))
    return refused("foreign", "the relay does not know this space");
  const command = await verifyPruneCommand(suite, space, parsed.adminKey, bytes);
  if (isRefusal(command)) return command;
  const put = () => store.putCommand(space, { number: command.number, bytes, dueMs });
  let kept = await put();
  // A final command replaces a pending one: it covers everything, and no device remains to resend it.
  if (kept.number < command.number && isFinal(bytes) && !isFinal(kept.bytes)) {
    await store.commandDone(space, kept.number);
    kept = await put();
  }
  return equalBytes(kept.bytes, bytes) || continues(bytes, kept.bytes) ? command.bases : [];
}

/** Whether a command lists further logs of the same snapshot, for which the first had no room. */
function continues(command: Uint8Array, firstOrder: Uint8Array): boolean {
  const [next, first] = [parsePruneCommand(command), parsePruneCommand(firstOrder)];
  if (isMalformed(next) || isMalformed(first) || first.rows.length < limits.logsMax) return false;
  return next.number === first.number && equalBytes(next.snapshot, first.snapshot);
}

/** Whether this is the final command, which deletes the space for everyone and names no snapshot. */
function isFinal(command: Uint8Array): boolean {
  const parsed = parsePruneCommand(command);
  return !isMalformed(parsed) && parsed.snapshot.every((byte) => byte === 0);
}

/**
 * Filters the bases of unstored logs down to those that can apply immediately. If this relay has
 * not seen a fork yet, a branch's entries may be stored under another log, and must be retained.
 */
export async function unheldOf(
  store: RelayStore,
  space: SpaceTag,
  bases: readonly LogBase[],
): Promise<readonly LogBase[]> {
  if (bases.every(({ branch }) => branch === undefined)) return bases;
  const heads = await store.heads(space);
  const unheld: LogBase[] = [];
  for (const base of bases) {
    const { branch } = base;
    const signersLogs = branch ? heads.filter((head) => signerOf(head) === branch.signer) : [];
    if (branch === undefined || !(await holdsAny(store, space, signersLogs, branch)))
      unheld.push(base);
  }
  return unheld;
}

/** Whether one of the logs has that entry. */
async function holdsAny(
  store: RelayStore,
  space: SpaceTag,
  logs: readonly LogHead[],
  { seq, hash }: Pick<LogBase, "seq" | "hash">,
): Promise<boolean> {
  for (const { replica } of logs) {
    const [held] = await store.hashes(space, replica, seq, seq);
    if (held !== undefined && equalBytes(held, hash)) return true;
  }
  return false;
}

/**
 * Prunes logs to the given bases and returns the heads that changed. It skips a log with a
 * different entry at the base, or whose base entry has since moved to a branch. It creates missing
 * logs, up to the space's limit.
 */
export async function begin(
  store: RelayStore,
  space: SpaceTag,
  bases: readonly LogBase[],
): Promise<readonly LogHead[]> {
  if (bases.length === 0) return [];
  const heads = await store.heads(space);
  const held = new Set(heads.map(({ replica }) => replica));
  const branches = heads.filter(({ branch }) => branch !== undefined);
  let newMax = limits.logsEverMax - held.size;
  const fitting: LogBase[] = [];
  for (const base of bases) {
    if (await holdsAny(store, space, branchesForkedFrom(branches, base), base)) continue;
    if (held.has(base.replica) || newMax-- > 0) fitting.push(base);
  }
  const begun = await store.begin(space, fitting);
  return begun.flatMap((each) => (each.kind === "begun" && each.news ? [each.head] : []));
}

export interface CommandSweepOptions extends CommandContext {
  /** Called with each space's pruned logs. */
  readonly began: (space: SpaceTag, heads: readonly LogHead[]) => void;
  readonly onFailed: (error: unknown) => void;
}

/**
 * Executes due commands, earliest first. A failed command is skipped so that it does not block other
 * spaces, and is retried in the next pass.
 */
export class CommandSweep {
  readonly #options: CommandSweepOptions;
  /** The last command attempted in this pass, or undefined at its start. */
  #after: OrderPlace | undefined;

  constructor(options: CommandSweepOptions) {
    this.#options = options;
  }

  /**
   * Attempts up to `countMax` commands and returns their number. Fewer means that no more are due.
   */
  async slice(nowMs: number, countMax: number): Promise<number> {
    const { store, onFailed } = this.#options;
    const due = await store.dueCommands(nowMs, countMax, this.#after);
    for (const each of due) {
      try {
        await this.#execute(each);
      } catch (error) {
        onFailed(error);
      }
    }
    const last = due.length < countMax ? undefined : due.at(-1);
    this.#after = last && { space: last.space, dueMs: last.command.dueMs };
    return due.length;
  }

  async #execute({ space, command }: DueCommand): Promise<void> {
    const { store, suite, began } = this.#options;
    const parsed = parsePruneCommand(command.bytes);
    // Commands are validated before they are stored. One in an unsupported format has no effect.
    const rows = isMalformed(parsed) ? [] : parsed.rows;
    const bases = rows.map((row) => baseOfRow(suite, row));
    // No device remains to list the logs for which the final command had no room.
    if (rows.length >= limits.logsMax && isFinal(command.bytes)) {
      const listed = new Set(bases.map(({ replica }) => replica));
      for (const { replica, publicKey, to: seq, hash, branch } of await store.heads(space)) {
        if (!listed.has(replica))
          bases.push({ replica, publicKey, seq, hash, ...ifBranch(branch) });
      }
    }
    began(space, await begin(store, space, bases));
    await store.commandDone(space, command.number);
  }
}
