/**
 * Reads back this device's stored registers, so that new values get higher version numbers. A
 * register is a signed value, such as a profile, of which only the newest version is kept.
 */
import { type RegisterTopic, topicName } from "@skein/shared/device/register-topics.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { EpochId, RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { ReplicaBase } from "@skein/shared/device/replica-base.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { advertiseFeatures } from "../core/features.ts";
import { deviceTopics } from "../core/space-registers.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { isAddressed } from "@skein/shared/log/addressed.ts";
import { hostsGuests } from "../core/space-kind.ts";
import { formerLogs } from "../core/former-logs.ts";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { contentKeyFinder } from "@skein/shared/space/rotation.ts";
import type { Membership } from "@skein/shared/space/membership.ts";

export class OwnRegisters {
  readonly registerStore: OwnRegisterStore;
  readonly #core: SpaceCore;
  /** The topics of the registers that were written or read back, by their opaque names. */
  readonly #topics = new Map<RegisterName, RegisterTopic>();
  #former: { readonly of: Membership; readonly logs: ReadonlyMap<ReplicaId, number> } | undefined;
  #certified:
    | { readonly of: unknown; readonly count: number; readonly ids: ReadonlySet<EpochId> }
    | undefined;

  constructor(core: SpaceCore) {
    const { device, encryptor } = core;
    this.#core = core;
    this.registerStore = new OwnRegisterStore(
      device.env,
      encryptor,
      device.platform.registers,
      () => this.#formerLogs(),
      (key) => !this.#keysOfCertificates().has(key),
    );
  }

  #keysOfCertificates(): ReadonlySet<EpochId> {
    const { device, record } = this.#core;
    const { certificates, contentKeys } = record.get();
    if (this.#certified?.of !== certificates || this.#certified.count !== contentKeys.length) {
      const keyOf = contentKeyFinder(device.suite, contentKeys);
      const keys = certificates.flatMap((certificate) => keyOf(certificate) ?? []);
      const ids = new Set(keys.map((key) => epochIdOf(device.suite, key)));
      this.#certified = { of: certificates, count: contentKeys.length, ids };
    }
    return this.#certified.ids;
  }

  #formerLogs(): ReadonlyMap<ReplicaId, number> {
    const of = this.#core.membership.get();
    if (this.#former?.of !== of) this.#former = { of, logs: formerLogs(this.#core) };
    return this.#former.logs;
  }

  async load(stored: ReplicaBase["registers"]): Promise<void> {
    const core = this.#core;
    const own = stored.filter(({ replica }) => replica === core.replica);
    const readBack = (topic: RegisterTopic): Promise<void> =>
      this.#readBack(topic, (name) => own.find((each) => each.name === name));
    for (const topic of deviceTopics) await readBack(topic);
    const addressed = own.filter(isAddressed);
    const cached = await core.receiptCache?.(addressed.length);
    await this.registerStore.readBackAddressed(addressed, readBack, cached);
    this.registerStore.setProfile(core.identity().name);
    // A conversation relies on the features register in its parent space.
    if (core.record.get().within === undefined || hostsGuests(core))
      advertiseFeatures(this.registerStore, core.device.platform.traits);
  }

  /** Call before the first write to a topic. */
  readBack(topic: RegisterTopic, { exchange }: Replica): Promise<void> {
    return this.#readBack(topic, (name) => exchange.holdings.register(this.#core.replica, name));
  }

  async #readBack(
    topic: RegisterTopic,
    find: (name: RegisterName) => StoredRegister | undefined,
  ): Promise<void> {
    const name = await this.#nameOf(topic);
    if (this.#topics.has(name)) return;
    this.#topics.set(name, topic);
    const held = find(name);
    if (held !== undefined) await this.registerStore.readBack(topic, held);
  }

  /** A relay or peer may return a register that this device wrote and has since lost. */
  async received(register: StoredRegister, replica?: Replica): Promise<void> {
    if (register.replica !== this.#core.replica) return;
    if (isAddressed(register)) {
      return this.registerStore.readBackAddressed(
        [register],
        replica && ((topic) => this.readBack(topic, replica)),
      );
    }
    const topic = this.#topics.get(register.name);
    if (topic !== undefined) await this.registerStore.readBack(topic, register);
  }

  /** Stops offering a register to relays and peers. */
  async withhold(topic: RegisterTopic, { exchange }: Replica): Promise<void> {
    const name = await this.#nameOf(topic);
    exchange.holdings.removeRegister(this.#core.replica, name);
  }

  #nameOf(topic: RegisterTopic): Promise<RegisterName> {
    return this.#core.keyring.registerName(topicName(topic));
  }
}
