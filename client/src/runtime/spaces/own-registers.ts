/** Reads back this device's stored registers, so that new values get higher numbers. */
import { type RegisterTopic, topicName } from "@skein/shared/device/register-board.ts";
import { RegisterDesk } from "@skein/shared/device/register-desk.ts";
import type { RegisterName } from "@skein/shared/id/id.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { Replica, ReplicaBase } from "@skein/shared/replica.ts";
import { advertiseFeatures } from "../core/features.ts";
import { deviceTopics, type SpaceCore } from "../core/space-core.ts";

export class OwnRegisters {
  readonly desk: RegisterDesk;
  readonly #core: SpaceCore;
  /** By opaque name, for the registers that were written or read back. */
  readonly #topics = new Map<RegisterName, RegisterTopic>();

  constructor(core: SpaceCore) {
    const { device, sealer } = core;
    this.#core = core;
    this.desk = new RegisterDesk(device.env, sealer, device.platform.registers);
  }

  async load(stored: ReplicaBase["registers"]): Promise<void> {
    const core = this.#core;
    for (const topic of deviceTopics) {
      const name = await this.#nameOf(topic);
      this.#topics.set(name, topic);
      const held = stored.find((each) => each.replica === core.replica && each.name === name);
      if (held !== undefined) await this.desk.readBack(topic, held);
    }
    this.desk.setProfile(core.identity().name);
    // A conversation relies on the register in its space.
    if (core.record.get().within === undefined)
      advertiseFeatures(this.desk, core.device.platform.traits);
  }

  /** Call before the first write to a topic. */
  async readBack(topic: RegisterTopic, { exchange }: Replica): Promise<void> {
    const name = await this.#nameOf(topic);
    if (this.#topics.has(name)) return;
    this.#topics.set(name, topic);
    const held = exchange.holdings.register(this.#core.replica, name);
    if (held !== undefined) await this.desk.readBack(topic, held);
  }

  /** Another party may return a register that this device wrote and has since lost. */
  async received(register: StoredRegister): Promise<void> {
    if (register.replica !== this.#core.replica) return;
    const topic = this.#topics.get(register.name);
    if (topic !== undefined) await this.desk.readBack(topic, register);
  }

  /** Stops offering a register to other parties. */
  async withhold(topic: RegisterTopic, { exchange }: Replica): Promise<void> {
    const name = await this.#nameOf(topic);
    exchange.holdings.removeRegister(this.#core.replica, name);
  }

  #nameOf(topic: RegisterTopic): Promise<RegisterName> {
    return this.#core.keyring.registerName(topicName(topic));
  }
}
