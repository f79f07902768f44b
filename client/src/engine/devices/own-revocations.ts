/**
 * Reads the user's revoked devices from the personal space, which only their devices share, and
 * decides in which other spaces each revocation must be published. The personal space also *lists*
 * the keys of those spaces.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import { isRevokedDevice, isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { RevokedDevice } from "@skein/shared/space/membership.ts";
import { compareStamps, type RawOperation, type Stamp } from "@skein/shared/crdt/crdt.ts";
import { codeHashOfAsked } from "@skein/shared/space/asked.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import { ownSpaceKey } from "@skein/shared/space/own-space.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { ownRevoked } from "./personal-keys.ts";
import { deviceOfLog, isByRevoked } from "./signed-settings.ts";

const enteredAfterKey = (tag: SpaceTag): string => `entered-after/${tag}`;
const disownedPrefix = "disowned/";

async function historyOf({ core }: PersonalSettings): Promise<readonly (Stamp & RawOperation)[]> {
  const { device, tag, documents } = core;
  return (await device.models.operations(tag, documents.settings)).toSorted(compareStamps);
}

/**
 * Identifies a revocation by the end of its signature, which the revoked device could not have
 * written in advance.
 */
const markOf = ({ proof }: RevokedDevice): string => toHex(proof.subarray(-16));

/**
 * Call before listing a space's keys. The first time, it records the devices that are already
 * revoked. They never had the keys, and revoking them there would close the user's invite link and
 * rotate for nothing.
 */
export async function markIfNew(personal: PersonalSettings, tag: SpaceTag): Promise<void> {
  const revoked = ownRevoked(personal.core);
  if (revoked.length === 0 || personal.written(ownSpaceKey(tag)) !== undefined) return;
  const history = await historyOf(personal);
  const unaware = revoked.filter(({ since }) => !wasAsking(history, since));
  await personal.set(enteredAfterKey(tag), unaware.map(markOf).join());
}

/**
 * Whether a join request was open at that point. A device that knew of it can decrypt the keys in
 * the reply.
 */
function wasAsking(history: readonly (Stamp & RawOperation)[], at: Stamp): boolean {
  const isOpen = new Map<string, boolean>();
  for (const operation of history.filter((each) => compareStamps(each, at) < 0)) {
    const setting = understandSetting(operation);
    if (setting.kind === "known" && codeHashOfAsked(setting.op.key) !== undefined)
      isOpen.set(setting.op.key, setting.op.value !== undefined);
  }
  return [...isOpen.values()].includes(true);
}

export class OwnRevocations {
  readonly changed: Observable<unknown>;
  readonly ready: Promise<void>;
  readonly #personal: PersonalSettings;

  constructor(personal: PersonalSettings) {
    const { membership, vector } = personal.core;
    this.#personal = personal;
    this.ready = personal.ready;
    this.changed = derived([membership, vector, personal.changed], () => this.all.length > 0 && {});
  }

  /** Empty on a device that is itself revoked. */
  get all(): readonly RevokedDevice[] {
    const { core } = this.#personal;
    if (isRevokedLog(core.membership.get(), core.replica)) return [];
    // Wait until the log is applied up to the revocation. Membership is evaluated ahead of the
    // settings before it, which say what the user chose to void (`disowned`).
    return ownRevoked(core).filter(
      ({ isLogged, since: { id } }) =>
        !isLogged || id.seq <= (core.vector.get().get(id.replica) ?? 0),
    );
  }

  /** The revocations to publish in that space or conversation. */
  concerning(core: SpaceCore): readonly RevokedDevice[] {
    const { within = core.tag } = core.record.get();
    const wasIn = ({ membership, me }: SpaceCore, { device }: RevokedDevice): boolean =>
      isRevokedDevice(membership.get(), me, device) ||
      (membership.get().members.get(me)?.replicas ?? []).some((each) => each.device === device);
    return this.all.filter(
      (revoked) =>
        this.wasListedFor(within, revoked) ||
        [core, core.outer?.()].some((space) => space !== undefined && wasIn(space, revoked)),
    );
  }

  /** Whether the device could read that space's keys in the personal space. */
  wasListedFor(tag: SpaceTag, revoked: RevokedDevice): boolean {
    const personal = this.#personal;
    const key = enteredAfterKey(tag);
    const isMarked = personal.written(key)?.value.includes(markOf(revoked)) === true;
    return (
      personal.written(ownSpaceKey(tag)) !== undefined && (!isMarked || isByRevoked(personal, key))
    );
  }

  /**
   * The membership entries that the user chose to void, named as in `ActEntry`. Read from the
   * history, because `suspect` can overwrite a choice until it is revoked.
   */
  async disowned(suspect: DeviceId): Promise<ReadonlySet<string>> {
    const personal = this.#personal;
    const ignored = [undefined, suspect, ...ownRevoked(personal.core).map(({ device }) => device)];
    const entries = new Set<string>();
    for (const operation of await historyOf(personal)) {
      const setting = understandSetting(operation);
      if (setting.kind !== "known" || !setting.op.key.startsWith(disownedPrefix)) continue;
      if (ignored.includes(deviceOfLog(personal, operation.id.replica))) continue;
      const entry = setting.op.key.slice(disownedPrefix.length);
      if (setting.op.value === undefined) entries.delete(entry);
      else entries.add(entry);
    }
    return entries;
  }

  setDisowned(entry: string, isDisowned: boolean): Promise<void> {
    return this.#personal.set(disownedPrefix + entry, isDisowned ? "1" : "");
  }
}
