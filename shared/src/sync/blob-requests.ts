/**
 * Queues one session's outgoing blob requests: renew, upload and download. Only a few are in flight
 * at a time, so that a large snapshot neither fills memory nor delays entries. The rest wait in
 * order.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { BlobId } from "../id/id.ts";
import { type Code, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame } from "../protocol/messages.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;

/** A request before the queue assigns its space and request numbers. */
export type BlobRequest =
  | { readonly type: "keep"; readonly blobs: readonly BlobId[] }
  | { readonly type: "get"; readonly blob: BlobId }
  | { readonly type: "blob"; readonly bytes: Uint8Array };

export type BlobAnswer =
  | Pick<Of<"lacking">, "type" | "blobs">
  | Pick<Of<"kept">, "type" | "code">
  | Pick<Of<"blob">, "type" | "bytes">
  /** The session ended, or the request timed out. */
  | { readonly type: "unanswered" };

/**
 * Sends a request outside the session, where it does not delay entries. Resolves to undefined if
 * the request must be sent as a frame instead.
 */
export type BlobsAside = (request: BlobRequest) => Promise<BlobAnswer | undefined>;

interface Waiting {
  readonly request: BlobRequest;
  readonly done: (answer: BlobAnswer) => void;
}

/** The timeout allows for a 200 KB frame on the slowest usable connection. */
const answerWithinMs = 60_000;

export interface BlobRequestQueueOptions {
  readonly nowMs: () => number;
  readonly send: (request: BlobRequest, number: number) => void;
}

export class BlobRequestQueue {
  readonly #options: BlobRequestQueueOptions;
  readonly #waiting: Waiting[] = [];
  readonly #open = new SparseMap<number, Waiting & { readonly deadlineMs: number }>();
  #next = 0;
  #closed = false;

  constructor(options: BlobRequestQueueOptions) {
    this.#options = options;
  }

  ask(request: BlobRequest): Promise<BlobAnswer> {
    if (this.#closed) return Promise.resolve(unanswered);
    return new Promise((done) => {
      this.#waiting.push({ request, done });
      this.#send();
    });
  }

  /** Handles a reply. Returns false if it matches no request, which is a protocol error. */
  answered(answer: Of<"lacking"> | Of<"kept"> | Of<"blob">): boolean {
    const asked = this.#open.get(answer.request);
    if (asked === undefined || !answers[asked.request.type].includes(answer.type)) return false;
    this.#open.delete(answer.request);
    asked.done(answer);
    this.#send();
    return true;
  }

  wakeAtMs(): number {
    let wake = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#open.rows.values()) wake = Math.min(wake, deadlineMs);
    return wake;
  }

  /** Whether a request has timed out, in which case the connection counts as dead. */
  expired(nowMs: number): boolean {
    return nowMs >= this.wakeAtMs();
  }

  close(): void {
    this.#closed = true;
    const all = [...this.#open.rows.values(), ...this.#waiting.splice(0)];
    this.#open.clear();
    for (const { done } of all) done(unanswered);
  }

  #send(): void {
    while (this.#open.size < limits.blobRequestsMax) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      const number = this.#next++;
      this.#open.set(number, { ...next, deadlineMs: this.#options.nowMs() + answerWithinMs });
      this.#options.send(next.request, number);
    }
  }
}

const unanswered: BlobAnswer = { type: "unanswered" };

const answers: Readonly<Record<BlobRequest["type"], readonly BlobAnswer["type"][]>> = {
  keep: ["lacking"],
  get: ["blob", "lacking"],
  blob: ["kept"],
};

/** The blob store that serves a peer's requests. */
export interface BlobShelf {
  /** Renews the leases of the stored blobs, and returns the missing ones in order. */
  keep(blobs: readonly BlobId[]): Promise<readonly BlobId[]>;
  get(blob: BlobId): Promise<Uint8Array | undefined>;
  /** Resolves to 0 once the blob is durable, or to an error code. */
  put(bytes: Uint8Array): Promise<Code | 0>;
}

/** An empty blob store that refuses uploads. */
export const noShelf: BlobShelf = {
  keep: (blobs) => Promise.resolve(blobs),
  get: () => Promise.resolve(undefined),
  put: () => Promise.resolve(codes.forbidden),
};
