/**
 * The keys of one space: the content key of every epoch (key generation) that this device has, and
 * the keys derived from them for logs, registers (values that a device publishes outside its log)
 * and ephemeral messages. Deriving costs twice as much as decrypting an entry, so
 * derived keys are cached. The caches are bounded, because peers choose the nonces that fill them.
 */
import { concatBytes, toHex } from "../bytes/bytes.ts";
import { RecentMap } from "../bytes/recent-map.ts";
import {
  bytesOfId,
  epochId,
  type EpochId,
  idBytes,
  registerName,
  type RegisterName,
  type ReplicaId,
  type SpaceTag,
} from "../id/id.ts";
import { sessionNonceBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { EncryptionKey, Suite } from "./suite.ts";

export const contentKeyBytes = 32;

const keyLabels = {
  epoch: "skein/epoch",
  log: "skein/log/1",
  register: "skein/register/1",
  registerName: "skein/register-name/1",
  ephemeral: "skein/whisper/1",
} as const;

/** There is one key per writer session (a tab's lifetime). A catch-up uses them log by log. */
const logKeysMax = 4_096;
/** Each replica has two or three registers. */
const registerKeysMax = 8_192;
const ephemeralKeysMax = 2_048;
/** The names are `clock`, `profile`, and one for each document that was read. */
const registerNamesMax = 8_192;

/** `H("skein/epoch", K_e)[:8]` of docs/protocol.md section 2. */
export const epochIdOf = (suite: VerifyingSuite, key: Uint8Array): EpochId =>
  epochId(suite.hash(keyLabels.epoch, key).subarray(0, idBytes.epoch));

type Derived = RecentMap<string, Promise<EncryptionKey>>;

export class Keyring {
  readonly suite: Suite;
  readonly space: SpaceTag;
  readonly #keys = new Map<EpochId, Uint8Array>();
  readonly #firstKey: Uint8Array;
  #current: EpochId;
  readonly #logKeys: Derived = new RecentMap(logKeysMax);
  readonly #registerKeys: Derived = new RecentMap(registerKeysMax);
  readonly #ephemeralKeys: Derived = new RecentMap(ephemeralKeysMax);
  readonly #registerNames = new RecentMap<string, Promise<RegisterName>>(registerNamesMax);

  /** @param firstKey `K_0`, the content key of the space's first epoch. It is current until `use`. */
  constructor(suite: Suite, space: SpaceTag, firstKey: Uint8Array) {
    this.suite = suite;
    this.space = space;
    this.#firstKey = firstKey.slice();
    this.#current = this.add(firstKey);
  }

  /** The epoch that this device encrypts with. */
  get current(): EpochId {
    return this.#current;
  }

  /** The content keys in the order they were added, `K_0` first. An invite passes these on. */
  get keys(): readonly Uint8Array[] {
    return [...this.#keys.values()];
  }

  has(epoch: EpochId): boolean {
    return this.#keys.has(epoch);
  }

  /** Adds an epoch's key for decryption. Idempotent. */
  add(key: Uint8Array): EpochId {
    if (key.length !== contentKeyBytes)
      throw new RangeError(`a content key cannot have ${key.length} bytes`);
    const epoch = epochIdOf(this.suite, key);
    if (!this.#keys.has(epoch)) this.#keys.set(epoch, key.slice());
    return epoch;
  }

  /** Encrypts with this epoch from now on. */
  use(epoch: EpochId): void {
    if (!this.#keys.has(epoch)) throw new Error(`the key of epoch ${epoch} is not known`);
    this.#current = epoch;
  }

  /** The content key of a writer session; undefined while the epoch's key is not known. */
  logKey(
    epoch: EpochId,
    replica: ReplicaId,
    sessionNonce: Uint8Array,
  ): Promise<EncryptionKey> | undefined {
    if (sessionNonce.length !== sessionNonceBytes) {
      throw new RangeError(`a session nonce cannot have ${sessionNonce.length} bytes`);
    }
    return this.#derived(this.#logKeys, keyLabels.log, epoch, replica, sessionNonce);
  }

  registerKey(
    epoch: EpochId,
    replica: ReplicaId,
    name: RegisterName,
  ): Promise<EncryptionKey> | undefined {
    return this.#derived(this.#registerKeys, keyLabels.register, epoch, replica, bytesOfId(name));
  }

  ephemeralKey(
    epoch: EpochId,
    from: ReplicaId,
    sessionNonce: Uint8Array,
  ): Promise<EncryptionKey> | undefined {
    return this.#derived(this.#ephemeralKeys, keyLabels.ephemeral, epoch, from, sessionNonce);
  }

  /** The opaque id that a relay sees instead of `name`. It is the same in every epoch. */
  registerName(name: string): Promise<RegisterName> {
    let tag = this.#registerNames.get(name);
    if (tag === undefined) {
      tag = this.#registerName(name);
      this.#registerNames.set(name, tag);
    }
    return tag;
  }

  async #registerName(name: string): Promise<RegisterName> {
    const text = new TextEncoder().encode(name);
    const bytes = await this.suite.deriveBytes(this.#firstKey, keyLabels.registerName, text);
    return registerName(bytes.subarray(0, idBytes.register));
  }

  #derived(
    cache: Derived,
    label: string,
    epoch: EpochId,
    replica: ReplicaId,
    of: Uint8Array,
  ): Promise<EncryptionKey> | undefined {
    const secret = this.#keys.get(epoch);
    if (secret === undefined) return undefined;
    const name = epoch + replica + toHex(of);
    let key = cache.get(name);
    if (key === undefined) {
      key = this.suite.deriveKey(secret, label, concatBytes(bytesOfId(replica), of));
      cache.set(name, key);
    }
    return key;
  }
}
