/**
 * The relay's sync core. It tracks connections, authorizes each hello (a request to sync a space),
 * and opens a room, which holds the sessions, for each active space. Sockets, storage and time are
 * injected, so the simulator runs it unchanged. It verifies signatures but cannot decrypt.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  checkHello,
  type HelloContext,
  type HelloVerdict,
  mayBeEarlier,
} from "@skein/shared/protocol/access.ts";
import { helloLimitDetail, type Code, codes } from "@skein/shared/protocol/codes.ts";
import type { Frame, Hello } from "@skein/shared/protocol/messages.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import {
  Connection,
  type ConnectionHost,
  type Ending,
  newCounter,
  newLogNumbers,
  type Wire,
} from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { Bus } from "../bus/bus.ts";
import { encodePublication } from "../bus/publication.ts";
import { TaskSemaphore } from "../limits/task-semaphore.ts";
import { relayLimits } from "../limits/limits.ts";
import { Room, type RoomOptions } from "./room.ts";
import { rememberCertificates } from "./certificate-history.ts";
import { type Earlier, readEarlier } from "./rotations.ts";
import type { RelayStore } from "../store/store.ts";
import { type Rate, TokenBucket } from "../limits/token-bucket.ts";
import { CommandSweep } from "./commands.ts";
import { mayHaveRetired, readRetiredList } from "./retired-list.ts";

export interface RelayOptions {
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly store: RelayStore;
  readonly bus: Bus;
  readonly explain: (error: unknown) => {
    readonly code: Code;
    readonly retryAfterMs: number;
    readonly detail: string;
  };
  /** Without it, ephemeral messages have no rate limit. */
  readonly maySendEphemeral?: RoomOptions["maySendEphemeral"];
  /** Throttles signature checks that can wait. Without it, they run immediately. */
  readonly turnToCheck?: RoomOptions["turnToCheck"];
  /** Limits the signatures in one connection's hello frames. Unlimited by default. */
  readonly helloSignatures?: Rate;
  /** Whether joining an unknown space creates it. True by default. */
  readonly takesNewSpaces?: boolean;
  /** How long entries are retained after an owner prunes them. Thirty days by default. */
  readonly retentionMs?: number;
  /** A device has entered the space. */
  readonly onVisit?: (space: SpaceTag) => void;
  /** How long an upload or renewal protects a blob from being reclaimed. Thirty days by default. */
  readonly leaseMs?: number;
  /** For metrics. Record the reason, never message content. */
  readonly onEnded: (connection: Connection, end: Ending) => void;
  readonly onBug: (error: unknown) => void;
}

interface ConnectionState {
  /** The origin that the client connected to. Access proofs are bound to it. */
  readonly origin: string;
  readonly helloSignatures: TokenBucket | undefined;
  /**
   * Spaces that the client requested with outdated keys, by its number for the space. It may send
   * one ephemeral message to each.
   */
  readonly outside: Map<number, Outsider>;
}

interface Outsider {
  readonly tag: SpaceTag;
  readonly replicas: ReadonlySet<ReplicaId>;
}

type AcceptedHello = Extract<HelloVerdict, { kind: "accepted" }>;

const newSpaceRefused = {
  kind: "refused",
  code: codes.unknownSpace,
  words: "new spaces need the token of this relay's operator",
} as const satisfies HelloVerdict;

export class Relay implements ConnectionHost {
  readonly #options: RelayOptions;
  readonly #effects: Effects;
  readonly #nextRoom = newCounter();
  readonly #nextLog = newCounter();
  readonly #connections = new Map<Connection, ConnectionState>();
  readonly #rooms = new Map<SpaceTag, Room>();
  /** Rooms that are being loaded from the store. */
  readonly #opening = new Map<SpaceTag, Promise<Room>>();
  readonly #commands: CommandSweep;
  readonly #pollSlots = new TaskSemaphore(relayLimits.looksAtOnceMax);

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#effects = new Effects(options.onBug);
    const { store, suite, explain } = options;
    this.#commands = new CommandSweep({
      store,
      suite,
      began: (space, heads) => this.#onPruned(space, heads),
      // `explain` also logs the error.
      onFailed: (error) => void explain(error),
    });
  }

  get connectionCount(): number {
    return this.#connections.size;
  }

  get openSpaces(): Iterable<SpaceTag> {
    return this.#rooms.keys();
  }

  get roomCount(): number {
    return this.#rooms.size;
  }

  /**
   * Registers a new transport. Pass its incoming frames to the returned connection. The caller must
   * have checked that `origin` is one of this relay's.
   */
  connect(wire: Wire, origin: string): Connection {
    const connection = new Connection({
      env: this.#options.env,
      wire,
      host: this,
      party: "relay",
      initiator: false,
      durable: true,
      // Heartbeats speed up failover, which needs another relay.
      offersHeartbeats: this.#options.bus.isAlone !== true,
    });
    const { helloSignatures: rate, env } = this.#options;
    const helloSignatures = rate && new TokenBucket(rate, env.clock.now());
    this.#connections.set(connection, { origin, helloSignatures, outside: new Map() });
    return connection;
  }

  /**
   * Executes pruning commands whose retention period has ended, and returns how many it attempted. A
   * failed command is retried after all others.
   */
  carryOutCommands(countMax: number): Promise<number> {
    return this.#commands.slice(this.#options.env.clock.now(), countMax);
  }

  /**
   * Starts a store poll in each room that is due, and returns their number. Polling finds writes
   * that the bus did not announce, because their relay died or the bus was down.
   */
  lookAround(countMax: number): number {
    const now = this.#options.env.clock.now();
    let count = 0;
    for (const [tag, room] of this.#rooms) {
      if (count === countMax) break;
      if (!room.lookIfDue(now)) continue;
      count++;
      // Move it to the end, so that the first rooms cannot starve the others.
      this.#rooms.delete(tag);
      this.#rooms.set(tag, room);
    }
    return count;
  }

  /** Ends every session of a space. */
  evict(space: SpaceTag, detail: string): void {
    this.#rooms.get(space)?.evict(detail);
  }

  close(): void {
    this.#effects.close();
    for (const room of this.#rooms.values()) room.close();
    this.#rooms.clear();
  }

  // ConnectionHost

  onGreeted(): void {}
  onWelcome(connection: Connection): void {
    connection.end(codes.outOfTurn, "nobody asked");
  }
  onLeave(): void {}
  onDone(connection: Connection): void {
    connection.end(codes.outOfTurn, "nobody asked");
  }

  onHello(connection: Connection, hello: Hello): void {
    const initiatorNonce = connection.theirs?.nonce;
    const visit = this.#connections.get(connection);
    if (initiatorNonce === undefined || visit === undefined) {
      throw new Error("a hello is handled between greet and end only");
    }
    const { suite, store, env, takesNewSpaces = true } = this.#options;
    const { origin, helloSignatures } = visit;
    const signatures = 1 + hello.certificates.length + hello.replicas.length;
    const waitMs = helloSignatures?.take(signatures, env.clock.now()) ?? 0;
    if (waitMs > 0) return connection.refuse(hello, codes.tooFast, waitMs, helloLimitDetail);
    const { nonce: responderNonce } = connection;
    let before: Uint8Array | undefined;
    const verdict = store.certificate(hello.tag).then(async (known): Promise<HelloVerdict> => {
      before = known?.hash;
      const context = { origin, responderNonce, initiatorNonce, hello, known };
      const checked = await checkHello(suite, context);
      if (known !== undefined && checked.kind === "refused" && mayBeEarlier(checked)) {
        await this.#sendRotations(connection, context);
      }
      // Only a client with the space's keys may learn that the space is unknown.
      const isNew = known === undefined && checked.kind === "accepted";
      return isNew && !takesNewSpaces ? newSpaceRefused : checked;
    });
    this.#effects.start(
      verdict,
      (checked) => {
        if (connection.ended) return;
        if (checked.kind === "accepted") return this.#admit(connection, hello, checked, before);
        const isProven = visit.outside.has(hello.space);
        connection.refuse(hello, checked.code, 0, checked.words, isProven);
      },
      (error) => this.#refuseForStore(connection, hello, error),
    );
  }

  /**
   * Forwards the one ephemeral message allowed to a device with outdated keys, which it uses to
   * report that a key rotation left it out.
   */
  onOutsideEphemeral(
    connection: Connection,
    { space, publicKey, ephemeral }: Extract<Frame, { type: "ephemeral" }>,
  ): boolean {
    const outside = this.#connections.get(connection)?.outside;
    const outsider = outside?.get(space);
    if (outsider === undefined) return false;
    outside?.delete(space);
    const parts = parseEphemeral(ephemeral);
    const { tag, replicas } = outsider;
    if (isMalformed(parts) || parts.space !== tag || !replicas.has(parts.from)) {
      connection.end(codes.forbidden, "ephemeral message in another's name");
      return true;
    }
    const to = parts.to ?? "all";
    this.#rooms.get(tag)?.sendEphemeral(to, publicKey, ephemeral);
    const publication = { kind: "ephemeral", to, publicKey, ephemeral } as const;
    this.#options.bus.publish(tag, encodePublication(publication));
    return true;
  }

  /** Sends the missed key rotations to a device with outdated keys. */
  async #sendRotations(connection: Connection, context: HelloContext): Promise<void> {
    const { hello } = context;
    const earlier: Earlier | undefined = await readEarlier(this.#options, context);
    const visit = this.#connections.get(connection);
    if (earlier === undefined || visit === undefined) return;
    const replicas = new Set(earlier.replicas.map(({ id }) => id));
    visit.outside.set(hello.space, { tag: hello.tag, replicas });
    for (const rotation of earlier.rotations) {
      connection.send({ type: "rotation", yourSpace: hello.space, rotation });
    }
  }

  onEnded(connection: Connection, end: Ending): void {
    this.#connections.delete(connection);
    this.#options.onEnded(connection, end);
  }

  #admit(
    connection: Connection,
    hello: Hello,
    checked: AcceptedHello,
    before: Uint8Array | undefined,
  ): void {
    const { certificate, news } = checked;
    if (!news) return this.#enter(connection, hello, checked);
    this.#effects.start(
      this.#options.store.putCertificate(hello.tag, certificate, before),
      (newest) => {
        if (equalBytes(newest.hash, certificate.hash)) {
          this.#rooms.get(hello.tag)?.rekeyed(newest);
          // A loading room may have read the old certificate, and the bus notifies only other
          // relays.
          void this.#opening.get(hello.tag)?.then(
            (room) => room.rekeyed(newest),
            () => {},
          );
          this.#options.bus.publish(hello.tag, encodePublication({ kind: "rekeyed" }));
          // A hello shows several certificates, so a returning device survives a few missing ones.
          rememberCertificates(this.#options, hello.tag, hello.certificates).catch(() => undefined);
          this.#enter(connection, hello, checked);
        } else {
          // A competing certificate was stored in the meantime.
          connection.refuse(hello, codes.unproven, 0, "keys have changed");
        }
      },
      (error) => this.#refuseForStore(connection, hello, error),
    );
  }

  #enter(connection: Connection, hello: Hello, checked: AcceptedHello): void {
    this.#effects.start(
      this.#room(hello.tag),
      (room) => {
        if (connection.ended) return this.#forget(hello.tag, room);
        // The room may have closed because its last session left in the meantime.
        if (this.#rooms.get(hello.tag) !== room) {
          return this.#enter(connection, hello, checked);
        }
        this.#options.onVisit?.(hello.tag);
        room.enter({
          connection,
          hello,
          mode: hello.mode,
          replicas: checked.replicas.map(({ id }) => id),
          certificate: checked.certificate,
        });
      },
      (error) => this.#refuseForStore(connection, hello, error),
    );
  }

  #room(tag: SpaceTag): Promise<Room> {
    const open = this.#rooms.get(tag);
    if (open !== undefined) return Promise.resolve(open);
    const opening = this.#opening.get(tag) ?? this.#openRoom(tag);
    this.#opening.set(tag, opening);
    return opening;
  }

  async #openRoom(tag: SpaceTag): Promise<Room> {
    const { env, suite, store, bus, explain, retentionMs, leaseMs } = this.#options;
    // Subscribe before reading the store, so that no later commit is missed.
    const meanwhile: Uint8Array[] = [];
    let missed = false;
    const subscription = bus.subscribe(
      tag,
      (message) => {
        if (meanwhile.length < relayLimits.meanwhileMax) meanwhile.push(message);
        else missed = true;
      },
      () => (missed = true),
    );
    try {
      await subscription.ready;
      const [heads, registers, certificate] = await Promise.all([
        store.heads(tag),
        store.registers(tag),
        store.certificate(tag),
      ]);
      const retiredList = mayHaveRetired(certificate)
        ? await readRetiredList(store, tag)
        : undefined;
      const room = new Room({
        tag,
        number: this.#nextRoom(),
        logNumbers: newLogNumbers(this.#nextLog),
        env,
        suite,
        store,
        bus,
        effects: this.#effects,
        heads,
        registers,
        certificate,
        retiredList,
        meanwhile,
        missed,
        turns: this.#pollSlots,
        explain,
        retentionMs: retentionMs ?? relayLimits.retentionMs,
        leaseMs: leaseMs ?? relayLimits.leaseMs,
        maySendEphemeral: this.#options.maySendEphemeral ?? (() => true),
        turnToCheck: this.#options.turnToCheck ?? (() => undefined),
        onEmpty: (empty) => this.#forget(tag, empty),
      });
      this.#rooms.set(tag, room);
      return room;
    } finally {
      subscription.end();
      this.#opening.delete(tag);
    }
  }

  #onPruned(space: SpaceTag, heads: readonly LogHead[]): void {
    if (heads.length === 0) return;
    this.#rooms.get(space)?.began(heads);
    // A loading room may have read the store before the pruning. Telling it twice is harmless.
    void this.#opening.get(space)?.then(
      (room) => room.began(heads),
      () => {},
    );
    this.#options.bus.publish(space, encodePublication({ kind: "began", heads }));
  }

  #forget(tag: SpaceTag, room: Room): void {
    if (!room.isEmpty || this.#rooms.get(tag) !== room) return;
    this.#rooms.delete(tag);
    room.close();
  }

  #refuseForStore(connection: Connection, hello: Hello, error: unknown): void {
    const { code, retryAfterMs, detail } = this.#options.explain(error);
    connection.refuse(hello, code, retryAfterMs, detail);
  }
}
