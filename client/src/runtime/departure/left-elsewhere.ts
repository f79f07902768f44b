/**
 * Decides whether this device may delete a space that another of the user's devices has left. If
 * that would lose changes, the space stays until they are sent or the user deletes it here too.
 */
import { beginningWith } from "@skein/shared/device/key.ts";
import { outgoingFiles } from "@skein/shared/device/outgoing-files.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { clockKind, type Plain } from "@skein/shared/log/plain.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import { decodeParts } from "../chat/draft-form.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { untilWritten } from "../../engine/core/until-written.ts";
import { isUnshared, loadFamily, readDeparture } from "./departure-record.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { keepLeftNotes } from "./kept-notes.ts";
import { leaveKeysBehind } from "./parting-handovers.ts";

const readBytesMax = 65_536;
const writtenWithinMs = 3_000;

/** Resolves with true, and marks the space's record, if the space must stay. */
export async function keepIfUnsent(spaces: OpenSpaces, tag: SpaceTag): Promise<boolean> {
  await keepLeftNotes(spaces, tag);
  const cores = (await loadFamily(spaces, tag)).map(({ core }) => core);
  const core = cores.find((each) => each.tag === tag);
  if (core === undefined) return false;
  // These are private notes that have just been detached, and are about to be listed again.
  if (core.record.get().isAnew === true) return true;
  if (core.device.troubles.saving.get())
    await untilWritten(cores, writtenWithinMs, core.device.scheduler);
  const atRisk = await Promise.all(cores.map((each) => wouldLoseChanges(spaces, each)));
  if (!atRisk.includes(true)) {
    if (core.record.get().left === undefined) await leaveKeysBehind(spaces, tag);
    return false;
  }
  await markKept(spaces, core);
  // These private notes could not be detached, so they can only be exported.
  for (const [at, each] of cores.entries())
    if (atRisk[at] && kindOf(each) === "private notes") await markKept(spaces, each);
  return true;
}

async function markKept(spaces: OpenSpaces, core: SpaceCore): Promise<void> {
  const keptAfter = isUnshared(core) ? accountedTo(spaces, core) : undefined;
  const before = core.record.get();
  if (before.isLeftElsewhere && before.left === undefined && before.keptAfter === keptAfter) return;
  await core.changeRecord((record) => ({
    ...record,
    isLeftElsewhere: true,
    keptAfter,
    // Putting a space away waits until its changes are sent, which may never happen now.
    left: record.left === "putting away" ? undefined : record.left,
  }));
}

async function wouldLoseChanges(spaces: OpenSpaces, core: SpaceCore): Promise<boolean> {
  const { device, tag, keyring, log } = core;
  if ((await outgoingFiles(device.kv, tag)).length > 0 || (await hasDrafts(core))) return true;
  for (let seq = accountedTo(spaces, core) + 1; seq <= core.head.get();) {
    const entries = await decryptHeld({ keyring, store: device.store }, log, seq, readBytesMax);
    if (entries.length === 0 || entries.some(({ plain }) => isContent(core, plain))) return true;
    seq += entries.length;
  }
  return core.pending > 0;
}

/** Drafts do not sync, so the user could not see this device's when they left. */
async function hasDrafts({ device: { kv }, tag }: SpaceCore): Promise<boolean> {
  if ((await new DraftFiles(kv, tag).names()).size > 0) return true;
  const rows = await kv.read([stores.drafts], (tx) => tx.range(stores.drafts, beginningWith(tag)));
  return rows.some(({ value }) => decodeParts(value as string).some(({ text }) => text?.trim()));
}

/** The last entry of this device that other members get, or that the user chose to delete. */
function accountedTo(spaces: OpenSpaces, core: SpaceCore): number {
  const { within } = core.record.get();
  const departure = readDeparture(spaces, core.tag) ?? (within && readDeparture(spaces, within));
  if (departure === undefined || !isUnshared(core)) return core.sent.get().sentTo;
  // Members who leave a deleted space first make it look unshared.
  if (departure.isDeleted && core.membership.get().members.size > 1) return core.sent.get().sentTo;
  return departure.seen.get(core.tag)?.get(core.log) ?? 0;
}

const isContent = ({ documents }: SpaceCore, plain: Plain | undefined): boolean =>
  plain !== undefined &&
  plain.document !== documents.membership &&
  plain.document !== documents.settings &&
  plain.operations.some(({ kind }) => kind !== clockKind);
