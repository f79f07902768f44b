/** Owner ranks, the invite policy and stolen devices in a world of membership.ts: their actions and checks. */
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { charterFor, signCharter } from "@skein/shared/space/membership-charter.ts";
import { closingOfOwnerLinks } from "@skein/shared/space/membership-closing.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import { type Charter, understandMembership } from "@skein/shared/space/membership-operation.ts";
import { policyFor } from "@skein/shared/space/membership-restriction.ts";
import { revokedDevices } from "@skein/shared/space/membership-revocation.ts";
import { revocationOperations, signRevocation } from "@skein/shared/space/revoking.ts";
import { termsToKeep } from "@skein/shared/space/membership-terms.ts";
import { currentOwners, type Membership } from "@skein/shared/space/membership.ts";
import { Broken, type Device } from "./membership-device.ts";
import type { World } from "./membership.ts";

interface Theft {
  /** The victim's other device, which has the member key. */
  readonly manager: Device;
  readonly phone: Device;
  readonly stolenInRound: number;
  readonly revokedInRound: number;
}

export class Trust {
  readonly #world: World;
  /** Everyone who was rightly named primary owner. */
  readonly #primaries = new Set<MemberId>();
  /** By the thief's log, the first entry written after every honest device knew of the revocation. */
  readonly #voidFrom = new Map<ReplicaId, number>();
  #theft: Theft | undefined;
  #proof: Uint8Array | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Upgrades a space that was founded without ranks, and links the phone that will be stolen. */
  async begin(): Promise<void> {
    const world = this.#world;
    const { dice, fault } = world;
    if (fault.ranks === true) {
      const owners = world.devices.filter(({ gate, person }) =>
        currentOwners(gate.membership).includes(person.member),
      );
      const proposer = dice.pick(owners.filter(({ person }) => !person.cheats));
      const { membership } = proposer.gate;
      this.#primaries.add(membership.ranks?.primary ?? proposer.person.member);
      if (membership.ranks === undefined) {
        const charter = charterFor(membership, proposer.person.member, proposer.read);
        for (const owner of owners) await this.#sign(owner, charter);
      }
    }
    if (fault.steals === true) {
      const first = dice.pick(world.honest);
      const second = await world.newDevice(first.person, first.keys.held);
      await second.comeIn();
      // The first device has the victim's admission, and the founder's has everyone's.
      const [manager, phone] = dice.chance(0.5) ? [first, second] : [second, first];
      const stolenInRound = dice.between(0, 4);
      this.#theft = {
        manager,
        phone,
        stolenInRound,
        revokedInRound: stolenInRound + dice.between(0, 3),
      };
    }
  }

  async beforeRound(round: number): Promise<void> {
    if (this.#theft === undefined) return;
    const world = this.#world;
    const { manager, phone, stolenInRound, revokedInRound } = this.#theft;
    if (round === stolenInRound) phone.person = { ...phone.person, cheats: true };
    if (round === revokedInRound) {
      const { identity, member } = manager.person;
      this.#proof = await signRevocation(world.suite, identity, phone.id);
      const revocation = { member, device: phone.id, proof: this.#proof };
      for (const operation of revocationOperations(
        revocation,
        manager.gate.membership,
        manager.read,
      ))
        await manager.writeRuling(operation);
    }
    if (round === stolenInRound + 2) {
      const again = await world.newDevice(phone.person, phone.keys.held, phone.identity);
      await again.comeIn();
    }
    if (!world.honest.every((each) => this.knowsRevoked(each, phone))) return;
    for (const { id, replica } of world.devices) {
      if (id !== phone.id || this.#voidFrom.has(replica)) continue;
      this.#voidFrom.set(replica, (world.logs.get(replica)?.length ?? 0) + 1);
    }
  }

  /**
   * Whether one of the log and the device is the thief's, and the other the cheating member's. A writer
   * who claims to have applied late entries makes everyone apply them, as an honest offline writer must.
   */
  isOtherAttackers(log: ReplicaId, { id }: Device): boolean {
    const phone = this.#theft?.phone.id;
    const author = this.#world.devices.find(({ replica }) => replica === log);
    if (author === undefined || author.id === id) return false;
    return author.id === phone || (id === phone && author.person.cheats);
  }

  /** As the app does once it is in sync with a relay. */
  keepTerms(): void {
    for (const { gate, keys } of this.#world.honest) {
      const terms = termsToKeep(gate.membership);
      if (terms !== undefined && keys.isInside) gate.keepTerms(terms);
    }
  }

  knowsRevoked({ gate }: Device, { id }: Device): boolean {
    return revokedDevices(gate.membership).some(
      ({ device, isConfirmed }) => device === id && isConfirmed,
    );
  }

  /** An honest owner changes the invite policy or hands the primary role over. */
  async act(device: Device): Promise<void> {
    const { membership } = device.gate;
    if (!currentOwners(membership).includes(device.person.member)) return;
    if (this.#world.dice.chance(0.5)) await this.handOver(device);
    else await device.writeRuling(policyFor(membership, membership.onlyOwnersInvite !== true));
  }

  /** False if the device's member is the primary owner and stays so. */
  async handOver(device: Device): Promise<boolean> {
    const { gate, person } = device;
    if (gate.membership.ranks?.primary !== person.member) return true;
    const others = currentOwners(gate.membership).filter((id) => id !== person.member);
    if (others.length === 0 || device === this.#theft?.phone) return false;
    const successor = this.#world.dice.pick(others);
    const closing = closingOfOwnerLinks(gate.membership);
    if (closing !== undefined) await device.writeRuling(closing);
    this.#primaries.add(successor);
    await this.#sign(device, charterFor(gate.membership, successor, device.read));
    return true;
  }

  /** The cheater names themselves primary owner. The thief carries the revocation with a list of their own. */
  async cheat(device: Device): Promise<void> {
    const { dice, logs } = this.#world;
    const { membership } = device.gate;
    const { member } = device.person;
    if (device.id === this.#theft?.phone.id) {
      if (this.#proof === undefined) return device.invite("owner");
      const cut = [{ replica: device.replica, seq: 1_000_000 }];
      const entries = (logs.get(device.replica) ?? []).map(({ hash }) =>
        Buffer.from(hash).toString("hex", 0, 16),
      );
      return device.writeRuling({ kind: "revokeDevice", proof: this.#proof, cut, entries });
    }
    if (dice.chance(0.5)) return device.invite(dice.pick(["editor", "owner"]));
    const entries = membership.actEntries.filter(() => dice.chance(0.8)).map(({ entry }) => entry);
    await this.#sign(device, {
      term: dice.between(1, 3),
      primary: member,
      signers: [member],
      entries,
    });
  }

  async #sign(device: Device, charter: Charter): Promise<void> {
    const { suite, space } = this.#world;
    await device.writeRuling(await signCharter(suite, device.person.identity, space.tag, charter));
  }

  check({ ranks, members, events, invites }: Membership): void {
    for (const { id } of [...events, ...invites]) {
      if (id.seq >= (this.#voidFrom.get(id.replica) ?? Infinity))
        throw new Broken("a revoked device changes the membership");
    }
    if (this.#primaries.size === 0) return;
    if (ranks === undefined || !this.#primaries.has(ranks.primary))
      throw new Broken("the primary role was taken");
    if (members.get(ranks.primary)?.role !== "owner")
      throw new Broken("the primary owner was removed");
  }

  /** Once an owner who knows of the revocation has synced, the thief cannot derive the key they write under. */
  async checkKeys(): Promise<void> {
    const { devices, honest, logs } = this.#world;
    for (const thief of devices.filter(({ id }) => id === this.#theft?.phone.id)) {
      const stolen = await thief.keys.allWithin([...logs.values()].flat());
      for (const device of honest) {
        const { keys, gate, person } = device;
        const canRotate =
          keys.isInside &&
          keys.held.seeds.role === "owner" &&
          currentOwners(gate.membership).includes(person.member);
        if (canRotate && this.knowsRevoked(device, thief) && stolen.has(keys.current))
          throw new Broken("a revoked device has the current key");
      }
    }
  }

  /** The owners are the same with and without the rulings of everyone who was never primary. */
  async checkOwners(): Promise<void> {
    if (this.#primaries.size === 0) return;
    const actual = await this.#evaluate(() => true);
    const expected = await this.#evaluate((raw, author) => {
      const understood = understandMembership(raw);
      if (understood.kind !== "known" || this.#primaries.has(author)) return true;
      const { op } = understood;
      return op.kind === "remove"
        ? op.member === author
        : op.kind !== "role" && op.kind !== "close";
    });
    // Once all owners have left, a remaining member inherits the role, and any owner can have removed them.
    if (actual.ranks === undefined || !currentOwners(actual).includes(actual.ranks.primary)) return;
    const ownersOf = ({ members }: Membership): string =>
      [...members.values()]
        .flatMap(({ id, role }) => (role === "owner" ? id : []))
        .sort()
        .join();
    if (ownersOf(actual) !== ownersOf(expected))
      throw new Broken("someone other than a primary owner changes the owners");
  }

  async #evaluate(
    keeps: (operation: RawOperation, author: MemberId) => boolean,
  ): Promise<Membership> {
    const { context, devices, logs } = this.#world;
    const gate = new MembershipGate(context);
    gate.cameOut([...logs.values()].flat().length);
    for (const { replica, person } of devices) {
      await gate.examine(
        (logs.get(replica) ?? []).map(({ plain, ...entry }) => ({
          ...entry,
          plain: plain && {
            ...plain,
            operations: plain.operations.filter((raw) => keeps(raw, person.member)),
          },
        })),
      );
    }
    return gate.membership;
  }
}
