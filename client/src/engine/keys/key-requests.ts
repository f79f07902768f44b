/**
 * Key requests from members who did not get a space's newest keys: a newcomer who was unknown at
 * the rotation, an overlooked device, or one that was offline for longer than relays store
 * rotations. The device identifies itself to everyone online, encrypted with the space's first key.
 * An owner's device then leaves the keys at the relay (key-replies.ts).
 *
 * If two owners remove each other concurrently, the relay accepts only one, and not always the
 * rightful winner. So a locked-out device includes its unsent removals and role changes in the
 * request. If the log's rules would make it a member, an owner's device readmits it in the log.
 * Everything else follows once its own log syncs.
 */
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import { contentKeyFinder } from "@skein/shared/space/rotation.ts";
import { encodeUnheardRuling } from "@skein/shared/space/unheard-ruling.ts";
import { firstAndNewest, knownCertificate, shownKeys } from "../core/key-record.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Room for about fifty operations, which is half of an ephemeral message. */
const unsentBytesMax = 8_192;

/** Holds a certificate's hash in a request to skip rotations, which lists no certificates. */
export const shortcutKind = 0x04;

export const encryptKeyRequest = async (core: SpaceCore): Promise<Uint8Array> =>
  encryptRequest(core, heldCertificates(core), await unsentRulings(core));

/** A request from a device that can also get the keys from the relay (rotation-shortcut.ts). */
export const encryptShortcutRequest = (core: SpaceCore): Promise<Uint8Array> =>
  encryptRequest(
    core,
    [],
    heldCertificates(core)
      .slice(0, 1)
      .map((payload) => ({ kind: shortcutKind, payload })),
  );

/** The hashes of the certificates from which a reply can start, newest first. */
function heldCertificates(core: SpaceCore): readonly Uint8Array[] {
  const { suite } = core.device;
  // The relay delivers only a reply that starts from a presented certificate.
  const known = shownKeys(core.record.get()).certificates;
  // List only certificates whose content key this device has, so that it can decrypt the reply.
  const held = known.filter(contentKeyFinder(suite, core.record.get().contentKeys));
  return firstAndNewest(held, limits.certificatesMax)
    .toReversed()
    .map((each) => knownCertificate(suite, each).hash);
}

async function encryptRequest(
  core: SpaceCore,
  certificates: readonly Uint8Array[],
  more: readonly RawOperation[],
): Promise<Uint8Array> {
  const { suite } = core.device;
  const operations = [...(await core.admission()), ...more];
  const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
  const keyRequest = encodeEphemeralContent({ kind: "keyRequest", certificates, operations });
  // Use the first key, since a locked-out device cannot know which others the recipients have.
  return core.encryptEphemeral(keyRequest, undefined, epochIdOf(suite, firstKey));
}

/**
 * This device's rulings (removals and role changes) that nobody else has yet, newest first. Those
 * that do not fit never matter.
 */
export async function unsentRulings(core: SpaceCore): Promise<readonly RawOperation[]> {
  const { device, tag, documents, log } = core;
  const { storedTo } = core.sent.get();
  const said = await device.models.operations(tag, documents.membership);
  const entries = Map.groupBy(
    said.filter(({ id }) => id.replica === log && id.seq > storedTo),
    ({ id }) => id.seq,
  );
  const rulings: RawOperation[] = [];
  let bytes = 0;
  for (const [seq, entry] of [...entries].sort(([a], [b]) => b - a)) {
    const inOrder = entry.toSorted((a, b) => a.id.index - b.id.index);
    const end = inOrder.findIndex(({ kind }) => !rulingKinds.has(kind));
    const operations = inOrder.slice(0, end < 0 ? undefined : end);
    const [first] = operations;
    if (first === undefined || first.kind === membershipKinds.seen) continue;
    const ruling = encodeUnheardRuling({ seq, lamport: first.lamport, operations });
    bytes += ruling.payload.length;
    if (bytes > unsentBytesMax) break;
    rulings.push(ruling);
  }
  return rulings;
}

/**
 * A removal or role change is first in its entry, followed by what its author had seen
 * (membership-sight.ts).
 */
const rulingKinds: ReadonlySet<number> = new Set([
  membershipKinds.remove,
  membershipKinds.role,
  membershipKinds.seen,
]);
