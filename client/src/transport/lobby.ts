/**
 * A client of a lobby: a space in which join requests wait. It has no logs, only registers:
 * signed values of which the newest version is kept. The leader tab holds it in memory while it is
 * needed, and the relay stores it for devices that connect later.
 */
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import { decryptRegister } from "@skein/shared/crypto/encrypted-register.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import type { SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { RegisterName, ReplicaId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { VersionRow } from "@skein/shared/protocol/messages.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import { noShelf } from "@skein/shared/sync/blob-requests.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Exchange } from "@skein/shared/sync/exchange.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { silentHost, nullStore } from "./silent-host.ts";

export interface LobbyOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly space: NewSpace;
  /** This party's signing key in the lobby. */
  readonly pair: SigningPair;
  /** Called when a register arrives, or after a comparison with a relay. */
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

export class Lobby {
  readonly access: SpaceAccess;
  readonly #options: LobbyOptions;
  readonly #encryptor: EntryEncryptor;
  readonly #effects: Effects;
  readonly #exchange: Exchange;
  #isRead = false;
  /** The register versions that a relay has listed. `#isListed` says if that is all of them. */
  readonly #listed = new Map<string, VersionRow>();
  #isListed = false;
  /** The newest version of each register, including this party's, by replica and name. */
  readonly #registers = new Map<string, StoredRegister>();

  static async open(options: LobbyOptions): Promise<Lobby> {
    const { suite, space, pair } = options;
    const read = await suite.signingPairFromSeed(space.seeds.read);
    return new Lobby(
      options,
      {
        keyring: new Keyring(suite, space.tag, space.contentKey),
        space: space.tag,
        replica: replicaIdOf(suite, pair.publicKey),
        ...pair,
      },
      read,
    );
  }

  private constructor(options: LobbyOptions, encryptor: EntryEncryptor, read: SigningPair) {
    const { env, suite, space, onBug, onChanged } = options;
    this.#options = options;
    this.#encryptor = encryptor;
    this.#effects = new Effects(onBug);
    this.#exchange = new Exchange({
      env,
      suite,
      tag: space.tag,
      heads: [],
      registers: [],
      store: nullStore(true),
      effects: this.#effects,
      forwards: "held",
      shelf: noShelf,
      host: {
        ...silentHost,
        onRegister: (register) => {
          this.#registers.set(keyOf(register), register);
          onChanged();
        },
        onCompared: onChanged,
        onListed: (session, listed) => {
          const { kind } = listed;
          if (kind === "versions") for (const row of listed.rows) this.#listed.set(keyOf(row), row);
          this.#isListed ||=
            kind === "versions"
              ? listed.isComplete
              : kind === "equal" && listed.what === "versions";
          // The registers that the relay lacks are being sent in this same step.
          if (kind !== "heads") queueMicrotask(() => this.#requestAck(session));
          if (this.#isListed) onChanged();
        },
      },
    });
    this.access = {
      tag: space.tag,
      mode: "read",
      certificates: [space.certificate],
      accessKey: read.secret,
      exchange: this.#exchange,
      replica: encryptor.replica,
      replicaPublicKey: encryptor.publicKey,
      replicaKey: encryptor.secret,
    };
  }

  get replica(): ReplicaId {
    return this.#encryptor.replica;
  }

  /** Whether a relay has received all of this party's registers. */
  get isRead(): boolean {
    return this.#isRead;
  }

  /** Whether `read` would return every register that the relay listed under this topic. */
  async hasAll(topic: string): Promise<boolean> {
    const name = await this.#encryptor.keyring.registerName(topic);
    const isReceived = (row: VersionRow) =>
      (this.#registers.get(keyOf(row))?.number ?? -1) >= row.number;
    return (
      this.#isListed &&
      [...this.#listed.values()].every((row) => row.name !== name || isReceived(row))
    );
  }

  /** Makes `hasAll` depend only on listings received from now on. */
  forgetListed(): void {
    this.#listed.clear();
    this.#isListed = false;
  }

  #requestAck(session: Session): void {
    if (this.#effects.closed) return;
    session.connection.whenRead(() => {
      if (this.#isRead || this.#effects.closed) return;
      this.#isRead = true;
      this.#options.onChanged();
    });
  }

  /**
   * Each replica's decrypted, padded value under this topic. `number` is the time of writing by the
   * author's clock.
   */
  async read(
    topic: string,
  ): Promise<readonly { readonly from: ReplicaId; number: number; plain: Uint8Array }[]> {
    const name = await this.#encryptor.keyring.registerName(topic);
    const found = [];
    for (const register of this.#registers.values()) {
      if (register.name !== name) continue;
      const plain = await decryptRegister(this.#encryptor.keyring, register.bytes);
      if (typeof plain === "string") continue;
      found.push({ from: register.replica, number: register.number, plain });
    }
    return found;
  }

  /**
   * Writes a value. It is sent immediately, or when the relay connects.
   * @param atMs must be newer than this party's previous write, or equal when repeating it.
   */
  async put(topic: string, plain: Uint8Array, atMs = this.#options.env.clock.now()): Promise<void> {
    const { env } = this.#options;
    const name = await this.#encryptor.keyring.registerName(topic);
    const nonce = env.random.bytes(12);
    const register = await encryptRegister(this.#encryptor, { name, number: atMs, nonce, plain });
    if (this.#effects.closed) return;
    this.#registers.set(keyOf(register), register);
    this.#isRead = false;
    this.#exchange.ownRegister(register);
    for (const session of this.#exchange.sessions) {
      if (session.hearsRegisters) this.#requestAck(session);
    }
  }

  close(): void {
    this.#effects.close();
  }
}

const keyOf = ({ replica, name }: { replica: ReplicaId; name: RegisterName }): string =>
  `${replica}/${name}`;
