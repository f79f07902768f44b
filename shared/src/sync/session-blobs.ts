/** Carries one session's blob requests and answers, in both directions. */
import { codes } from "../protocol/codes.ts";
import type { Frame } from "../protocol/messages.ts";
import { BlobAnswers } from "./blob-answers.ts";
import { type BlobAnswer, BlobRequestQueue, type BlobRequest } from "./blob-requests.ts";
import type { Session, SessionOwner } from "./session.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;

interface SessionBlobsOptions {
  readonly session: Session;
  readonly owner: Pick<SessionOwner, "shelf" | "effects">;
  readonly mayKeep: boolean;
}

export class SessionBlobs {
  readonly #options: SessionBlobsOptions;
  #lazyRequests: BlobRequestQueue | undefined;
  #lazyAnswers: BlobAnswers | undefined;

  constructor(options: SessionBlobsOptions) {
    this.#options = options;
  }

  get #requests(): BlobRequestQueue {
    const { session } = this.#options;
    return (this.#lazyRequests ??= new BlobRequestQueue({
      nowMs: () => session.connection.env.clock.now(),
      send: (request, number) => this.#askForBlob(request, number),
    }));
  }

  get #answers(): BlobAnswers {
    const { session, owner, mayKeep } = this.#options;
    return (this.#lazyAnswers ??= new BlobAnswers({
      mySpace: session.mySpace,
      shelf: owner.shelf,
      effects: owner.effects,
      mayKeep,
      isClosed: () => session.isClosed,
      send: (frame) => session.connection.send(frame),
      onTooMany: () => session.connection.end(codes.tooFast, "too many requests for blobs", 1_000),
      onFailed: (code) => session.leave(code, 0, "the store does not answer"),
    }));
  }

  ask(request: BlobRequest): Promise<BlobAnswer> {
    return this.#requests.ask(request);
  }

  onFrame(frame: Of<"keep" | "get" | "blob" | "lacking" | "kept">): void {
    switch (frame.type) {
      case "keep":
      case "get":
        return this.#answers.answer(frame);
      case "blob":
        return frame.isAnswer ? this.#onBlobAnswer(frame) : this.#answers.answer(frame);
      case "lacking":
      case "kept":
        return this.#onBlobAnswer(frame);
    }
  }

  wakeAtMs(): number {
    return this.#lazyRequests?.wakeAtMs() ?? Number.POSITIVE_INFINITY;
  }

  expired(nowMs: number): boolean {
    return this.#lazyRequests?.expired(nowMs) === true;
  }

  close(): void {
    this.#lazyRequests?.close();
  }

  #askForBlob(request: BlobRequest, number: number): void {
    const { session } = this.#options;
    const asked = { space: session.mySpace, request: number };
    if (request.type === "blob") {
      session.connection.send({ ...request, ...asked, isAnswer: false });
    } else session.connection.send({ ...request, ...asked });
  }

  #onBlobAnswer(frame: Of<"lacking"> | Of<"kept"> | Of<"blob">): void {
    // The transport owns the frame's buffer, so retained bytes must be copied.
    const own = frame.type === "blob" ? { ...frame, bytes: frame.bytes.slice() } : frame;
    if (this.#lazyRequests?.answered(own) === true) return;
    this.#options.session.connection.end(codes.outOfTurn, "an answer to no question");
  }
}
