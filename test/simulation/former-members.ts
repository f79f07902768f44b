/**
 * Ages the space of a sync seed: it starts with more former members' logs than a relay accepts from
 * current members. The first device is the owner's, and retires them with the production code.
 */
import { Scheduler } from "@skein/client/platform/scheduler.ts";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { knownCertificate } from "@skein/client/engine/core/key-record.ts";
import {
  RetirementDelivery,
  type RetirementOptions,
} from "@skein/client/engine/members/retirement-delivery.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { encryptEntry } from "@skein/shared/crypto/entry-cipher.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import { DeviceLog } from "@skein/shared/device/device-log.ts";
import { WithholdingView } from "@skein/shared/device/withholding-view.ts";
import { idBytes, registerName, type ReplicaId } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { RetiredReplicas } from "@skein/shared/protocol/retirement.ts";
import type { LogStore, StoredRegister, VerifiedBatch } from "@skein/shared/log/store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { newKeys } from "@skein/shared/space/rotation.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { channel } from "./books.ts";
import type { Ground } from "./ground.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimStore } from "./sim-store.ts";
import type { SimTab } from "./sim-tab.ts";
import type { World } from "./world.ts";

const keptName = registerName(new Uint8Array(idBytes.register).fill(1));
const retiredName = registerName(new Uint8Array(idBytes.register).fill(2));

export class FormerMembers {
  readonly #ground: Ground;
  readonly #batches: VerifiedBatch[] = [];
  readonly #registers: StoredRegister[] = [];
  #retired = new RetiredReplicas([]);

  constructor(ground: Ground) {
    this.#ground = ground;
  }

  has(replica: ReplicaId): boolean {
    return this.#retired.has(replica);
  }

  hashOf(replica: ReplicaId, seq: number): Uint8Array | undefined {
    return this.#batches.find((batch) => batch.replica === replica)?.hashes[seq - 1];
  }

  /** Writes their data, and rotates the access keys, as their removal would have. */
  async create(count: number): Promise<void> {
    const { suite, dice, space } = this.#ground;
    for (let made = 0; made < count; made++) await this.#addMember();
    const replicas = this.#batches.map(({ replica }) => replica);
    this.#retired = new RetiredReplicas([{ scope: "all other", names: [keptName], replicas }]);
    const before = { certificate: space.certificate, admin: space.seeds.admin };
    const { certificates, seeds } = await newKeys(suite, dice, before, false);
    this.#ground.space = { ...space, seeds, certificate: new Uint8Array(certificates[0] ?? []) };
  }

  async #addMember(): Promise<void> {
    const { suite, dice, space } = this.#ground;
    const { publicKey, secret } = await suite.newSigningPair();
    const replica = replicaIdOf(suite, publicKey);
    const keyring = new Keyring(suite, space.tag, space.contentKey);
    const encryptor = { keyring, space: space.tag, replica, publicKey, secret };
    const nonce = dice.bytes(16);
    const operations = [{ kind: clockKind, payload: Uint8Array.of(1) }];
    const { entry, hash, signature } = await encryptEntry(encryptor, {
      seq: 1,
      previous: zeroHash,
      writer: { kind: "opens", nonce },
      nonce,
      plain: { deps: [], lamport: 1, document: channel, operations },
    });
    const batch = { replica, first: 1, entries: [entry], signature };
    this.#batches.push({ ...batch, publicKey, previous: zeroHash, hashes: [hash] });
    for (const name of [keptName, retiredName]) {
      const draft = { name, number: 1, nonce: dice.bytes(12), plain: dice.bytes(8) };
      this.#registers.push(await encryptRegister(encryptor, draft));
    }
  }

  /** The last device is a newcomer. Half of the stores are empty, so devices must refill them. */
  async distribute(devices: readonly SimDevice[], stores: ReadonlySet<SimStore>): Promise<void> {
    const { suite, dice, space } = this.#ground;
    for (const { disk } of devices.slice(0, -1))
      await this.#copyTo(new DeviceLog(disk.inspect(), suite));
    for (const store of stores) {
      const isEmpty = dice.chance(0.5);
      const prepare = async (disk: RelayStore): Promise<void> => {
        await disk.putCertificate(space.tag, knownCertificate(suite, space.certificate));
        if (!isEmpty) await this.#copyTo(disk);
      };
      await store.startWith(prepare);
    }
  }

  async #copyTo(store: Pick<LogStore, "append" | "putRegisters">): Promise<void> {
    await store.append(this.#ground.space.tag, this.#batches);
    await store.putRegisters(this.#ground.space.tag, this.#registers);
  }

  /** Sets up a leader tab. The second device lists retired registers, as version 0.4.0 does. */
  lead(
    { device, actor }: SimTab,
    replica: Replica,
    request: RetirementOptions["request"],
  ): RetirementDelivery | undefined {
    const { suite, space } = this.#ground;
    const retired = (): RetiredReplicas => this.#retired;
    const views = new Map<Session, WithholdingView>();
    const newView = (): WithholdingView => new WithholdingView(replica.exchange.holdings, retired);
    if (device.index !== 1)
      replica.exchange.retirement = { viewFor: (session) => getOrInsert(views, session, newView) };
    if (device.index !== 0) return undefined;
    const core = {
      tag: space.tag,
      record: { get: () => space },
      membership: { subscribe: () => () => {} },
      device: {
        suite,
        scheduler: schedulerOn(actor),
        onBug: (error: unknown) => this.#ground.bug(error),
      },
    };
    return new RetirementDelivery(
      { core: core as unknown as SpaceCore, replica, request },
      retired,
    );
  }

  /** Every party must have their logs and kept registers, and no relay a retired register. */
  async disagreement({ devices, relays }: World): Promise<string | undefined> {
    const { suite, space } = this.#ground;
    const stores = new Map<string, Pick<LogStore, "heads" | "registers">>();
    for (const { index, disk } of devices)
      stores.set(`device ${index}`, new DeviceLog(disk.inspect(), suite));
    for (const { name, store } of relays) {
      stores.set(name, store.disk);
      if ((await store.disk.registers(space.tag)).some((each) => this.#retired.covers(each)))
        return `${name} stores a retired register`;
    }
    for (const [party, store] of stores) {
      const logs = (await store.heads(space.tag)).filter(({ replica }) => this.has(replica));
      if (logs.length < this.#retired.size) return `${party} lacks a former member's log`;
      const kept = (await store.registers(space.tag)).filter(({ name }) => name === keptName);
      if (kept.length < this.#retired.size) return `${party} lacks a former member's register`;
    }
    return undefined;
  }
}

function schedulerOn(actor: SimTab["actor"]): Scheduler {
  return new Scheduler({
    after(delayMs, batch) {
      let isCancelled = false;
      actor.after(delayMs, () => {
        if (!isCancelled) batch();
      });
      return () => (isCancelled = true);
    },
    every() {
      throw new Error("Repeating timers are not simulated.");
    },
  });
}
