/**
 * Simulates members who concurrently invite, remove, promote and demote each other, and one
 * attacker. Devices run the production gate and causal delivery, and sync late and partially.
 * Honest devices must agree and apply every valid entry. None may apply an entry that was written
 * after all others knew of its author's removal. `pnpm simulate --workload membership` runs many
 * seeds.
 */
import { knownCertificate, shownKeys } from "@skein/client/engine/core/key-record.ts";
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { entriesWithin, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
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
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import type { closingBy } from "@skein/shared/space/membership-closing.ts";
import { decryptKeys } from "@skein/shared/space/invite-bundle.ts";
import type { MembershipContext } from "@skein/shared/space/membership-fact.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  encodeMembershipOperation,
  inviteId,
  type SeenLog,
} from "@skein/shared/space/membership-operation.ts";
import type { unsaidSight, withSight } from "@skein/shared/space/membership-sight.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import { type NewSpace, newSpace } from "@skein/shared/space/new-space.ts";
import { type HeldKeys, KeyRelay, KeyStage } from "./sim-keys.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Forger } from "./forger.ts";
import { Broken, Device, type Link, nameOf, type Past, type Person } from "./membership-device.ts";
import { Trust } from "./membership-trust.ts";
import { agedRotationBytes, Ageing, type Milestone } from "./membership-ageing.ts";
import { omitsDependencies } from "@skein/shared/space/readmitted-invites.ts";

const rounds = 8;
/** A world has settled once nothing has happened for this long. */
const quietMs = 15_000;
/** How long owners wait before they replace keys that the log does not announce (docs/protocol/keys.md). */
const unloggedKeysMs = 30_000;
/** The forger has its own random stream, so that changing it does not affect other seeds. */
export const forgerSeed = 0x5eed;
const endingSeed = 0xe4d5;
const replacingSeed = 0x5a3e;
const ageingSeed = 0xa9ed;

/** The options of a run, and replacement functions for planted bugs. */
export interface MembershipFault {
  /** Skips key handling. This is thirty times faster, and checks only the rules. */
  readonly withoutKeys?: boolean;
  /** Devices sync only through the relay. */
  readonly onlyAtRelay?: boolean;
  /** The attacker also forges times, keys, relay commands and key requests (forger.ts). */
  readonly forges?: boolean;
  /**
   * The attacker never becomes an owner, invents content keys, and depends on entries that do not
   * exist. The production code renews links, and removed members fetch theirs again.
   */
  readonly tricks?: boolean;
  /** The space has a primary owner, from the start or by an upgrade. Owners also restrict inviting. */
  readonly ranks?: boolean;
  /** A second attacker has stolen an honest member's device, which is later revoked. */
  readonly steals?: boolean;
  /** Most removals also end links, which the production code renews. Needs keys. */
  readonly endsInvites?: boolean;
  /** Half of the removals name a successor, and replaced members try to join again. */
  readonly replaces?: boolean;
  /** The space passes the limits in membership-ageing.ts, and readmitted members mark their invites. Needs keys. */
  readonly ages?: boolean;
  readonly withSight?: typeof withSight;
  readonly unsaidSight?: typeof unsaidSight;
  readonly closingFor?: typeof closingBy;
}

/** Runs one seed. Returns the violation, if any. */
export async function runMembership(
  seed: number,
  fault: MembershipFault = {},
  onMilestone: (milestone: Milestone) => void = () => {},
): Promise<string | undefined> {
  const world = await World.begin(new Prng(seed), fault, new Prng(seed + forgerSeed));
  if (fault.endsInvites === true) world.endingDice = new Prng(seed + endingSeed);
  if (fault.replaces === true) world.replacingDice = new Prng(seed + replacingSeed);
  if (fault.ages === true) world.ageing = new Ageing(world, new Prng(seed + ageingSeed));
  try {
    await world.run();
    for (const milestone of world.stage.milestones) onMilestone(milestone);
    return undefined;
  } catch (error) {
    if (error instanceof Broken) return error.message;
    throw error;
  }
}

export class World {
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
  readonly trust: Trust = new Trust(this);
  /** How much of each log the relay has. */
  readonly atRelay = new Map<ReplicaId, number>();
  /** The content key that encrypts each entry. */
  readonly encryptedUnder = new Map<string, string>();
  /** Content keys that no owner has made. */
  readonly madeUp = new Set<string>();
  /** Keys that were announced without a valid chain, with the member who announced them. */
  readonly onOwnersRuling = new Map<string, MemberId>();
  /** The removals, by entry. */
  readonly removals = new Map<string, SeenLog & { readonly member: MemberId }>();
  /** Removals whose target was treated as a member by a device that had read them. */
  readonly overruled = new Set<string>();
  /** Each admission or grant of keys, with the keys and the giver's applied vector. */
  readonly returns: {
    member: MemberId;
    keys: ReadonlySet<string>;
    read: VersionVector;
    link: Link | undefined;
  }[] = [];
  /** By removed member, the content keys that honest devices used with knowledge of the removal. */
  readonly secrets = new Map<MemberId, Map<string, Stamp>>();
  /** Every entry ever written. */
  readonly logs = new Map<ReplicaId, DecryptedEntry[]>();
  /** By log, the first entry written after all honest devices knew that its author may not write. */
  readonly tooLate = new Map<ReplicaId, number>();
  /** The authors of entries written while no honest device saw them as an owner. */
  readonly idle = new Map<string, MemberId>();
  /** The members whom an honest device has ever seen as owners. */
  readonly owners = new Set<MemberId>();
  /** Certificates, in hexadecimal, that the attacker made while no honest device doubted that it was an owner. */
  readonly #forgedByOwner = new Set<string>();
  ageing: Ageing | undefined;
  /** Decides which removals end links. */
  endingDice: Prng | undefined;
  /** The entries of those removals. */
  readonly endings = new Set<string>();
  /** Decides which removals name a successor. */
  replacingDice: Prng | undefined;
  #judged: Membership | undefined;
  /** A violation found between two full checks. */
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
    const ranked = fault.ranks === true && dice.chance(0.8) ? [{ kind: "ranked" } as const] : [];
    await device.comeIn([
      { kind: "genesis", spaceKind: "shared", spaceName: "Garden", name, signature },
      ...ranked,
    ]);
    const cheater = fault.tricks === true ? 3 : dice.between(1, 3);
    for (const role of ["owner", "owner", "editor", "editor"] as const) {
      await device.invite(role);
      const person = await world.newPerson(world.people.length === cheater);
      await world.join(person, device, world.links.at(-1));
    }
    await world.settle();
    if (fault.ranks === true || fault.steals === true) {
      await world.trust.begin();
      await world.settle();
    }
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
    this.relay = new KeyRelay(
      this.stage,
      {
        onGiving: (from, to) => this.#noteGiving(from, to),
        onGivenAway: (from) => this.#lookAtGiving(from),
        onRenewed: (codeHash, encrypted) => this.#noteRenewal(codeHash, encrypted),
      },
      fault.ages === true ? agedRotationBytes : undefined,
    );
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

  async newDevice(person: Person, held: HeldKeys, identity?: Identity): Promise<Device> {
    const { suite, space } = this;
    const [device, pair] = [identity ?? (await newIdentity(suite)), await suite.newSigningPair()];
    const introduction = introductionPayload(
      await makeDeviceCertificate(suite, person.identity, publicKeysOf(device)),
      await makeReplicaCertificate(suite, device.signing, space.tag, pair.publicKey),
    );
    const made = new Device(this, person, { device, pair, introduction }, held);
    this.devices.push(made);
    return made;
  }

  /** Joins through a link, after syncing with the host. */
  async join(person: Person, host: Device, link: Link | undefined): Promise<void> {
    if (link === undefined) throw new Error("no link");
    // For a withdrawn link, the joiner has the keys that they fetched earlier.
    const isThere = !this.relay.withdrawn.has(toHex(link.codeHash));
    const device = await this.newDevice(person, isThere ? link.keys : link.firstKeys);
    person.links.add(link);
    const [, second] = device.keys.held.certificates;
    if (second !== undefined && knownCertificate(this.suite, second).n > 1)
      this.stage.milestones.add("an invite omits certificates");
    this.given(person.member, device, host.read, link);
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
    const isIndependent =
      this.fault.ages === true && omitsDependencies(device.gate.membership, inviteId(publicKey));
    const join = { kind: "join", publicKey, name: "Ben", signature } as const;
    await device.comeIn([join], past ?? (isIndependent ? { deps: [] } : {}));
  }

  given(member: MemberId, { keys }: Device, read: VersionVector, link?: Link): void {
    this.returns.push({ member, keys: new Set(keys.held.contentKeys.map(toHex)), read, link });
  }

  forged(certificate: Uint8Array, by: MemberId): void {
    const views = this.honest.flatMap(({ gate }) => gate.membership.members.get(by) ?? []);
    if (views.length > 0 && views.every(({ role, hasLeft }) => role === "owner" && !hasLeft)) {
      this.#forgedByOwner.add(toHex(certificate));
    }
  }

  async run(): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      await this.ageing?.beforeRound(round);
      await this.trust.beforeRound(round);
      // Devices act without syncing, so that their operations are concurrent.
      for (const device of [...this.devices]) {
        for (let left = this.dice.between(0, 2); left > 0; left--) {
          if (device.person.cheats) await device.cheat();
          else await device.act();
          await this.pass(this.dice.between(0, 2_000));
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
        await this.pass(this.dice.between(0, 2_000));
      }
      if (this.dice.chance(0.2)) await this.settle();
    }
    // `checkKeys` expects the rotation to be complete, so it must not start later than in the app.
    if (this.fault.steals === true) this.stage.turns = "app";
    await this.settle();
    await this.trust.checkOwners();
    if (this.fault.steals === true) await this.#awaitUnloggedKeys();
    await this.trust.checkKeys();
    await this.#comeAgain();
  }

  /** Owners wait for the entry that announces a relay's keys, because it may remove someone. */
  async #awaitUnloggedKeys(): Promise<void> {
    const isWaiting = ({ keys, isHere }: Device): boolean =>
      isHere && keys.isInside && keys.held.seeds.role === "owner" && keys.hasUnloggedKeys;
    if (!this.honest.some(isWaiting)) return;
    await this.pass(unloggedKeysMs - quietMs);
    await this.settle();
  }

  /** A removed member uses a link's key to join under a new identity, and backdates the join. */
  async #comeAgain(): Promise<void> {
    const { members, events = [] } = this.#witness?.gate.membership ?? {};
    const isOut = ({ person }: Device) => members?.get(person.member)?.removedBy !== undefined;
    const removed = this.devices.find((device) => device.person.cheats && isOut(device));
    const ending = events.findLast(
      ({ kind, id }) => kind === "removed" && this.endings.has(nameOf(id)),
    );
    const link =
      (ending && this.#revokedBy(ending).at(-1)) ??
      this.links.find(({ by }) => by === removed) ??
      [...(removed?.person.links ?? [])][0];
    // Only owners close links. Rulings by an heir, or by an heir's appointee, do not count against
    // earlier operations (docs/security.md).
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
    // Owners wait a minute for an unknown log's introduction.
    await this.pass(60_000);
    await this.settle();
    const person = await this.newPerson(true);
    const device = await this.newDevice(person, link.firstKeys);
    await this.#admit(device, link, { lamport: 2, deps: [] });
    await this.settle();
    if (this.#witness?.gate.membership.members.get(person.member)?.hasLeft === false) {
      throw new Broken("a removed member rejoins under a new identity");
    }
  }

  /** Advances time and runs due timers. */
  async pass(ms: number): Promise<void> {
    this.stage.nowMs += ms;
    for (const { keys } of this.devices) keys.tick();
    await this.stage.calm();
  }

  get #written(): number {
    return [...this.logs.values()].reduce((sum, log) => sum + log.length, 0);
  }

  /** Syncs all devices until they are idle, and checks the invariants. */
  async settle(): Promise<void> {
    // Through a relay, an owner's device receives another's keys before its own turn to rotate.
    const stepMs = this.fault.onlyAtRelay === true ? 2_000 : 5_000;
    const quietMin = this.stage.hasKeys ? quietMs / stepMs : 1;
    for (let turn = 0, quiet = 0; quiet < quietMin; turn++) {
      // Users who are locked out reopen the app.
      for (const { keys } of this.devices)
        if (!keys.isInside && (turn * stepMs) % 50_000 === 0) keys.restart();
      const [before, broughtBefore] = [this.#written, entriesWithin(this.atRelay)];
      for (const device of this.devices) {
        await device.visitRelay(1);
        if (this.fault.onlyAtRelay === true) continue;
        for (const other of this.devices) await device.hear(other, 1);
      }
      if (this.fault.onlyAtRelay === true) this.#judged = await this.#judge();
      await this.pass(stepMs);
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
    this.trust.keepTerms();
    await this.#checkRest();
    this.#check();
    await this.#checkSecrets();
  }

  /** Detects a timer that is always due. One device's work may make another's due a few times. */
  async #checkRest(): Promise<void> {
    for (let turn = 0; this.devices.some(({ keys }) => keys.wakeAtMs <= this.stage.nowMs); turn++) {
      if (turn === 5) throw new Broken("a timer spins");
      await this.pass(0);
    }
  }

  /**
   * The device whose view is the reference: preferably an honest, connected member's that can
   * decrypt everything.
   */
  get #witness(): Device | undefined {
    const entered = this.devices.filter(({ keys }) => keys.isInside);
    const here = entered.filter(({ isHere }) => isHere);
    const inside = here.length > 0 ? here : entered;
    const honest = inside.filter(({ person }) => !person.cheats);
    return honest.find(({ locked }) => locked.size === 0) ?? honest[0] ?? inside[0];
  }

  /** Whether only an attacker can grant keys, because no honest owner is connected with owner keys. */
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
    // A later removal does not take back the admin key of a certificate that the relay has accepted.
    const entersWithForged = ({ keys }: Device) =>
      keys.isInside &&
      this.#forgedByOwner.has(toHex(shownKeys(keys.held).certificates.at(-1) ?? new Uint8Array()));
    return (
      (holders.some(isCheater) ||
        this.devices.some(
          (each) => (isCheater(each) && isOwner(each)) || entersWithForged(each),
        )) &&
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

  /** A relay may collude with a removed member, and serve links that were withdrawn. */
  async #noteRenewal(codeHash: Uint8Array, encrypted: Uint8Array): Promise<void> {
    const link = this.links.find((each) => equalBytes(each.codeHash, codeHash));
    const keys = link?.token && (await decryptKeys(this.suite, link.token, encrypted));
    if (link === undefined || typeof keys !== "object") throw new Error("a link that nobody made");
    const { certificates, contentKeys, seeds } = keys;
    link.keys = { certificates, contentKeys, seeds };
    for (const key of contentKeys) link.renewedWith.add(toHex(key));
  }

  /**
   * Checks that a device gives up its owner keys only if its own and the relay's entries show that
   * it is not an owner.
   */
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

  /** Members' devices that the relay refuses. */
  get #lockedOut(): readonly Device[] {
    const witness = this.#witness;
    const membership = this.#judged ?? witness?.gate.membership;
    // Only an owner can restore access, because the relay does not know the members.
    const isOwner = ({ keys, isHere }: Device) =>
      keys.isInside && isHere && keys.held.seeds.role === "owner";
    if (this.#judged !== undefined && !this.honest.some(isOwner)) return [];
    return this.honest.filter(({ keys, person, isHere, hasLeftByRuling }) => {
      const member = membership?.members.get(person.member);
      const isMember = witness === undefined ? isHere : member?.hasLeft === false;
      // A device whose user has left deletes its keys, so it cannot return by itself.
      return !keys.isInside && isMember && !hasLeftByRuling;
    });
  }

  /**
   * The membership that includes honest devices' unsent entries, of which connected devices may
   * know nothing. A device that is not a member even then never regains access, so its unsent
   * entries are left out (docs/design/membership.md).
   */
  async #judge(): Promise<Membership> {
    const known = this.#witness?.gate.membership.members;
    const outside = new Set<Device>();
    for (;;) {
      const gate = new MembershipGate(this.context);
      gate.cameOut(this.#written);
      for (const device of this.devices) {
        const { replica, person } = device;
        // This person used a link too late, and never joined.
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

  /**
   * An owner who withholds the keys to their rulings can make member lists differ
   * (docs/security.md).
   */
  mayBe(member: MemberId, role: Role): boolean {
    return this.fault.tricks !== true || role !== "owner" || !this.#cheats(member);
  }

  #cheats(member: MemberId): boolean {
    return this.people.some((person) => person.member === member && person.cheats);
  }

  /** Whether a device still waits for access or for a content key. */
  get #isWaiting(): boolean {
    const readers = this.honest.filter(({ keys, isHere }) => keys.isInside && isHere);
    const inside = this.devices.filter(({ keys }) => keys.isInside);
    // Do not wait for an invented key that no connected device has, or every settling would time
    // out.
    const mayCome = (key: string) =>
      !this.madeUp.has(key) || inside.some(({ keys }) => keys.opens(key));
    return (
      this.#lockedOut.length > 0 ||
      readers.some(({ lacking }) => [...lacking.values()].some(mayCome))
    );
  }

  /** Records an entry's key, and the removed members who must not have it. */
  encrypted(entry: SeenLog, author: Device, key = author.keys.current): void {
    this.encryptedUnder.set(nameOf(entry), key);
    const sayer = this.onOwnersRuling.get(key);
    const isMadeUp = this.madeUp.has(key) || (sayer !== undefined && !this.#wasOwner(sayer));
    if (!author.person.cheats && isMadeUp) {
      this.#wrong ??= "somebody writes under a key that no owner has made";
    }
    // A device may have no safe key until an owner rotates (docs/security.md).
    if (author.person.cheats || !author.isHere || !author.keys.hasOthers) return;
    const { members, events } = author.knownInPeace;
    for (const { id, removedBy } of members.values()) {
      const said = events.findLast((event) => event.kind === "removed" && event.member === id);
      // New keys arrive with the removal's entry, unless the attacker wrote it.
      if (said === undefined || author.appliedTo(said.id.replica) < said.id.seq) continue;
      if (removedBy === undefined || this.#cheats(removedBy)) continue;
      if (this.overruled.has(nameOf(said.id))) continue;
      const secrets = this.secrets.get(id) ?? new Map<string, Stamp>();
      this.secrets.set(id, secrets.set(key, said));
    }
  }

  /**
   * Checks what a removed member can decrypt if they keep all their keys, get every entry, and
   * derive all possible keys.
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
        throw new Broken("a removed member decrypts a later entry");
      }
    }
  }

  /**
   * For a removal that ends links, all that were made without knowledge of it. Otherwise those that the remover knew
   * its target to have used.
   */
  #revokedBy({ id }: Stamp): readonly Link[] {
    if (this.endings.has(nameOf(id)))
      return this.links.filter(({ rulings }) => (rulings.get(id.replica) ?? 0) < id.seq);
    const operations = this.logs.get(id.replica)?.[id.seq - 1]?.plain?.operations ?? [];
    return this.links.filter(({ pair: { publicKey } }) => {
      const { payload } = encodeMembershipOperation({ kind: "revoke", publicKey });
      return operations.some((operation) => equalBytes(operation.payload, payload));
    });
  }

  /**
   * Whether the member got the key from a device that had not read the removal, or from a link that the removal did
   * not revoke (docs/security.md).
   */
  #isGivenAnew(member: MemberId, key: string, removal: Stamp): boolean {
    const { replica, seq } = removal.id;
    return this.returns.some(
      ({ member: to, keys, read, link }) =>
        to === member &&
        keys.has(key) &&
        ((read.get(replica) ?? 0) < seq ||
          (link !== undefined && !this.#revokedBy(removal).includes(link))),
    );
  }

  #check(): void {
    if (this.#wrong !== undefined) throw new Broken(this.#wrong);
    // Only an owner can restore access for an overlooked member.
    const isHelpless = this.#restsWithCheater;
    if (this.#lockedOut.length > 0 && !isHelpless) throw new Broken("a member is locked out");
    const inside = this.honest.filter(({ keys, isHere, locked }) => {
      return keys.isInside && isHere && (!isHelpless || locked.size === 0);
    });
    const [first] = inside;
    const writers = inside.filter((device) => device.mayWrite);
    for (const device of inside) {
      if (first !== undefined && device.drawn !== first.drawn) {
        throw new Broken("two devices list different members");
      }
      this.trust.check(device.gate.membership);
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
    for (const { id } of here) {
      // An heir or a primary owner needs no admission.
      const { heirs = [], ranks } = first?.gate.membership ?? {};
      if (heirs.some(({ member }) => member === id) || ranks?.primary === id) continue;
      const last = events?.findLast(
        (event) =>
          event.member === id &&
          (event.kind === "removed"
            ? event.successor !== undefined
            : event.kind !== "joined" && "role" in event),
      );
      if (last?.kind === "removed") throw new Broken("a replaced member returns without an owner");
    }
    for (const event of events ?? []) {
      if (!["removed", "given role", "let in"].includes(event.kind) || !("by" in event)) continue;
      if (this.idle.has(nameOf(event.id))) {
        throw new Broken("a non-owner's ruling counts");
      }
      if (!this.owners.has(event.by)) {
        throw new Broken("a ruling counts whose author was never an owner");
      }
    }
    for (const device of writers) {
      for (const other of writers) {
        if (device.appliedTo(other.replica) < (this.logs.get(other.replica)?.length ?? 0)) {
          throw new Broken("a member's entry is never applied");
        }
      }
      if (device.shown !== writers[0]?.shown)
        throw new Broken("two devices have applied different entries");
    }
  }
}
