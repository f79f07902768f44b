/**
 * Who is a member, under people who invite, remove, raise and lower each other at once, and one who cheats: devices
 * of one space with the gate and the causal delivery that ship, which hear of each other late and in pieces. In the
 * end all honest ones agree, everything that counts has come out everywhere, and what somebody wrote after all
 * others knew of their removal nowhere. `pnpm simulate --workload membership` runs many seeds.
 */
import { equalBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { entriesWithin, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import {
  type Identity,
  introductionPayload,
  makeDeviceCertificate,
  makeReplicaCertificate,
  memberIdOf,
  newIdentity,
  publicKeysOf,
} from "@skein/shared/crypto/identity.ts";
import type { SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import { type DeliveredEntry, Delivery, type OpenedEntry } from "@skein/shared/device/delivery.ts";
import {
  type DocumentId,
  type EpochId,
  type MemberId,
  prefixOf,
  type ReplicaId,
} from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import { Forger } from "./forger.ts";
import { closingFor } from "@skein/shared/space/closing.ts";
import { openKeys } from "@skein/shared/space/invite-bundle.ts";
import {
  inviteCodeHash,
  type InviteToken,
  newInviteToken,
} from "@skein/shared/space/invite-link.ts";
import { type MembershipContext } from "@skein/shared/space/membership-fact.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  encodeMembershipOperation,
  inviteId,
  membershipKinds,
  type MembershipOperation,
  type SeenLog,
} from "@skein/shared/space/membership-operation.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import { unsaidSight, withSight } from "@skein/shared/space/membership-sight.ts";
import {
  mayGiveRole,
  mayInvite,
  mayRemove,
  type Membership,
} from "@skein/shared/space/membership.ts";
import { type NewSpace, newSpace } from "@skein/shared/space/new-space.ts";
import { numberOfRole, seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { type DeviceKeys, type HeldKeys, KeyRelay, KeyStage, NoKeys, SimKeys } from "./sim-keys.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { contentKeyBytes, epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";

const rounds = 8;
const devicesMax = 9;
/** Few, so that logs wait for each other as large ones do. */
const aheadMax = 3;
/** Its dice are its own, so that what it learns leaves other worlds as they are. */
const forgerSeed = 0x5eed;
const roles: readonly Role[] = ["reader", "editor", "editor", "owner"];

/** Mistakes that devices can make, each of which has to be noticed. */
export interface MembershipFault {
  /** Nobody seals anything: thirty times faster, and enough for the rules alone. */
  readonly withoutKeys?: boolean;
  /** No device connects with another one: they hear of each other at the relay alone. */
  readonly onlyAtRelay?: boolean;
  /** The one who cheats also forges times, keys, orders and pleas (forger.ts). */
  readonly forges?: boolean;
  /**
   * The one who cheats is never made an owner, makes up content keys, and builds on entries that nobody has written. Links are kept up by the
   * code that ships, and whoever is removed fetches theirs again.
   */
  readonly tricks?: boolean;
  readonly withSight?: typeof withSight;
  readonly unsaidSight?: typeof unsaidSight;
  readonly closingFor?: typeof closingFor;
}

/** What one seed shows to be wrong; undefined if nothing. */
export async function runMembership(
  seed: number,
  fault: MembershipFault = {},
): Promise<string | undefined> {
  const world = await World.begin(new Prng(seed), fault, new Prng(seed + forgerSeed));
  try {
    await world.run();
    return undefined;
  } catch (error) {
    if (error instanceof Broken) return error.message;
    throw error;
  }
}

class Broken extends Error {}

interface Person {
  readonly identity: Identity;
  readonly member: MemberId;
  /** Does whatever it likes, and has the keys of a member. */
  readonly cheats: boolean;
  /** By which they came. */
  readonly links: Set<Link>;
}

interface Installation {
  readonly device: Identity;
  readonly pair: SigningPair;
  readonly introduction: Uint8Array;
}

interface Link {
  readonly pair: SigningPair;
  readonly role: Role;
  readonly codeHash: Uint8Array;
  readonly by: Device;
  readonly firstKeys: HeldKeys;
  /** As its maker has put them at the relay last. */
  keys: HeldKeys;
  /** What it is sealed under, where the code that ships keeps it up. */
  readonly token: InviteToken | undefined;
  /** Content keys that were ever brought to the relay for it afterwards, in hexadecimal. */
  readonly renewedWith: Set<string>;
}

class World {
  readonly dice: Prng;
  readonly suite: Suite;
  readonly space: NewSpace;
  readonly context: MembershipContext;
  readonly fault: MembershipFault;
  readonly membership: DocumentId;
  readonly channel: DocumentId;
  readonly people: Person[] = [];
  readonly devices: Device[] = [];
  readonly links: Link[] = [];
  readonly stage: KeyStage;
  readonly relay: KeyRelay;
  readonly forger: Forger;
  /** How much of each log the relay has. */
  readonly atRelay = new Map<ReplicaId, number>();
  /** Under which content key each entry was sealed. */
  readonly sealedUnder = new Map<string, string>();
  /** Content keys that no owner has made. */
  readonly madeUp = new Set<string>();
  /** Those that somebody only says are the newest, with who does. */
  readonly onOwnersWord = new Map<string, MemberId>();
  /** By entry, whom somebody has removed. */
  readonly removals = new Map<string, SeenLog & { readonly member: MemberId }>();
  /** Removals after which somebody who had read of them counted that member in again. */
  readonly overruled = new Set<string>();
  /** Who was let in (again) or given keys, which, and what whoever did so had read by then. */
  readonly returns: { member: MemberId; keys: ReadonlySet<string>; read: VersionVector }[] = [];
  /** By member, content keys under which somebody honest wrote who knew of their removal, with the entry. */
  readonly secrets = new Map<MemberId, Map<string, Stamp>>();
  /** All that was ever written. */
  readonly logs = new Map<ReplicaId, OpenedEntry[]>();
  /** By log, the first entry that was written when everybody honest knew that its author may not write. */
  readonly tooLate = new Map<ReplicaId, number>();
  /** The same of what who is no owner (any more) says of others, by entry. */
  readonly idle = new Map<string, MemberId>();
  /** Who was an owner to anybody honest. */
  readonly owners = new Set<MemberId>();
  #judged: Membership | undefined;
  /** Found between two looks at everything. */
  #wrong: string | undefined;

  static async begin(dice: Prng, fault: MembershipFault, forgery: Prng): Promise<World> {
    const suite = toySuite(dice);
    const world = new World(dice, suite, await newSpace(suite, dice), fault, forgery);
    const founder = await world.newPerson(false);
    const { certificate, contentKey, seeds } = world.space;
    const device = await world.newDevice(founder, {
      ...{ certificates: [certificate], contentKeys: [contentKey], seeds },
    });
    const admin = await suite.signingPairFromSeed(world.space.seeds.admin);
    const admission = { space: world.space.tag, member: founder.member, replica: device.replica };
    const signature = await signAdmission(suite, admin.secret, "skein/genesis", admission);
    const name = "Ana";
    await device.comeIn({
      kind: "genesis",
      spaceKind: "shared",
      spaceName: "Garden",
      name,
      signature,
    });
    const cheater = fault.tricks === true ? 3 : dice.between(1, 3);
    for (const role of ["owner", "owner", "editor", "editor"] as const) {
      await device.invite(role);
      const person = await world.newPerson(world.people.length === cheater);
      await world.join(person, device, world.links.at(-1));
    }
    await world.settle();
    return world;
  }

  private constructor(
    dice: Prng,
    suite: Suite,
    space: NewSpace,
    fault: MembershipFault,
    forgery: Prng,
  ) {
    this.dice = dice;
    this.suite = suite;
    this.space = space;
    this.fault = fault;
    const certificate = parseAccessCertificate(space.certificate);
    if (isMalformed(certificate)) throw certificate;
    this.context = {
      suite,
      space: space.tag,
      adminKey: certificate.adminKey,
      salt: certificate.salt,
    };
    this.stage = new KeyStage(suite, space.tag, dice);
    this.stage.cheats = (log) =>
      (fault.forges === true || fault.tricks === true) &&
      this.devices.some(({ replica, person }) => person.cheats && replica === log);
    this.relay = new KeyRelay(this.stage, {
      onGiving: (from, to) => this.#noteGiving(from, to),
      onGivenAway: (from) => this.#lookAtGiving(from),
      onRenewed: (codeHash, sealed) => this.#noteRenewal(codeHash, sealed),
    });
    this.forger = new Forger(suite, space.tag, forgery);
    this.membership = knownDocument(suite, space.tag, "membership");
    this.channel = knownDocument(suite, space.tag, "general");
  }

  get honest(): readonly Device[] {
    return this.devices.filter(({ person }) => !person.cheats);
  }

  async newPerson(cheats: boolean): Promise<Person> {
    const identity = await newIdentity(this.suite);
    const member = memberIdOf(this.suite, publicKeysOf(identity));
    const person = { identity, member, cheats, links: new Set<Link>() };
    this.people.push(person);
    return person;
  }

  async newDevice(person: Person, held: HeldKeys): Promise<Device> {
    const { suite, space } = this;
    const [device, pair] = [await newIdentity(suite), await suite.newSigningPair()];
    const introduction = introductionPayload(
      await makeDeviceCertificate(suite, person.identity, publicKeysOf(device)),
      await makeReplicaCertificate(suite, device.signing, space.tag, pair.publicKey),
    );
    const made = new Device(this, person, { device, pair, introduction }, held);
    this.devices.push(made);
    return made;
  }

  /** Somebody comes in by a link, once they have what the other one has. */
  async join(person: Person, host: Device, link: Link | undefined): Promise<void> {
    if (link === undefined) throw new Error("no link");
    // Of a link that was taken away they have what they had fetched before.
    const isThere = !this.relay.withdrawn.has(toHex(link.codeHash));
    const device = await this.newDevice(person, isThere ? link.keys : link.firstKeys);
    person.links.add(link);
    this.given(person.member, device, host.read);
    device.coming = () => this.#admit(device, link);
    if (this.fault.onlyAtRelay === true) await device.visitRelay(1);
    else await device.hear(host, 1);
    await device.begin();
  }

  async #admit(device: Device, { pair }: Link, past?: Past): Promise<void> {
    const { person, replica } = device;
    const admission = { space: this.space.tag, member: person.member, replica };
    const signature = await signAdmission(this.suite, pair.secret, "skein/join", admission);
    const { publicKey } = pair;
    await device.comeIn({ kind: "join", publicKey, name: "Ben", signature }, past);
  }

  given(member: MemberId, { keys }: Device, read: VersionVector): void {
    this.returns.push({ member, keys: new Set(keys.held.contentKeys.map(toHex)), read });
  }

  async run(): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      // Apart from each other, as people are who work offline: only so do their words cross.
      for (const device of [...this.devices]) {
        for (let left = this.dice.between(0, 2); left > 0; left--) {
          if (device.person.cheats) await device.cheat();
          else await device.act();
          await this.#pass(this.dice.between(0, 2_000));
        }
      }
      for (const device of this.devices) {
        const others = this.devices.filter((other) => other !== device);
        const other = this.dice.pick(others);
        const share = this.dice.chance(0.5) ? 1 : this.dice.fraction();
        if (this.fault.onlyAtRelay !== true) await device.hear(other, share);
        if (this.dice.chance(0.4)) await device.visitRelay(this.dice.fraction());
        if (this.dice.chance(0.05)) device.keys.restart();
        if (!device.person.cheats && this.dice.chance(0.3)) await device.saySight();
        await this.#pass(this.dice.between(0, 2_000));
      }
      if (this.dice.chance(0.2)) await this.settle();
    }
    await this.settle();
    await this.#comeAgain();
  }

  /** Somebody who was removed kept the key of a link, and comes by it as somebody else, who says it was long ago. */
  async #comeAgain(): Promise<void> {
    const { members, events = [] } = this.#witness?.gate.membership ?? {};
    const isOut = ({ person }: Device) => members?.get(person.member)?.removedBy !== undefined;
    const removed = this.devices.find((device) => device.person.cheats && isOut(device));
    const link =
      this.links.find(({ by }) => by === removed) ?? [...(removed?.person.links ?? [])][0];
    // Owners close links; of who is one since all others left, or by their word, no word counts against an older one
    // (docs/security.md).
    const wasMade = (id: MemberId, before = events.length): boolean => {
      const at = events.findLastIndex(
        (event, at) =>
          at < before && event.member === id && (event.kind === "founded" || "role" in event),
      );
      const last = events[at];
      if (last === undefined || !("role" in last)) return last !== undefined;
      return last.role === "owner" && wasMade(last.by, at);
    };
    const isOwner = ({ person, keys }: Device) => {
      const member = members?.get(person.member);
      const isOne = member?.role === "owner" && !member.hasLeft;
      return keys.isInside && isOne && wasMade(person.member);
    };
    if (link === undefined || !this.honest.some(isOwner)) return;
    // Where somebody unknown has written owners give them a minute to say who they are.
    await this.#pass(60_000);
    await this.settle();
    const person = await this.newPerson(true);
    const device = await this.newDevice(person, link.firstKeys);
    await this.#admit(device, link, { lamport: 2, deps: [] });
    await this.settle();
    if (this.#witness?.gate.membership.members.get(person.member)?.hasLeft === false) {
      throw new Broken("who was removed comes back as somebody else");
    }
  }

  /** Time goes on, and devices do what is due. */
  async #pass(ms: number): Promise<void> {
    this.stage.nowMs += ms;
    for (const { keys } of this.devices) keys.tick();
    await this.stage.calm();
  }

  get #written(): number {
    return [...this.logs.values()].reduce((sum, log) => sum + log.length, 0);
  }

  /** Everybody hears of everything, and says what is to be said. */
  async settle(): Promise<void> {
    // At a relay one owner's device hears of another's keys before its own turn comes.
    const stepMs = this.fault.onlyAtRelay === true ? 2_000 : 5_000;
    const quietMin = this.stage.hasKeys ? 15_000 / stepMs : 1;
    for (let turn = 0, quiet = 0; quiet < quietMin; turn++) {
      // People open the app again who were told that they are not let in.
      for (const { keys } of this.devices)
        if (!keys.isInside && (turn * stepMs) % 50_000 === 0) keys.restart();
      const [before, broughtBefore] = [this.#written, entriesWithin(this.atRelay)];
      for (const device of this.devices) {
        await device.visitRelay(1);
        if (this.fault.onlyAtRelay === true) continue;
        for (const other of this.devices) await device.hear(other, 1);
      }
      if (this.fault.onlyAtRelay === true) this.#judged = await this.#judge();
      await this.#pass(stepMs);
      let said = false;
      for (const device of this.honest) if (await device.saySight()) said = true;
      const isNew = this.#written > before || entriesWithin(this.atRelay) > broughtBefore;
      const isCalm = !said && !isNew && !this.#isWaiting;
      quiet = isCalm ? quiet + 1 : 0;
      if (turn * stepMs > 300_000) {
        if (said || this.#written !== before) throw new Broken("devices never stop writing");
        break;
      }
    }
    await this.#checkRest();
    this.#check();
    await this.#checkSecrets();
  }

  /** Whoever is always due keeps a processor busy. What one has done may be due for another, a few times. */
  async #checkRest(): Promise<void> {
    for (let turn = 0; this.devices.some(({ keys }) => keys.wakeAtMs <= this.stage.nowMs); turn++) {
      if (turn === 5) throw new Broken("a timer spins");
      await this.#pass(0);
    }
  }

  /** Whose view of the space is that of everybody who gets in and can read all there is, or was the last to do so. */
  get #witness(): Device | undefined {
    const entered = this.devices.filter(({ keys }) => keys.isInside);
    const here = entered.filter(({ isHere }) => isHere);
    const inside = here.length > 0 ? here : entered;
    const honest = inside.filter(({ person }) => !person.cheats);
    return honest.find(({ locked }) => locked.size === 0) ?? honest[0] ?? inside[0];
  }

  /**
   * Whether only somebody who cheats can give anybody keys: of owners whom the relay lets in with an owner's keys. Who
   * is an owner and outside has none that would open the space.
   */
  get #restsWithCheater(): boolean {
    const members = this.#witness?.gate.membership.members;
    const isOwner = ({ person }: Device) => {
      const member = members?.get(person.member);
      return member?.role === "owner" && !member.hasLeft;
    };
    const holders = this.devices.filter(
      ({ keys }) => keys.isInside && keys.held.seeds.role === "owner",
    );
    const isCheater = ({ person }: Device) => person.cheats;
    return (
      (holders.some(isCheater) || this.devices.some((each) => isCheater(each) && isOwner(each))) &&
      !holders.some((each) => !isCheater(each) && isOwner(each))
    );
  }

  #noteGiving(from: ReplicaId, to: ReplicaId): void {
    const deviceOf = (log: ReplicaId) => this.devices.find(({ replica }) => replica === log);
    const [giver, taker] = [deviceOf(from), deviceOf(to)];
    if (giver === undefined || taker === undefined || giver.person.cheats) return;
    const { member } = taker.person;
    if (giver.gate.membership.members.get(member)?.hasLeft !== false) return;
    this.given(member, giver, giver.read);
  }

  /** A relay may side with who was removed, and serve what it was told to take away. */
  async #noteRenewal(codeHash: Uint8Array, sealed: Uint8Array): Promise<void> {
    const link = this.links.find((each) => equalBytes(each.codeHash, codeHash));
    const keys = link?.token && (await openKeys(this.suite, link.token, sealed));
    if (link === undefined || typeof keys !== "object") throw new Error("a link that nobody made");
    const { certificates, contentKeys, seeds } = keys;
    link.keys = { certificates, contentKeys, seeds };
    for (const key of contentKeys) link.renewedWith.add(toHex(key));
  }

  /** Who gives an owner's keys away for good has to be no owner by all that the relay has, and they themselves. */
  async #lookAtGiving(replica: ReplicaId): Promise<void> {
    const giver = this.devices.find((device) => device.replica === replica);
    if (giver === undefined || giver.person.cheats) return;
    const gate = new MembershipGate(this.context);
    gate.cameOut(this.#written);
    for (const [log, entries] of this.logs) {
      const to = Math.max(this.atRelay.get(log) ?? 0, giver.heldTo(log));
      await gate.examine(entries.slice(0, to));
    }
    const member = gate.membership.members.get(giver.person.member);
    if (member?.role === "owner" && !member.hasLeft)
      this.#wrong ??= "an owner gives their keys away";
  }

  /** Devices of members that no relay lets in. */
  get #lockedOut(): readonly Device[] {
    const witness = this.#witness;
    const membership = this.#judged ?? witness?.gate.membership;
    // Nobody else can let anybody in, and a relay knows no members.
    const isOwner = ({ keys, isHere }: Device) =>
      keys.isInside && isHere && keys.held.seeds.role === "owner";
    if (this.#judged !== undefined && !this.honest.some(isOwner)) return [];
    return this.honest.filter(({ keys, person, isHere, hasLeftByWord }) => {
      const member = membership?.members.get(person.member);
      const isMember = witness === undefined ? isHere : member?.hasLeft === false;
      // On a device whose person has left nothing is kept that could come back by itself.
      return !keys.isInside && isMember && !hasLeftByWord;
    });
  }

  /**
   * Who is a member if all that honest people have written counts, also what they could bring to nobody yet: where
   * devices hear of each other at the relay alone, those who are let in may know nothing of it. Who is no member even
   * so is let in by nobody, so what they have told nobody never counts
   * (docs/decisions/2026-12-24-words-that-reach-nobody.md).
   */
  async #judge(): Promise<Membership> {
    const known = this.#witness?.gate.membership.members;
    const outside = new Set<Device>();
    for (;;) {
      const gate = new MembershipGate(this.context);
      gate.cameOut(this.#written);
      for (const device of this.devices) {
        const { replica, person } = device;
        // Who was late with a link has not come in by it.
        if (known?.has(person.member) === false) continue;
        const isHeard = !person.cheats && !outside.has(device);
        const log = this.logs.get(replica) ?? [];
        await gate.examine(isHeard ? log : log.slice(0, this.atRelay.get(replica) ?? 0));
      }
      const { members } = gate.membership;
      const count = outside.size;
      for (const device of this.honest) {
        const isOut = members.get(device.person.member)?.hasLeft === true;
        if (isOut && !device.keys.isInside) outside.add(device);
      }
      if (outside.size === count) return gate.membership;
    }
  }

  #wasOwner(member: MemberId): boolean {
    return (
      this.owners.has(member) ||
      this.honest.some(({ gate }) => gate.membership.owners.includes(member))
    );
  }

  /** An owner who keeps the keys to their own words from some decides who sees which members (docs/security.md). */
  mayBe(member: MemberId, role: Role): boolean {
    return this.fault.tricks !== true || role !== "owner" || !this.#cheats(member);
  }

  #cheats(member: MemberId): boolean {
    return this.people.some((person) => person.member === member && person.cheats);
  }

  /** Somebody is to come in, or to read on. */
  get #isWaiting(): boolean {
    const readers = this.honest.filter(({ keys, isHere }) => keys.isInside && isHere);
    const inside = this.devices.filter(({ keys }) => keys.isInside);
    // What was made up and has gone with whoever had it would be waited for as long as anything may, again and again.
    const mayCome = (key: string) =>
      !this.madeUp.has(key) || inside.some(({ keys }) => keys.opens(key));
    return (
      this.#lockedOut.length > 0 ||
      readers.some(({ lacking }) => [...lacking.values()].some(mayCome))
    );
  }

  /** Whoever has written it knew whom it is not for. */
  sealed(entry: SeenLog, author: Device, key = author.keys.current): void {
    this.sealedUnder.set(nameOf(entry), key);
    const sayer = this.onOwnersWord.get(key);
    const isMadeUp = this.madeUp.has(key) || (sayer !== undefined && !this.#wasOwner(sayer));
    if (!author.person.cheats && isMadeUp) {
      this.#wrong ??= "somebody writes under a key that no owner has made";
    }
    // Some have no other key until an owner's device has seen to it (docs/security.md).
    if (author.person.cheats || !author.isHere || !author.keys.hasOthers) return;
    const { members, events } = author.knownInPeace;
    for (const { id, removedBy } of members.values()) {
      const said = events.findLast((event) => event.kind === "removed" && event.member === id);
      // With the entry come the keys, unless it is the word of somebody who makes none.
      if (said === undefined || author.appliedTo(said.id.replica) < said.id.seq) continue;
      if (removedBy === undefined || this.#cheats(removedBy)) continue;
      if (this.overruled.has(nameOf(said.id))) continue;
      const secrets = this.secrets.get(id) ?? new Map<string, Stamp>();
      this.secrets.set(id, secrets.set(key, said));
    }
  }

  /**
   * What somebody can open who was removed: they have kept all keys, know every entry of all logs and all that the
   * relay has, and try whatever follows from it.
   */
  async #checkSecrets(): Promise<void> {
    const members = this.#witness?.gate.membership.members;
    for (const { keys, person } of this.devices) {
      const secrets = this.secrets.get(person.member);
      if (secrets === undefined || members?.get(person.member)?.hasLeft !== true) continue;
      const isRemoved = members.get(person.member)?.removedBy !== undefined;
      const fetched = [...secrets].flatMap(([key, said]) =>
        isRemoved && this.#revokedBy(said).some(({ renewedWith }) => renewedWith.has(key))
          ? key
          : [],
      );
      for (const key of [...(await keys.allWithin([...this.logs.values()].flat())), ...fetched]) {
        const said = secrets.get(key);
        if (said === undefined || this.#isGivenAnew(person.member, key, said)) continue;
        throw new Broken("who was removed opens what was not for them");
      }
    }
  }

  /** Links by which somebody came, as far as whoever removed them knew. All others let in whoever has them. */
  #revokedBy({ id }: Stamp): readonly Link[] {
    const operations = this.logs.get(id.replica)?.[id.seq - 1]?.plain?.operations ?? [];
    return this.links.filter(({ pair: { publicKey } }) => {
      const { payload } = encodeMembershipOperation({ kind: "revoke", publicKey });
      return operations.some((operation) => equalBytes(operation.payload, payload));
    });
  }

  /** Whom two remove at once, one of them may let in again who has not heard of the other (docs/security.md). */
  #isGivenAnew(member: MemberId, key: string, { id }: Stamp): boolean {
    return this.returns.some(
      (each) =>
        each.member === member && each.keys.has(key) && (each.read.get(id.replica) ?? 0) < id.seq,
    );
  }

  #check(): void {
    if (this.#wrong !== undefined) throw new Broken(this.#wrong);
    // Of them it takes an owner to let in who was forgotten.
    const isHelpless = this.#restsWithCheater;
    if (this.#lockedOut.length > 0 && !isHelpless) throw new Broken("a member is locked out");
    const inside = this.honest.filter(({ keys, isHere, locked }) => {
      return keys.isInside && isHere && (!isHelpless || locked.size === 0);
    });
    const [first] = inside;
    const writers = inside.filter((device) => device.mayWrite);
    for (const device of inside) {
      if (first !== undefined && device.drawn !== first.drawn) {
        throw new Broken("two see other members");
      }
      for (const [log, seq] of this.tooLate) {
        if (log !== device.replica && device.appliedTo(log) >= seq) {
          const where = `${log.slice(0, 4)}:${seq} on ${device.replica.slice(0, 4)}`;
          throw new Broken(`what somebody wrote after their removal has an effect: ${where}`);
        }
      }
    }
    const { members, events } = first?.gate.membership ?? {};
    const here = [...(members?.values() ?? [])].filter(({ hasLeft }) => !hasLeft);
    if (here.length > 0 && !here.some(({ role }) => role === "owner")) {
      throw new Broken("nobody is an owner");
    }
    for (const event of events ?? []) {
      if (!["removed", "given role", "let in"].includes(event.kind) || !("by" in event)) continue;
      if (this.idle.has(nameOf(event.id))) {
        throw new Broken("what somebody says of others counts when they are no owner");
      }
      if (!this.owners.has(event.by)) {
        throw new Broken("somebody's word counts who was never an owner");
      }
    }
    for (const device of writers) {
      for (const other of writers) {
        if (device.appliedTo(other.replica) < (this.logs.get(other.replica)?.length ?? 0)) {
          throw new Broken("an entry of a member never comes out");
        }
      }
      if (device.shown !== writers[0]?.shown) throw new Broken("two show different entries");
    }
  }
}

class Device {
  readonly person: Person;
  readonly replica: ReplicaId;
  readonly gate: MembershipGate;
  readonly keys: DeviceKeys;
  readonly #world: World;
  readonly #introduction: Uint8Array;
  readonly #delivery: Delivery;
  /** How much of each log this device has. */
  readonly #held = new Map<ReplicaId, number>();
  readonly #scouted = new Map<ReplicaId, number>();
  readonly #openedTo = new Map<ReplicaId, number>();
  /** Says who they are, as their log's first entry does, whatever makes them write. */
  coming: (() => Promise<void>) | undefined;
  #taking: Promise<void> = Promise.resolve();

  constructor(
    world: World,
    person: Person,
    { device, pair, introduction }: Installation,
    held: HeldKeys,
  ) {
    const replica = replicaIdOf(world.suite, pair.publicKey);
    this.#world = world;
    this.person = person;
    this.replica = replica;
    this.#introduction = introduction;
    this.gate = new MembershipGate(world.context);
    const nothing = { version: 0, vector: new Map(), frontier: [], lamport: 0 };
    this.#delivery = new Delivery(nothing, (entry) =>
      entry.replica === replica ? "through" : this.gate.passes(entry),
    );
    world.logs.set(replica, []);
    const holder = {
      makesKeys: !person.cheats,
      ...{ me: person.member, replica, pair, device, membershipDocument: world.membership },
      append: (operations: readonly RawOperation[]) => this.#append(world.membership, operations),
      withSight: (operation: MembershipOperation) => this.#withSight(operation),
      admission: () => (world.logs.get(replica)?.[0]?.plain?.operations ?? []).slice(0, 2),
      supposing: this.gate.supposing.bind(this.gate),
      sentTo: () => world.atRelay.get(replica) ?? 0,
      forgedPlea: (keys: HeldKeys) => this.#forgedPlea(keys),
      reconsider: () => void this.#takeIn(),
      isLevel: () => this.#isLevel,
      hasStrangers: () => this.#hasStrangers,
      locked: () => this.locked,
    };
    this.knownInPeace = this.gate.membership;
    world.stage.inPeace.push(() => (this.knownInPeace = this.gate.membership));
    this.keys = world.fault.withoutKeys
      ? new NoKeys(holder, { ...held, seeds: world.space.seeds })
      : new SimKeys(world.stage, world.relay, holder, this.gate.membership, held);
  }

  /** What this device knew of members when it had nothing more to do by itself. */
  knownInPeace: Membership;

  get locked(): ReadonlyMap<ReplicaId, EpochId> {
    const { suite } = this.#world;
    return new Map([...this.lacking].map(([log, key]) => [log, epochIdOf(suite, fromHex(key))]));
  }

  /** By log, the content key of the first entry that this device holds and cannot open, in hexadecimal. */
  get lacking(): ReadonlyMap<ReplicaId, string> {
    const lacking = [...this.#held].flatMap(([log, held]) => {
      const next = this.#opened(log, held) + 1;
      const key = this.#world.sealedUnder.get(nameOf({ replica: log, seq: next }));
      if (next > held || key === undefined) return [];
      return [[log, key] as const];
    });
    return new Map(lacking);
  }

  get #isLevel(): boolean {
    return [...this.#world.atRelay].every(([log, to]) => (this.#held.get(log) ?? 0) >= to);
  }

  get #hasStrangers(): boolean {
    const { memberByReplica } = this.gate.membership;
    return [...this.#held].some(
      ([log, to]) => !memberByReplica.has(log) && this.appliedTo(log) < to,
    );
  }

  get #me() {
    return this.gate.membership.members.get(this.person.member);
  }

  get isHere(): boolean {
    return this.#me?.hasLeft === false;
  }

  get hasLeftByWord(): boolean {
    return this.#me?.hasLeft === true && this.#me.removedBy === undefined;
  }

  get mayWrite(): boolean {
    const me = this.#me;
    return me !== undefined && !me.hasLeft && me.role !== "reader";
  }

  get #applied(): VersionVector {
    return this.#delivery.state.vector;
  }

  /** A copy. */
  get read(): VersionVector {
    return new Map(this.#applied);
  }

  heldTo(log: ReplicaId): number {
    return this.#held.get(log) ?? 0;
  }

  appliedTo(log: ReplicaId): number {
    return this.#delivery.appliedTo(log);
  }

  get drawn(): string {
    const { members, reach } = this.gate.membership;
    const lines = [...members.values()].map(({ id, role, hasLeft, removedBy }) =>
      [id, role, hasLeft, removedBy].join(),
    );
    return [...lines, ...[...reach].map(String).sort()].join("\n");
  }

  get shown(): string {
    return [...this.#applied].map(String).sort().join("\n");
  }

  // What people do

  async begin(): Promise<void> {
    const { coming } = this;
    this.coming = undefined;
    await coming?.();
  }

  comeIn(coming: MembershipOperation, past?: Past): Promise<void> {
    const operations = [{ kind: "introduce", payload: this.#introduction } as const, coming];
    return this.#append(this.#world.membership, operations.map(encodeMembershipOperation), past);
  }

  async invite(role: Role): Promise<void> {
    const pair = await this.#world.suite.newSigningPair();
    const { suite, dice, fault, links } = this.#world;
    const token = fault.tricks === true ? newInviteToken(dice) : undefined;
    const codeHash = token === undefined ? dice.bytes(16) : inviteCodeHash(suite, token.code);
    const keys = this.#keysFor(role);
    // Nobody can hand on more than they hold, whatever they may.
    if (keys === undefined) return;
    const renewedWith = new Set<string>();
    links.push({ pair, role, codeHash, by: this, keys, firstKeys: keys, token, renewedWith });
    if (token !== undefined) this.keys.keepUp(inviteId(pair.publicKey), token);
    await this.#word({
      ...{ kind: "invite", publicKey: pair.publicKey, role, codeHash },
      ...{ expiresMs: undefined, uses: undefined },
    });
  }

  /** As an invite has them. */
  #keysFor(role: Role): HeldKeys | undefined {
    const { certificates, contentKeys, seeds } = this.keys.held;
    if (numberOfRole[role] > numberOfRole[seeds.role]) return undefined;
    return { certificates, contentKeys, seeds: seedsForRole(seeds, role) };
  }

  /** Links outlive a change of keys (renewed-invites.ts). */
  renewLinks(): void {
    if (this.keys.held.ahead !== undefined || this.#world.fault.tricks === true) return;
    for (const link of this.#world.links) {
      const { invites } = this.gate.membership;
      const invite = invites.find(({ codeHash }) => toHex(codeHash) === toHex(link.codeHash));
      if (link.by === this && invite?.revoked === false)
        link.keys = this.#keysFor(link.role) ?? link.keys;
    }
  }

  /** Something that the app offers to this person. */
  async act(): Promise<void> {
    const { dice, people, devices, links } = this.#world;
    const { membership } = this.gate;
    const { member } = this.person;
    const me = this.#me;
    if (me === undefined || me.hasLeft) return;
    const whom = dice.pick(people).member;
    const what = dice.fraction();
    if (what < 0.45) {
      if (this.mayWrite) await this.#write();
    } else if (what < 0.6) {
      if (!mayRemove(membership, member, whom)) return;
      if (!(await this.keys.change({ kind: "remove", member: whom, cut: [] }))) return;
      if (this.gate.membership.members.get(whom)?.hasLeft !== true) {
        throw new Broken("who is removed stays");
      }
    } else if (what < 0.82) {
      const role = dice.pick(roles);
      if (!mayGiveRole(membership, member, whom) || !this.#world.mayBe(whom, role)) return;
      const wasOut = membership.members.get(whom)?.hasLeft === true;
      const { read } = this;
      if (!(await this.keys.change({ kind: "role", member: whom, role }))) return;
      if (wasOut) {
        this.#world.given(whom, this, read);
        // They are given keys also if they have left meanwhile by their own word.
        this.#overrule((member) => member === whom);
      }
      const now = this.gate.membership.members.get(whom);
      // Who leaves at the same time has left.
      if (now?.role !== role || now.removedBy !== undefined) {
        throw new Broken("who is given a role has another");
      }
    } else if (what < 0.9) {
      const role = dice.pick(roles);
      if (mayInvite(me.role, role)) await this.invite(role);
    } else if (what < 0.97) {
      if (devices.length < devicesMax) {
        const isNew = dice.chance(0.5);
        const person = isNew ? await this.#world.newPerson(false) : dice.pick(people);
        const link = dice.pick(links);
        const isOut = membership.members.get(person.member)?.hasLeft === true;
        // Whoever has a link has the space: somebody who was removed has only those by which they came.
        const isFetched = this.#world.fault.onlyAtRelay !== true || this.keys.isInside;
        const mayCome = !isOut || person.links.has(link);
        if (isFetched && mayCome && this.#world.mayBe(person.member, link.role)) {
          await this.#world.join(person, this, link);
        }
      }
    } else await this.keys.leave();
  }

  /** Something that only a modified app does, whatever this person may. */
  async cheat(): Promise<void> {
    const { dice, people, logs, fault, forger } = this.#world;
    if (fault.forges === true && forger.dice.chance(0.6)) return this.#forge(forger);
    if (fault.tricks === true && forger.dice.chance(0.5)) return this.#trick(forger);
    const whom = dice.pick(people).member;
    const seen = (seq: number): SeenLog[] => [...logs.keys()].map((replica) => ({ replica, seq }));
    const claimed = dice.pick([[], seen(1), seen(1_000_000)]);
    const knowing: MembershipOperation = { kind: "seen", logs: claimed };
    const past = dice.chance(0.5) ? { lamport: dice.between(1, 5), deps: [] } : {};
    const what = dice.fraction();
    if (what < 0.5) await this.#write(past);
    else if (what < 0.65) await this.#say(knowing);
    else {
      const operation: MembershipOperation =
        what < 0.8
          ? { kind: "remove", member: whom, cut: claimed }
          : { kind: "role", member: whom, role: dice.pick(roles) };
      const operations = [operation, knowing].map(encodeMembershipOperation);
      await this.#append(this.#world.membership, operations, past);
    }
  }

  async #forge(forger: Forger): Promise<void> {
    const { people, membership: document, relay, fault } = this.#world;
    const { membership } = this.gate;
    const { held } = this.keys;
    const members = people.map(({ member }) => member);
    const hasKeys = fault.withoutKeys !== true;
    const what = forger.dice.fraction();
    const lamport = forger.lamport(entriesWithin(this.#applied));
    if (what < 0.2) await this.#write({ lamport });
    else if (what < 0.5 || !hasKeys) {
      const past = forger.dice.chance(0.5) ? { lamport } : {};
      await this.#append(document, [forger.word(members, membership)], past);
    } else if (what < 0.8) {
      await this.#append(document, [await forger.epoch(held, membership)]);
    } else if (!(await relay.isNewest(held))) {
      // Whoever has an owner's newest keys can shut out everybody (docs/security.md).
      for (const order of await forger.order(held, membership)) await this.keys.order(order);
    }
  }

  async #trick(forger: Forger): Promise<void> {
    const { membership: document, madeUp, devices } = this.#world;
    const { membership } = this.gate;
    const what = forger.dice.fraction();
    if (what < 0.45) {
      // Their app gives it to whoever says that they lack it.
      const key = forger.dice.bytes(contentKeyBytes);
      madeUp.add(toHex(key));
      this.keys.keepToRead(key);
      await this.#write({ key: toHex(key) });
    } else if (what < 0.9) {
      const { operation, contentKey } = await forger.rootless(this.keys.held, membership);
      await this.#append(document, [operation]);
      // An owner's word for it is taken where no relay knows better (signed-epochs.ts).
      this.#world.onOwnersWord.set(toHex(contentKey), this.person.member);
    } else {
      const { replica } = forger.dice.pick(devices);
      await this.#write({ deps: [{ replica: prefixOf(replica), seq: 1_000_000 }] });
    }
  }

  #forgedPlea(held: HeldKeys): Uint8Array | undefined {
    const { forger, people, fault, logs } = this.#world;
    if (fault.forges !== true || !this.person.cheats || forger.dice.chance(0.3)) return undefined;
    const admission = logs.get(this.replica)?.[0]?.plain?.operations.slice(0, 2) ?? [];
    const others = people.map(({ member }) => member).filter((each) => each !== this.person.member);
    return forger.plea(held, admission, others);
  }

  /** Answers whether there was anything to say. */
  async saySight(): Promise<boolean> {
    if (!this.mayWrite) return false;
    const unsaid = this.#world.fault.unsaidSight ?? unsaidSight;
    const logs = unsaid(this.gate.membership, this.#applied);
    if (logs.length > 0) await this.#word({ kind: "seen", logs });
    // Where there are keys the app itself sees to it.
    const isOwner = this.#me?.role === "owner" && this.#world.fault.withoutKeys === true;
    const close = this.#world.fault.closingFor ?? closingFor;
    const closing = isOwner ? close(this.gate.membership) : undefined;
    if (closing !== undefined) await this.#word(closing);
    return logs.length > 0 || closing !== undefined;
  }

  #word(operation: MembershipOperation): Promise<void> {
    return this.#append(this.#world.membership, this.#withSight(operation));
  }

  #withSight(operation: MembershipOperation): readonly RawOperation[] {
    const sight = this.#world.fault.withSight ?? withSight;
    return sight(operation, this.gate.membership, this.#applied).map(encodeMembershipOperation);
  }

  #say(...operations: readonly MembershipOperation[]): Promise<void> {
    return this.#append(this.#world.membership, operations.map(encodeMembershipOperation));
  }

  async #write(past: Forged = {}): Promise<void> {
    const { honest, tooLate, logs, channel } = this.#world;
    const isOut = ({ gate, mayWrite }: Device) => {
      const author = gate.membership.members.get(this.person.member);
      return mayWrite && (author === undefined || author.role === "reader");
    };
    const others = honest.filter(({ mayWrite }) => mayWrite);
    const seq = (logs.get(this.replica)?.length ?? 0) + 1;
    if (others.length > 0 && others.every(isOut) && !tooLate.has(this.replica)) {
      tooLate.set(this.replica, seq);
    }
    await this.#append(channel, [{ kind: 0x30, payload: Uint8Array.of(1) }], past);
  }

  async #append(
    document: DocumentId,
    operations: readonly RawOperation[],
    { key, ...past }: Forged = {},
  ): Promise<void> {
    if (operations[0]?.kind !== membershipKinds.introduce) await this.begin();
    const { frontier, lamport } = this.#delivery.state;
    const own = this.#world.logs.get(this.replica) ?? [];
    const { member } = this.person;
    const isOwner = ({ gate }: Device) => gate.membership.members.get(member)?.role === "owner";
    if (!this.#world.honest.some(isOwner)) {
      this.#world.idle.set(nameOf({ replica: this.replica, seq: own.length + 1 }), member);
    }
    const others = frontier.filter(({ replica }) => replica !== this.replica);
    const deps = others.map(({ replica, seq }) => ({ replica: prefixOf(replica), seq }));
    const { spokenAt } = this.gate.membership;
    // Who comes in says nothing of others.
    const isWord = document === this.#world.membership && own.length > 0;
    const after = isWord ? Math.max(lamport, spokenAt) : lamport;
    const plain = { deps, lamport: after + 1, document, operations, ...past };
    const seq = own.length + 1;
    const nonces = new Map<number, Uint8Array>();
    own.push({
      replica: this.replica,
      seq,
      hash: sha256(new TextEncoder().encode(`${this.replica}:${seq}`)),
      plain,
      nonces,
      openedAt: 1,
    });
    this.#world.sealed({ replica: this.replica, seq }, this, key);
    this.#held.set(this.replica, seq);
    await this.#takeIn();
    this.#note();
  }

  // What comes from others

  /** Some of what the other has and this device has not. */
  async hear(other: Device, share: number): Promise<void> {
    for (const [log, held] of other.#held) {
      const own = this.#held.get(log) ?? 0;
      // Keys change with a removal: nobody passes on what was written after it but to who knows of it.
      const refusedFrom = this.#world.tooLate.get(log) ?? Infinity;
      const to = this.#mayWrite(log) ? Math.min(held, refusedFrom - 1) : held;
      if (to > own) this.#held.set(log, own + Math.ceil((to - own) * share));
    }
    await this.#takeIn();
    this.#note();
    // Keys that came with it are there before anybody writes on; who comes in says so first.
    const isIn = (this.#world.logs.get(this.replica)?.length ?? 0) > 0;
    if (isIn) await this.#world.stage.calm();
  }

  /** Comes to the relay, and exchanges entries there if it is let in. */
  async visitRelay(share: number): Promise<void> {
    const { atRelay } = this.#world;
    if (!(await this.keys.visit())) return;
    atRelay.set(this.replica, this.#world.logs.get(this.replica)?.length ?? 0);
    for (const [log, to] of atRelay) {
      const own = this.#held.get(log) ?? 0;
      if (to > own) this.#held.set(log, own + Math.ceil((to - own) * share));
    }
    this.renewLinks();
    await this.#takeIn();
    this.#note();
    await this.#world.stage.calm();
  }

  #mayWrite(log: ReplicaId): boolean {
    const { memberByReplica, reach } = this.gate.membership;
    return !memberByReplica.has(log) || !reach.has(log);
  }

  /** One after the other: keys that have just come may open more at any time. */
  #takeIn(): Promise<void> {
    this.#taking = this.#taking.then(() => this.#takeInNow());
    return this.#taking;
  }

  /** How much of a log this device has and can open. */
  #opened(log: ReplicaId, to: number): number {
    if (log === this.replica) return to;
    let opened = this.#openedTo.get(log) ?? 0;
    while (opened < to) {
      const key = this.#world.sealedUnder.get(nameOf({ replica: log, seq: opened + 1 })) ?? "";
      if (!this.keys.opens(key)) break;
      opened++;
    }
    this.#openedTo.set(log, opened);
    return opened;
  }

  async #takeInNow(): Promise<void> {
    const delivered: DeliveredEntry[] = [];
    for (let isNew = true; isNew;) {
      isNew = false;
      for (const [log, held] of this.#held) {
        const to = this.#opened(log, held);
        this.#delivery.know(log);
        while (this.#delivery.waiting(log) < aheadMax && this.#delivery.nextSeq(log) <= to) {
          const entry = this.#world.logs.get(log)?.[this.#delivery.nextSeq(log) - 1];
          if (entry === undefined) throw new Error("an entry that nobody has written");
          await this.#examine([entry]);
          this.#delivery.add(entry);
          isNew = true;
        }
      }
      for (const [log, held] of this.#held) {
        if (this.#delivery.isHeldBack(log)) await this.#scout(log, this.#opened(log, held));
      }
      this.gate.cameOut(entriesWithin(this.#applied));
      const taken = this.#delivery.take(1_000);
      delivered.push(...taken);
      this.#noteReturns(taken);
      if (taken.length > 0) isNew = true;
      // Without keys no log stands still for good, and the rules have to do without this.
      if (isNew || !this.#world.stage.hasKeys || (this.keys.isInside && !this.#isLevel)) continue;
      for (const [log, held] of this.#held) {
        if (await this.#scout(log, this.#opened(log, held))) isNew = true;
      }
    }
    this.keys.know(this.gate.membership, delivered);
  }

  /** Half of what somebody says can let another one in again, and the other half send them away. */
  #noteReturns(taken: readonly DeliveredEntry[]): void {
    const { reach } = this.gate.membership;
    for (const { entry } of this.person.cheats ? [] : taken) {
      if (!reach.has(entry.replica)) this.#world.tooLate.delete(entry.replica);
    }
  }

  /**
   * As `Replica` does it: a log that is held back, or stands still when nothing more is coming, is read to its end for
   * what it says of members. Answers whether there was more of it.
   */
  async #scout(log: ReplicaId, to: number): Promise<boolean> {
    const first = Math.max(this.#delivery.nextSeq(log), (this.#scouted.get(log) ?? 0) + 1);
    if (first > to) return false;
    this.#scouted.set(log, to);
    await this.#examine((this.#world.logs.get(log) ?? []).slice(first - 1, to));
    return true;
  }

  #examine(entries: readonly OpenedEntry[]): Promise<void> {
    this.keys.examine(entries);
    return this.gate.examine(entries);
  }

  #note(): void {
    if (this.person.cheats) return;
    const { owners, tooLate, idle } = this.#world;
    const { members, reach, events } = this.gate.membership;
    for (const { id, role, hasLeft } of members.values()) {
      if (role !== "owner") continue;
      if (!hasLeft) owners.add(id);
      for (const [entry, author] of idle) if (author === id) idle.delete(entry);
    }
    for (const event of events) {
      if (event.kind !== "removed") continue;
      this.#world.removals.set(nameOf(event.id), { ...event.id, member: event.member });
    }
    // Whoever is a member to somebody who has read of their removal is to read what there is.
    this.#overrule((member) => members.get(member)?.hasLeft === false);
    // Whoever is let in again brings along what they wrote meanwhile.
    for (const log of tooLate.keys()) if (!reach.has(log)) tooLate.delete(log);
  }

  /** Of removals that this device has read. */
  #overrule(isIn: (member: MemberId) => boolean): void {
    const { removals, overruled, secrets } = this.#world;
    for (const [name, { member, replica, seq }] of removals) {
      // Of who was removed as well it is read and not applied.
      const readTo = Math.max(this.appliedTo(replica), this.#scouted.get(replica) ?? 0);
      if (overruled.has(name) || readTo < seq || !isIn(member)) continue;
      overruled.add(name);
      for (const [key, { id }] of secrets.get(member) ?? []) {
        if (nameOf(id) === name) secrets.get(member)?.delete(key);
      }
    }
  }
}

const nameOf = ({ replica, seq }: SeenLog): string => `${replica}:${seq}`;

/** `key` in hexadecimal. */
type Forged = Partial<Past> & { readonly key?: string };

interface Past {
  readonly lamport: number;
  readonly deps: NonNullable<OpenedEntry["plain"]>["deps"];
}
