/**
 * Generates what a club's members write, without running their apps. A generated second owner, the
 * secretary, invites and removes them. Signatures and keys are real. Only the grants to generated
 * devices are random bytes, of the real size.
 */
import { randomBytes } from "node:crypto";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { advertiseFeatures } from "@skein/client/engine/core/features.ts";
import { withKeysOfRelay } from "@skein/client/engine/core/key-record.ts";
import type { SpaceRecord } from "@skein/client/engine/core/space-records.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import * as identity from "@skein/shared/crypto/identity.ts";
import { type EntryEncryptor, encryptEntry } from "@skein/shared/crypto/entry-cipher.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { noNotice } from "@skein/shared/device/snapshot/notice.ts";
import { type DeviceId, type DocumentId, type MemberId, prefixOf } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { clockKind, type PlainDependency } from "@skein/shared/log/plain.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { StoredRegister, VerifiedBatch } from "@skein/shared/log/store.ts";
import { signAdmission } from "@skein/shared/space/admission.ts";
import { encodeEpoch, type Grant, grantsPerEpochMax } from "@skein/shared/space/epoch-operation.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import { endingMark } from "@skein/shared/space/link-endings.ts";
import {
  encodeMembershipOperation,
  inviteId,
  membershipKinds,
  type MembershipOperation,
  witnessedBytes,
} from "@skein/shared/space/membership-operation.ts";
import {
  contentKeyOf,
  newKeys,
  encryptGrants,
  encryptRotation,
} from "@skein/shared/space/rotation.ts";
import type { Author } from "../group/chatter.ts";

interface Device extends Omit<EntryEncryptor, "keyring"> {
  readonly id: DeviceId;
  readonly hashes: Uint8Array[];
}

interface Person {
  readonly id: MemberId;
  readonly name: string;
  readonly invite: Uint8Array;
  readonly devices: readonly Device[];
}

/** The generated people, which outlast a year. The first is the secretary. */
export interface People {
  readonly current: Person[];
  readonly former: Person[];
}

const grantBytes = { editor: 113, owner: 145 };

export class ClubYear {
  readonly batches: VerifiedBatch[] = [];
  /** The same entries, decrypted. */
  readonly entries: DecryptedEntry[] = [];
  /** The commands for the relay, in order. */
  readonly rotations: Uint8Array[] = [];
  record: SpaceRecord;
  readonly #core: SpaceCore;
  readonly #people: People;
  readonly #joined: Person[] = [];
  #lamport: number;
  #last: PlainDependency;

  /** @param core the founder's, whose app is closed and had applied everything up to `lamport`. */
  constructor(core: SpaceCore, people: People, lamport: number) {
    this.#core = core;
    this.#people = people;
    this.#lamport = lamport;
    this.#last = { replica: prefixOf(core.log), seq: core.head.get() };
    this.record = core.record.get();
  }

  /** Adds a member with two devices, by a new invite of the secretary's unless one is given. */
  async admit(given?: SigningPair): Promise<void> {
    const { device, tag: space, documents } = this.#core;
    const { suite } = device;
    const invite = given ?? (await this.#invite());
    const member = await identity.newIdentity(suite);
    const id = identity.memberIdOf(suite, identity.publicKeysOf(member));
    const name = `Member ${this.#people.current.length + this.#people.former.length}`;
    const devices: Device[] = [];
    while (devices.length < 2) {
      const [own, pair] = [await identity.newIdentity(suite), await suite.newSigningPair()];
      const keys = identity.publicKeysOf(own);
      const replica = replicaIdOf(suite, pair.publicKey);
      const payload = identity.introductionPayload(
        await identity.makeDeviceCertificate(suite, member, keys),
        await identity.makeReplicaCertificate(suite, own.signing, space, pair.publicKey),
      );
      const operations: MembershipOperation[] = [{ kind: "introduce", payload }];
      if (devices.length === 0) {
        const admission = { space, member: id, replica };
        const signature = await signAdmission(suite, invite.secret, "skein/join", admission);
        operations.push({ kind: "join", publicKey: invite.publicKey, name, signature });
      }
      const added = { ...pair, space, replica, id: identity.deviceIdOf(suite, keys), hashes: [] };
      devices.push(added);
      await this.#append(added, documents.membership, operations.map(encodeMembershipOperation));
    }
    const person = { id, name, invite: invite.publicKey, devices };
    this.#people.current.push(person);
    this.#joined.push(person);
  }

  /** Removes the longest-standing member as the app does: it ends links and rotates the keys. */
  async remove(): Promise<void> {
    const { current, former } = this.#people;
    const person = required(current.splice(1, 1)[0]);
    former.push(person);
    const { id: member, devices, invite } = person;
    const cut = devices
      .map(({ replica, hashes }) => ({ replica, seq: hashes.length }))
      .sort((a, b) => (a.replica < b.replica ? -1 : 1));
    const entries = devices.map(({ hashes }) =>
      toHex(required(hashes[0]).slice(0, witnessedBytes)),
    );
    const epochs = await this.#rotate();
    const removal: MembershipOperation[] = [
      { kind: "remove", member, cut },
      { kind: "witness", member, entries: entries.sort() },
      { kind: "revoke", publicKey: invite },
      { kind: "witness", member: endingMark, entries: [] },
    ];
    await this.#administer(removal, epochs.slice(0, 1));
    const { keyring, documents } = this.#core;
    for (const epoch of epochs.slice(1))
      await this.#append(this.#secretary, documents.membership, [epoch]);
    keyring.use(keyring.add(required(this.record.contentKeys.at(-1))));
    await this.#administer([{ kind: "close", invites: [inviteId(invite)], members: [member] }]);
  }

  /** The member whose turn it is to write in the general channel. */
  author(turn: number): Author {
    const { current } = this.#people;
    const device = required(current[turn % current.length]?.devices[0]);
    const { general } = this.#core.documents;
    return { member: device, append: (operations) => this.#append(device, general, operations) };
  }

  /** Each device that joined this year publishes its name and features. */
  profiles(): Promise<StoredRegister[]> {
    return this.#publish(this.#joined, (own, { name }) => {
      own.setProfile(name);
      advertiseFeatures(own, ["calls"]);
    });
  }

  /** Each current device confirms all that the members wrote, as it does after an absence. */
  async *receipts(): AsyncIterable<StoredRegister[]> {
    const { current } = this.#people;
    const logs = current.flatMap(({ devices }) => devices);
    const clock = new Map(logs.map(({ replica, hashes }) => [replica, hashes.length]));
    const owners = new Map(
      current.flatMap(({ id, devices }) => devices.map(({ replica }) => [replica, id] as const)),
    );
    for (const person of current) {
      yield await this.#publish([person], (own) => {
        own.clockMoved(clock);
        own.route({
          me: person.id,
          ownReplicas: person.devices.map(({ replica }) => replica),
          isAddressing: true,
          withoutInbox: new Set(),
          memberOf: (log) => owners.get(log),
        });
      });
    }
  }

  /** The nth newest member confirms a snapshot, without replaying it. Each can do so once. */
  confirm(digest: Uint8Array, nth: number): Promise<StoredRegister[]> {
    const notice = { ...noNotice, verdicts: [{ digest, agrees: true }] };
    return this.#publish([required(this.#people.current.at(-nth))], (own) => own.setNotice(notice));
  }

  async #publish(
    people: readonly Person[],
    write: (own: OwnRegisterStore, person: Person) => void,
  ): Promise<StoredRegister[]> {
    const { device, keyring } = this.#core;
    const encrypting = people.flatMap((person) =>
      person.devices.map(async (each) => {
        const own = new OwnRegisterStore(device.env, { ...each, keyring });
        write(own, person);
        const registers: StoredRegister[] = [];
        for (; own.isWriting; own.endPauses()) registers.push(...(await own.takeDue()));
        return registers;
      }),
    );
    return (await Promise.all(encrypting)).flat();
  }

  get #secretary(): Device {
    return required(this.#people.current[0]?.devices[0]);
  }

  async #invite(): Promise<SigningPair> {
    const { suite, env } = this.#core.device;
    const pair = await suite.newSigningPair();
    const terms = { role: "editor", expiresMs: Date.now() - 7 * 86_400_000, uses: 1 } as const;
    const codeHash = env.random.bytes(16);
    await this.#administer([{ kind: "invite", publicKey: pair.publicKey, codeHash, ...terms }]);
    return pair;
  }

  /** Returns the `epoch` operations. */
  async #rotate(): Promise<RawOperation[]> {
    const { device, tag, membership } = this.#core;
    const { suite, env } = device;
    const { current, former } = this.#people;
    const { certificates, seeds, contentKeys } = this.record;
    if (seeds.role !== "owner") throw new Error("the founder is no owner");
    const certificate = required(certificates.at(-1));
    const keys = await newKeys(suite, env.random, { certificate, admin: seeds.admin }, false);
    const generated = new Set([...current, ...former].flatMap(deviceIdsOf));
    const running = staying(membership.get()).filter((each) => !generated.has(each.device));
    const grants = [
      ...(await encryptGrants(suite, tag, keys, running)),
      ...this.#randomGrants(deviceIdsOf),
    ];
    const forRecovery = this.#randomGrants(({ id }) => [id as string as DeviceId]);
    const box = {
      grants: [...grants, ...forRecovery],
      gone: former.slice(-256).map(({ id }) => id),
      older: [],
    };
    const before = required(contentKeyOf(suite, certificate, contentKeys));
    const by = { certificates: keys.certificates, admin: keys.seeds.admin };
    this.rotations.push(...(await encryptRotation(suite, env.random, tag, before, by, box)));
    const incoming = { ...keys, contentKeys: [keys.contentKey] };
    this.record = withKeysOfRelay(this.record, certificates.length - 1, incoming);
    const pages = Map.groupBy(grants, (_, at) => Math.floor(at / grantsPerEpochMax));
    return Array.from(pages.values(), (page) => ({
      kind: membershipKinds.epoch,
      payload: encodeEpoch(required(keys.certificates[0]), page),
    }));
  }

  #randomGrants(recipientsOf: (person: Person) => DeviceId[]): Grant[] {
    const noise = randomBytes(2 * this.#people.current.length * (32 + grantBytes.owner));
    let offset = 0;
    return this.#people.current.flatMap((person, at) =>
      recipientsOf(person).map((recipient) => {
        const bytes = noise.subarray(offset, (offset += 32 + grantBytes[at ? "editor" : "owner"]));
        return { recipient, ephemeral: bytes.subarray(0, 32), encrypted: bytes.subarray(32) };
      }),
    );
  }

  #administer(operations: MembershipOperation[], epochs: RawOperation[] = []): Promise<Stamp> {
    const { log, head, documents } = this.#core;
    const seen = { kind: "seen", logs: [{ replica: log, seq: head.get() }] } as const;
    const encoded = [...operations, seen].map(encodeMembershipOperation);
    return this.#append(this.#secretary, documents.membership, [...encoded, ...epochs]);
  }

  /** Each entry depends on the one before it, and a device keeps one writer session. */
  async #append(
    device: Device,
    document: DocumentId,
    content: readonly RawOperation[],
  ): Promise<Stamp> {
    const { replica, publicKey, hashes } = device;
    const [seq, previous] = [hashes.length + 1, hashes.at(-1) ?? zeroHash];
    const nonce = publicKey.slice(0, 16);
    const clock = { kind: clockKind, payload: new Writer().varint(Date.now()).finish() };
    const deps = this.#last.replica === prefixOf(replica) ? [] : [this.#last];
    const plain = { deps, lamport: ++this.#lamport, document, operations: [clock, ...content] };
    const { entry, hash, signature } = await encryptEntry(
      { ...device, keyring: this.#core.keyring },
      {
        ...{ seq, previous, nonce },
        writer: seq === 1 ? { kind: "opens", nonce } : { kind: "continues", distance: seq - 1 },
        plain,
      },
    );
    hashes.push(hash);
    this.entries.push({ replica, seq, hash, plain, nonces: new Map(), openedAt: 1 });
    this.#last = { replica: prefixOf(replica), seq };
    const signed = { entries: [entry], signature, previous, hashes: [hash] };
    this.batches.push({ replica, publicKey, first: seq, ...signed });
    return { id: { replica, seq, index: 1 }, lamport: plain.lamport };
  }
}

const deviceIdsOf = ({ devices }: Person): DeviceId[] => devices.map(({ id }) => id);

export function required<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("the club lacks an expected value");
  return value;
}
