/**
 * Content keys that were made in entries which this device has read and not applied: of a log that is held back, or
 * stands still. They may be against somebody who is a member as long as these entries do not count. Everybody else
 * needs them, for they open words by which devices judge who is a member.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf } from "@skein/shared/space/rotation.ts";
import { hashOf } from "./key-record.ts";
import type { SpaceCore } from "./space-core.ts";

export interface KeysAside {
  /** Those that this device has, whoever gave them; never the first, nor the one that it writes under. */
  readonly keys: readonly Uint8Array[];
  /** Whom somebody who is or was an owner removes in these entries. */
  readonly against: ReadonlySet<MemberId>;
}

/** @param isLevel whether this device has read all there is. */
export function keysAside(core: SpaceCore, epochs: Epochs, isLevel: boolean): KeysAside {
  const { suite } = core.device;
  const { certificates, contentKeys } = core.record.get();
  const { owners, memberByReplica } = core.membership.get();
  const aside = core.handed.said.filter((each) => !epochs.get(hashOf(suite, each.certificate)));
  const against = aside.flatMap(({ log, removes }) =>
    // Anybody can say so, and would decide by it who reads how far.
    removes !== undefined && owners.some((id) => id === memberByReplica.get(log)) ? [removes] : [],
  );
  const told = epochs.all.flatMap(({ n, certificate }) => (n > 0 ? [certificate] : []));
  // Under those that relays have had all have written, and who belongs to the space by all that there is has to read it.
  const known = isLevel ? [...told, ...certificates.slice(1)] : told;
  const needed = [...contentKeys.slice(0, 1), ...contentKeys.slice(-1)];
  const keys = aside
    .flatMap(({ certificate }) => contentKeyOf(suite, certificate, contentKeys) ?? [])
    .filter((key) => !needed.some((each) => equalBytes(each, key)))
    .filter((key) => !known.some((each) => contentKeyOf(suite, each, [key])));
  return { keys, against: new Set(against) };
}
