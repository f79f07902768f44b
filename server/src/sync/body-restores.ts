/**
 * Executes owners' commands to restore erased entries. The relay cannot tell why an entry was
 * erased, so it obeys only the newest admin key, and never an entry's author.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { bodyRestoreLabel, parseBodyRestore, restores } from "@skein/shared/log/body-restore.ts";
import { lastSeq, signatureBytes } from "@skein/shared/log/entry.ts";
import { type Refusal, refused } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { RestoredBody } from "../store/store.ts";
import type { CommandContext } from "./commands.ts";

/** Returns undefined on success. Bodies that fit no erased entry are skipped. */
export async function restoreBodies(
  { store, suite }: CommandContext,
  space: SpaceTag,
  bytes: Uint8Array,
): Promise<Refusal | undefined> {
  const command = parseBodyRestore(bytes);
  if (isMalformed(command)) return refused(command.fault, command.message);
  if (command.suite !== suite.id) return refused("version", `suite ${command.suite}`);
  const certificate = await store.certificate(space);
  const owners = certificate && parseAccessCertificate(certificate.bytes);
  if (command.space !== space || owners === undefined || isMalformed(owners))
    return refused("foreign", "a command for another space");
  const statement = bytes.subarray(0, -signatureBytes);
  if (!(await suite.verify(owners.adminKey, bodyRestoreLabel, statement, command.signature)))
    return refused("forged", "not signed by an owner");

  let readTo = 0;
  for (const { seq: first } of command.bodies) {
    if (first <= readTo) continue;
    const batch = await store.read(space, command.log, first, limits.batchBytesMax);
    if (batch === undefined) return undefined;
    readTo = lastSeq(batch);
    const hashes = await store.hashes(space, command.log, first, readTo);
    const bodies = command.bodies.flatMap(({ seq, encrypted }): RestoredBody[] => {
      const [body, hash] = [batch.entries[seq - first]?.body, hashes[seq - first]];
      return body && hash && restores(suite, encrypted, body) ? [{ seq, hash, encrypted }] : [];
    });
    if (bodies.length > 0) await store.restoreBodies(space, command.log, bodies);
  }
  return undefined;
}
