/**
 * Key handling in the membership simulation. Each device runs the production code
 * (client/src/engine/keys/leader-keys.ts and key-change.ts) on a simulated core. The relay admits
 * devices, and stores and serves rotations, with the real relay's functions.
 */
import { Scheduler } from "@skein/client/platform/scheduler.ts";
import { changeMember, leave, type MemberChange } from "@skein/client/engine/keys/key-change.ts";
import { HandedKeys } from "@skein/client/engine/core/handed-keys.ts";
import {
  exceedsHello,
  knownCertificate,
  shownKeys,
  withKeysToRead,
} from "@skein/client/engine/core/key-record.ts";
import { LeaderKeys } from "@skein/client/engine/keys/leader-keys.ts";
import type { LeaderPresence } from "@skein/client/engine/peers/leader-presence.ts";
import { PresentDevices } from "@skein/client/engine/spaces/present-devices.ts";
import { Cell, Events } from "@skein/client/platform/observable.ts";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import type { SpaceRecord } from "@skein/client/engine/core/space-records.ts";
import { readEarlier, takeRotation } from "@skein/server/sync/rotations.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { compareStamps, type RawOperation, type Stamp } from "@skein/shared/crdt/crdt.ts";
import { deviceIdOf, type Identity, publicKeysOf } from "@skein/shared/crypto/identity.ts";
import type { SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import type { DeliveredEntry, DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { Env } from "@skein/shared/env.ts";
import { decodeEphemeralContent, type KeyContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, EpochId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import {
  accessLabels,
  accessProofMessage,
  certificateHash,
  checkHello,
  isHelloRefusal,
  mayBeEarlier,
  replicaProofMessage,
  shownCertificates,
} from "@skein/shared/protocol/access.ts";
import { linksOf } from "@skein/shared/protocol/certificate-chain.ts";
import { parseRotation } from "@skein/shared/protocol/rotation.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { Epochs, holdingOf, untoldEpochs } from "@skein/shared/space/epochs.ts";
import { formatInviteLink, type InviteToken } from "@skein/shared/space/invite-link.ts";
import type { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  membershipKinds,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import { naming } from "@skein/shared/space/replacement.ts";
import type { Membership } from "@skein/shared/space/membership.ts";
import { contentKeyOf, decryptGrants } from "@skein/shared/space/rotation.ts";
import { allJoinedKeys, joinedKeys } from "@skein/shared/space/writing-key.ts";
import { logMissingCertificates } from "@skein/client/engine/core/whole-chain.ts";
import { maintainKeyCheckpoints } from "@skein/client/engine/keys/key-checkpoints.ts";
import { rememberCertificates } from "@skein/server/sync/certificate-history.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { Milestone } from "./membership-ageing.ts";

const origin = "https://relay.example";

type OperationRow = Stamp & RawOperation & { readonly hash: Uint8Array };

export type HeldKeys = Pick<SpaceRecord, "certificates" | "contentKeys" | "seeds"> &
  Partial<Pick<SpaceRecord, "ahead">>;

/** The clock, randomness and task queue that all devices of a simulated space share. */
export class KeyStage {
  readonly suite: Suite;
  /** Draws nothing from the world's random stream, on which pinned seeds depend. */
  readonly recoverySuite: Suite = toySuite(new Prng(0));
  readonly space: SpaceTag;
  readonly env: Env;
  nowMs = 1_000_000;
  /** False in batches without keys. */
  hasKeys = false;
  readonly milestones = new Set<Milestone>();
  /** Whether a log's key announcements may be forged. */
  cheats: (log: ReplicaId) => boolean = () => false;
  /** The payloads of forged `epoch` operations that grant an existing content key, which the attacker holds. */
  readonly passedOn = new Set<Uint8Array>();
  /**
   * Who gets a turn to rotate. The app counts only current owners' unrevoked devices. Counting every holder of
   * owner keys delays rotations, so that more changes overlap.
   */
  turns: "keyHolders" | "app" = "keyHolders";
  /** Called whenever all devices are idle. */
  readonly inPeace: (() => void)[] = [];
  #soon: (() => void)[] = [];

  constructor(suite: Suite, space: SpaceTag, random: Env["random"]) {
    this.suite = suite;
    this.space = space;
    this.env = { clock: { now: () => this.nowMs }, random };
  }

  soon(batch: () => void): void {
    this.#soon.push(batch);
  }

  /** Runs queued tasks until none is left, without advancing time. */
  async calm(): Promise<void> {
    while (this.hasKeys) {
      await new Promise((resolve) => setImmediate(resolve));
      const due = this.#soon.splice(0);
      if (due.length === 0) {
        for (const tell of this.inPeace) tell();
        return;
      }
      for (const batch of due) batch();
    }
  }
}

/** The simulated device, as its key handling sees it. */
export interface KeyHolder {
  /** False for attackers, because a malicious owner can always lock others out by rotating the keys. */
  readonly makesKeys: boolean;
  readonly me: MemberId;
  readonly replica: ReplicaId;
  readonly pair: SigningPair;
  readonly device: Identity;
  readonly membershipDocument: DocumentId;
  append(operations: readonly RawOperation[]): Promise<void>;
  withSight(operation: MembershipOperation): readonly RawOperation[];
  /** Returns a forged key request to send instead of the real one. */
  forgedKeyRequest?(held: HeldKeys): Uint8Array | undefined;
  /** The device's introduction and join. */
  admission(): readonly RawOperation[];
  /** Retries entries that could not be decrypted. */
  reconsider(): void;
  isLevel(): boolean;
  hasStrangers(): boolean;
  /** The last entry of its log that the relay has. */
  sentTo(): number;
  /** See `MembershipGate`. */
  supposing: MembershipGate["supposing"];
  /** The logs whose next entry it cannot decrypt. */
  locked(): ReadonlyMap<ReplicaId, EpochId>;
}

/** The key handling, as the simulated device sees it. */
export type DeviceKeys = Pick<
  SimKeys,
  | ("allWithin" | "change" | "current" | "hasOthers" | "held" | "isInside")
  | ("examine" | "know" | "leave" | "opens" | "command" | "restart" | "tick" | "visit")
  | ("hasUnloggedKeys" | "keepToRead" | "keepUp" | "maintain" | "rotate" | "wakeAtMs")
>;

export class SimKeys {
  readonly record: Cell<SpaceRecord>;
  readonly holder: KeyHolder;
  /** Whether the next visit sends a hello to the relay. */
  asks = true;
  isInside = false;
  readonly #stage: KeyStage;
  readonly #relay: KeyRelay;
  readonly #core: SpaceCore;
  readonly #membership: Cell<Membership>;
  readonly #applied = new Events<readonly ReadyEntry[]>();
  readonly #said: OperationRow[] = [];
  #handed = new HandedKeys();
  #keys: LeaderKeys;
  #names: { of?: readonly Uint8Array[]; names: ReadonlySet<string> } = { names: new Set() };

  constructor(
    stage: KeyStage,
    relay: KeyRelay,
    holder: KeyHolder,
    membership: Membership,
    held: HeldKeys,
  ) {
    this.#stage = stage;
    this.#relay = relay;
    this.holder = holder;
    this.record = new Cell({
      kind: "shared",
      name: "Garden",
      links: [],
      admission: { kind: "joiner" },
      relays: [],
      ...held,
    } as unknown as SpaceRecord);
    this.#membership = new Cell(membership);
    this.#core = this.#newCore();
    this.#keys = this.#start();
    relay.devices.push(this);
    stage.hasKeys = true;
  }

  get #epochs(): Epochs {
    const epochs = new Epochs(this.#stage.suite);
    for (const said of this.#said) {
      if (said.kind === membershipKinds.epoch) epochs.take(said, said.payload);
    }
    return epochs;
  }

  /** Whether its newest keys came from the relay, and no entry that it has applied announces them. */
  get hasUnloggedKeys(): boolean {
    const newest = this.held.certificates.slice(-1);
    return untoldEpochs(this.#stage.suite, newest, this.#epochs.all).length > 0;
  }

  /**
   * Whether it has the newest logged keys, and no former member holds them. False if it has newer
   * keys from the relay, whose holders it cannot know.
   */
  get hasOthers(): boolean {
    const { suite } = this.#stage;
    const epochs = this.#epochs;
    const { certificates, contentKeys } = this.record.get();
    if (untoldEpochs(suite, certificates, epochs.all).length > 0) return false;
    const { cheats } = this.#stage;
    const told = epochs.all.filter(({ authors }) => [...authors].some((log) => !cheats(log)));
    const newest = told.filter(({ n }) => n === told.at(-1)?.n);
    return newest.some(
      (epoch) =>
        contentKeyOf(suite, epoch.certificate, contentKeys) !== undefined &&
        holdingOf(this.#membership.get(), epoch).gone.length === 0,
    );
  }

  /**
   * All content keys that it could derive from the plaintext of these entries, in hexadecimal. A
   * key does not count if it has it only because an attacker passed it on.
   */
  async allWithin(entries: readonly DecryptedEntry[]): Promise<ReadonlySet<string>> {
    const { suite, space } = this.#stage;
    const { device } = this.holder;
    const { contentKeys } = this.record.get();
    const [firstKey = new Uint8Array()] = contentKeys;
    const own = { device: deviceIdOf(suite, publicKeysOf(device)), agreement: device.agreement };
    const [epochs, passing] = [new Epochs(suite), new Epochs(suite)];
    for (const { replica, seq, plain } of entries) {
      if (plain?.document !== this.holder.membershipDocument) continue;
      for (const [index, { kind, payload }] of plain.operations.entries()) {
        if (kind !== membershipKinds.epoch) continue;
        const stamp = { id: { replica, seq, index }, lamport: plain.lamport };
        (this.#stage.passedOn.has(payload) ? passing : epochs).take(stamp, payload);
      }
    }
    const opened = async ({ all }: Epochs): Promise<Uint8Array[]> => {
      const keys: Uint8Array[] = [];
      for (const { certificate, grants } of all) {
        const given = await decryptGrants(suite, space, { ...own, firstKey }, certificate, grants);
        if (typeof given !== "string") keys.push(given.contentKey);
      }
      return keys;
    };
    const all = [...epochs.all, ...passing.all].toSorted((a, b) => a.n - b.n);
    const derived = (keys: readonly Uint8Array[]): string[] =>
      [...keys, ...joinedKeys(suite, all, keys, 12), ...allJoinedKeys(suite, all, keys)].map(toHex);
    const [granted, passed] = [await opened(epochs), await opened(passing)];
    if (passed.length === 0) return new Set(derived([...contentKeys, ...granted]));
    // Its app stores a key that was passed on, and the combinations with it, beside its own.
    const others = contentKeys
      .slice(1)
      .filter((key) => !passed.some((each) => equalBytes(each, key)));
    const isRotation = (key: Uint8Array): boolean =>
      all.some(({ certificate }) => contentKeyOf(suite, certificate, [key]) !== undefined);
    const parts = [firstKey, ...others.filter(isRotation), ...granted];
    const fromPassed = new Set(derived([...parts, ...passed]));
    return new Set([...derived(parts), ...others.map(toHex).filter((key) => !fromPassed.has(key))]);
  }

  /** The content key under which this device writes, in hexadecimal. */
  get current(): string {
    return toHex(this.encryptsUnder() ?? new Uint8Array());
  }

  encryptsUnder(): Uint8Array | undefined {
    return this.record.get().contentKeys.at(-1);
  }

  opens(contentKey: string): boolean {
    const { contentKeys } = this.record.get();
    if (this.#names.of !== contentKeys) {
      this.#names = { of: contentKeys, names: new Set(contentKeys.map(toHex)) };
    }
    return this.#names.names.has(contentKey);
  }

  /** The device's keys, including any that are `ahead` of the relay. */
  get held(): HeldKeys {
    return this.record.get();
  }

  /** Returns whether the relay admits this device. */
  visit(): Promise<boolean> {
    return this.#relay.visit(this);
  }

  /** False if this device has no owner's keys. */
  change(change: MemberChange): Promise<boolean> {
    return changeMember(this.#core, change);
  }

  /** Changes the keys as a departure would. */
  async rotate(): Promise<void> {
    await changeMember(this.#core, undefined, true);
  }

  /** Runs the leader tab's periodic jobs for a long chain, if this device is caught up. */
  async maintain(): Promise<void> {
    const isCaughtUp = this.isInside && this.holder.isLevel();
    if (!isCaughtUp || !exceedsHello(this.#stage.suite, this.record.get())) return;
    this.#said.sort(compareStamps);
    await logMissingCertificates(this.#core);
    await maintainKeyCheckpoints(this.#core);
    await this.#stage.calm();
  }

  /** The transaction in which a key checkpoint rewrites the stored operations. */
  get #transaction() {
    const rows = this.#said;
    const indexOf = (key: readonly string[]): number =>
      rows.findIndex((row) => orderKey(row) === key.at(-1));
    return {
      get: (_store: string, key: readonly string[]) => rows[indexOf(key)],
      delete: (_store: string, key: readonly string[]) => rows.splice(indexOf(key), 1),
      put: (_store: string, key: readonly string[], row: OperationRow) => {
        rows[indexOf(key)] = row;
        this.#stage.milestones.add("a checkpoint retires grants");
      },
    };
  }

  /** Sends the relay a forged command. */
  async command(command: Uint8Array): Promise<void> {
    await this.#relay.request(this, { type: "command", command });
  }

  /** Stores a link that this device created, so that it is renewed. */
  keepUp(invite: string, token: InviteToken): void {
    const record = this.record.get();
    const url = formatInviteLink(origin, token);
    const link = { invite, url, seed: new Uint8Array(32), underKeys: record.certificates.length };
    this.record.set({ ...record, links: [...record.links, link] });
  }

  keepToRead(contentKey: Uint8Array): void {
    this.record.set(withKeysToRead(this.record.get(), [contentKey]));
  }

  /** Leaves the space. */
  leave(): Promise<void> {
    return leave(this.#core);
  }

  /** Collects grants from decrypted entries, which may not be applied yet. */
  examine(entries: readonly DecryptedEntry[]): void {
    const { device, membershipDocument } = this.holder;
    const own = deviceIdOf(this.#stage.suite, publicKeysOf(device));
    this.#handed.hear(entries, membershipDocument, own);
  }

  know(membership: Membership, entries: readonly DeliveredEntry[]): void {
    const ready = entries.map(({ entry, lamport }): ReadyEntry => {
      const { replica, seq, hash, nonces, openedAt, plain } = entry;
      const { document, operations = [] } = plain ?? {};
      return {
        replica,
        seq,
        hash,
        lamport,
        deps: [],
        document,
        operations,
        nonces,
        openedAt,
        appliedAtMs: 0,
      };
    });
    for (const { replica, seq, hash, lamport, document, operations } of ready) {
      if (document !== this.holder.membershipDocument) continue;
      operations.forEach((operation, index) =>
        this.#said.push({ ...operation, hash, lamport, id: { replica, seq, index } }),
      );
    }
    this.#membership.set(membership);
    if (ready.length > 0) this.#applied.emit(ready);
  }

  /** The app is closed and opened again. */
  restart(): void {
    this.#keys.close();
    this.#keys = this.#start();
    this.asks = true;
    this.isInside = false;
  }

  /** When the next timer is due. */
  get wakeAtMs(): number {
    return this.#keys.wakeAtMs();
  }

  /** The key request that a refused device sends. */
  get keyRequest(): Uint8Array | undefined {
    return (
      this.#keys.keyRequest && (this.holder.forgedKeyRequest?.(this.held) ?? this.#keys.keyRequest)
    );
  }

  tick(): void {
    this.#keys.tick();
  }

  take(rotation: Uint8Array): void {
    this.#keys.take(rotation);
  }

  answer(from: ReplicaId, keyRequest: Uint8Array): void {
    const content = decodeEphemeralContent(keyRequest);
    if (isMalformed(content) || content.kind !== "keyRequest") throw new Error("no key request");
    this.#keys.answer(from, content);
  }

  hear(from: ReplicaId, content: KeyContent): void {
    this.#keys.hear(from, content);
  }

  /** Reports whether the relay admitted this device. */
  meet(isInside: boolean): void {
    this.isInside = isInside;
    const relay = origin;
    this.#keys.seen(
      isInside
        ? { kind: "connected", relay }
        : { kind: "refused", relay, code: codes.unproven, reason: "keys have changed" },
    );
  }

  /** Ends the session because the relay has newer keys. */
  sentAway(): void {
    this.isInside = false;
    this.asks = true;
    this.#keys.seen({ kind: "connecting", relay: origin });
  }

  #start(): LeaderKeys {
    const facts = () =>
      this.#relay.devices
        .filter((other) => other !== this && other.isInside)
        .map(({ holder }) => ({ replica: holder.replica, presence: "online" }));
    const present = new PresentDevices(this.#core, { facts } as unknown as LeaderPresence);
    return new LeaderKeys({
      core: this.#core,
      recoverySuite: this.#stage.recoverySuite,
      parent: undefined,
      onAccess: () => (this.asks = true),
      reconsider: () => this.holder.reconsider(),
      othersFirst: (but) =>
        this.#stage.turns === "app"
          ? present.ownersFirst(but)
          : this.#relay.ownersBefore(this, but),
      ownersHere: () => {
        const { members } = this.#membership.get();
        const here = this.#relay.devices.filter(({ isInside, holder }) => {
          const member = members.get(holder.me);
          return isInside && member?.role === "owner" && !member.hasLeft;
        });
        return new Set(here.map(({ holder }) => holder.me));
      },
      // A disconnected device cannot know whether it is in sync.
      isLevel: () => this.isInside && this.holder.isLevel(),
      hasStrangers: () => this.holder.hasStrangers(),
      request: (request) => this.#relay.request(this, request),
      locked: () => (this.isInside ? this.holder.locked() : new Map<ReplicaId, EpochId>()),
      othersHere: () => this.#relay.devices.filter(({ isInside }) => isInside).length - 1,
      sendEphemeral: (to, content) => this.#relay.sendEphemeral(this, to, content),
      onChanged: () => {},
      onDue: () => {},
      soon: (batch) => this.#stage.soon(batch),
    });
  }

  #newCore(): SpaceCore {
    const { holder, record } = this;
    const { suite, space, env } = this.#stage;
    const { device } = holder;
    const deviceId = deviceIdOf(suite, publicKeysOf(device));
    const membership = this.#membership;
    const core = {
      tag: space,
      me: holder.me,
      replica: holder.replica,
      documents: { membership: holder.membershipDocument },
      ready: Promise.resolve(),
      record,
      membership,
      onApplied: this.#applied,
      handed: this.#handed,
      board: { missingKeys: new Set() },
      onNewKeys: new Events<void>(),
      announceKeys: () => {},
      onMissed: new Events<void>(),
      device: {
        ...{ suite, env, name: holder.replica },
        scheduler: new Scheduler(),
        kv: {
          write: (_stores: unknown, _durability: unknown, body: (tx: object) => unknown) =>
            body(this.#transaction),
        },
        platform: {
          page: { active: new Cell(false) },
          snapshots: { retireBytes: 0 },
          locks: {
            request: (_name: string, task: () => unknown) =>
              holder.makesKeys ? task() : Promise.resolve(false),
          },
        },
        models: { operations: () => Promise.resolve([...this.#said]) },
        troubles: {
          storage(_what: string, error: unknown) {
            if (error instanceof Error) throw error;
          },
        },
      },
      identity: () => ({ device, deviceId, name: "Ben" }),
      logsOf: (replica: ReplicaId) => [replica],
      supposing: holder.supposing,
      log: holder.replica,
      sent: { get: () => ({ storedTo: holder.sentTo() }) },
      memberOf: (replica: ReplicaId) =>
        replica === holder.replica
          ? holder.me
          : this.#membership.get().memberByReplica.get(replica),
      changeRecord(change: (record: SpaceRecord) => SpaceRecord) {
        record.set(change(record.get()));
        return Promise.resolve();
      },
      append: (_document: DocumentId, build: () => readonly RawOperation[]) =>
        holder.append(build()),
      get mayWrite() {
        const { seeds, removed } = record.get();
        return seeds.role !== "reader" && removed === undefined;
      },
      get hasLeft() {
        return membership.get().members.get(holder.me)?.hasLeft === true;
      },
      async appendMembership(operation: MembershipOperation, more: readonly RawOperation[] = []) {
        await holder.append([...holder.withSight(operation), ...more]);
        return { head: { to: 0 } };
      },
      admission: () => Promise.resolve(holder.admission()),
      untilApplied: () => Promise.resolve(),
      // No encryption is needed, because the relay forwards it only to members.
      encryptEphemeral: (plain: Uint8Array) => Promise.resolve(plain),
    };
    return core as unknown as SpaceCore;
  }
}

/** Observes the devices' automatic key handling. */
export interface KeyWatch {
  /** A device received a key request, which it grants if it sees the requester as a member. */
  onGiving(from: ReplicaId, to: ReplicaId): void;
  /** A device uploaded a rotation whose keys it does not keep. */
  onGivenAway(from: ReplicaId): Promise<void>;
  /** A device renewed a link with these encrypted keys. */
  onRenewed(codeHash: Uint8Array, keys: Uint8Array): Promise<void>;
}

/** Admits devices with the current keys, and sends refused ones the rotations that they missed. */
export class KeyRelay {
  readonly devices: SimKeys[] = [];
  /** The code hashes of withdrawn invites. */
  readonly withdrawn = new Set<string>();
  readonly #stage: KeyStage;
  readonly #store: MemoryRelayStore;
  /** The devices that were refused when their next rotation had been deleted. */
  readonly #farBehind = new Set<SimKeys>();
  /** The hashes of the certificates from which a stored rotation has ever started. */
  readonly #rotatedFrom = new Set<string>();
  readonly #watch: KeyWatch;

  constructor(stage: KeyStage, watch: KeyWatch, rotationBytesMax?: number) {
    this.#store = new MemoryRelayStore(undefined, rotationBytesMax);
    this.#stage = stage;
    this.#watch = watch;
  }

  /** Whether these are the keys that open the space now. */
  async isNewest({ certificates }: HeldKeys): Promise<boolean> {
    const known = await this.#store.certificate(this.#stage.space);
    const isKnown = (bytes: Uint8Array) => known !== undefined && equalBytes(bytes, known.bytes);
    return known === undefined || certificates.some(isKnown);
  }

  /**
   * Whether the rotation that follows the device's keys was stored here and has been deleted, as
   * have the skip commands from its earlier keys. Only the relay's history then knows the device.
   */
  async hasDeletedRotationFor({ held }: DeviceKeys): Promise<boolean> {
    const { suite, space } = this.#stage;
    const shown = held.certificates.slice(
      0,
      held.certificates.length - (held.ahead?.certificates ?? 0),
    );
    const hashes = shown.map((bytes) => knownCertificate(suite, bytes).hash);
    for (const hash of hashes) {
      if ((await this.#store.rotations(space, hash)).length > 0) return false;
    }
    return this.#rotatedFrom.has(toHex(hashes.at(-1)));
  }

  get #registerStore() {
    return { store: this.#store, suite: this.#stage.suite };
  }

  /** Returns whether the device is admitted. */
  async visit(device: SimKeys): Promise<boolean> {
    if (device.asks || device.isInside) {
      device.asks = false;
      device.meet(await this.#opens(device));
    } else device.meet(false);
    await this.#stage.calm();
    return device.isInside;
  }

  async #opens(device: SimKeys): Promise<boolean> {
    const { suite, space, milestones } = this.#stage;
    const context = await this.#helloOf(device);
    const isPartial = knownCertificate(suite, context.hello.certificates[0]).n > 0;
    const verdict = await checkHello(suite, context);
    if (!isHelloRefusal(verdict)) {
      if (verdict.news) {
        await this.#store.putCertificate(space, verdict.certificate);
        await rememberCertificates(this.#registerStore, space, context.hello.certificates);
        await this.#rekeyed();
      }
      if (isPartial) milestones.add("a hello omits certificates");
      if (this.#farBehind.delete(device))
        milestones.add("a device returns after its rotation was deleted");
      return true;
    }
    // A whole chain proves itself, so the relay needs no memory of it.
    if (isPartial && (await this.hasDeletedRotationFor(device))) this.#farBehind.add(device);
    const isEarlier = context.known !== undefined && mayBeEarlier(verdict);
    const earlier = isEarlier ? await readEarlier(this.#registerStore, context) : undefined;
    for (const rotation of earlier?.rotations ?? []) device.take(rotation);
    if (earlier !== undefined && device.keyRequest !== undefined) {
      for (const [before, other] of this.#owners().entries()) {
        const answers = before < 2 || this.#stage.env.random.fraction() < 0.25;
        if (other === device || !answers) continue;
        this.#watch.onGiving(other.holder.replica, device.holder.replica);
        other.answer(device.holder.replica, device.keyRequest);
      }
    }
    return false;
  }

  async #helloOf({ record, holder }: SimKeys) {
    const { suite, space } = this.#stage;
    const { certificates, seeds } = shownKeys(record.get());
    const nonces = { responderNonce: new Uint8Array(16), initiatorNonce: new Uint8Array(16) };
    const transcript = { origin, ...nonces, space };
    const mode = seeds.role === "reader" ? "read" : "write";
    const seed = seeds.role === "reader" ? seeds.read : seeds.write;
    const { secret } = await suite.signingPairFromSeed(seed);
    const message = accessProofMessage(transcript, mode);
    const proof = await suite.sign(
      holder.pair.secret,
      accessLabels.replica,
      replicaProofMessage(transcript),
    );
    const hello = {
      ...({ type: "hello", space: 0, tag: space, mode } as const),
      certificates: shownCertificates(certificates),
      proof: await suite.sign(secret, accessLabels.access, message),
      replicas: [{ publicKey: holder.pair.publicKey, proof }],
    };
    return { ...nonces, origin, hello, known: await this.#store.certificate(space) };
  }

  sendEphemeral(from: SimKeys, to: ReplicaId | undefined, content: KeyContent): void {
    if (content.kind === "keys" && to !== undefined) {
      this.#watch.onGiving(from.holder.replica, to);
    }
    for (const device of this.devices) {
      const isMeant = to === undefined || device.holder.replica === to;
      if (device !== from && device.isInside && isMeant) device.hear(from.holder.replica, content);
    }
  }

  async request(device: SimKeys, request: RelayRequest): Promise<Answer> {
    const refused = { kind: "refused", code: codes.unavailable, detail: "not connected" } as const;
    if (!device.isInside) return refused;
    if (request.type === "uninvite") this.withdrawn.add(toHex(request.codeHash));
    if (request.type === "invite") await this.#watch.onRenewed(request.codeHash, request.keys);
    if (request.type !== "command") return { kind: "done" };
    const taken = await takeRotation(this.#registerStore, this.#stage.space, request.command);
    if (isRefusal(taken)) return { ...refused, detail: taken.words };
    if (taken.news) this.#noteRotation(request.command);
    if (taken.news && !(await this.isNewest(device.held))) {
      await this.#watch.onGivenAway(device.holder.replica);
    }
    if (taken.news) await this.#rekeyed();
    return { kind: "done" };
  }

  #noteRotation(command: Uint8Array): void {
    const rotation = parseRotation(command);
    if (isMalformed(rotation)) throw rotation;
    const [first] = linksOf(this.#stage.suite, rotation.certificates);
    if (first !== undefined) this.#rotatedFrom.add(toHex(first.previous));
  }

  /** Disconnects the devices that do not present the newest keys. */
  async #rekeyed(): Promise<void> {
    const { suite, space } = this.#stage;
    const newest = await this.#store.certificate(space);
    for (const device of this.devices) {
      const shown = shownKeys(device.record.get()).certificates.at(-1);
      const parsed = parseAccessCertificate(shown ?? new Uint8Array());
      if (isMalformed(parsed)) throw parsed;
      const isNewest =
        toHex(certificateHash(suite, parsed)) === toHex(newest?.hash ?? new Uint8Array());
      if (device.isInside && !isNewest) device.sentAway();
    }
  }

  /** The connected devices with owner keys, sorted by replica. */
  #owners(but: readonly MemberId[] = []): readonly SimKeys[] {
    return this.devices
      .filter(({ isInside, record, holder }) => {
        return isInside && record.get().seeds.role === "owner" && !but.includes(holder.me);
      })
      .toSorted((a, b) => (a.holder.replica < b.holder.replica ? -1 : 1));
  }

  ownersBefore({ holder }: SimKeys, but: readonly MemberId[]): number {
    return this.#owners(but).filter((other) => other.holder.replica < holder.replica).length;
  }
}

/** Replaces key handling in batches without keys. Every device can read every entry. */
export class NoKeys implements DeviceKeys {
  readonly isInside = true;
  readonly hasOthers = false;
  readonly hasUnloggedKeys = false;
  readonly current = "";
  readonly wakeAtMs = Number.POSITIVE_INFINITY;
  readonly held: HeldKeys;
  readonly #holder: KeyHolder;

  constructor(holder: KeyHolder, held: HeldKeys) {
    this.#holder = holder;
    this.held = held;
  }

  async change(change: MemberChange): Promise<boolean> {
    await this.#holder.append([...this.#holder.withSight(change), ...naming(change.successor)]);
    return true;
  }

  leave(): Promise<void> {
    const { me } = this.#holder;
    return this.#holder.append(this.#holder.withSight({ kind: "remove", member: me, cut: [] }));
  }

  opens(): boolean {
    return true;
  }

  /** Runs without keys have no relay. Devices sync directly. */
  visit(): Promise<boolean> {
    return Promise.resolve(false);
  }

  allWithin(): Promise<ReadonlySet<string>> {
    return Promise.resolve(new Set<string>());
  }

  command(): Promise<void> {
    return Promise.resolve();
  }

  async maintain(): Promise<void> {}
  async rotate(): Promise<void> {}
  examine(): void {}
  keepToRead(): void {}
  keepUp(): void {}
  know(): void {}
  restart(): void {}
  tick(): void {}
}
