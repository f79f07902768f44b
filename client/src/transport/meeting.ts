/**
 * A rendezvous on a relay for two devices that share only a secret. They join the space derived
 * from that secret and exchange ephemeral messages. Nothing is stored there, whoever else joins.
 */
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { verifyEphemeral, EphemeralWindow } from "@skein/shared/protocol/ephemeral-intake.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import { noShelf } from "@skein/shared/sync/blob-requests.ts";
import type { Listed } from "@skein/shared/sync/comparison.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Exchange, type ExchangeHost } from "@skein/shared/sync/exchange.ts";
import { decryptEphemeral, encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { RelayOrigin } from "./address.ts";
import { Alarm } from "./alarm.ts";
import type { Fetch } from "./blobs-over-http.ts";
import { type RelayState, RelayTransport } from "./relay-transport.ts";
import { silentHost, nullStore } from "./silent-host.ts";

export interface MeetingOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly newSocket: (address: string) => WebSocket;
  readonly fetch: Fetch;
  readonly relay: RelayOrigin;
  readonly space: NewSpace;
  /** Called with each decrypted message. The receiver owns the bytes. */
  readonly onHeard: (from: ReplicaId, plain: Uint8Array) => void;
  readonly onChanged: () => void;
  /** Called with the relay's lists of what it stores in the space. */
  readonly onListed?: (listed: Listed) => void;
  readonly onBug: (error: unknown) => void;
}

export class Meeting {
  readonly #options: MeetingOptions;
  readonly #encryptor: EntryEncryptor;
  readonly #transport: RelayTransport;
  readonly #alarm: Alarm;
  readonly #effects: Effects;
  readonly #window = new EphemeralWindow();
  readonly #nonce: Uint8Array<ArrayBuffer>;
  #count = 0;
  #closed = false;

  static async open(options: MeetingOptions): Promise<Meeting> {
    const { suite, space } = options;
    const { publicKey, secret } = await suite.newSigningPair();
    const write = await suite.signingPairFromSeed(space.seeds.write);
    const keyring = new Keyring(suite, space.tag, space.contentKey);
    const replica = replicaIdOf(suite, publicKey);
    const encryptor = { keyring, replica, publicKey, secret, space: space.tag };
    const meeting = new Meeting(options, encryptor);
    meeting.#transport.add(
      {
        tag: space.tag,
        mode: "write",
        certificates: [space.certificate],
        accessKey: write.secret,
        exchange: meeting.#exchange(),
        replica,
        replicaPublicKey: publicKey,
        replicaKey: secret,
      },
      [options.relay],
    );
    return meeting;
  }

  private constructor(options: MeetingOptions, encryptor: EntryEncryptor) {
    const { env, suite, newSocket, fetch, space, onBug, onChanged } = options;
    this.#options = options;
    this.#encryptor = encryptor;
    this.#nonce = env.random.bytes(16);
    this.#effects = new Effects(onBug);
    this.#alarm = new Alarm(env.clock);
    this.#transport = new RelayTransport({
      env,
      suite,
      newSocket,
      fetch,
      onBug,
      durable: false,
      on: true,
      // Lets a cluster's load balancer send both devices to the same relay.
      sharedAt: () => [space.tag],
      host: {
        onChanged: () => {
          if (this.#closed) return;
          this.#alarm.look();
          onChanged();
        },
        onPresent: () => {},
      },
    });
    this.#alarm.add(this.#transport);
  }

  get state(): RelayState {
    return this.#transport.stateOf(this.#options.space.tag);
  }

  /** Sends a message to everyone present. It is lost if nobody is, or the connection is down. */
  say(plain: Uint8Array): void {
    const session = this.#transport.session(this.#options.space.tag);
    if (session === undefined) return;
    const draft = { to: undefined, nonce: this.#nonce, counter: ++this.#count, plain };
    this.#effects.start(encryptEphemeral(this.#encryptor, draft), (encrypted) => {
      if (!session.isClosed) session.sendEphemeral(this.#encryptor.publicKey, encrypted);
    });
  }

  connectNow(): void {
    this.#transport.connectNow();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#effects.close();
    this.#transport.close();
    this.#alarm.close();
  }

  async #receive(publicKey: Uint8Array, bytes: Uint8Array): Promise<void> {
    const { suite, space, onHeard } = this.#options;
    const ephemeral = await verifyEphemeral(suite, space.tag, publicKey, bytes);
    if (isRefusal(ephemeral) || ephemeral.from === this.#encryptor.replica) return;
    if (!this.#window.accept(ephemeral)) return;
    const plain = await decryptEphemeral(this.#encryptor.keyring, ephemeral);
    if (typeof plain !== "string" && !this.#closed) onHeard(ephemeral.from, plain);
  }

  #exchange(): Exchange {
    const { env, suite, space } = this.#options;
    const host: ExchangeHost = {
      ...silentHost,
      onListed: (_session, listed) => this.#options.onListed?.(listed),
      onEphemeral: (_session, publicKey, ephemeral) =>
        this.#effects.start(this.#receive(publicKey.slice(), ephemeral.slice()), () => {}),
    };
    return new Exchange({
      env,
      suite,
      host,
      tag: space.tag,
      heads: [],
      registers: [],
      store: nullStore(false),
      effects: this.#effects,
      forwards: "held",
      shelf: noShelf,
    });
  }
}
