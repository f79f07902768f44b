/** Replies to a peer's blob requests, with a limit on how many run concurrently. */
import { type Code, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Frame } from "../protocol/messages.ts";
import type { BlobShelf } from "./blob-requests.ts";
import type { Effects } from "./effects.ts";

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;
type BlobFrame = Of<"keep"> | Of<"get"> | Of<"blob">;

export interface BlobAnswersOptions {
  readonly mySpace: number;
  readonly shelf: BlobShelf;
  readonly effects: Effects;
  /** Whether the peer may upload blobs. At a relay, read-only members may not. */
  readonly mayKeep: boolean;
  readonly isClosed: () => boolean;
  readonly send: (frame: Frame) => void;
  /** Called when the peer exceeds the limit on concurrent requests. */
  readonly onTooMany: () => void;
  /** Called when the blob store fails. The peer retries in a new session. */
  readonly onFailed: (code: Code) => void;
}

export class BlobAnswers {
  readonly #options: BlobAnswersOptions;
  #pending = 0;

  constructor(options: BlobAnswersOptions) {
    this.#options = options;
  }

  answer(frame: BlobFrame): void {
    const { effects, isClosed, send, onTooMany, onFailed } = this.#options;
    if (this.#pending >= limits.blobRequestsMax) return onTooMany();
    this.#pending++;
    const answered = (then: () => void): void => {
      this.#pending--;
      if (!isClosed()) then();
    };
    effects.start(
      this.#answerTo(frame),
      (reply) => answered(() => send(reply)),
      () => answered(() => onFailed(codes.unavailable)),
    );
  }

  async #answerTo(frame: BlobFrame): Promise<Frame> {
    const { shelf, mySpace: space, mayKeep } = this.#options;
    const { request } = frame;
    switch (frame.type) {
      case "keep":
        return { type: "lacking", space, request, blobs: await shelf.keep(frame.blobs) };
      case "get": {
        const bytes = await shelf.get(frame.blob);
        if (bytes === undefined) return { type: "lacking", space, request, blobs: [frame.blob] };
        return { type: "blob", space, request, isAnswer: true, bytes };
      }
      case "blob": {
        const code = mayKeep ? await shelf.put(frame.bytes.slice()) : codes.forbidden;
        return { type: "kept", space, request, code };
      }
    }
  }
}
