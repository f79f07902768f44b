/**
 * Requests and supplies missing content keys. Owners who rotate keys concurrently each grant them
 * only to the members that they know of and have not removed. Everyone who ends up a member may
 * read what was written in between. So a device that cannot decrypt a log broadcasts which keys it
 * lacks, and a holder replies if the requester is a member.
 *
 * Requests and replies are encrypted with the space's first key, since the two devices may share no
 * newer one. They reveal only epoch ids. The keys themselves are encrypted to the requesting
 * device.
 */
import { concatBytes, equalBytes } from "@skein/shared/bytes/bytes.ts";
import { contentKeyBytes, epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { decryptWithKey, encryptToKey } from "@skein/shared/crypto/encrypt-to-key.ts";
import type { KeyContent, LackOfKeys } from "@skein/shared/gossip/ephemeral-content.ts";
import { bytesOfId, type EpochId, type MemberId, type ReplicaId } from "@skein/shared/id/id.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf, decryptGrants } from "@skein/shared/space/rotation.ts";
import {
  allJoinedKeys,
  isVouchedFor,
  joinedKeys,
  pairedKeys,
} from "@skein/shared/space/writing-key.ts";
import { hashOf, withKeysToRead } from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { releasedKeys } from "./released-keys.ts";
import { backoffMs } from "../../platform/scheduler.ts";

export interface LackingKeysOptions {
  readonly core: SpaceCore;
  /**
   * Logs whose next entry this device cannot decrypt, each with the id of the missing key (its
   * epoch).
   */
  readonly locked: () => ReadonlyMap<ReplicaId, EpochId>;
  /** Whether this device is in sync, and has read every entry whose key and dependencies it has. */
  readonly isLevel: () => boolean;
  /** The number of other devices online. */
  readonly othersHere: () => number;
  /** Sends an ephemeral message, encrypted with the space's first key. */
  readonly sendEphemeral: (to: ReplicaId | undefined, content: KeyContent) => void;
}

/** The key usually arrives through the log within this time. */
const firstAskMs = 2_000;
const askMsMax = 60_000;
const logsMax = 64;
/** About this many devices reply if the log's author has not. */
const answersMin = 4;
/**
 * The most concurrent rotations whose key combinations are tried, which costs about 2,000 hashes.
 */
const triedTogetherMax = 16;
/** After this many attempts, any online device that can reply has done so. */
const attemptsMax = 3;
/** A time limit, since an author could encrypt each entry with a different key that nobody gets. */
const waitMsMax = 60_000;

const never = Number.POSITIVE_INFINITY;

export class LackingKeys {
  readonly #options: LackingKeysOptions;
  #attempts = 0;
  #askAtMs = never;
  /** Since when each log has continuously had an undecryptable entry. */
  #lockedSinceMs: ReadonlyMap<ReplicaId, number> = new Map();
  /** The keys that were missing when the current round of requests began. */
  #asked: ReadonlyMap<ReplicaId, EpochId> = new Map();

  constructor(options: LackingKeysOptions) {
    this.#options = options;
  }

  wakeAtMs(): number {
    if (this.#options.locked().size === 0) return never;
    return this.#askAtMs === never || this.#hasNew ? this.#now : this.#askAtMs;
  }

  /**
   * Whether to stop waiting, because no online device can supply the keys. An author may have
   * withheld them, or may be locked out until this device has evaluated what it can read.
   */
  get isOver(): boolean {
    return [...this.#options.locked()].every(
      ([log, epoch]) =>
        (this.#attempts >= attemptsMax && this.#asked.get(log) === epoch) ||
        this.#now >= (this.#lockedSinceMs.get(log) ?? never) + waitMsMax,
    );
  }

  /** Whether a key is missing that has not been requested yet. */
  get #hasNew(): boolean {
    return [...this.#options.locked()].some(([log, epoch]) => this.#asked.get(log) !== epoch);
  }

  /** @param epochs the key rotations in the log. */
  async tick(epochs: Epochs | undefined): Promise<void> {
    const locked = this.#options.locked();
    this.#lockedSinceMs = new Map(
      [...locked.keys()].map((log) => [log, this.#lockedSinceMs.get(log) ?? this.#now]),
    );
    if (locked.size === 0) {
      [this.#attempts, this.#askAtMs] = [0, never];
      return;
    }
    if (this.#hasNew || this.#askAtMs === never) {
      this.#asked = new Map(locked);
      [this.#attempts, this.#askAtMs] = [0, this.#now + firstAskMs];
    }
    if (this.#now < this.#askAtMs) return;
    this.#attempts++;
    if (epochs !== undefined && (await this.#storeNeeded(this.#derivable(epochs)))) return;
    if (await this.#storeNeeded(await this.#handed())) return;
    this.#askAtMs = this.#now + backoffMs({ first: firstAskMs, max: askMsMax }, this.#attempts);
    // Rotate through the logs, since anyone can add more undecryptable ones than a request holds.
    const from = ((this.#attempts - 1) % Math.ceil(locked.size / logsMax)) * logsMax;
    const logs = [...locked]
      .slice(from, from + logsMax)
      .map(([replica, epoch]) => ({ replica, epoch }));
    this.#options.sendEphemeral(undefined, { kind: "lack", attempt: this.#attempts, logs });
  }

  /**
   * Replies to a member's key request. A device that has not read the newest rotation in the log
   * stays silent, since it does not know whom that excludes.
   * @param epochs the key rotations in the log.
   * @param signed those of them that are authentic.
   */
  async answer(
    from: ReplicaId,
    { attempt, logs }: LackOfKeys,
    epochs: Epochs,
    signed: readonly Epoch[],
  ): Promise<void> {
    const { core, othersHere, sendEphemeral } = this.#options;
    const { suite, env } = core.device;
    const { certificates } = core.record.get();
    const newest = epochs.get(hashOf(suite, certificates.at(-1)));
    if (certificates.length > 1 && !newest) return;
    const id = core.memberOf(from);
    const member = id && core.membership.get().members.get(id);
    const requester = member && member.replicas.find(({ replica }) => replica === from);
    if (requester === undefined || member === undefined || member.hasLeft) return;
    // The log's author certainly has the key, and replies first.
    const isOurs = logs.some(({ replica }) => replica === core.replica);
    if (!isOurs && (attempt < 2 || env.random.fraction() * othersHere() > answersMin)) return;
    const asked = new Set(logs.map(({ epoch }) => epoch));
    const known = this.#isStuck
      ? this.#all(epochs)
      : this.#supersededKeys(epochs, signed, member.id);
    const given = known.filter((key) => asked.has(epochIdOf(suite, key)));
    if (given.length === 0) return;
    const { agreement } = requester.deviceKeys;
    const encrypted = await encryptToKey(
      suite,
      agreement,
      concatBytes(...given),
      bytesOfId(core.tag),
    );
    if (encrypted !== undefined) sendEphemeral(from, { kind: "keys", ...encrypted });
  }

  /**
   * Accepts requested keys from any sender. The epoch id is derived from the key, which
   * authenticates it.
   */
  async take({ ephemeral, encrypted }: Extract<KeyContent, { kind: "keys" }>): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    const { agreement } = core.identity().device;
    const plain = await decryptWithKey(suite, agreement, ephemeral, encrypted, bytesOfId(core.tag));
    if (plain === undefined || plain.length % contentKeyBytes !== 0) return;
    const count = plain.length / contentKeyBytes;
    const keyAt = (_: unknown, at: number) =>
      plain.slice(at * contentKeyBytes, (at + 1) * contentKeyBytes);
    await this.#storeNeeded(Array.from({ length: count }, keyAt));
  }

  /** Keys granted to this device, including in unapplied logs. */
  #handed(): Promise<readonly Uint8Array[]> {
    const { device, tag, handed, identity, record } = this.#options.core;
    const { device: keys, deviceId } = identity();
    const [firstKey = new Uint8Array()] = record.get().contentKeys;
    const own = { device: deviceId, agreement: keys.agreement, firstKey };
    return handed.open(({ certificate, grants }) =>
      decryptGrants(device.suite, tag, own, certificate, grants),
    );
  }

  /**
   * The keys to try. Concurrent rotations are combined into one key, and the writer may have seen
   * other removals than this device, and so combined others.
   */
  #derivable(epochs: Epochs): readonly Uint8Array[] {
    const { device, record } = this.#options.core;
    const { contentKeys } = record.get();
    const joined = allJoinedKeys(device.suite, epochs.all, contentKeys);
    const paired = pairedKeys(device.suite, epochs.all, contentKeys, this.#attempts - 1);
    return [...this.#all(epochs), ...joined, ...paired];
  }

  /** The keys that this device has, and those derived from them. */
  #all(epochs: Epochs): readonly Uint8Array[] {
    const { core } = this.#options;
    const { contentKeys } = core.record.get();
    const { suite } = core.device;
    const members = core.membership.get();
    const joined = joinedKeys(suite, epochs.all, contentKeys, triedTogetherMax, members);
    return [...contentKeys, ...joined];
  }

  /**
   * The superseded keys that may be shared. Only owners share the current ones: their holders must
   * be recorded in the log, or nobody would rotate them when a holder leaves.
   */
  #supersededKeys(
    epochs: Epochs,
    signed: readonly Epoch[],
    requester: MemberId,
  ): readonly Uint8Array[] {
    const { core } = this.#options;
    const { suite } = core.device;
    const { contentKeys } = core.record.get();
    const said = signed.filter((epoch) => isVouchedFor(core.membership.get(), epoch, signed));
    const newest = said.flatMap((epoch) =>
      epoch.n < (said.at(-1)?.n ?? 0)
        ? []
        : (contentKeyOf(suite, epoch.certificate, contentKeys) ?? []),
    );
    const inUse = [...newest, ...contentKeys.slice(-1)];
    const isInSync = this.#options.isLevel();
    const { keys, against } = keysAside(core, epochs, isInSync);
    const allowed = against.has(requester) ? releasedKeys(core, epochs, requester, keys) : keys;
    // Entries that are still unread may say whom these keys exclude.
    const setAside = isInSync && this.isOver ? keys.filter((key) => !allowed.includes(key)) : keys;
    const withheld = [...inUse, ...setAside];
    return this.#all(epochs).filter((key) => !withheld.some((each) => equalBytes(each, key)));
  }

  /**
   * Whether the user is the only remaining owner but has no owner keys, because their holder left
   * without passing them on. Nobody can rotate the keys then, so withholding them is pointless.
   */
  get #isStuck(): boolean {
    const { core } = this.#options;
    const owners = [...core.membership.get().members.values()].filter(
      ({ role, hasLeft }) => role === "owner" && !hasLeft,
    );
    const isAlone = owners.length === 1 && owners[0]?.id === core.me;
    return isAlone && core.record.get().seeds.role !== "owner";
  }

  /** Stores the keys that decrypt a blocked log. Returns whether there were any. */
  async #storeNeeded(keys: readonly Uint8Array[]): Promise<boolean> {
    const { core, locked } = this.#options;
    const lacking = new Set(locked().values());
    const needed = keys.filter((key) => lacking.has(epochIdOf(core.device.suite, key)));
    if (needed.length === 0) return false;
    this.#askAtMs = never;
    this.#attempts = 0;
    await core.changeRecord((record) => withKeysToRead(record, needed));
    return true;
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }
}
