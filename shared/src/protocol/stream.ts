/**
 * Carries frames over a data channel with a limited message size (docs/protocol.md section 8.5).
 * They form a stream of `length varint ‖ frame`, which is cut into messages. Small frames share a
 * message, and a large one spans several. `FrameCutter` is the sending side and `FrameJoiner` the
 * receiving side.
 */
import { Malformed } from "../bytes/malformed.ts";
import { Writer } from "../bytes/writer.ts";
import { limits } from "./limits.ts";

/** The largest message that works between all browsers. It is also efficient. */
export const messageBytesMax = 16_384;

export class FrameCutter {
  #parts: Uint8Array[] = [];
  /** The number of bytes of the first part that were already sent. */
  #cut = 0;
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** @param frame retained, not copied, until it is sent. */
  push(frame: Uint8Array): void {
    const length = new Writer(4).varint(frame.length).finish();
    this.#parts.push(length, frame);
    this.#bytes += length.length + frame.length;
  }

  take(): Uint8Array<ArrayBuffer> | undefined {
    if (this.#bytes === 0) return undefined;
    const message = new Uint8Array(Math.min(this.#bytes, messageBytesMax));
    let filled = 0;
    let taken = 0;
    for (const part of this.#parts) {
      const piece = part.subarray(this.#cut, this.#cut + message.length - filled);
      message.set(piece, filled);
      filled += piece.length;
      this.#cut += piece.length;
      if (this.#cut < part.length) break;
      this.#cut = 0;
      taken++;
    }
    this.#parts = this.#parts.slice(taken);
    this.#bytes -= message.length;
    return message;
  }
}

/** A length prefix has at most three bytes. */
const scaleMax = 0x80 ** 3;

export class FrameJoiner {
  /** The value of the length prefix read so far. */
  #length = 0;
  #scale = 1;
  #frame: Uint8Array<ArrayBuffer> | undefined;
  #filled = 0;

  /**
   * Returns the frames that this message completes, each in its own buffer. The stream is unusable
   * after an error.
   */
  push(message: Uint8Array): readonly Uint8Array[] | Malformed {
    const frames: Uint8Array[] = [];
    for (let at = 0; at < message.length;) {
      if (this.#frame === undefined) {
        const byte = message[at++] ?? 0;
        if (byte === 0) return new Malformed("an empty frame, or a length not in shortest form");
        this.#length += (byte & 0x7f) * this.#scale;
        this.#scale *= 0x80;
        const isLonger = byte >= 0x80;
        if (this.#length > limits.frameBytesMax || (isLonger && this.#scale >= scaleMax)) {
          return new Malformed("a frame longer than there may be", "size");
        }
        if (isLonger) continue;
        this.#frame = new Uint8Array(this.#length);
        this.#filled = 0;
      }
      const piece = message.subarray(at, at + this.#frame.length - this.#filled);
      this.#frame.set(piece, this.#filled);
      this.#filled += piece.length;
      at += piece.length;
      if (this.#filled < this.#frame.length) continue;
      frames.push(this.#frame);
      this.#frame = undefined;
      this.#length = 0;
      this.#scale = 1;
    }
    return frames;
  }
}
