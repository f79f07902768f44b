/**
 * An owner's command that gives a relay the bodies of erased entries again
 * (docs/protocol/pruning.md). The entries kept their bodies' hashes, so no other content fits.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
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
import { labels } from "./chain.ts";
import { type EntryBody, batchEntriesMax, signatureBytes } from "./entry.ts";
import { readSuiteId, type SuiteId, type VerifyingSuite } from "./suite.ts";
import { pruneCommandBytesMax } from "./prune-command.ts";

/** Lower versions are other commands in the same frame. */
export const bodyRestoreVersion = 6;
export const bodyRestoreLabel = "skein/body-restore/1";

export interface SuppliedBody {
  readonly seq: number;
  readonly encrypted: Uint8Array;
}

interface BodyRestoreStatement {
  readonly suite: SuiteId;
  readonly space: SpaceTag;
  readonly log: ReplicaId;
  /** By ascending seq, at most `batchEntriesMax`. */
  readonly bodies: readonly SuppliedBody[];
}

interface BodyRestore extends BodyRestoreStatement {
  readonly signature: Uint8Array;
}

export function bodyRestoreStatement(statement: BodyRestoreStatement): Uint8Array<ArrayBuffer> {
  const { suite, space, log, bodies } = statement;
  let before = 0;
  return new Writer()
    .u8(bodyRestoreVersion)
    .u8(suite)
    .raw(bytesOfId(space))
    .raw(bytesOfId(log))
    .list(bodies, (to, { seq, encrypted }) => {
      to.varint(seq - before).bytes(encrypted);
      before = seq;
    })
    .finish();
}

export const encodeBodyRestore = (restore: BodyRestore): Uint8Array<ArrayBuffer> =>
  new Writer().raw(bodyRestoreStatement(restore)).fixed(restore.signature, signatureBytes).finish();

/** Checks only the format. The result's arrays are views of `bytes`. */
export const parseBodyRestore = (bytes: Uint8Array): BodyRestore | Malformed =>
  decode(bytes, (reader) => {
    const version = reader.u8();
    if (version !== bodyRestoreVersion)
      throw new Malformed(`command version ${version}`, "version");
    const [suite, space] = [readSuiteId(reader), spaceTag(reader.raw(idBytes.space))];
    const log = replicaId(reader.raw(idBytes.replica));
    let seq = 0;
    const bodies = reader.list(batchEntriesMax, (entry) => {
      const since = entry.varint();
      seq += since;
      if (since === 0 || !Number.isSafeInteger(seq)) throw new Malformed("entries out of order");
      return { seq, encrypted: entry.bytes(pruneCommandBytesMax) };
    });
    return { suite, space, log, bodies, signature: reader.raw(signatureBytes) };
  });

/** Whether `body` is erased, and `encrypted` is what it was. */
export const restores = (suite: VerifyingSuite, encrypted: Uint8Array, body: EntryBody): boolean =>
  body.kind === "erased" &&
  body.length === encrypted.length &&
  equalBytes(body.hash, suite.hash(labels.body, encrypted));
