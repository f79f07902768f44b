/** Takes the space of a membership seed past the limits that years of departures would reach. */
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { currentOwners } from "@skein/shared/space/membership.ts";
import type { Device } from "./membership-device.ts";
import type { World } from "./membership.ts";

/** About ten rotations, or two replies to key requests. */
export const agedRotationBytes = 24_000;
const missedRotationsMax = 24;
const reconnectMs = 250;

/** Evidence that a seed has passed a limit. Each is recorded where it takes effect. */
export const milestones = [
  "a hello omits certificates",
  "an invite omits certificates",
  "a device returns after its rotation was deleted",
  "a checkpoint retires grants",
] as const;

export type Milestone = (typeof milestones)[number];

export class Ageing {
  readonly #world: World;
  readonly #random: Prng;
  /** The first round in which a device may be absent. */
  #absenceRound: number;

  constructor(world: World, random: Prng) {
    this.#world = world;
    this.#random = random;
    this.#absenceRound = random.between(0, 2);
  }

  async beforeRound(round: number): Promise<void> {
    if (round === 0) await this.#lengthenChain();
    if (round >= this.#absenceRound) await this.#missRotations();
    for (const { keys, mayWrite } of this.#world.honest) {
      if (mayWrite && this.#random.chance(0.5)) await keys.maintain();
    }
  }

  /** Ends with a new member, whose invite has only the first and the newest certificates. */
  async #lengthenChain(): Promise<void> {
    const world = this.#world;
    const owner = this.#random.pick(this.#owners);
    for (let count = 0; count < limits.certificatesMax; count++) await this.#rotate(owner);
    await world.settle();
    await owner.invite(world.fault.ranks === true ? "editor" : "owner");
    await owner.visitRelay(1);
    await world.join(await world.newPerson(false), owner, world.links.at(-1));
    await world.settle();
  }

  /** One device, with whatever it has not sent, stays away until the relay deletes its next keys. */
  async #missRotations(): Promise<void> {
    const { honest, devices, relay } = this.#world;
    if (this.#owners.length === 0) return;
    this.#absenceRound = Number.POSITIVE_INFINITY;
    const owner = this.#random.pick(this.#owners);
    const absent = this.#random.pick(honest.filter((device) => device !== owner));
    for (let count = 0; count < missedRotationsMax && this.#owners.includes(owner); count++) {
      await this.#rotate(owner);
      if (await relay.hasDeletedRotationFor(absent.keys)) return;
      for (const device of devices) {
        if (device !== absent && this.#random.chance(0.3)) await this.#catchUp(device);
      }
    }
  }

  /** The connected honest devices that can rotate the keys. */
  get #owners(): readonly Device[] {
    return this.#world.honest.filter(
      ({ keys, gate, person }) =>
        keys.isInside &&
        keys.held.seeds.role === "owner" &&
        currentOwners(gate.membership).includes(person.member),
    );
  }

  async #rotate(owner: Device): Promise<void> {
    await owner.keys.rotate();
    await this.#world.stage.calm();
    await owner.visitRelay(1);
  }

  /** Each refusal brings one rotation. */
  async #catchUp(device: Device): Promise<void> {
    for (let count = 0; count < missedRotationsMax && !device.keys.isInside; count++) {
      await device.visitRelay(1);
      await this.#world.pass(reconnectMs);
    }
  }
}
