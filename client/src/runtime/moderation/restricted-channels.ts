/**
 * An announcement-only ("restricted") channel has its name and other fields in two places: the
 * catalog, which any editor can change, and a record that only owners write. The record applies
 * while the restriction lasts, and the catalog afterwards.
 */
import { encodeChannelFields, type Restriction } from "@skein/shared/chat/announcements.ts";
import { keyOfId, type RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type ChannelFields, fieldsOf } from "@skein/shared/catalog/channel-fields.ts";
import type { RefusedChange } from "./api.ts";
import type { Space } from "../../engine/space.ts";

/** The fields that a restriction starts with. Empty while the catalog is still being downloaded. */
export async function baselineOf(
  { core, catalog }: Space,
  channel: DocumentId,
): Promise<RawOperation[]> {
  const pending = await core.device.models.pending(core.tag);
  if (pending.some(({ document }) => core.isCatalog(document))) return [];
  const stored = await catalog.storedChannel(channel);
  return [encodeChannelFields(channel, stored ? fieldsOf(stored) : {}, "baseline")];
}

/** Records the catalog changes of owners who did not know of the restriction. */
export async function recordOwnersChanges(
  { core, catalog }: Space,
  channel: DocumentId,
): Promise<void> {
  const { rules } = core;
  const inEffect = (): Restriction | undefined => rules.restricted.get(channel);
  if (inEffect()?.hasBaseline !== true) return;
  await catalog.catchUp();
  if (!catalog.isOverridden(channel)) return;
  const writes = await catalog.channelWrites(
    channel,
    (stamp) => rules.isBeyondCut(channel, stamp) && rules.isByOwner(stamp),
  );
  const unrecorded = writes.flatMap(({ field, value, lamport }) => {
    const known = inEffect()?.fields?.get(field);
    return known === undefined || lamport <= known.lamport || value === known.value
      ? []
      : encodeChannelFields(channel, { [field]: value }, lamport);
  });
  if (unrecorded.length > 0) await rules.append(() => unrecorded);
}

export async function refusedChanges(
  { core, catalog }: Space,
  channel: DocumentId,
): Promise<readonly RefusedChange[]> {
  await core.ready;
  const writes = await catalog.channelWrites(
    channel,
    (stamp) => core.memberOf(stamp.id.replica) === core.me && core.rules.isRefused(channel, stamp),
  );
  const shown = catalog.shownChannel(channel);
  const current: ChannelFields = shown ? fieldsOf(shown) : {};
  return writes
    .filter(({ field, value }) => value !== current[field])
    .map(({ id, field, value }) => ({ key: keyOfId(id), field, value }));
}
