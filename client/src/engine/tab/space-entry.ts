/** Adds a space to the device: by creating it, by an invite, or with keys from another device. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import type { Device } from "../core/device.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { newReplica, type SpaceRecord, SpaceRecords } from "../core/space-records.ts";
import type { Deferral, Offer } from "../devices/judge-offer.ts";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { endSendingOwnEntries } from "@skein/shared/device/unsent-marker.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { Engine } from "../engine.ts";
import { loadMemberActions } from "./load-actions.ts";

export type Entrance = Omit<SpaceRecord, "replica">;

/** Runs before a new space is stored. If it rejects, the space is not created. */
export type Admit = (device: Device, record: SpaceRecord) => Promise<void>;

export class SpaceEntry {
  readonly #engine: Engine;
  readonly #device: Device;
  readonly #records: SpaceRecords;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#device = engine.device;
    this.#records = new SpaceRecords(engine.device.kv);
  }

  /**
   * Joins by an invite. `isAnew` marks the join as not yet shared with the user's other devices.
   * Returns false if the invite's keys are those of the personal space, which holds the user's
   * settings.
   */
  async join(tag: SpaceTag, entrance: Entrance, identity: OwnIdentity): Promise<boolean> {
    const replica = await newReplica(this.#device.suite, identity, tag);
    const record = await this.#records.add(tag, { ...entrance, replica, isAnew: true });
    if (record.kind === "personal") return false;
    const { kv, suite } = this.#device;
    // Mark the new log as unsent, so that entries written before the first connection can be
    // reordered after the space's history.
    if (equalBytes(record.replica.publicKey, replica.publicKey))
      await endSendingOwnEntries(kv, tag, replicaIdOf(suite, replica.publicKey));
    await this.#enter(tag, record);
    return true;
  }

  async foundPersonal(identity: OwnIdentity): Promise<void> {
    await this.#device.platform.locks.request(`${this.#device.name}/personal`, async () => {
      const records = await this.#records.all();
      const held = records.find(({ value }) => value.kind === "personal");
      if (held !== undefined) await this.#engine.held.open(held.key, held.value);
      else await this.found("personal", identity.name, identity);
    });
  }

  async found(
    kind: SpaceKind,
    name: string,
    identity: OwnIdentity,
    more: Partial<SpaceRecord> = {},
    admit?: Admit,
  ): Promise<SpaceCore> {
    const { foundSpace } = await loadMemberActions();
    const { tag, record } = await foundSpace(this.#device, identity, kind, name);
    await admit?.(this.#device, record);
    return this.#enter(tag, await this.#records.add(tag, { ...record, ...more }));
  }

  async takeOffer(offer: Offer): Promise<Deferral | undefined> {
    const { judgeOffer } = await loadMemberActions();
    const personal = this.#engine.held.personal.get();
    if (personal === undefined) return "later";
    return judgeOffer(this.#device, personal, offer, (entrance) =>
      this.enterOwn(offer.tag, entrance),
    );
  }

  /** Joins with keys that the user already has, under a new replica for this device. */
  async enterOwn(tag: SpaceTag, entrance: Entrance): Promise<void> {
    const replica = await newReplica(this.#device.suite, this.#engine.account.current, tag);
    const record = { ...entrance, replica };
    const personal = entrance.within && this.#engine.held.personal.get();
    const shared =
      personal && (await this.#device.platform.staleCopy?.shareReplica(personal, tag, record));
    await this.#enter(tag, await this.#records.add(tag, shared || record));
  }

  /** Opens a space that is new to this device, and tells the other tabs once it is ready. */
  async #enter(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    const core = await this.#engine.held.open(tag, record);
    await core.ready;
    this.#device.tabs.post({ kind: "records" });
    await this.#engine.held.recordsChanged();
    return core;
  }
}
