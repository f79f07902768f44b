/**
 * Holds an owner's reply to a device that skips rotations, until that device's next hello. Replies
 * are stored like rotations, so they reach every relay of a cluster and count towards the same limit.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { type Refusal, refused } from "@skein/shared/log/refusal.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { type KnownCertificate } from "@skein/shared/protocol/access.ts";
import {
  keyReplyLabel,
  keyReplyStatement,
  parseKeyReply,
} from "@skein/shared/protocol/key-reply.ts";
import type { CommandContext } from "./commands.ts";

/** Replaces collected replies. An empty row would be a marker, which is never deleted. */
const collected = Uint8Array.of(0);

const keyOf = (suite: VerifyingSuite, replica: ReplicaId): Uint8Array =>
  suite.hash(keyReplyLabel, bytesOfId(replica));

/** The recipient verifies the rotation inside. */
export async function storeKeyReply(
  { store, suite }: CommandContext,
  space: SpaceTag,
  bytes: Uint8Array,
): Promise<{ readonly news: false } | Refusal> {
  const reply = parseKeyReply(bytes);
  if (isMalformed(reply)) return refused(reply.fault, reply.message);
  if (reply.rotation.length <= collected.length) return refused("form", "a reply without keys");
  const certificate = await store.certificate(space);
  const parsed = parseAccessCertificate(certificate?.bytes ?? new Uint8Array());
  if (certificate === undefined || isMalformed(parsed))
    return refused("foreign", "the relay does not know this space");
  const statement = keyReplyStatement(reply);
  if (!(await suite.verify(parsed.adminKey, keyReplyLabel, statement, reply.signature)))
    return refused("forged", "not signed by an owner");
  const row = {
    previous: keyOf(suite, reply.to),
    next: certificate.hash,
    bytes: reply.rotation.slice(),
  };
  const isStored = await store.putRotation(space, {
    ...row,
    before: certificate.hash,
    certificate,
  });
  return isStored ? { news: false } : refused("foreign", "the keys have just changed");
}

/** Returns the replica's replies and deletes them. If they get lost, it fetches the rotations. */
export async function collectKeyReplies(
  { store, suite }: CommandContext,
  space: SpaceTag,
  certificate: KnownCertificate,
  replica: ReplicaId,
): Promise<readonly Uint8Array[]> {
  const previous = keyOf(suite, replica);
  const stored = await store.rotations(space, previous);
  const replies = stored.filter(({ length }) => length > collected.length);
  if (replies.length === 0) return [];
  const row = { previous, next: zeroHash, bytes: collected };
  await store.putRotation(space, { ...row, before: certificate.hash, certificate });
  return replies;
}
