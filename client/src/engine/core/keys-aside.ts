/**
 * Finds the content keys created in entries that this device has decrypted but not applied, because
 * their log is held back or stalled. Such a key may be meant to exclude someone who remains a
 * member until those entries apply. Everyone else needs it, to decrypt the removals and role
 * changes that determine membership.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf } from "@skein/shared/space/rotation.ts";
import { hashOf } from "./key-record.ts";
import type { SpaceCore } from "./space-core.ts";

export interface KeysAside {
  /**
   * The ones that this device has, from any source. Excludes the first key and the current write
   * key.
   */
  readonly keys: readonly Uint8Array[];
  /** The members that a current or former owner removes in these entries. */
  readonly against: ReadonlySet<MemberId>;
}

/**
 * @param epochs the key rotations that are applied.
 * @param isInSync whether this device is in sync.
 */
export function keysAside(core: SpaceCore, epochs: Epochs, isInSync: boolean): KeysAside {
  const { suite } = core.device;
  const { certificates, contentKeys } = core.record.get();
  const { owners, memberByReplica } = core.membership.get();
  const aside = core.handed.said.filter((each) => !epochs.get(hashOf(suite, each.certificate)));
  const against = aside.flatMap(({ log, removes }) =>
    // Only owners' removals count. Otherwise any member could control who can read what.
    removes !== undefined && owners.some((id) => id === memberByReplica.get(log)) ? [removes] : [],
  );
  const appliedCertificates = epochs.all.flatMap(({ n, certificate }) =>
    n > 0 ? [certificate] : [],
  );
  // Everyone has written with the keys that relays accepted. Once in sync, every confirmed member
  // must get those.
  const known = isInSync ? [...appliedCertificates, ...certificates.slice(1)] : appliedCertificates;
  const needed = [...contentKeys.slice(0, 1), ...contentKeys.slice(-1)];
  const keys = aside
    .flatMap(({ certificate }) => contentKeyOf(suite, certificate, contentKeys) ?? [])
    .filter((key) => !needed.some((each) => equalBytes(each, key)))
    .filter((key) => !known.some((each) => contentKeyOf(suite, each, [key])));
  return { keys, against: new Set(against) };
}
