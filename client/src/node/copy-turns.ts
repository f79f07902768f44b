/** Runs one space's turn queue over its relay connection, for copies of one device folder. */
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
import { verifyWhisper } from "@skein/shared/protocol/whisper.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { openWhisper } from "@skein/shared/sync/sealed-whisper.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { CopyCoordinator } from "../runtime/core/copy-coordinator.ts";
import type { SpaceCore } from "../runtime/core/space-core.ts";

/** How long to listen for a copy that is writing already, by the evidence that there is one. */
const listenMs = { none: 0, possible: 250, connected: 2_000 } as const;
const repeatMs = 2_000;
/** A turn ends without the relay's acknowledgement after this long. */
const unconfirmedMsMax = 10_000;
const stepMs = 20;
const unopenedMax = 4_096;

const running = new WeakMap<SpaceCore, CopyTurns>();

export class CopyTurns implements CopyCoordinator {
  /** When another copy last finished its turn. */
  advancedAtMs = 0;
  readonly #core: SpaceCore;
  readonly #replica: Replica;
  readonly #queue: TurnQueue;
  readonly #stopCounting: () => void;
  /** The own log's length without what other copies have added since the start. */
  #writtenTo: number;
  #evidence: keyof typeof listenMs = "none";
  #listeningSinceMs: number | undefined;
  #told: { readonly state: TurnState; readonly atMs: number } | undefined;
  #finishedAtMs: number | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Cryptography is asynchronous, and the queue relies on the order of frames. */
  #ordered: Promise<void> = Promise.resolve();
  #unopened = 0;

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

  /** Whether the relay has so many branches of this device's log that it does not take this one. */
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
    if (this.#queue.state.phase !== "idle") this.#finishedAtMs ??= this.#now;
  }

  onOwnStored(): void {
    if (this.#finishedAtMs !== undefined) this.#step();
  }

  onWelcome(present: readonly ReplicaId[]): void {
    if (present.includes(this.#core.replica)) this.#evidence = "connected";
    else this.#evidence = present.length >= limits.presentMax ? "possible" : "none";
    this.#listeningSinceMs = undefined;
    // Its round trip ended with the previous connection.
    if (this.#queue.state.phase === "claiming") this.#queue.join(this.#now);
  }

  onWhisper(publicKey: Uint8Array, whisper: Uint8Array): void {
    const { sealer, device, tag, keyring } = this.#core;
    if (!equalBytes(publicKey, sealer.publicKey) || this.#unopened >= unopenedMax) return;
    const bytes = Uint8Array.from(whisper);
    this.#suspectCopy();
    this.#unopened++;
    this.#inOrder(async () => {
      this.#unopened--;
      const verified = await verifyWhisper(device.suite, tag, sealer.publicKey, bytes);
      if (isRefusal(verified) || equalBytes(verified.nonce, this.#core.nonce)) return;
      const plain = await openWhisper(keyring, verified);
      const state = plain instanceof Uint8Array ? decodeTurn(plain) : undefined;
      if (state === undefined || isMalformed(state)) return;
      if (state.phase === "idle") this.advancedAtMs = this.#now;
      const isNew = this.#queue.hear(toHex(verified.nonce), state, this.#now);
      const { phase } = this.#queue.state;
      if (isNew && (phase === "claiming" || phase === "writing")) this.#tell();
    });
  }

  close(): void {
    clearInterval(this.#timer);
    this.#stopCounting();
    if (running.get(this.#core) === this) running.delete(this.#core);
  }

  #step(): void {
    const [queue, relay, now] = [this.#queue, this.#relay, this.#now];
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
    const claims = now >= this.#listeningSinceMs + listenMs[this.#evidence] && queue.claim(now);
    if (this.#told?.state !== queue.state || now >= this.#told.atMs + repeatMs) this.#tell();
    if (!claims) return;
    const confirm = (): void => this.#inOrder(() => queue.confirm());
    this.#inOrder(() => void relay.connection.whenRead(confirm));
  }

  #leave(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#finishedAtMs = undefined;
    this.#queue.leave();
    if (this.#evidence !== "none") this.#tell();
  }

  #tell(): void {
    const core = this.#core;
    const { state } = this.#queue;
    this.#told = { state, atMs: this.#now };
    this.#inOrder(async () => {
      const sealed = await core.sealWhisper(encodeTurn(state), core.replica);
      this.#relay?.sendWhisper(core.sealer.publicKey, sealed);
    });
  }

  /** Resolves once all whispers have been handed to the connection. */
  flush(): Promise<void> {
    this.onOwnStored();
    return this.#ordered;
  }

  #inOrder(step: () => void | Promise<void>): void {
    this.#ordered = this.#ordered.then(step).catch(this.#core.device.onBug);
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
    // A fork has to heal first, if it can: earlier copies may have continued this branch.
    return relay.isForked(log) ? this.isOverBranchLimit : relay.holdsTo(log) <= this.#head;
  }

  get #relay(): Session | undefined {
    return [...this.#replica.exchange.sessions].find(({ withRelay }) => withRelay);
  }

  get #head(): number {
    return this.#replica.exchange.holdings.to(this.#replica.ownLog);
  }

  get #now(): number {
    return this.#core.device.env.clock.now();
  }
}
