/**
 * One device in the membership simulation. It applies entries through the production gate and
 * causal delivery, and performs an honest user's or an attacker's actions.
 */
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { entriesWithin, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import { deviceIdOf, type Identity, publicKeysOf } from "@skein/shared/crypto/identity.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import {
  type DeliveredEntry,
  Delivery,
  type DecryptedEntry,
} from "@skein/shared/device/delivery.ts";
import {
  type DeviceId,
  type DocumentId,
  type EpochId,
  type MemberId,
  prefixOf,
  type ReplicaId,
} from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { Forger } from "./forger.ts";
import { passBound } from "@skein/shared/space/membership-bound.ts";
import { closingBy } from "@skein/shared/space/membership-closing.ts";
import {
  inviteCodeHash,
  type InviteToken,
  newInviteToken,
} from "@skein/shared/space/invite-link.ts";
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
  invitableRole,
  mayGiveRole,
  mayInvite,
  mayRemove,
  type Membership,
} from "@skein/shared/space/membership.ts";
import { numberOfRole, seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { type DeviceKeys, type HeldKeys, NoKeys, SimKeys } from "./sim-keys.ts";
import { contentKeyBytes, epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { World } from "./membership.ts";
import { keysToHand } from "@skein/client/engine/core/key-record.ts";
import { successorsOf } from "@skein/shared/space/replacement.ts";
import { readmissionMark } from "@skein/shared/space/readmitted-invites.ts";

const devicesMax = 9;
/** The read-ahead per log. It is small, so that logs wait for each other as large ones do. */
const aheadMax = 3;
const roles: readonly Role[] = ["reader", "editor", "editor", "owner"];

/** A violated invariant. */
export class Broken extends Error {}

export interface Person {
  readonly identity: Identity;
  readonly member: MemberId;
  /** An attacker, who has a member's keys and ignores the rules. */
  readonly cheats: boolean;
  /** The links that they joined through. */
  readonly links: Set<Link>;
}

interface Installation {
  readonly device: Identity;
  readonly pair: SigningPair;
  readonly introduction: Uint8Array;
}

export interface Link {
  readonly pair: SigningPair;
  readonly role: Role;
  readonly codeHash: Uint8Array;
  readonly by: Device;
  readonly firstKeys: HeldKeys;
  /** How far its maker knew the rulings in each log. */
  readonly rulings: VersionVector;
  /** The keys that its creator last uploaded to the relay. */
  keys: HeldKeys;
  /** The link's secret, if the production code renews it. */
  readonly token: InviteToken | undefined;
  /** All content keys that renewals have uploaded for it, in hexadecimal. */
  readonly renewedWith: Set<string>;
}

export class Device {
  /** Changes when the device is stolen. */
  person: Person;
  readonly id: DeviceId;
  readonly identity: Identity;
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
  /** Writes the pending introduction, which must precede the device's other entries. */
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
    this.identity = device;
    this.id = deviceIdOf(world.suite, publicKeysOf(device));
    this.replica = replica;
    this.#introduction = introduction;
    this.gate = new MembershipGate(world.context);
    const nothing = { version: 0, vector: new Map(), frontier: [], lamport: 0 };
    this.#delivery = new Delivery(nothing, (entry) =>
      entry.replica === replica ? "through" : this.gate.passes(entry),
    );
    world.logs.set(replica, []);
    const isHonest = (): boolean => !this.person.cheats;
    const holder = {
      get makesKeys() {
        return isHonest();
      },
      ...{ me: person.member, replica, pair, device, membershipDocument: world.membership },
      append: (operations: readonly RawOperation[]) => this.#append(world.membership, operations),
      withSight: (operation: MembershipOperation) => this.#withSight(operation),
      admission: () => (world.logs.get(replica)?.[0]?.plain?.operations ?? []).slice(0, 2),
      supposing: this.gate.supposing.bind(this.gate),
      sentTo: () => world.atRelay.get(replica) ?? 0,
      forgedKeyRequest: (keys: HeldKeys) => this.#forgedKeyRequest(keys),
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

  /** The membership when this device was last idle. */
  knownInPeace: Membership;

  get locked(): ReadonlyMap<ReplicaId, EpochId> {
    const { suite } = this.#world;
    return new Map([...this.lacking].map(([log, key]) => [log, epochIdOf(suite, fromHex(key))]));
  }

  /** By log, the content key of the first entry that this device holds and cannot open, in hexadecimal. */
  get lacking(): ReadonlyMap<ReplicaId, string> {
    const lacking = [...this.#held].flatMap(([log, held]) => {
      const next = this.#opened(log, held) + 1;
      const key = this.#world.encryptedUnder.get(nameOf({ replica: log, seq: next }));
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

  get hasLeftByRuling(): boolean {
    return this.#me?.hasLeft === true && this.#me.removedBy === undefined;
  }

  get mayWrite(): boolean {
    const me = this.#me;
    return me !== undefined && !me.hasLeft && me.role !== "reader";
  }

  get #applied(): VersionVector {
    return this.#delivery.state.vector;
  }

  /** A copy of the applied vector. */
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
    const { members, reach, ranks, onlyOwnersInvite } = this.gate.membership;
    const successors = successorsOf(this.gate.membership);
    const lines = [...members.values()].map(({ id, role, hasLeft, removedBy }) =>
      [id, role, hasLeft, removedBy, successors.get(id)].join(),
    );
    return [ranks?.primary, onlyOwnersInvite, ...lines, ...[...reach].map(String).sort()].join(
      "\n",
    );
  }

  get shown(): string {
    return [...this.#applied].map(String).sort().join("\n");
  }

  // User actions

  async begin(): Promise<void> {
    const { coming } = this;
    this.coming = undefined;
    await coming?.();
  }

  comeIn(coming: readonly MembershipOperation[] = [], past?: Partial<Past>): Promise<void> {
    const operations = [{ kind: "introduce", payload: this.#introduction } as const, ...coming];
    return this.#append(this.#world.membership, operations.map(encodeMembershipOperation), past);
  }

  async invite(role: Role): Promise<void> {
    const pair = await this.#world.suite.newSigningPair();
    const { suite, dice, fault, links } = this.#world;
    const token =
      fault.tricks === true || fault.endsInvites === true ? newInviteToken(dice) : undefined;
    const codeHash = token === undefined ? dice.bytes(16) : inviteCodeHash(suite, token.code);
    const keys = this.#keysFor(role);
    // A device cannot share keys that it lacks, whatever its role.
    if (keys === undefined) return;
    const renewedWith = new Set<string>();
    const rulings = new Map(this.gate.membership.words).set(
      this.replica,
      this.heldTo(this.replica),
    );
    links.push({
      rulings,
      pair,
      role,
      codeHash,
      by: this,
      keys,
      firstKeys: keys,
      token,
      renewedWith,
    });
    if (token !== undefined) this.keys.keepUp(inviteId(pair.publicKey), token);
    const invite = this.#withSight({
      ...{ kind: "invite", publicKey: pair.publicKey, role, codeHash },
      ...{ expiresMs: undefined, uses: undefined },
    });
    const mark = fault.ages ? readmissionMark(this.gate.membership, this.person.member) : [];
    await this.#append(this.#world.membership, [...invite, ...mark]);
  }

  /** The keys for an invite with this role. */
  #keysFor(role: Role): HeldKeys | undefined {
    const { certificates, contentKeys, seeds } = this.keys.held;
    if (numberOfRole[role] > numberOfRole[seeds.role]) return undefined;
    const all = { certificates, contentKeys };
    return {
      ...(this.#world.fault.ages ? keysToHand(all) : all),
      seeds: seedsForRole(seeds, role),
    };
  }

  /** Updates this device's links after a key rotation, as renewed-invites.ts does. */
  renewLinks(): void {
    if (this.keys.held.ahead !== undefined) return;
    for (const link of this.#world.links.filter(({ token }) => token === undefined)) {
      const { invites } = this.gate.membership;
      const invite = invites.find(({ codeHash }) => toHex(codeHash) === toHex(link.codeHash));
      if (link.by === this && invite?.revoked === false)
        link.keys = this.#keysFor(link.role) ?? link.keys;
    }
  }

  /** Performs a random action that the app offers to this user. */
  async act(): Promise<void> {
    const { dice, people, devices, links, fault, trust } = this.#world;
    if (this.#me?.role === "owner" && this.isHere)
      await passBound(
        () => this.gate.membership,
        (filler) => this.writeRuling(filler),
      );
    const { membership } = this.gate;
    const { member } = this.person;
    const me = this.#me;
    if (me === undefined || me.hasLeft) return;
    if (fault.ranks === true && dice.chance(0.1)) return trust.act(this);
    const whom = dice.pick(people).member;
    const what = dice.fraction();
    if (what < 0.45) {
      if (this.mayWrite) await this.#write();
    } else if (what < 0.6) {
      if (!mayRemove(membership, member, whom)) return;
      const spared = this.#world.endingDice?.chance(0.75) === true ? [] : undefined;
      const { replacingDice } = this.#world;
      const successor = replacingDice?.chance(0.5) ? replacingDice.pick(people).member : undefined;
      if (!(await this.keys.change({ kind: "remove", member: whom, cut: [], spared, successor })))
        return;
      const removal = this.#world.logs
        .get(this.replica)
        ?.findLast(({ plain }) => plain?.operations[0]?.kind === membershipKinds.remove);
      if (spared && removal) this.#world.endings.add(nameOf(removal));
      if (this.gate.membership.members.get(whom)?.hasLeft !== true) {
        throw new Broken("a removal has no effect");
      }
    } else if (what < 0.82) {
      const role = dice.pick(roles);
      if (!mayGiveRole(membership, member, whom, role) || !this.#world.mayBe(whom, role)) return;
      const wasOut = membership.members.get(whom)?.hasLeft === true;
      const { read } = this;
      if (!(await this.keys.change({ kind: "role", member: whom, role }))) return;
      if (wasOut) {
        this.#world.given(whom, this, read);
        // They get keys even if they have left voluntarily in the meantime.
        this.#overrule((member) => member === whom);
      }
      const now = this.gate.membership.members.get(whom);
      // `hasLeft` is not checked, because a concurrent departure stands.
      if (now?.role !== role || now.removedBy !== undefined) {
        throw new Broken("a role change has no effect");
      }
    } else if (what < 0.9) {
      const role = dice.pick(roles);
      if (mayInvite(invitableRole(membership, member, me.role) ?? "reader", role))
        await this.invite(role);
    } else if (what < 0.97) {
      if (devices.length < devicesMax) {
        const isNew = dice.chance(0.5);
        const person = isNew ? await this.#world.newPerson(false) : dice.pick(people);
        const link = dice.pick(links);
        const isOut = membership.members.get(person.member)?.hasLeft === true;
        // A link gives access, so a removed member gets only those that they joined through.
        const isFetched = this.#world.fault.onlyAtRelay !== true || this.keys.isInside;
        // Whoever has a replaced member's device tries any link.
        const isReplaced = successorsOf(membership).has(person.member);
        const mayCome = !isOut || person.links.has(link) || isReplaced;
        if (isFetched && mayCome && this.#world.mayBe(person.member, link.role)) {
          await this.#world.join(person, this, link);
        }
      }
    } else if (await trust.handOver(this)) await this.keys.leave();
  }

  /** Performs a random action that needs a modified app. */
  async cheat(): Promise<void> {
    const { dice, people, logs, fault, forger, trust } = this.#world;
    if ((fault.ranks === true || fault.steals === true) && dice.chance(0.15))
      return trust.cheat(this);
    if (fault.forges === true && forger.dice.chance(0.6)) return this.#forge(forger);
    if (fault.tricks === true && forger.dice.chance(0.5)) return this.#trick(forger);
    const whom = dice.pick(people).member;
    const seen = (seq: number): SeenLog[] =>
      [...logs.keys()].flatMap((replica) =>
        trust.isOtherAttackers(replica, this) ? [] : { replica, seq },
      );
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
      await this.#append(document, [forger.writeRuling(members, membership)], past);
    } else if (what < 0.8) {
      const { operation, certificate, contentKey } = await forger.epoch(held, membership);
      this.#world.forged(certificate, this.person.member);
      if (held.contentKeys.includes(contentKey)) this.#world.stage.passedOn.add(operation.payload);
      await this.#append(document, [operation]);
    } else if (!(await relay.isNewest(held))) {
      // A holder of the newest owner keys can lock everyone out (docs/security.md).
      for (const command of await forger.command(held, membership))
        await this.keys.command(command);
    }
  }

  async #trick(forger: Forger): Promise<void> {
    const { membership: document, madeUp, devices } = this.#world;
    const { membership } = this.gate;
    const what = forger.dice.fraction();
    if (what < 0.45) {
      // The attacker's app gives this key to any device that requests it.
      const key = forger.dice.bytes(contentKeyBytes);
      madeUp.add(toHex(key));
      this.keys.keepToRead(key);
      await this.#write({ key: toHex(key) });
    } else if (what < 0.9) {
      const { operation, contentKey } = await forger.rootless(this.keys.held, membership);
      await this.#append(document, [operation]);
      // Without a relay, devices trust an owner's announcement (signed-epochs.ts).
      this.#world.onOwnersRuling.set(toHex(contentKey), this.person.member);
    } else {
      const { replica } = forger.dice.pick(devices);
      await this.#write({ deps: [{ replica: prefixOf(replica), seq: 1_000_000 }] });
    }
  }

  #forgedKeyRequest(held: HeldKeys): Uint8Array | undefined {
    const { forger, people, fault, logs } = this.#world;
    if (fault.forges !== true || !this.person.cheats || forger.dice.chance(0.3)) return undefined;
    const admission = logs.get(this.replica)?.[0]?.plain?.operations.slice(0, 2) ?? [];
    const others = people.map(({ member }) => member).filter((each) => each !== this.person.member);
    return forger.keyRequest(held, admission, others);
  }

  /** Writes any due `seen` or `close` operation. Returns whether it wrote one. */
  async saySight(): Promise<boolean> {
    if (!this.mayWrite) return false;
    const unsaid = this.#world.fault.unsaidSight ?? unsaidSight;
    const logs = unsaid(this.gate.membership, this.#applied);
    if (logs.length > 0) await this.writeRuling({ kind: "seen", logs });
    // With keys, the production code closes links.
    const isOwner = this.#me?.role === "owner" && this.#world.fault.withoutKeys === true;
    const close = this.#world.fault.closingFor ?? closingBy;
    const closing = isOwner ? close(this.gate.membership, this.person.member, 0) : undefined;
    if (closing !== undefined) await this.writeRuling(closing);
    return logs.length > 0 || closing !== undefined;
  }

  writeRuling(operation: MembershipOperation): Promise<void> {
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
    const isOut = (device: Device) => {
      const author = device.gate.membership.members.get(this.person.member);
      return (
        author === undefined ||
        author.role === "reader" ||
        this.#world.trust.knowsRevoked(device, this)
      );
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
    // A log's first entry contains no rulings.
    const isWord = document === this.#world.membership && own.length > 0;
    const after = isWord ? Math.max(lamport, spokenAt) : lamport;
    const plain = { deps, lamport: after + 1, document, operations, ...past };
    const seq = own.length + 1;
    const nonces = new Map<number, Uint8Array>();
    own.push({
      replica: this.replica,
      seq,
      hash: sha256(new TextEncoder().encode(`${this.replica}:${seq}`)),
      epoch: epochIdOf(this.#world.suite, fromHex(key ?? this.keys.current)),
      plain,
      nonces,
      openedAt: 1,
    });
    this.#world.encrypted({ replica: this.replica, seq }, this, key);
    this.#held.set(this.replica, seq);
    await this.#takeIn();
    this.#note();
  }

  // Receiving

  /** Receives a share of the entries that only the other device has. */
  async hear(other: Device, share: number): Promise<void> {
    for (const [log, held] of other.#held) {
      const own = this.#held.get(log) ?? 0;
      // A removal rotates the keys, so later entries reach only devices that know of it.
      const refusedFrom = this.#world.tooLate.get(log) ?? Infinity;
      const to = this.#mayWrite(log) ? Math.min(held, refusedFrom - 1) : held;
      if (to > own) this.#held.set(log, own + Math.ceil((to - own) * share));
    }
    await this.#takeIn();
    this.#note();
    // Process received keys before the next write, unless the device has yet to write its
    // introduction.
    const isIn = (this.#world.logs.get(this.replica)?.length ?? 0) > 0;
    if (isIn) await this.#world.stage.calm();
  }

  /** Connects to the relay, and syncs if it is admitted. */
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

  /** Serialized, because new keys can trigger another pass at any time. */
  #takeIn(): Promise<void> {
    this.#taking = this.#taking.then(() => this.#takeInNow());
    return this.#taking;
  }

  /** The last entry of a log that this device has and can decrypt. */
  #opened(log: ReplicaId, to: number): number {
    if (log === this.replica) return to;
    let opened = this.#openedTo.get(log) ?? 0;
    while (opened < to) {
      const key = this.#world.encryptedUnder.get(nameOf({ replica: log, seq: opened + 1 })) ?? "";
      if (!this.keys.opens(key)) break;
      opened++;
    }
    this.#openedTo.set(log, opened);
    return opened;
  }

  async #takeInNow(): Promise<void> {
    const delivered: DeliveredEntry[] = [];
    this.gate.holds(entriesWithin(this.#held));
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
      // Without keys, no log is blocked permanently, and the rules must work without reading ahead.
      if (isNew || !this.#world.stage.hasKeys || (this.keys.isInside && !this.#isLevel)) continue;
      for (const [log, held] of this.#held) {
        if (await this.#scout(log, this.#opened(log, held))) isNew = true;
      }
    }
    this.keys.know(this.gate.membership, delivered);
  }

  /** A partly received log can readmit a member whom the rest of it removes again. */
  #noteReturns(taken: readonly DeliveredEntry[]): void {
    const { reach } = this.gate.membership;
    for (const { entry } of this.person.cheats ? [] : taken) {
      if (!reach.has(entry.replica)) this.#world.tooLate.delete(entry.replica);
    }
  }

  /**
   * Reads the membership operations in the rest of a blocked log, as `Replica` does. Returns
   * whether there were unread entries.
   */
  async #scout(log: ReplicaId, to: number): Promise<boolean> {
    const first = Math.max(this.#delivery.nextSeq(log), (this.#scouted.get(log) ?? 0) + 1);
    if (first > to) return false;
    this.#scouted.set(log, to);
    await this.#examine((this.#world.logs.get(log) ?? []).slice(first - 1, to));
    return true;
  }

  #examine(entries: readonly DecryptedEntry[]): Promise<void> {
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
    // A member may read if a device that has read their removal still counts them as a member.
    this.#overrule((member) => members.get(member)?.hasLeft === false);
    // A readmitted member's entries from the meantime count.
    for (const log of tooLate.keys()) if (!reach.has(log)) tooLate.delete(log);
  }

  /** Marks removals that this device has read as overruled. */
  #overrule(isIn: (member: MemberId) => boolean): void {
    const { removals, overruled, secrets } = this.#world;
    for (const [name, { member, replica, seq }] of removals) {
      // If the remover was removed too, the entry is read but not applied.
      const readTo = Math.max(this.appliedTo(replica), this.#scouted.get(replica) ?? 0);
      if (overruled.has(name) || readTo < seq || !isIn(member)) continue;
      overruled.add(name);
      for (const [key, { id }] of secrets.get(member) ?? []) {
        if (nameOf(id) === name) secrets.get(member)?.delete(key);
      }
    }
  }
}

export const nameOf = ({ replica, seq }: SeenLog): string => `${replica}:${seq}`;

/** `key` in hexadecimal. */
type Forged = Partial<Past> & { readonly key?: string };

export interface Past {
  readonly lamport: number;
  readonly deps: NonNullable<DecryptedEntry["plain"]>["deps"];
}
