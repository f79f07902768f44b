/**
 * Logs that this device holds and cannot read on, because they go on under a content key that nobody has given
 * it. Owners who change keys apart from each other hand them to whom they know and have not removed; what was
 * written until they heard of each other is for everybody who is a member in the end. So a device says what it
 * lacks to whoever is there, and who has the key, and finds a member asking, gives it.
 *
 * Questions and answers are sealed under the space's first key, for there may be no newer one that both have. They
 * name no more than epochs; the keys themselves are sealed to the device that asks.
 */
import { concatBytes, equalBytes } from "@skein/shared/bytes/bytes.ts";
import { contentKeyBytes, epochIdOf } from "@skein/shared/crypto/keyring.ts";
import { openWithKey, sealToKey } from "@skein/shared/crypto/sealing-to-key.ts";
import type { KeyContent, LackOfKeys } from "@skein/shared/gossip/whisper-content.ts";
import { bytesOfId, type EpochId, type MemberId, type ReplicaId } from "@skein/shared/id/id.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf, openGrants } from "@skein/shared/space/rotation.ts";
import { allJoinedKeys, isVouchedFor, joinedKeys } from "@skein/shared/space/writing-key.ts";
import { hashOf, withKeysToRead } from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { releasedKeys } from "./released-keys.ts";
import { revocationPlan } from "./revocation-plan.ts";

export interface LackingKeysOptions {
  readonly core: SpaceCore;
  /** Logs whose next entry this device cannot open, each with the epoch of that entry. */
  readonly locked: () => ReadonlyMap<ReplicaId, EpochId>;
  /** Whether this device has all that there is, and has read what it has the keys and the past of. */
  readonly isLevel: () => boolean;
  /** How many others are here. */
  readonly othersHere: () => number;
  /** Under the space's first key. */
  readonly whisper: (to: ReplicaId | undefined, content: KeyContent) => void;
}

/** Mostly the key comes by the log in a moment. */
const firstAskMs = 2_000;
const askMsMax = 60_000;
const logsMax = 64;
/** So many answer, about, once the author of a log has not. */
const answersMin = 4;
/** Changes apart from each other whose keys are tried together: some two thousand hashes. */
const triedTogetherMax = 16;
/** By then somebody has answered, if anybody is here who can. */
const patienceAttempts = 3;
/** Somebody may seal each entry under another key that they give to nobody. */
const patienceMs = 60_000;

const never = Number.POSITIVE_INFINITY;

export class LackingKeys {
  readonly #options: LackingKeysOptions;
  #attempts = 0;
  #askAtMs = never;
  /** By log, since when there was always something in it that it could not read. */
  #lockedSinceMs: ReadonlyMap<ReplicaId, number> = new Map();
  /** What was lacking when it began to ask. */
  #asked: ReadonlyMap<ReplicaId, EpochId> = new Map();

  constructor(options: LackingKeysOptions) {
    this.#options = options;
  }

  wakeAtMs(): number {
    if (this.#options.locked().size === 0) return never;
    return this.#askAtMs === never || this.#hasNew ? this.#now : this.#askAtMs;
  }

  /**
   * Whether nothing more is to be read, as far as anybody here can help. Somebody may have sealed entries under a key
   * that they give to nobody, or be kept out until this device has judged what it can read.
   */
  get isOver(): boolean {
    return [...this.#options.locked()].every(
      ([log, epoch]) =>
        (this.#attempts >= patienceAttempts && this.#asked.get(log) === epoch) ||
        this.#now >= (this.#lockedSinceMs.get(log) ?? never) + patienceMs,
    );
  }

  /** Something is lacking that it has not begun to ask for. */
  get #hasNew(): boolean {
    return [...this.#options.locked()].some(([log, epoch]) => this.#asked.get(log) !== epoch);
  }

  /** @param epochs what the log has told of keys. */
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
    if (epochs !== undefined && (await this.#keep(this.#derivable(epochs)))) return;
    if (await this.#keep(await this.#handed())) return;
    this.#askAtMs = this.#now + Math.min(firstAskMs * 2 ** this.#attempts, askMsMax);
    // In turn: anybody may bring so many that nobody opens.
    const from = ((this.#attempts - 1) % Math.ceil(locked.size / logsMax)) * logsMax;
    const logs = [...locked]
      .slice(from, from + logsMax)
      .map(([replica, epoch]) => ({ replica, epoch }));
    this.#options.whisper(undefined, { kind: "lack", attempt: this.#attempts, logs });
  }

  /**
   * Gives what a member asks for. @param epochs what the log has told of keys. Why they were changed stands beside
   * them there: who has not read that of the newest may not know whom they are not for, and says nothing.
   * @param signed those that nobody has invented.
   */
  async answer(
    from: ReplicaId,
    { attempt, logs }: LackOfKeys,
    epochs: Epochs,
    signed: readonly Epoch[],
  ): Promise<void> {
    const { core, othersHere, whisper } = this.#options;
    const { suite, env } = core.device;
    const { certificates } = core.record.get();
    const newest = epochs.get(hashOf(suite, certificates.at(-1)));
    if (certificates.length > 1 && !newest) return;
    const id = core.memberOf(from);
    const member = id && core.membership.get().members.get(id);
    const asking = member && member.replicas.find(({ replica }) => replica === from);
    if (asking === undefined || member === undefined || member.hasLeft) return;
    if (revocationPlan(core, core.membership.get(), newest).excluded.has(asking.device)) return;
    // Whoever has written it has the key.
    const isOurs = logs.some(({ replica }) => replica === core.replica);
    if (!isOurs && (attempt < 2 || env.random.fraction() * othersHere() > answersMin)) return;
    const asked = new Set(logs.map(({ epoch }) => epoch));
    const known = this.#isStuck ? this.#all(epochs) : this.#past(epochs, signed, member.id);
    const given = known.filter((key) => asked.has(epochIdOf(suite, key)));
    if (given.length === 0) return;
    const { agreement } = asking.deviceKeys;
    const sealed = await sealToKey(suite, agreement, concatBytes(...given), bytesOfId(core.tag));
    if (sealed !== undefined) whisper(from, { kind: "keys", ...sealed });
  }

  /** Takes in what it has asked for, from whomever it comes: a key proves itself by its epoch's name. */
  async take({ ephemeral, sealed }: Extract<KeyContent, { kind: "keys" }>): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    const { agreement } = core.identity().device;
    const plain = await openWithKey(suite, agreement, ephemeral, sealed, bytesOfId(core.tag));
    if (plain === undefined || plain.length % contentKeyBytes !== 0) return;
    const count = plain.length / contentKeyBytes;
    const keyAt = (_: unknown, at: number) =>
      plain.slice(at * contentKeyBytes, (at + 1) * contentKeyBytes);
    await this.#keep(Array.from({ length: count }, keyAt));
  }

  /** In logs that are set aside, too. */
  #handed(): Promise<readonly Uint8Array[]> {
    const { device, tag, handed, identity, record } = this.#options.core;
    const { device: keys, deviceId } = identity();
    const [firstKey = new Uint8Array()] = record.get().contentKeys;
    const own = { device: deviceId, agreement: keys.agreement, firstKey };
    return handed.open(({ certificate, grants }) =>
      openGrants(device.suite, tag, own, certificate, grants),
    );
  }

  /** The writer may have seen other removals than this device, and so combined other keys. */
  #derivable(epochs: Epochs): readonly Uint8Array[] {
    const { device, record } = this.#options.core;
    const joined = allJoinedKeys(device.suite, epochs.all, record.get().contentKeys);
    return [...this.#all(epochs), ...joined];
  }

  /** Those that this device has, and what follows from them. */
  #all(epochs: Epochs): readonly Uint8Array[] {
    const { core } = this.#options;
    const { contentKeys } = core.record.get();
    const { suite } = core.device;
    const members = core.membership.get();
    const joined = joinedKeys(suite, epochs.all, contentKeys, triedTogetherMax, members);
    return [...contentKeys, ...joined];
  }

  /**
   * Those under which nobody writes any more who knows of the newest. Who holds the newest ones must stand in the
   * log, or nobody would change them when that member goes: only owners hand them out.
   */
  #past(epochs: Epochs, signed: readonly Epoch[], asking: MemberId): readonly Uint8Array[] {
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
    const isLevel = this.#options.isLevel();
    const { keys, against } = keysAside(core, epochs, isLevel);
    const allowed = against.has(asking) ? releasedKeys(core, epochs, asking, keys) : keys;
    // Whom they are against may stand in what is still to be read.
    const setAside = isLevel && this.isOver ? keys.filter((key) => !allowed.includes(key)) : keys;
    const kept = [...inUse, ...setAside];
    return this.#all(epochs).filter((key) => !kept.some((each) => equalBytes(each, key)));
  }

  /**
   * The only owner who is left, without an owner's keys: whoever had those has left before they knew. Nobody can
   * change keys any more, whoever holds them.
   */
  get #isStuck(): boolean {
    const { core } = this.#options;
    const owners = [...core.membership.get().members.values()].filter(
      ({ role, hasLeft }) => role === "owner" && !hasLeft,
    );
    const isAlone = owners.length === 1 && owners[0]?.id === core.me;
    return isAlone && core.record.get().seeds.role !== "owner";
  }

  /** Those that open something. Answers whether any does. */
  async #keep(keys: readonly Uint8Array[]): Promise<boolean> {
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
