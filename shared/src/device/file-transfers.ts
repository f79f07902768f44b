/**
 * Files on their way in the leading tab: own ones to a relay, others' from a relay or a device that has them.
 * Each goes piece by piece, a few at a time. Whatever ends it (a relay, a tab, the network), the same is done
 * again: a relay is asked which pieces it lacks, and of what comes in those that are here count.
 *
 *   waiting ──due──▶ moving ──all there──▶ gone from here
 *      ▲               │
 *      └───failed──────┘   until somebody connects or asks for it, or after a while
 */
import { nameOfObject } from "../chat/file.ts";
import type { ObjectRef } from "../crypto/sealed-object.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Clock } from "../env.ts";
import type { BlobId } from "../id/id.ts";
import { blobListMax, pieceIdOf } from "../log/blob.ts";
import { codes } from "../protocol/codes.ts";
import type { Session } from "../sync/session.ts";
import type { FileShelf } from "./file-shelf.ts";
import { KvFailure } from "./kv.ts";

/** Why a file does not move. */
export type Standstill =
  /** Nobody is connected who would take it, or could have it. */
  | "offline"
  /** Nobody who is connected has all of it. */
  | "nowhere"
  /** The relay has no room left for files of this space. */
  | "no room there"
  /** An owner has had it deleted from the relay for good. */
  | "refused"
  /** This person was made a reader since. */
  | "read only"
  /** This device's disk does not answer. */
  | "disk fails"
  /** This device's disk is full. */
  | "no room here"
  /** This device has lost a piece of its own file, and nobody has it. */
  | "damaged";

export interface Transfer {
  readonly way: "out" | "in";
  /** Bytes that are there, of `size`; for people to look at. */
  readonly bytes: number;
  readonly size: number;
  /** Undefined while it moves, or waits for its turn. */
  readonly stands: Standstill | undefined;
}

type Party = Pick<Session, "isClosed" | "withRelay" | "keeps" | "mode" | "askForBlob">;

export interface FileTransfersOptions {
  readonly clock: Clock;
  readonly suite: Pick<Suite, "hash" | "hashLong">;
  readonly shelf: FileShelf;
  readonly sessions: () => Iterable<Party>;
  /** All of it is at a relay, or on this device. @param source of its last piece. */
  readonly onDone: (object: ObjectRef, way: Transfer["way"], source: Party | undefined) => void;
  /** Another device has all of what no relay has yet: it is safe to lose this one. */
  readonly onShared: (object: ObjectRef) => void;
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

interface Job {
  readonly object: ObjectRef;
  readonly way: Transfer["way"];
  pieces: number;
  /** In a row, while nobody new has come. */
  failures: number;
  stands: Standstill | undefined;
  isMoving: boolean;
  againAtMs: number;
  isLeft: boolean;
  isShared: boolean;
  /** Who had the last piece has the next one. */
  source: Party | undefined;
}

/** Files each way, so that a photo does not wait behind a film. */
const jobsAtOnce = 3;
/** More than anybody sees at once; a device that fetches everything has thousands. */
const factsMax = 500;
/** Pieces of a file: in a frame as in a request they have 192 KiB. */
const piecesAtOnce = 4;
/** Others may have it meanwhile, or have made room; each time it takes twice as long to find out. */
const againAfterMs = 15_000;
/** A message is there before its files, and whoever looks at them then waits for seconds, or for hours. */
const lookAgainAfterMs = 1_000;
const pauseMsMax = 10 * 60_000;
/** What another device was given is on its disk by then. */
const keptAfterMs = 1_000;

const keyOf = (object: ObjectRef, way: Transfer["way"]): string => `${way} ${nameOfObject(object)}`;

export class FileTransfers {
  readonly #options: FileTransfersOptions;
  /** By way and file: one that is fetched may have to go out as well. */
  readonly #jobs = new Map<string, Job>();
  readonly #moving = { out: 0, in: 0 };
  /** Counts who came: what failed by then is tried with them at once. */
  #comings = 0;
  #closed = false;

  constructor(options: FileTransfersOptions) {
    this.#options = options;
  }

  /** Of the newest: all tabs are told with every change. */
  get facts(): ReadonlyMap<BlobId, Transfer> {
    const facts = new Map<BlobId, Transfer>();
    for (const { object, way, pieces, stands } of [...this.#jobs.values()].slice(-factsMax)) {
      const { size, chunks } = object;
      facts.set(nameOfObject(object), {
        way,
        size,
        stands,
        bytes: Math.floor((size * pieces) / chunks.length),
      });
    }
    return facts;
  }

  /** Takes on what is to go out and is not on its way yet. */
  async send(): Promise<void> {
    for (const object of await this.#options.shelf.outgoing()) this.#begin(object, "out");
  }

  /** A relay has lost some of it. */
  bringAgain(object: ObjectRef): void {
    this.#begin(object, "out");
  }

  /** Somebody looks at it. */
  fetch(object: ObjectRef): void {
    this.#begin(object, "in");
  }

  /** What came stays, and counts when it is fetched again. */
  leave(object: ObjectRef): void {
    for (const way of ["out", "in"] as const) {
      const job = this.#jobs.get(keyOf(object, way));
      if (job === undefined) continue;
      job.isLeft = true;
      // What it still waits for keeps nobody from their turn.
      if (job.isMoving) this.#moving[way]--;
      this.#jobs.delete(keyOf(object, way));
    }
    this.#options.onChanged();
    this.tick();
  }

  /** Somebody has come who may take what waits, or have it; or a person thinks so. */
  connected(): void {
    this.#comings++;
    for (const job of this.#jobs.values()) {
      job.failures = 0;
      job.againAtMs = Number.NEGATIVE_INFINITY;
    }
    this.#tryAnew();
  }

  /** Another device was given a piece: with the last of a file it may have all of it in a moment. */
  lent(piece: BlobId): void {
    const { clock, onChanged } = this.#options;
    for (const job of this.#jobs.values()) {
      if (job.way !== "out" || job.isShared || job.object.chunks.at(-1) !== piece) continue;
      job.againAtMs = Math.min(job.againAtMs, clock.now() + keptAfterMs);
      onChanged();
    }
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const job of this.#jobs.values()) {
      // Who waits for a turn is called by whoever ends theirs.
      if (job.isMoving || this.#moving[job.way] === jobsAtOnce) continue;
      if (job.stands !== undefined) wake = Math.min(wake, job.againAtMs);
    }
    return wake;
  }

  tick(): void {
    if (this.#closed) return;
    const now = this.#options.clock.now();
    for (const way of ["out", "in"] as const) {
      const places = jobsAtOnce - this.#moving[way];
      if (places === 0) continue;
      [...this.#jobs.values()]
        .filter((job) => job.way === way && !job.isMoving && job.againAtMs <= now)
        .sort((a, b) => a.object.size - b.object.size)
        .slice(0, places)
        .forEach((job) => void this.#move(job));
    }
  }

  close(): void {
    this.#closed = true;
    for (const job of this.#jobs.values()) job.isLeft = true;
    this.#jobs.clear();
  }

  #begin(object: ObjectRef, way: Transfer["way"]): void {
    const key = keyOf(object, way);
    if (this.#closed) return;
    const known = this.#jobs.get(key);
    if (known !== undefined) {
      // Asked for again: somebody wants to know now.
      known.failures = 0;
      if (!known.isMoving) known.againAtMs = Number.NEGATIVE_INFINITY;
    } else {
      const againAtMs = Number.NEGATIVE_INFINITY;
      const fresh = { pieces: 0, failures: 0, stands: undefined, source: undefined, againAtMs };
      const still = { isMoving: false, isLeft: false, isShared: false };
      this.#jobs.set(key, { object, way, ...fresh, ...still });
      this.#options.onChanged();
    }
    this.tick();
  }

  async #move(job: Job): Promise<void> {
    const { clock, onDone, onChanged, onBug } = this.#options;
    job.isMoving = true;
    this.#moving[job.way]++;
    const comings = this.#comings;
    let end: Standstill | undefined;
    try {
      end = job.way === "out" ? await this.#bring(job) : await this.#take(job);
    } catch (error) {
      end = "offline";
      if (!(error instanceof KvFailure)) onBug(error);
      else end = error.kind === "quota" ? "no room here" : "disk fails";
    }
    job.isMoving = false;
    if (job.isLeft) return;
    this.#moving[job.way]--;
    job.stands = end;
    const isNews = comings !== this.#comings;
    const firstMs = job.way === "in" ? lookAgainAfterMs : againAfterMs;
    const pauseMs = Math.min(pauseMsMax, firstMs * 2 ** job.failures);
    job.failures = isNews ? 0 : job.failures + 1;
    job.againAtMs = isNews ? Number.NEGATIVE_INFINITY : clock.now() + pauseMs;
    if (end === undefined) {
      this.#jobs.delete(keyOf(job.object, job.way));
      onDone(job.object, job.way, job.source);
    }
    onChanged();
    if (isNews) this.#tryAnew();
    else this.tick();
  }

  /** Somebody has come, so why they stood may be over: those that are due move, or wait for their turn. */
  #tryAnew(): void {
    this.tick();
    const waiting = [...this.#jobs.values()].filter(
      (job) =>
        !job.isMoving && job.stands !== undefined && job.againAtMs === Number.NEGATIVE_INFINITY,
    );
    for (const job of waiting) job.stands = undefined;
    if (waiting.length > 0) this.#options.onChanged();
  }

  #parties(): Party[] {
    const parties = [...this.#options.sessions()].filter(({ isClosed }) => !isClosed);
    return parties.sort((a, b) => Number(b.withRelay) - Number(a.withRelay));
  }

  // Out

  async #bring(job: Job): Promise<Standstill | undefined> {
    const relays = this.#parties().filter(({ withRelay }) => withRelay);
    const relay = relays.find(({ mode }) => mode === "write");
    const without = relays.length === 0 ? "offline" : "read only";
    const end = relay === undefined ? without : await this.#bringTo(relay, job);
    if (end === undefined || job.isShared || job.isLeft) return end;
    const isElsewhere = await this.#isElsewhere(job);
    if (isElsewhere && !job.isLeft) {
      job.isShared = true;
      this.#options.onShared(job.object);
    }
    return end;
  }

  async #isElsewhere({ object }: Job): Promise<boolean> {
    for (const party of this.#parties()) {
      if (party.withRelay || !party.keeps) continue;
      const answer = await party.askForBlob({ type: "keep", blobs: object.chunks });
      if (answer.type === "lacking" && answer.blobs.length === 0) return true;
    }
    return false;
  }

  async #bringTo(relay: Party, job: Job): Promise<Standstill | undefined> {
    const { chunks } = job.object;
    const lacking: BlobId[] = [];
    for (let at = 0; at < chunks.length; at += blobListMax) {
      const blobs = chunks.slice(at, at + blobListMax);
      const answer = await relay.askForBlob({ type: "keep", blobs });
      if (answer.type !== "lacking") return "offline";
      lacking.push(...answer.blobs);
    }
    this.#has(job, chunks.length - lacking.length);
    const bring = async (): Promise<Standstill | undefined> => {
      for (let id = lacking.shift(); id !== undefined; id = lacking.shift()) {
        const stands = job.isLeft ? "offline" : await this.#bringPiece(relay, id);
        if (stands !== undefined) {
          lacking.length = 0;
          return stands;
        }
        this.#has(job, job.pieces + 1);
      }
      return undefined;
    };
    const bringing = Array.from({ length: piecesAtOnce }, bring);
    try {
      return (await Promise.all(bringing)).find((end) => end !== undefined);
    } finally {
      // Where one has thrown the others end first: their progress would hide that it stands.
      lacking.length = 0;
      await Promise.allSettled(bringing);
    }
  }

  async #bringPiece(relay: Party, id: BlobId): Promise<Standstill | undefined> {
    const { shelf, suite } = this.#options;
    const bytes = await shelf.piece(id);
    if (bytes === undefined || (await pieceIdOf(suite, bytes)) !== id) return "damaged";
    const answer = await relay.askForBlob({ type: "blob", bytes });
    if (answer.type !== "kept") return "offline";
    if (answer.code === codes.quota) return "no room there";
    return answer.code === 0 ? undefined : "refused";
  }

  // In

  async #take(job: Job): Promise<Standstill | undefined> {
    const { shelf, clock } = this.#options;
    const { object } = job;
    const { chunks } = object;
    this.#has(job, await shelf.heldPieces(object, job.pieces));
    if (job.pieces === 0) await shelf.keep({ object, as: "coming", atMs: clock.now() });
    while (job.pieces < chunks.length && !job.isLeft) {
      const next = chunks.slice(job.pieces, job.pieces + piecesAtOnce);
      const come = await Promise.all(
        next.map(async (id) => ({ id, bytes: await this.#piece(job, id) })),
      );
      const here = [];
      for (const { id, bytes } of come) {
        if (bytes === undefined) break;
        here.push({ id, bytes });
      }
      // Its message may have been deleted meanwhile, and with it all that was here.
      if (job.isLeft) return "offline";
      if (here.length > 0) await shelf.put(here);
      this.#has(job, job.pieces + here.length);
      if (here.length < next.length) return this.#parties().length === 0 ? "offline" : "nowhere";
    }
    if (job.isLeft) return "offline";
    await shelf.keep({ object, as: "whole", atMs: clock.now() });
    return undefined;
  }

  /** From whoever has it; believed by its hash. */
  async #piece(job: Job, id: BlobId): Promise<Uint8Array<ArrayBuffer> | undefined> {
    const others = this.#parties().filter((party) => party !== job.source);
    const last = job.source?.isClosed === false ? [job.source] : [];
    for (const party of [...last, ...others]) {
      const answer = await party.askForBlob({ type: "get", blob: id });
      if (answer.type !== "blob") continue;
      if ((await pieceIdOf(this.#options.suite, answer.bytes)) === id) {
        job.source = party;
        return answer.bytes.slice();
      }
    }
    return undefined;
  }

  #has(job: Job, pieces: number): void {
    // A try that nobody asked for is news once it gets somewhere: else the reason would flicker.
    if (pieces > job.pieces || job.failures === 0) job.stands = undefined;
    job.pieces = pieces;
    if (!job.isLeft) this.#options.onChanged();
  }
}
