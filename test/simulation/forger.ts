/**
 * The forgeries of the membership simulation's attacker, made with the keys that it was given:
 * impossible Lamport times, invalid or incomplete key rotations, rulings that are in no log, and
 * relay commands. None may affect the other members.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { seedBytes } from "@skein/shared/crypto/access-keys.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { lamportLimitAfter, lamportMax } from "@skein/shared/log/plain.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import {
  accessLabels,
  accessStatement,
  certificateHash,
  encodeAccessCertificate,
} from "@skein/shared/protocol/access.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import {
  contentKeyOf,
  newKeys,
  type NewKeys,
  saltOf,
  encryptGrants,
  encryptRotation,
} from "@skein/shared/space/rotation.ts";
import { encodeUnheardRuling } from "@skein/shared/space/unheard-ruling.ts";
import type { HeldKeys } from "./sim-keys.ts";
import { firstAndNewest } from "@skein/client/engine/core/key-record.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/** The greatest certificate number. */
const certificatesMax = 2 ** 32 - 1;

export class Forger {
  readonly #suite: Suite;
  readonly #space: SpaceTag;
  readonly dice: Prng;

  constructor(suite: Suite, space: SpaceTag, dice: Prng) {
    this.#suite = suite;
    this.#space = space;
    this.dice = dice;
  }

  /** @param entries the number of applied entries. */
  lamport(entries: number): number {
    return this.dice.pick([lamportMax, lamportLimitAfter(entries), lamportLimitAfter(entries) + 1]);
  }

  /**
   * A membership operation that ignores its author's role. It names any member, or claims another's
   * link.
   */
  writeRuling(members: readonly MemberId[], { invites }: Membership): RawOperation {
    const { dice } = this;
    const whom = dice.pick(members);
    const operations: MembershipOperation[] = [
      { kind: "remove", member: whom, cut: [] },
      { kind: "role", member: whom, role: "owner" },
      { kind: "close", invites: invites.map(({ invite }) => invite), members: [] },
    ];
    return encodeMembershipOperation(dice.pick(operations));
  }

  /** A key rotation for the log, with grants for some members or none. */
  async epoch(
    held: HeldKeys,
    membership: Membership,
  ): Promise<{ operation: RawOperation; certificate: Uint8Array; contentKey: Uint8Array }> {
    const { certificates, keys } = await this.#change(held);
    const share = this.dice.pick([0, 0.5, 1]);
    const recipients = staying(membership).filter(() => this.dice.chance(share));
    const grants = await encryptGrants(this.#suite, this.#space, keys, recipients);
    const certificate = certificates.at(-1) ?? new Uint8Array();
    const operation = { kind: membershipKinds.epoch, payload: encodeEpoch(certificate, grants) };
    return { operation, certificate, contentKey: keys.contentKey };
  }

  /**
   * A rotation for all members that follows an unknown certificate, so its signature cannot be
   * checked.
   */
  async rootless(held: HeldKeys, membership: Membership) {
    const { dice } = this;
    const before = { certificate: dice.pick(held.certificates), admin: dice.bytes(seedBytes) };
    const keys = await newKeys(this.#suite, dice, before, false);
    const previous = dice.bytes(32);
    const certificate = encodeAccessCertificate({ ...parsed(keys.certificates[0]), previous });
    const grants = await encryptGrants(this.#suite, this.#space, keys, staying(membership));
    const operation = { kind: membershipKinds.epoch, payload: encodeEpoch(certificate, grants) };
    return { operation, contentKey: keys.contentKey };
  }

  /** A rotation command for a relay. */
  async command(held: HeldKeys, membership: Membership): Promise<readonly Uint8Array[]> {
    const { certificates, keys } = await this.#change(held);
    const [before = new Uint8Array()] = held.contentKeys;
    const grants = await encryptGrants(this.#suite, this.#space, keys, staying(membership));
    const gone = this.dice.chance(0.5) ? [] : [...membership.members.keys()];
    const by = { certificates, admin: this.#adminOf(held) };
    const handed = { grants, gone, older: [] };
    return encryptRotation(this.#suite, this.dice, this.#space, before, by, handed);
  }

  /** A key request with the attacker's introduction, and rulings that are in no log. */
  keyRequest(
    { certificates, contentKeys }: HeldKeys,
    admission: readonly RawOperation[],
    members: readonly MemberId[],
  ): Uint8Array {
    const { dice } = this;
    const held = certificates.filter((each) => contentKeyOf(this.#suite, each, contentKeys));
    const rulings = members.map((member) =>
      encodeUnheardRuling({
        seq: dice.pick([1, 2, 1_000]),
        lamport: dice.pick([1, 1_000, lamportMax]),
        operations: [{ kind: "remove", member, cut: [] } as const].map(encodeMembershipOperation),
      }),
    );
    return encodeEphemeralContent({
      kind: "keyRequest",
      certificates: firstAndNewest(held, limits.certificatesMax)
        .toReversed()
        .map((each) => certificateHash(this.#suite, parsed(each))),
      operations: [...admission, ...rulings],
    });
  }

  #adminOf({ seeds }: HeldKeys): Uint8Array {
    return seeds.role === "owner" ? seeds.admin : this.dice.bytes(seedBytes);
  }

  /**
   * A rotation signed with the attacker's best key. It may have a wrong number, or reuse earlier
   * keys.
   */
  async #change(
    held: HeldKeys,
  ): Promise<{ readonly certificates: readonly Uint8Array[]; readonly keys: NewKeys }> {
    const { dice } = this;
    const certificate = dice.pick(held.certificates);
    const admin = this.#adminOf(held);
    const keys = await newKeys(this.#suite, dice, { certificate, admin }, dice.chance(0.3));
    const statement = parsed(keys.certificates.at(-1));
    if (dice.chance(0.3)) return { certificates: keys.certificates, keys };
    const contentKey = dice.chance(0.5) ? dice.pick(held.contentKeys) : keys.contentKey;
    const n = dice.pick([statement.n, statement.n + 1, statement.n + 10, certificatesMax]);
    const altered = { ...statement, n, salt: saltOf(this.#suite, contentKey) };
    const { secret } = await this.#suite.signingPairFromSeed(admin);
    const signature = await this.#suite.sign(
      secret,
      accessLabels.certificate,
      accessStatement(altered),
    );
    const certificates = [
      ...keys.certificates.slice(0, -1),
      encodeAccessCertificate({ ...altered, signature }),
    ];
    return { certificates, keys: { ...keys, contentKey } };
  }
}

function parsed(certificate: Uint8Array | undefined) {
  const statement = parseAccessCertificate(certificate ?? new Uint8Array());
  if (isMalformed(statement)) throw statement;
  return statement;
}
