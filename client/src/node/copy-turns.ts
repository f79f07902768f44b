/**
 * Makes copies of one device folder take turns writing to a space. They share a log, which forks
 * into branches if two write at once. They queue with ephemeral messages through the relay.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeTurn,
  encodeTurn,
  TurnQueue,
  type TurnState,
} from "@skein/shared/device/turn-queue.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { parseEphemeral, verifyEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { decryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { CopyCoordinator } from "../engine/core/copy-coordinator.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";

/** How long to listen for a copy that is already writing, by the evidence that one exists. */
const listenMs = { none: 0, possible: 250, connected: 2_000 } as const;
/** A turn ends without the relay's acknowledgement after this long. */
const unconfirmedMsMax = 10_000;
const stepMs = 20;
/** A longer gap between steps means that this process stalled and could not receive messages. */
const stepMsMax = 250;
const pendingDecryptionsMax = 4_096;

const running = new WeakMap<SpaceCore, CopyTurns>();

export class CopyTurns implements CopyCoordinator {
  /** When another copy last finished its turn. */
  advancedAtMs = 0;
  readonly #core: SpaceCore;
  readonly #replica: Replica;
  readonly #queue: TurnQueue;
  readonly #stopCounting: () => void;
  /** The length of this device's log, excluding what other copies have added since the start. */
  #writtenTo: number;
  #evidence: keyof typeof listenMs = "none";
  #listeningSinceMs: number | undefined;
  #lastAnnounced: { readonly state: TurnState; readonly atMs: number } | undefined;
  #finishedAtMs: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Cryptography is asynchronous, and the queue relies on the order of frames. */
  #received: Promise<void> = Promise.resolve();
  /** A separate chain, so that a backlog of received messages does not make this copy look dead. */
  #sent: Promise<void> = Promise.resolve();
  #steppedAtMs: number | undefined;
  #stalledMs = 0;
  #pendingDecryptions = 0;

  /** Undefined until the space has started syncing. */
  static of(core: SpaceCore): CopyTurns | undefined {
    return running.get(core);
  }

  constructor(core: SpaceCore, replica: Replica) {
    this.#core = core;
    this.#replica = replica;
    this.#queue = new TurnQueue(toHex(core.nonce));
    this.#writtenTo = this.#head;
    this.#stopCounting = core.onWritten.on(({ head }) => (this.#writtenTo = head.to));
    running.set(core, this);
  }

  get isConnected(): boolean {
    return this.#relay !== undefined;
  }

  /** Whether the relay rejects this copy because the log already has too many branches. */
  get isOverBranchLimit(): boolean {
    const relay = this.#relay;
    if (relay === undefined) return false;
    const { ownLog } = this.#replica;
    const self = this.#core.replica;
    const count = [...relay.branches()].filter(([, { signer }]) => signer === self).length;
    const isUnknown = ownLog !== self && relay.signerOf(ownLog) === undefined;
    return count >= limits.branchesMax && (isUnknown || relay.isForked(ownLog));
  }

  /** Joins the queue, and returns whether this copy may write now. Always call `finish` afterwards. */
  request(): boolean {
    if (!this.#isCaughtUp) return false;
    // The previous turn is only extended while no other copy waits.
    if (this.#finishedAtMs !== undefined && this.#queue.isContended) return false;
    this.#finishedAtMs = undefined;
    if (this.#head > this.#writtenTo) this.#suspectCopy();
    if (this.#queue.state.phase === "idle") this.#queue.join(this.#now);
    this.#timer ??= setInterval(() => this.#step(), stepMs).unref();
    this.#step();
    return this.#queue.state.phase === "writing";
  }

  /** The turn passes on once the relay has stored what was written. */
  finish(): void {
    if (this.#queue.state.phase !== "idle") this.#finishedAtMs ??= this.#awakeMs;
  }

  onOwnStored(): void {
    if (this.#finishedAtMs !== undefined) this.#step();
  }

  onWelcome(present: readonly ReplicaId[]): void {
    if (present.includes(this.#core.replica)) this.#evidence = "connected";
    else this.#evidence = present.length >= limits.presentMax ? "possible" : "none";
    this.#listeningSinceMs = undefined;
    // The claim's round trip was lost with the previous connection, so join again.
    if (this.#queue.state.phase === "claiming") this.#queue.join(this.#now);
  }

  onEphemeral(publicKey: Uint8Array, ephemeral: Uint8Array): void {
    const { encryptor, nonce, replica, device } = this.#core;
    if (
      !equalBytes(publicKey, encryptor.publicKey) ||
      this.#pendingDecryptions >= pendingDecryptionsMax
    )
      return;
    this.#suspectCopy();
    const parts = parseEphemeral(ephemeral);
    if (isMalformed(parts) || parts.to !== replica || equalBytes(parts.nonce, nonce)) return;
    const id = toHex(parts.nonce);
    const opening = this.#decrypt(Uint8Array.from(ephemeral)).catch(device.onBug);
    this.#pendingDecryptions++;
    this.#afterReceived(async () => {
      const state = await opening;
      this.#pendingDecryptions--;
      if (state === undefined) return;
      if (state.phase === "idle") this.advancedAtMs = this.#now;
      const isNew = this.#queue.hear(id, state, this.#awakeMs);
      // One reply at the next step serves all who have joined by then.
      if (isNew && this.#queue.state.phase !== "waiting") this.#lastAnnounced = undefined;
    });
  }

  async #decrypt(ephemeral: Uint8Array): Promise<TurnState | undefined> {
    const { encryptor, device, tag, keyring } = this.#core;
    const verified = await verifyEphemeral(device.suite, tag, encryptor.publicKey, ephemeral);
    const plain = isRefusal(verified) ? undefined : await decryptEphemeral(keyring, verified);
    const state = plain instanceof Uint8Array ? decodeTurn(plain) : undefined;
    return isMalformed(state) ? undefined : state;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#stopCounting();
    if (running.get(this.#core) === this) running.delete(this.#core);
  }

  #step(): void {
    const [queue, relay, now] = [this.#queue, this.#relay, this.#awakeMs];
    this.#steppedAtMs = this.#now;
    this.#stalledMs = this.#steppedAtMs - now;
    if (this.#finishedAtMs !== undefined) {
      const isStored = (relay?.storedTo(this.#replica.ownLog) ?? Infinity) >= this.#head;
      if (isStored || now > this.#finishedAtMs + unconfirmedMsMax) return this.#leave();
    }
    if (relay === undefined) return;
    if (this.#evidence === "none") {
      if (queue.claim(now)) queue.confirm();
      return;
    }
    this.#listeningSinceMs ??= now;
    const hasListened = now >= this.#listeningSinceMs + listenMs[this.#evidence];
    const claims = hasListened && this.#pendingDecryptions === 0 && queue.claim(now);
    if (
      this.#lastAnnounced?.state !== queue.state ||
      now >= queue.repeatAtMs(this.#lastAnnounced.atMs)
    )
      this.#announce();
    if (!claims) return;
    const confirm = (): void => this.#afterReceived(() => queue.confirm());
    this.#afterSent(() => void relay.connection.whenRead(confirm));
  }

  #leave(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#finishedAtMs = undefined;
    this.#queue.leave(this.#awakeMs);
    this.#steppedAtMs = undefined;
    if (this.#evidence !== "none") this.#announce();
  }

  #announce(): void {
    const core = this.#core;
    const { state } = this.#queue;
    this.#lastAnnounced = { state, atMs: this.#awakeMs };
    this.#afterSent(async () => {
      const encrypted = await core.encryptEphemeral(encodeTurn(state), core.replica);
      this.#relay?.sendEphemeral(core.encryptor.publicKey, encrypted);
    });
  }

  /** Resolves once all pending messages have been handed to the connection. */
  flush(): Promise<void> {
    this.onOwnStored();
    return this.#sent;
  }

  #afterReceived(step: () => void | Promise<void>): void {
    this.#received = this.#received.then(step).catch(this.#core.device.onBug);
  }

  #afterSent(step: () => void | Promise<void>): void {
    this.#sent = this.#sent.then(step).catch(this.#core.device.onBug);
  }

  #suspectCopy(): void {
    if (this.#evidence === "none") this.#evidence = "possible";
  }

  /** Whether this copy holds everything that the relay has of its log. */
  get #isCaughtUp(): boolean {
    const [relay, log] = [this.#relay, this.#replica.ownLog];
    if (relay?.isFollowing !== true) return false;
    const appliedTo = this.#core.vector.get().get(log) ?? 0;
    // A note edit has to see what the previous copy wrote.
    if (this.#head > Math.max(this.#writtenTo, appliedTo)) return false;
    // A fork has to be resolved first, if possible: earlier copies may have continued this branch.
    return relay.isForked(log) ? this.isOverBranchLimit : relay.holdsTo(log) <= this.#head;
  }

  get #relay(): Session | undefined {
    return [...this.#replica.exchange.sessions].find(({ withRelay }) => withRelay);
  }

  get #head(): number {
    return this.#replica.exchange.holdings.to(this.#replica.ownLog);
  }

  /** The time without stalls, for timeouts: on an overloaded machine the other copies stall too. */
  get #awakeMs(): number {
    return Math.min(this.#now, (this.#steppedAtMs ?? Infinity) + stepMsMax) - this.#stalledMs;
  }

  get #now(): number {
    return this.#core.device.env.clock.now();
  }
}
