/**
 * Runs file transfers in the leader tab: uploads to a relay, and downloads from a relay or another
 * device. Files move a few chunks at a time. Any interrupted transfer resumes: an upload
 * asks the relay which chunks it lacks, and a download skips the stored ones.
 *
 *     waiting ──due──▶ running ──complete──▶ removed
 *        ▲               │
 *        └───failed──────┘   retried on a new connection, on request, or after a backoff
 */
import { nameOfObject } from "../crypto/encrypted-object.ts";
import type { ObjectRef } from "../crypto/encrypted-object.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Clock } from "../env.ts";
import type { BlobId } from "../id/id.ts";
import { blobListMax, fileChunkIdOf } from "../log/blob.ts";
import { codes } from "../protocol/codes.ts";
import type { Session } from "../sync/session.ts";
import type { DeviceFileStore } from "./file-store.ts";
import { KvFailure } from "./kv.ts";

/** Why a transfer is stalled. */
export type StallReason =
  /** No suitable peer is connected. */
  | "offline"
  /** The device was removed from the space. The tab that shows the transfer sets this. */
  | "no access"
  /** No connected peer has the whole file. */
  | "nowhere"
  /** The space's file quota at the relay is full. */
  | "no room there"
  /** An owner has permanently deleted the file from the relay. */
  | "refused"
  /** This member has since become read-only. */
  | "read only"
  /** This device's storage is failing. */
  | "disk fails"
  /** This device's disk is full. */
  | "no room here"
  /** A chunk of this device's own file is lost or corrupted, and no peer has it. */
  | "damaged";

export interface Transfer {
  readonly way: "out" | "in";
  /** Approximate bytes transferred out of `size`, for display. */
  readonly bytes: number;
  readonly size: number;
  /** Why the transfer is stalled. Undefined while it is running or queued. */
  readonly stands: StallReason | undefined;
}

type TransferPeer = Pick<Session, "isClosed" | "withRelay" | "keeps" | "mode" | "askForBlob">;

export interface FileTransfersOptions {
  readonly clock: Clock;
  readonly suite: Pick<Suite, "hash" | "hashLong">;
  readonly shelf: DeviceFileStore;
  readonly sessions: () => Iterable<TransferPeer>;
  /** Called when a transfer completes. @param source the peer that supplied the last chunk. */
  readonly onDone: (
    object: ObjectRef,
    way: Transfer["way"],
    source: TransferPeer | undefined,
  ) => void;
  /** Called when another device has a complete copy of a file that no relay has yet. */
  readonly onShared: (object: ObjectRef) => void;
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

interface Job {
  readonly object: ObjectRef;
  readonly way: Transfer["way"];
  chunks: number;
  /** Consecutive failures since a peer last connected. */
  failures: number;
  stands: StallReason | undefined;
  isMoving: boolean;
  againAtMs: number;
  isLeft: boolean;
  isShared: boolean;
  /** Nobody has asked for this download. */
  isPrefetch: boolean;
  /** The peer that supplied the last chunk, which is asked first for the next. */
  source: TransferPeer | undefined;
}

/** Concurrent transfers per direction, so that a photo does not wait behind a video. */
const concurrentJobsMax = 3;
/** The most transfers reported to the UI. A device that downloads everything has thousands. */
const reportedTransfersMax = 500;
/** Concurrent chunks per file. A chunk is 192 KiB, over the socket or HTTP. */
const concurrentChunksMax = 4;
/** The first retry delay for uploads. It doubles with each failure. */
const uploadRetryMs = 15_000;
/** The first retry delay for downloads. It is short because files follow their message. */
const downloadRetryMs = 1_000;
const pauseMsMax = 10 * 60_000;
/** The time allowed for another device to store a chunk that it was sent. */
const peerStoreDelayMs = 1_000;

const keyOf = (object: ObjectRef, way: Transfer["way"]): string => `${way} ${nameOfObject(object)}`;

export class FileTransfers {
  readonly #options: FileTransfersOptions;
  /** Keyed by direction and file, because a file may be downloaded and uploaded at once. */
  readonly #jobs = new Map<string, Job>();
  readonly #running = { out: 0, in: 0 };
  /** Counts new connections. A job that fails after one was made is retried immediately. */
  #connectionCount = 0;
  #closed = false;

  constructor(options: FileTransfersOptions) {
    this.#options = options;
  }

  /** The status of the newest transfers. It is limited because every change is sent to all tabs. */
  get facts(): ReadonlyMap<BlobId, Transfer> {
    const facts = new Map<BlobId, Transfer>();
    for (const { object, way, chunks: fileChunks, stands } of [...this.#jobs.values()].slice(
      -reportedTransfersMax,
    )) {
      const { size, chunks } = object;
      facts.set(nameOfObject(object), {
        way,
        size,
        stands,
        bytes: Math.floor((size * fileChunks) / chunks.length),
      });
    }
    return facts;
  }

  /** Starts all queued uploads. */
  async send(): Promise<void> {
    for (const object of await this.#options.shelf.outgoing()) this.#begin(object, "out");
  }

  /** Uploads a file again after a relay has lost some of its chunks. */
  bringAgain(object: ObjectRef): void {
    this.#begin(object, "out");
  }

  /** Starts a download, or retries it now. */
  fetch(object: ObjectRef): void {
    this.#begin(object, "in");
  }

  /** Starts a download that nobody waits for. */
  prefetch(object: ObjectRef): void {
    this.#begin(object, "in", true);
  }

  /** Cancels those downloads, except the running ones. */
  cancelPrefetches(): void {
    for (const [key, job] of this.#jobs)
      if (job.isPrefetch && !job.isMoving) this.#jobs.delete(key);
    this.#options.onChanged();
  }

  /** Cancels a file's transfers. Downloaded chunks are kept, so a later download resumes. */
  leave(object: ObjectRef): void {
    for (const way of ["out", "in"] as const) {
      const job = this.#jobs.get(keyOf(object, way));
      if (job === undefined) continue;
      job.isLeft = true;
      // Free the slot now, although the job's requests may still be pending.
      if (job.isMoving) this.#running[way]--;
      this.#jobs.delete(keyOf(object, way));
    }
    this.#options.onChanged();
    this.tick();
  }

  /** Retries all stalled transfers. Called when a peer connects or the user asks for a retry. */
  connected(): void {
    this.#connectionCount++;
    for (const job of this.#jobs.values()) {
      job.failures = 0;
      job.againAtMs = Number.NEGATIVE_INFINITY;
    }
    this.#retryDue();
  }

  /**
   * Called when a chunk was served to another device. After a file's last chunk, it soon checks
   * whether that device has a full copy.
   */
  lent(chunk: BlobId): void {
    const { clock, onChanged } = this.#options;
    for (const job of this.#jobs.values()) {
      if (job.way !== "out" || job.isShared || job.object.chunks.at(-1) !== chunk) continue;
      job.againAtMs = Math.min(job.againAtMs, clock.now() + peerStoreDelayMs);
      onChanged();
    }
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const job of this.#jobs.values()) {
      // A job that waits for a slot starts when another job ends, so it needs no timer.
      if (job.isMoving || this.#running[job.way] === concurrentJobsMax) continue;
      if (job.stands !== undefined) wake = Math.min(wake, job.againAtMs);
    }
    return wake;
  }

  tick(): void {
    if (this.#closed) return;
    const now = this.#options.clock.now();
    for (const way of ["out", "in"] as const) {
      const freeSlots = concurrentJobsMax - this.#running[way];
      if (freeSlots === 0) continue;
      [...this.#jobs.values()]
        .filter((job) => job.way === way && !job.isMoving && job.againAtMs <= now)
        .sort((a, b) => a.object.size - b.object.size)
        .slice(0, freeSlots)
        .forEach((job) => void this.#run(job));
    }
  }

  close(): void {
    this.#closed = true;
    for (const job of this.#jobs.values()) job.isLeft = true;
    this.#jobs.clear();
  }

  #begin(object: ObjectRef, way: Transfer["way"], isPrefetch = false): void {
    const key = keyOf(object, way);
    if (this.#closed) return;
    const known = this.#jobs.get(key);
    if (known !== undefined) {
      // A repeated request resets the backoff.
      known.failures = 0;
      known.isPrefetch &&= isPrefetch;
      if (!known.isMoving) known.againAtMs = Number.NEGATIVE_INFINITY;
    } else {
      const againAtMs = Number.NEGATIVE_INFINITY;
      const fresh = { chunks: 0, failures: 0, stands: undefined, source: undefined, againAtMs };
      const still = { isMoving: false, isLeft: false, isShared: false };
      this.#jobs.set(key, { object, way, isPrefetch, ...fresh, ...still });
      this.#options.onChanged();
    }
    this.tick();
  }

  async #run(job: Job): Promise<void> {
    const { clock, onDone, onChanged, onBug } = this.#options;
    job.isMoving = true;
    this.#running[job.way]++;
    const connectionCount = this.#connectionCount;
    let end: StallReason | undefined;
    try {
      end = job.way === "out" ? await this.#upload(job) : await this.#download(job);
    } catch (error) {
      end = "offline";
      if (!(error instanceof KvFailure)) onBug(error);
      else end = error.kind === "quota" ? "no room here" : "disk fails";
    }
    job.isMoving = false;
    if (job.isLeft) return;
    this.#running[job.way]--;
    job.stands = end;
    const hasNewConnection = connectionCount !== this.#connectionCount;
    const firstMs = job.way === "in" ? downloadRetryMs : uploadRetryMs;
    const pauseMs = Math.min(pauseMsMax, firstMs * 2 ** job.failures);
    job.failures = hasNewConnection ? 0 : job.failures + 1;
    job.againAtMs = hasNewConnection ? Number.NEGATIVE_INFINITY : clock.now() + pauseMs;
    if (end === undefined) {
      this.#jobs.delete(keyOf(job.object, job.way));
      onDone(job.object, job.way, job.source);
    }
    onChanged();
    if (hasNewConnection) this.#retryDue();
    else this.tick();
  }

  /** After a new connection, starts due jobs and clears the stall reason of queued ones. */
  #retryDue(): void {
    this.tick();
    const waiting = [...this.#jobs.values()].filter(
      (job) =>
        !job.isMoving && job.stands !== undefined && job.againAtMs === Number.NEGATIVE_INFINITY,
    );
    for (const job of waiting) job.stands = undefined;
    if (waiting.length > 0) this.#options.onChanged();
  }

  #peers(): TransferPeer[] {
    const peers = [...this.#options.sessions()].filter(({ isClosed }) => !isClosed);
    return peers.sort((a, b) => Number(b.withRelay) - Number(a.withRelay));
  }

  // Upload

  async #upload(job: Job): Promise<StallReason | undefined> {
    const relays = this.#peers().filter(({ withRelay }) => withRelay);
    const relay = relays.find(({ mode }) => mode === "write");
    const without = relays.length === 0 ? "offline" : "read only";
    const end = relay === undefined ? without : await this.#uploadTo(relay, job);
    if (end === undefined || job.isShared || job.isLeft) return end;
    const isOnOtherDevice = await this.#isOnOtherDevice(job);
    if (isOnOtherDevice && !job.isLeft) {
      job.isShared = true;
      this.#options.onShared(job.object);
    }
    return end;
  }

  async #isOnOtherDevice({ object }: Job): Promise<boolean> {
    for (const peer of this.#peers()) {
      if (peer.withRelay || !peer.keeps) continue;
      const reply = await peer.askForBlob({ type: "keep", blobs: object.chunks });
      if (reply.type === "lacking" && reply.blobs.length === 0) return true;
    }
    return false;
  }

  async #uploadTo(relay: TransferPeer, job: Job): Promise<StallReason | undefined> {
    const { chunks } = job.object;
    const lacking: BlobId[] = [];
    for (let at = 0; at < chunks.length; at += blobListMax) {
      const blobs = chunks.slice(at, at + blobListMax);
      const reply = await relay.askForBlob({ type: "keep", blobs });
      if (reply.type !== "lacking") return "offline";
      lacking.push(...reply.blobs);
    }
    this.#setProgress(job, chunks.length - lacking.length);
    const uploadWorker = async (): Promise<StallReason | undefined> => {
      for (let id = lacking.shift(); id !== undefined; id = lacking.shift()) {
        const stands = job.isLeft ? "offline" : await this.#uploadChunk(relay, id);
        if (stands !== undefined) {
          lacking.length = 0;
          return stands;
        }
        this.#setProgress(job, job.chunks + 1);
      }
      return undefined;
    };
    const workers = Array.from({ length: concurrentChunksMax }, uploadWorker);
    try {
      return (await Promise.all(workers)).find((end) => end !== undefined);
    } finally {
      // If one worker throws, wait for the others, whose progress would clear the stall reason.
      lacking.length = 0;
      await Promise.allSettled(workers);
    }
  }

  async #uploadChunk(relay: TransferPeer, id: BlobId): Promise<StallReason | undefined> {
    const { shelf, suite } = this.#options;
    const bytes = await shelf.chunk(id);
    if (bytes === undefined || (await fileChunkIdOf(suite, bytes)) !== id) return "damaged";
    const reply = await relay.askForBlob({ type: "blob", bytes });
    if (reply.type !== "kept") return "offline";
    if (reply.code === codes.quota) return "no room there";
    return reply.code === 0 ? undefined : "refused";
  }

  // Download

  async #download(job: Job): Promise<StallReason | undefined> {
    const { shelf, clock } = this.#options;
    const { object } = job;
    const { chunks } = object;
    this.#setProgress(job, await shelf.heldChunks(object, job.chunks));
    if (job.chunks === 0) await shelf.keep({ object, as: "coming", atMs: clock.now() });
    while (job.chunks < chunks.length && !job.isLeft) {
      const next = chunks.slice(job.chunks, job.chunks + concurrentChunksMax);
      const fetched = await Promise.all(
        next.map(async (id) => ({ id, bytes: await this.#fetchChunk(job, id) })),
      );
      const received = [];
      for (const { id, bytes } of fetched) {
        if (bytes === undefined) break;
        received.push({ id, bytes });
      }
      // The message may have been deleted meanwhile, along with the stored chunks.
      if (job.isLeft) return "offline";
      if (received.length > 0) await shelf.put(received);
      this.#setProgress(job, job.chunks + received.length);
      if (received.length < next.length) return this.#peers().length === 0 ? "offline" : "nowhere";
    }
    if (job.isLeft) return "offline";
    await shelf.keep({ object, as: "whole", atMs: clock.now() });
    return undefined;
  }

  /** Fetches a chunk from any peer that has it, and verifies its hash. */
  async #fetchChunk(job: Job, id: BlobId): Promise<Uint8Array<ArrayBuffer> | undefined> {
    const others = this.#peers().filter((peer) => peer !== job.source);
    const last = job.source?.isClosed === false ? [job.source] : [];
    for (const peer of [...last, ...others]) {
      const reply = await peer.askForBlob({ type: "get", blob: id });
      if (reply.type !== "blob") continue;
      if ((await fileChunkIdOf(this.#options.suite, reply.bytes)) === id) {
        job.source = peer;
        return reply.bytes.slice();
      }
    }
    return undefined;
  }

  #setProgress(job: Job, fileChunks: number): void {
    // An automatic retry clears the stall reason only on progress, so the UI does not flicker.
    if (fileChunks > job.chunks || job.failures === 0) job.stands = undefined;
    job.chunks = fileChunks;
    if (!job.isLeft) this.#options.onChanged();
  }
}
