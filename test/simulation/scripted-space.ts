/** Signed membership entries written by a script, for attacks that random seeds would rarely find. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import {
  deviceIdOf,
  type Identity,
  introductionPayload,
  makeDeviceCertificate,
  makeReplicaCertificate,
  memberIdOf,
  newIdentity,
  publicKeysOf,
} from "@skein/shared/crypto/identity.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import { charterFor, signCharter } from "@skein/shared/space/membership-charter.ts";
import { type ExaminedEntry, MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  type Charter,
  encodeMembershipOperation,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import { revocationOperations, signRevocation } from "@skein/shared/space/revoking.ts";
import { withSight } from "@skein/shared/space/membership-sight.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";

const random = new Prng(1);
const suite = toySuite(random);
const { tag, certificate, seeds } = await newSpace(suite, random);
const founding = parseAccessCertificate(certificate);
if (isMalformed(founding)) throw founding;
const context = { suite, space: tag, adminKey: founding.adminKey, salt: founding.salt };
const document = knownDocument(suite, tag, "membership");

interface Actor {
  readonly identity: Identity;
  readonly device: Identity;
  readonly member: MemberId;
  readonly replica: ReplicaId;
}

export class ScriptedSpace {
  readonly #entries: ExaminedEntry[] = [];
  /** By actor, how many entries existed when they stopped reading those of others. */
  readonly #offline = new Map<Actor, number>();

  async found(isRanked: boolean): Promise<Actor> {
    const { secret } = await suite.signingPairFromSeed(seeds.admin);
    return this.introduce({}, async (actor) => {
      const signature = await signAdmission(suite, secret, "skein/genesis", {
        ...actor,
        space: tag,
      });
      const genesis = {
        kind: "genesis",
        spaceKind: "shared",
        spaceName: "Garden",
        name: "Ana",
        signature,
      } as const;
      return isRanked ? [genesis, { kind: "ranked" }] : [genesis];
    });
  }

  /** A new replica, of a new member and device unless `keys` has theirs. */
  async introduce(
    keys: Partial<Actor>,
    admission?: (actor: Actor) => Promise<MembershipOperation[]>,
  ): Promise<Actor> {
    const { identity = await newIdentity(suite), device = await newIdentity(suite) } = keys;
    const { publicKey } = await suite.newSigningPair();
    const actor = {
      identity,
      device,
      member: memberIdOf(suite, publicKeysOf(identity)),
      replica: replicaIdOf(suite, publicKey),
    };
    const payload = introductionPayload(
      await makeDeviceCertificate(suite, identity, publicKeysOf(device)),
      await makeReplicaCertificate(suite, device.signing, tag, publicKey),
    );
    this.write(actor, [{ kind: "introduce", payload }, ...((await admission?.(actor)) ?? [])]);
    return actor;
  }

  async invite(by: Actor, role: Role): Promise<SigningPair> {
    const pair = await suite.newSigningPair();
    await this.say(by, {
      kind: "invite",
      publicKey: pair.publicKey,
      role,
      expiresMs: undefined,
      uses: 1,
      codeHash: random.bytes(16),
    });
    return pair;
  }

  join({ publicKey, secret }: SigningPair, keys: Partial<Actor> = {}): Promise<Actor> {
    return this.introduce(keys, async (actor) => [
      {
        kind: "join",
        publicKey,
        name: "Ben",
        signature: await signAdmission(suite, secret, "skein/join", { ...actor, space: tag }),
      },
    ]);
  }

  async admit(by: Actor, role: Role): Promise<Actor> {
    return this.join(await this.invite(by, role));
  }

  remove(by: Actor, { member }: Actor): Promise<void> {
    return this.say(by, { kind: "remove", member, cut: [] });
  }

  setRole(by: Actor, { member }: Actor, role: Role): Promise<void> {
    return this.say(by, { kind: "role", member, role });
  }

  async propose(by: Actor, { member }: Actor): Promise<Charter> {
    const charter = charterFor(await this.membership(by), member, this.#appliedBy(by));
    await this.sign(by, charter);
    return charter;
  }

  async sign(by: Actor, charter: Charter, key = by.identity): Promise<void> {
    await this.say(by, await signCharter(suite, key, tag, charter));
  }

  async revoke(
    carrier: Actor,
    target: Actor,
    { keepsPast = true, signer = target } = {},
  ): Promise<void> {
    const device = deviceIdOf(suite, publicKeysOf(target.device));
    const revocation = {
      member: signer.member,
      device,
      proof: await signRevocation(suite, signer.identity, device),
    };
    const operations = revocationOperations(
      revocation,
      await this.membership(carrier),
      this.#appliedBy(carrier),
      () => keepsPast,
    );
    for (const operation of operations) await this.say(carrier, operation);
  }

  /** The actor's later entries ignore what others write from now on, which is also what backdating does. */
  disconnect(actor: Actor): void {
    this.#offline.set(actor, this.#entries.length);
  }

  async say(by: Actor, operation: MembershipOperation | undefined): Promise<void> {
    if (operation === undefined) throw new Error("nothing to write");
    this.write(by, withSight(operation, await this.membership(by), this.#appliedBy(by)));
  }

  write(
    by: Actor,
    operations: readonly MembershipOperation[],
    lamport = this.#seenBy(by).length + 1,
  ): void {
    const seq = (this.#appliedBy(by).get(by.replica) ?? 0) + 1;
    const plain = {
      deps: [],
      lamport,
      document,
      operations: operations.map(encodeMembershipOperation),
    };
    this.#entries.push({ replica: by.replica, seq, hash: random.bytes(32), plain });
  }

  /** Every operation so far, oldest first. */
  get operations(): (Stamp & RawOperation)[] {
    return this.#entries.flatMap(({ replica, seq, plain }) =>
      (plain?.operations ?? []).map((operation, index) => ({
        ...operation,
        id: { replica, seq, index },
        lamport: plain?.lamport ?? 0,
      })),
    );
  }

  async gate(entries: readonly ExaminedEntry[] = this.#entries): Promise<MembershipGate> {
    const gate = new MembershipGate(context);
    await gate.examine(entries.toReversed());
    return gate;
  }

  async membership(of?: Actor): Promise<Membership> {
    return (await this.gate(of && this.#seenBy(of))).membership;
  }

  async roles(...actors: Actor[]): Promise<string> {
    return rolesIn(await this.membership(), actors);
  }

  #seenBy(actor: Actor): ExaminedEntry[] {
    const to = this.#offline.get(actor) ?? Infinity;
    return this.#entries.filter(({ replica }, at) => at < to || replica === actor.replica);
  }

  #appliedBy(actor: Actor): Map<ReplicaId, number> {
    return new Map(this.#seenBy(actor).map(({ replica, seq }) => [replica, seq]));
  }
}

const rolesIn = ({ members, ranks }: Membership, actors: readonly Actor[]): string =>
  actors
    .map(({ member }) => {
      const { role, hasLeft = true } = members.get(member) ?? {};
      if (hasLeft) return "out";
      return role === "owner" && ranks?.primary === member ? "primary" : role;
    })
    .join(" ");
