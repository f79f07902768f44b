/**
 * A signed command to a relay to erase the bodies of entries that devices have erased
 * (docs/protocol.md section 12.8). An author may sign it for their own log, and an owner for any
 * log. It identifies entries by hash, so its meaning does not change if the log forks.
 *
 *     version 3 ‖ suite ‖ space 16 ‖ log 16 ‖ by u8 ‖ due u64 ‖ list(seq delta ‖ hash 32) ‖ signature 64 by
 *     the log's key (by 0 and 2), or by the admin key of the newest access certificate (by 1)
 */
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import {
  bytesOfId,
  idBytes,
  replicaId,
  type ReplicaId,
  spaceTag,
  type SpaceTag,
} from "../id/id.ts";
import { hashBytes, signatureBytes } from "./entry.ts";
import { type Refusal, refused } from "./refusal.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "./suite.ts";

/** Versions 1 and 2 are prune commands, which use the same frame. */
export const bodyDropVersion = 3;
export const bodyDropLabel = "skein/body-drop/1";
/** The most entries that a relay erases in one step. */
export const bodyDropEntriesMax = 2_048;

/** In the order of their numbers. A relay stores the last kind, and carries it out at `dueMs`. */
const signers = ["author", "owner", "author, when due"] as const;

export type DropsBy = (typeof signers)[number];

export interface NamedEntry {
  readonly seq: number;
  readonly hash: Uint8Array;
}

export interface BodyDropStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  readonly log: ReplicaId;
  readonly by: DropsBy;
  /** When the last entry is due, in ms since 1970. A relay compares it with its own clock. */
  readonly dueMs: number;
  /** By ascending seq, at least one. */
  readonly entries: readonly NamedEntry[];
}

export interface BodyDrop extends BodyDropStatement {
  readonly signature: Uint8Array;
}

export function bodyDropStatement(statement: BodyDropStatement): Uint8Array<ArrayBuffer> {
  const { suite, space, log, by, dueMs, entries } = statement;
  const writer = new Writer(64 + entries.length * (hashBytes + 4));
  writer.u8(bodyDropVersion).u8(suite).raw(bytesOfId(space)).raw(bytesOfId(log));
  let before = 0;
  return writer
    .u8(signers.indexOf(by))
    .u64(dueMs)
    .list(entries, (to, { seq, hash }) => {
      to.varint(seq - before).fixed(hash, hashBytes);
      before = seq;
    })
    .finish();
}

export const encodeBodyDrop = (drop: BodyDrop): Uint8Array<ArrayBuffer> =>
  new Writer().raw(bodyDropStatement(drop)).fixed(drop.signature, signatureBytes).finish();

/** Checks only the format. The result's arrays are views of `bytes`. */
export const parseBodyDrop = (bytes: Uint8Array): BodyDrop | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== bodyDropVersion) throw new Malformed(`command version ${version}`, "version");
    const [suite, space] = [readSuiteId(reader), spaceTag(reader.raw(idBytes.space))];
    const [log, signer] = [replicaId(reader.raw(idBytes.replica)), reader.u8()];
    const by = signers[signer];
    if (by === undefined) throw new Malformed(`signer type ${signer} is unknown`);
    const dueMs = reader.u64();
    let seq = 0;
    const entries = reader.list(bodyDropEntriesMax, (entry) => {
      const since = entry.varint();
      seq += since;
      if (since === 0 || !Number.isSafeInteger(seq)) throw new Malformed("entries out of order");
      return { seq, hash: entry.raw(hashBytes) };
    });
    if (entries.length === 0) throw new Malformed("the order lists no entries");
    const signature = reader.raw(signatureBytes);
    return { suite, space, log, by, dueMs, entries, signature };
  });

/** Verifies a command. Returns undefined if it is valid. */
export async function refusalOfBodyDrop(
  suite: VerifyingSuite,
  space: SpaceTag,
  /** The public key that is authorised to sign it. */
  key: Uint8Array,
  bytes: Uint8Array,
): Promise<Refusal | undefined> {
  const drop = parseBodyDrop(bytes);
  if (isMalformed(drop)) return refused(drop.fault, drop.message);
  if (drop.suite !== suite.id) return refused("version", `suite ${drop.suite}`);
  if (drop.space !== space) return refused("foreign", "a command for another space");
  const statement = bytes.subarray(0, bytes.length - signatureBytes);
  const isSigned = await suite.verify(key, bodyDropLabel, statement, drop.signature);
  return isSigned ? undefined : refused("forged", "not signed by who may give it");
}
