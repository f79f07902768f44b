/**
 * An owner's signed command to a relay to prune logs up to given entries, because a confirmed
 * snapshot covers them (docs/protocol.md section 12.6). The relay carries it out after its
 * retention period. It checks the signature, and knows nothing about the snapshot.
 *
 *     version ‖ suite ‖ space 16 ‖ number u64 ‖ snapshot digest 32 ‖ list(public key 32 ‖ seq ‖ hash 32)
 *     ‖ signature 64 by the admin key of the newest access certificate
 *
 * If any log is a branch, the version is 2, and each row continues with u8 0, or with u8 1 ‖ seq ‖
 * hash 32 of the branch's own first entry.
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, spaceTag, type SpaceTag } from "../id/id.ts";
import { type Branch, branchIdOf } from "./branch.ts";
import { hashBytes, signatureBytes } from "./entry.ts";
import { type Refusal, refused } from "./refusal.ts";
import { publicKeyBytes, replicaIdOf } from "./replica-key.ts";
import type { LogBase } from "./store.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "./suite.ts";

/** A command without branches must use version 1, so the encoding is unique. */
const versions = { plain: 1, branched: 2 } as const;
/** A space with more logs takes several commands. */
const rowsMax = 3_000;
export const pruneCommandBytesMax = 245_760;

export const pruneLabel = "skein/truncation/1";

/** The last pruned entry of a log. The replica and signer ids are derived from the key. */
export interface PruneRow extends Omit<LogBase, "replica" | "branch"> {
  readonly branch?: Omit<Branch, "signer">;
}

export interface PruneStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  /** A command with a higher number supersedes one with a lower. */
  readonly number: number;
  /** The canonical digest of the snapshot that covers the pruned entries. */
  readonly snapshot: Uint8Array;
  readonly rows: readonly PruneRow[];
}

export interface PruneCommand extends PruneStatement {
  readonly signature: Uint8Array;
}

export function pruneStatement(statement: PruneStatement): Uint8Array<ArrayBuffer> {
  const { suite, space, number, snapshot, rows } = statement;
  if (rows.length > rowsMax) throw new RangeError(`a command cannot list ${rows.length} logs`);
  const isBranched = rows.some(({ branch }) => branch !== undefined);
  return new Writer(64 + rows.length * 72)
    .u8(isBranched ? versions.branched : versions.plain)
    .u8(suite)
    .raw(bytesOfId(space))
    .u64(number)
    .fixed(snapshot, hashBytes)
    .list(rows, (to, { publicKey, seq, hash, branch }) => {
      to.fixed(publicKey, publicKeyBytes).varint(seq).fixed(hash, hashBytes);
      if (isBranched) to.u8(branch === undefined ? 0 : 1);
      if (branch !== undefined) to.varint(branch.seq).fixed(branch.hash, hashBytes);
    })
    .finish();
}

export function encodePruneCommand(pruneCommand: PruneCommand): Uint8Array<ArrayBuffer> {
  const statement = pruneStatement(pruneCommand);
  return new Writer(statement.length + signatureBytes)
    .raw(statement)
    .fixed(pruneCommand.signature, signatureBytes)
    .finish();
}

/** Checks only the format. The result's arrays are views of `bytes`. */
export const parsePruneCommand = (bytes: Uint8Array): PruneCommand | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== versions.plain && version !== versions.branched) {
      throw new Malformed(`command version ${version}`, "version");
    }
    const command = {
      suite: readSuiteId(reader),
      space: spaceTag(reader.raw(idBytes.space)),
      number: reader.u64(),
      snapshot: reader.raw(hashBytes),
      rows: reader.list(rowsMax, (row) => {
        const publicKey = row.raw(publicKeyBytes);
        const seq = row.varint();
        if (seq === 0) throw new Malformed("seq 0");
        // The log starts at seq + 1, which must be a safe integer or no store could read it back.
        if (seq === Number.MAX_SAFE_INTEGER) throw new Malformed("a base's seq is too high");
        const base = { publicKey, seq, hash: row.raw(hashBytes) };
        const kind = version === versions.plain ? 0 : row.u8();
        if (kind > 1) throw new Malformed(`a branch flag is ${kind}, not 0 or 1`);
        if (kind === 0) return base;
        const first = row.varint();
        if (first === 0 || first > seq)
          throw new Malformed(`branch start ${first} is outside 1..${seq}`);
        return { ...base, branch: { seq: first, hash: row.raw(hashBytes) } };
      }),
      signature: reader.raw(signatureBytes),
    };
    const isBranched = command.rows.some((row) => "branch" in row);
    if (isBranched !== (version === versions.branched))
      throw new Malformed("the version does not match the rows");
    return command;
  });

/** Verifies that `adminKey` signed the command. The returned bases are views of `bytes`. */
export async function verifyPruneCommand(
  suite: VerifyingSuite,
  space: SpaceTag,
  adminKey: Uint8Array,
  bytes: Uint8Array,
): Promise<{ readonly number: number; readonly bases: readonly LogBase[] } | Refusal> {
  const command = parsePruneCommand(bytes);
  if (isMalformed(command)) return refused(command.fault, command.message);
  if (command.suite !== suite.id) return refused("version", `suite ${command.suite}`);
  if (command.space !== space) return refused("foreign", "a command for another space");
  const statement = bytes.subarray(0, bytes.length - signatureBytes);
  if (!(await suite.verify(adminKey, pruneLabel, statement, command.signature))) {
    return refused("forged", "not signed by an owner");
  }
  return { number: command.number, bases: command.rows.map((row) => baseOfRow(suite, row)) };
}

export function baseOfRow(
  suite: VerifyingSuite,
  { publicKey, seq, hash, branch }: PruneRow,
): LogBase {
  const signer = replicaIdOf(suite, publicKey);
  const base = { publicKey, seq, hash };
  if (branch === undefined) return { ...base, replica: signer };
  const named = { signer, ...branch };
  return { ...base, replica: branchIdOf(suite, named), branch: named };
}
