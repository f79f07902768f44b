/**
 * A room is the in-memory state of one space on this relay: its sessions, log heads and registers.
 * It forwards verified data to all other sessions, routes ephemeral messages to their
 * recipients, and stores invites and signed commands from writers. The store is the source of
 * truth, so a room is discarded after its last session leaves.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Env } from "@skein/shared/env.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { blobIdOf, framedBlobBytesMax } from "@skein/shared/log/blob.ts";
import { signerOf } from "@skein/shared/log/branch.ts";
import { bodyDropVersion } from "@skein/shared/log/body-drop.ts";
import { bodyRestoreVersion } from "@skein/shared/log/body-restore.ts";
import { isRefusal, type Refusal } from "@skein/shared/log/refusal.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import type { LogHead, StoredRegister, VerifiedBatch } from "@skein/shared/log/store.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { type Code, codeOfFault, codes, inviteRevoked } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { keyReplyVersion } from "@skein/shared/protocol/key-reply.ts";
import { rotationVersion } from "@skein/shared/protocol/rotation.ts";
import type { Frame, Hello, Mode } from "@skein/shared/protocol/messages.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import type { Connection, LogNumbers } from "@skein/shared/sync/connection.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import { Exchange, type ExchangeHost, type LogsSplit } from "@skein/shared/sync/exchange.ts";
import type { BlobShelf } from "@skein/shared/sync/blob-requests.ts";
import { Session } from "@skein/shared/sync/session.ts";
import { dropBodies } from "./body-drops.ts";
import { restoreBodies } from "./body-restores.ts";
import type { Bus, Subscription } from "../bus/bus.ts";
import { decodePublication, encodePublication, type Publication } from "../bus/publication.ts";
import { StorePoller, nextPollMs } from "../bus/store-poller.ts";
import { relayLimits } from "../limits/limits.ts";
import { takeRotation } from "./rotations.ts";
import { QuotaExceeded } from "../base/store-errors.ts";
import { type PutInvite, type RelayStore, type StoredCertificate } from "../store/store.ts";
import { begin, takeCommand, unheldOf } from "./commands.ts";
import type { TaskSemaphore } from "../limits/task-semaphore.ts";
import { isAddressed } from "@skein/shared/log/addressed.ts";
import { Inboxes } from "./inboxes.ts";
import { retirementVersion } from "@skein/shared/protocol/retirement.ts";
import { mayHaveRetired } from "./retired-list.ts";
import { Retirements } from "./retirements.ts";

/** The most connected replicas that a new session is given as gossip partners. */
const presentMax = 20;

export interface RoomOptions {
  readonly tag: SpaceTag;
  /** This relay's number for the space, the same on all its connections. */
  readonly number: number;
  readonly logNumbers: LogNumbers;
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly store: RelayStore;
  readonly bus: Bus;
  readonly effects: Effects;
  readonly heads: readonly LogHead[];
  readonly registers: readonly StoredRegister[];
  /**
   * The newest access certificate. A joining session may have been checked against an older one.
   */
  readonly certificate: StoredCertificate | undefined;
  /** See retired-list.ts. */
  readonly retiredList?: StoredRegister | undefined;
  /** Bus messages received while the room was loading. */
  readonly meanwhile: readonly Uint8Array[];
  /** True if some of those messages were lost. */
  readonly missed: boolean;
  /** Limits concurrent store polls across rooms. */
  readonly turns: TaskSemaphore;
  /** Converts a store error to a code and message for the client. */
  readonly explain: (error: unknown) => {
    readonly code: Code;
    readonly retryAfterMs: number;
    readonly detail: string;
  };
  /** Whether an ephemeral message may be sent to `copies` sessions now. If not, it is dropped. */
  readonly maySendEphemeral: (space: SpaceTag, copies: number) => boolean;
  /** How long entries are retained after an owner prunes them. */
  readonly retentionMs: number;
  /** How long an upload or renewal protects a blob. */
  readonly leaseMs: number;
  /** Resolves when the next deferrable signature check may run. Undefined means now. */
  readonly turnToCheck: () => Promise<void> | undefined;
  readonly onEmpty: (room: Room) => void;
}

export interface Entrant {
  readonly connection: Connection;
  readonly hello: Hello;
  readonly mode: Mode;
  readonly replicas: readonly ReplicaId[];
  /** The certificate whose keys the client has proved it holds. */
  readonly certificate: StoredCertificate;
}

/** Identifies the certificate that a session joined with. */
type CertificateId = Pick<StoredCertificate, "n" | "hash">;

export class Room implements ExchangeHost {
  readonly #options: RoomOptions;
  readonly #exchange: Exchange;
  readonly #inboxes: Inboxes;
  readonly #retirements: Retirements;
  /** Sessions that are running a command to retire replicas. Each may run one. */
  readonly #retiring = new Set<Session>();
  readonly #poller: StorePoller;
  readonly #subscription: Subscription;
  /** Sessions that are running a command to erase bodies. It is costly, so each may run one. */
  readonly #dropping = new WeakSet<Session>();
  readonly #certificates = new WeakMap<Session, CertificateId>();
  /** Nearly all sessions join with the same certificate, so they share one object. */
  #lastCertificateId: CertificateId | undefined;
  #newest: StoredCertificate | undefined;
  /** When the last poll of the store was requested. */
  #polledAtMs: number;
  /** True if the store failed since then, so the room may be out of date. */
  #storeFailed = false;

  constructor(options: RoomOptions) {
    const { tag, env, suite, store, effects, heads, bus } = options;
    this.#options = options;
    this.#newest = options.certificate;
    this.#exchange = new Exchange({
      env,
      suite,
      tag,
      effects,
      heads,
      registers: options.registers,
      host: this,
      forwards: "verified",
      turnToCheck: options.turnToCheck,
      shelf: blobStoreOf(options),
      store: {
        append: (batches) => store.append(tag, batches),
        read: (replica, first, bytesMax) => store.read(tag, replica, first, bytesMax),
        split: (split) => store.split(tag, split),
        heads: () => store.heads(tag),
        hashes: (replica, first, last) => store.hashes(tag, replica, first, last),
        putRegisters: (each) => store.putRegisters(tag, each),
      },
    });
    this.#inboxes = new Inboxes(options, () => this.#notifyIfEmpty());
    this.#exchange.inbox = this.#inboxes;
    this.#retirements = new Retirements(options, this.#exchange, () =>
      this.#publish({ kind: "retired" }),
    );
    this.#exchange.retirement = this.#retirements;
    this.#poller = new StorePoller({
      tag,
      store,
      exchange: this.#exchange,
      turns: options.turns,
      // `explain` also logs the error.
      onFailed: (error) => void options.explain(error),
    });
    this.#polledAtMs = env.clock.now();
    this.#subscription = bus.subscribe(
      tag,
      (message) => this.#onPublication(message),
      () => this.#pollStore(),
    );
    for (const message of options.meanwhile) this.#onPublication(message);
    if (options.missed) this.#pollStore();
    // Lets other relays detect writes by a relay that died between committing and publishing.
    const { holdings } = this.#exchange;
    const [logs, registers] = [holdings.logDigest(), holdings.registerDigest()];
    this.#publish({ kind: "opened", logs, registers });
  }

  /** True if there are no sessions and no pending writes. */
  get isEmpty(): boolean {
    return (
      this.#exchange.sessions.size + this.#retiring.size === 0 &&
      this.#exchange.idle &&
      this.#inboxes.isIdle
    );
  }

  enter({ connection, hello, mode, replicas, certificate }: Entrant): void {
    if (this.#newest !== undefined && isOlder(certificate, this.#newest)) {
      return connection.refuse(hello, codes.unproven, 0, keysHaveChanged);
    }
    // A chain that arrives over HTTP changes the keys without telling the room.
    if (certificate.n > (this.#newest?.n ?? Infinity)) this.#refreshCertificate();
    const present = this.#somePresent();
    const session = new Session({
      connection,
      owner: this.#exchange,
      tag: this.#options.tag,
      mySpace: this.#options.number,
      mode,
      proven: new Set(replicas),
      pushes: "all",
      mayAppend: mode === "write",
      logNumbers: this.#options.logNumbers,
    });
    const { n, hash } = certificate;
    if (this.#lastCertificateId === undefined || !equalBytes(this.#lastCertificateId.hash, hash)) {
      this.#lastCertificateId = { n, hash };
    }
    this.#certificates.set(session, this.#lastCertificateId);
    this.#retirements.reinstate(session.proven);
    this.#exchange.join(session);
    connection.accept(hello, session, certificate.n, present);
  }

  /** Ends the sessions that joined with older keys. They must rejoin with the newest. */
  rekeyed(newest: StoredCertificate): void {
    this.#newest = newest;
    for (const session of [...this.#exchange.sessions]) {
      const shown = this.#certificates.get(session);
      if (shown !== undefined && isOlder(shown, newest)) {
        session.leave(codes.unproven, 0, keysHaveChanged);
      }
    }
  }

  /** Ends every session, for a reason that retrying does not change. */
  evict(detail: string): void {
    for (const session of [...this.#exchange.sessions]) session.leave(codes.forbidden, 0, detail);
  }

  /** Delivers an ephemeral message from a device that has no session. */
  sendEphemeral(to: ReplicaId | "all", publicKey: Uint8Array, ephemeral: Uint8Array): void {
    if (!this.#options.maySendEphemeral(this.#options.tag, this.#copies(to))) return;
    this.#deliverEphemeral(undefined, to, publicKey, ephemeral);
  }

  /** Polls the store if it is due, which is sooner after a failure. Returns whether it did. */
  lookIfDue(nowMs: number): boolean {
    const isBehind = this.#poller.isBehind || this.#storeFailed;
    const afterMs = nextPollMs(relayLimits, this.#options.bus, isBehind, this.#options.tag);
    if (nowMs - this.#polledAtMs < afterMs) return false;
    this.#pollStore(this.#options.bus.health.state !== "down");
    return true;
  }

  close(): void {
    this.#subscription.end();
    this.#poller.close();
  }

  // ExchangeHost

  onVerified(_batch: VerifiedBatch): void {}

  onHeld(batch: VerifiedBatch): void {
    this.#publish({ kind: "batch", batch });
  }

  onRegister(register: StoredRegister): void {
    this.#publish({ kind: "register", register });
  }

  /** Other relays have not been told of this register yet. */
  onRegisterReadEarly(register: StoredRegister): void {
    this.onRegister(register);
  }

  onEphemeral(session: Session, publicKey: Uint8Array, ephemeral: Uint8Array): void {
    const parts = parseEphemeral(ephemeral);
    if (isMalformed(parts)) {
      return session.connection.end(codeOfFault(parts.fault), parts.message);
    }
    // The hello proved the sender's replica key, so only recipients check the signature.
    if (parts.space !== this.#options.tag || !session.proven.has(parts.from)) {
      return session.connection.end(codes.forbidden, "ephemeral message in another's name");
    }
    const to = parts.to ?? "all";
    if (!this.#options.maySendEphemeral(this.#options.tag, this.#copies(to))) return;
    this.#deliverEphemeral(session, to, publicKey, ephemeral);
    this.#publish({ kind: "ephemeral", to, publicKey, ephemeral });
  }

  onStored(): void {}
  onCompared(): void {}
  onListed(): void {}
  onFork(): void {}

  onSplit(_replica: ReplicaId, { branch }: LogsSplit): void {
    this.#publish({ kind: "split", signer: signerOf(branch) });
  }

  onFound(): void {}
  onHole(): void {}
  onMended(): void {}

  onCommand(session: Session, frame: Extract<Frame, { type: "command" }>): void {
    const { store, suite, effects, tag, env, retentionMs, explain } = this.#options;
    const answer = (code: Code | 0, detail: string): void => {
      session.connection.send({ type: "done", request: frame.request, code, detail });
    };
    if (session.mode !== "write")
      return answer(codes.forbidden, "read-only members cannot send signed commands");
    const failed = (error: unknown): void => {
      const { code, detail } = explain(error);
      answer(code, detail);
    };
    if (frame.command[0] === bodyDropVersion || frame.command[0] === bodyRestoreVersion) {
      if (this.#dropping.has(session)) {
        return answer(codes.unavailable, "the previous command is still running");
      }
      this.#dropping.add(session);
      const execute = frame.command[0] === bodyDropVersion ? dropBodies : restoreBodies;
      const dropped = execute(
        { store, suite },
        tag,
        frame.command.slice(),
        env.clock.now(),
      ).finally(() => this.#dropping.delete(session));
      const done = (outcome: Refusal | "early" | undefined): void => {
        if (outcome === undefined) answer(0, "");
        else if (outcome === "early")
          answer(codes.unavailable, "the command is not due yet by this relay's clock");
        else answer(codeOfFault(outcome.fault), outcome.words);
      };
      return effects.start(dropped, done, failed);
    }
    if (frame.command[0] === retirementVersion) {
      if (this.#retiring.has(session)) {
        return answer(codes.unavailable, "the previous command is still running");
      }
      this.#retiring.add(session);
      const taken = this.#retirements.take(frame.command.slice()).finally(() => {
        this.#retiring.delete(session);
        this.#notifyIfEmpty();
      });
      const done = (refusal: Refusal | undefined): void =>
        refusal ? answer(codeOfFault(refusal.fault), refusal.words) : answer(0, "");
      return effects.start(taken, done, failed);
    }
    if (frame.command[0] === rotationVersion || frame.command[0] === keyReplyVersion) {
      const taken = takeRotation({ store, suite }, tag, frame.command.slice());
      const done = (outcome: Refusal | { readonly news: boolean }): void => {
        if (isRefusal(outcome)) return answer(codeOfFault(outcome.fault), outcome.words);
        answer(0, "");
        if (!outcome.news) return;
        this.#publish({ kind: "rekeyed" });
        this.#refreshCertificate();
      };
      return effects.start(taken, done, failed);
    }
    const dueMs = env.clock.now() + retentionMs;
    const taken = takeCommand({ store, suite }, tag, frame.command.slice(), dueMs).then(
      async (bases) => {
        if (isRefusal(bases)) return bases;
        // Logs that are not stored here get their base immediately. Nothing is lost, and devices
        // could no longer upload them from seq 1.
        const unheld = bases.filter(({ replica }) => !this.#exchange.isKnown(replica));
        return begin(store, tag, await unheldOf(store, tag, unheld));
      },
    );
    effects.start(
      taken,
      (begun) => {
        if (isRefusal(begun)) return answer(codeOfFault(begun.fault), begun.words);
        this.began(begun);
        if (begun.length > 0) this.#publish({ kind: "began", heads: begun });
        answer(0, "");
      },
      failed,
    );
  }

  /** Applies the new bases of logs that were pruned in the store. */
  began(heads: readonly LogHead[]): void {
    if (heads.length === 0) return;
    for (const head of heads) this.#exchange.began(head);
    // Sessions that are behind a new base must learn of it.
    this.#exchange.compare();
  }

  onInvite(session: Session, frame: Extract<Frame, { type: "invite" | "uninvite" }>): void {
    const { store, effects, tag, env, explain } = this.#options;
    const answer = (code: Code | 0, detail: string): void => {
      session.connection.send({ type: "done", request: frame.request, code, detail });
    };
    const failed = (error: unknown): void => {
      const { code, detail } = explain(error);
      answer(code, detail);
    };
    if (session.mode !== "write")
      return answer(codes.forbidden, "read-only members cannot manage invites");
    if (frame.type === "uninvite") {
      effects.start(store.revokeInvite(tag, frame.codeHash.slice()), () => answer(0, ""), failed);
      return;
    }
    const { codeHash, expiresMs, uses, preview, keys } = frame;
    const invite = {
      codeHash: codeHash.slice(),
      expiresMs: Math.min(expiresMs, env.clock.now() + limits.inviteLifeMsMax),
      uses,
      preview: preview.slice(),
      keys: keys.slice(),
    };
    effects.start(
      store.putInvite(tag, invite, env.clock.now()),
      (outcome) => {
        const refusal = inviteRefusals[outcome];
        if (refusal === undefined) answer(0, "");
        else answer(refusal.code, refusal.detail);
      },
      failed,
    );
  }

  onSessionClosed(): void {
    this.#inboxes.onSessionClosed();
    this.#notifyIfEmpty();
  }

  onIdle(): void {
    this.#notifyIfEmpty();
  }

  onStoreFailed(error: unknown): void {
    this.#storeFailed = true;
    const { code, retryAfterMs, detail } = this.#options.explain(error);
    // End the sessions whose entries were not stored, so that they reconnect and resend.
    for (const session of [...this.#exchange.sessions]) {
      if (session.receiving) session.leave(code, retryAfterMs, detail);
    }
  }

  #copies(to: ReplicaId | "all"): number {
    return to === "all" ? this.#exchange.sessions.size : 1;
  }

  #deliverEphemeral(
    source: Session | undefined,
    to: ReplicaId | "all",
    publicKey: Uint8Array,
    ephemeral: Uint8Array,
  ): void {
    // The space has the same number on all connections, so one frame serves them all.
    const space = this.#options.number;
    const frame = encodeFrame({ type: "ephemeral", space, publicKey, ephemeral });
    for (const session of this.#exchange.sessions) {
      if (session !== source && (to === "all" || session.proven.has(to))) {
        session.connection.sendEncoded(frame);
      }
    }
  }

  #publish(publication: Publication): void {
    const { bus, tag } = this.#options;
    if (bus.isAlone !== true) bus.publish(tag, encodePublication(publication));
  }

  /** Handles a bus message from another relay, which has verified it and stored any data. */
  #onPublication(message: Uint8Array): void {
    const publication = decodePublication(this.#options.tag, message);
    // A later poll of the store finds whatever an unreadable message announced.
    if (isMalformed(publication)) return;
    switch (publication.kind) {
      case "batch": {
        const { batch } = publication;
        this.#exchange.heldElsewhere(batch);
        // The batch did not apply: an earlier one was lost, or the log has forked.
        if (this.#exchange.holdings.to(batch.replica) < lastSeq(batch)) this.#pollStore();
        return;
      }
      case "register":
        if (isAddressed(publication.register)) return void this.#inboxes.send(publication.register);
        return this.#exchange.ownRegister(publication.register);
      case "began":
        return this.began(publication.heads);
      case "opened": {
        const { holdings } = this.#exchange;
        const isSame =
          equalBytes(publication.logs, holdings.logDigest()) &&
          equalBytes(publication.registers, holdings.registerDigest());
        if (!isSame) this.#pollStore();
        return;
      }
      case "rekeyed":
        return this.#refreshCertificate();
      case "retired":
        return this.#refreshRetired();
      case "split":
        return this.#exchange.splitElsewhere(publication.signer);
      case "ephemeral":
        return this.#deliverEphemeral(
          undefined,
          publication.to,
          publication.publicKey,
          publication.ephemeral,
        );
    }
  }

  /** Polls the store, because bus messages may have been lost. */
  #pollStore(isRoutine = false): void {
    this.#inboxes.askForLists(isRoutine);
    this.#polledAtMs = this.#options.env.clock.now();
    this.#storeFailed = false;
    this.#poller.look();
    this.#refreshCertificate();
    if (mayHaveRetired(this.#newest)) this.#refreshRetired();
  }

  #refreshRetired(): void {
    const { effects, explain } = this.#options;
    effects.start(
      this.#retirements.refresh(),
      (hasChanged) => {
        // This room may have refused the registers of a replica that was reinstated elsewhere.
        if (hasChanged) this.#poller.look();
      },
      (error) => void explain(error),
    );
  }

  #refreshCertificate(): void {
    const { store, effects, tag, explain } = this.#options;
    effects.start(
      store.certificate(tag),
      (newest) => newest && this.rekeyed(newest),
      // `explain` also logs the error. The next poll retries.
      (error) => void explain(error),
    );
  }

  #somePresent(): ReplicaId[] {
    const present = new Set<ReplicaId>();
    for (const session of this.#exchange.sessions) {
      for (const replica of session.proven) present.add(replica);
    }
    const all = [...present];
    // A random choice, so that newcomers do not all gossip with the same few.
    for (let index = 0; index < Math.min(presentMax, all.length); index++) {
      const other = index + Math.floor(this.#options.env.random.fraction() * (all.length - index));
      const chosen = all[other];
      const moved = all[index];
      if (chosen === undefined || moved === undefined) continue;
      all[index] = chosen;
      all[other] = moved;
    }
    return all.slice(0, presentMax);
  }

  #notifyIfEmpty(): void {
    if (this.isEmpty) this.#options.onEmpty(this);
  }
}

const keysHaveChanged = "keys have changed";

/** Whether `newest` supersedes the certificate, as it does a different one with the same number. */
const isOlder = (certificate: CertificateId, newest: CertificateId): boolean =>
  certificate.n <= newest.n && !equalBytes(certificate.hash, newest.hash);

/** Adapts the store to the sync protocol's blob interface. Uploads and `keep` renew leases. */
function blobStoreOf({ store, suite, tag, env, leaseMs }: RoomOptions): BlobShelf {
  const untilMs = () => env.clock.now() + leaseMs;
  return {
    keep: (blobs) => store.keepBlobs(tag, blobs, untilMs()),
    async get(blob) {
      const bytes = await store.blob(tag, blob);
      // A blob uploaded over HTTP may be too large for a frame, and must be downloaded over HTTP.
      return bytes !== undefined && bytes.length > framedBlobBytesMax ? undefined : bytes;
    },
    async put(bytes) {
      try {
        const outcome = await store.putBlob(tag, blobIdOf(suite, bytes), bytes, untilMs());
        return outcome === "kept" ? 0 : codes.forbidden;
      } catch (error) {
        // Entries have a separate quota, so the session continues.
        if (error instanceof QuotaExceeded) return codes.quota;
        throw error;
      }
    },
  };
}

const inviteRefusals: Readonly<
  Record<PutInvite, { readonly code: Code; readonly detail: string } | undefined>
> = {
  kept: undefined,
  taken: { code: codes.forbidden, detail: "the invite's code is in use" },
  revoked: { code: codes.forbidden, detail: inviteRevoked },
  full: { code: codes.quota, detail: "the space has reached its limit of invites" },
};
