/**
 * A WebSocket client that is fast enough not to distort measurements. It parses only frame headers,
 * copies nothing, and masks frequent messages in advance.
 */
import { randomBytes } from "node:crypto";
import { connect, type Socket } from "node:net";

const nothing = Buffer.alloc(0);
/** All sockets read into this buffer, which saves an allocation and a stream event per read. */
const readBuffer = Buffer.alloc(65_536);

export class Wire {
  readonly #socket: Socket;
  /** The start of an incomplete frame. */
  #rest = nothing;
  #long: LongMessage | undefined;
  /** Longer messages are truncated. For callers that do not read them. */
  wholeBytesMax = Number.POSITIVE_INFINITY;
  /** A message is `bytes` from `begin` to `end`; the next read overwrites them. */
  onMessage: (bytes: Buffer, begin: number, end: number) => void = () => {};
  closed = false;

  static open(port: number, path: string): Promise<Wire> {
    return new Promise((resolve, reject) => {
      const callback = (length: number): boolean => {
        hear(readBuffer.subarray(0, length));
        return true;
      };
      const onread = { buffer: readBuffer, callback };
      const socket = connect({ port, host: "127.0.0.1", noDelay: true, onread });
      socket.once("error", reject);
      socket.write(
        [
          `GET ${path} HTTP/1.1`,
          `Host: 127.0.0.1:${port}`,
          "Connection: Upgrade",
          "Upgrade: websocket",
          "Sec-WebSocket-Version: 13",
          `Sec-WebSocket-Key: ${randomBytes(16).toString("base64")}`,
          "\r\n",
        ].join("\r\n"),
      );
      let answer = Buffer.alloc(0);
      let hear = (bytes: Buffer): void => {
        answer = Buffer.concat([answer, bytes]);
        const end = answer.indexOf("\r\n\r\n");
        if (end < 0) return;
        const head = answer.toString("latin1", 0, end);
        if (!head.startsWith("HTTP/1.1 101")) return reject(new Error(head));
        const wire = new Wire(socket);
        wire.#rest = answer.subarray(end + 4);
        hear = (more) => wire.#read(more);
        resolve(wire);
        // By then the caller has attached its listener.
        setImmediate(() => wire.#read(nothing));
      };
    });
  }

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("close", () => (this.closed = true));
    socket.on("error", () => {});
  }

  /** @param frames Complete frames, as returned by `masked`. */
  write(frames: Uint8Array): void {
    this.#socket.write(frames);
  }

  pause(): void {
    this.#socket.pause();
  }

  close(): void {
    this.#socket.destroy();
  }

  #read(bytes: Buffer): void {
    const after = this.#long === undefined ? bytes : this.#pass(this.#long, bytes);
    const chunk = this.#rest.length === 0 ? after : Buffer.concat([this.#rest, after]);
    this.#rest = nothing;
    let at = 0;
    while (at + 2 <= chunk.length) {
      let length = (chunk[at + 1] ?? 0) & 0x7f;
      let begin = at + 2;
      if (length >= 126) {
        begin = at + (length === 126 ? 4 : 10);
        if (begin > chunk.length) break;
        length = length === 126 ? chunk.readUInt16BE(at + 2) : chunk.readUInt32BE(at + 6);
      }
      const end = begin + length;
      if (end > chunk.length && length > this.wholeBytesMax && begin + headBytes <= chunk.length) {
        const head = Buffer.from(chunk.subarray(begin, begin + headBytes));
        this.#long = { bytes: head, begin: 0, end: length, missing: end - chunk.length };
        return;
      }
      if (end > chunk.length) break;
      const isBinary = ((chunk[at] ?? 0) & 0x0f) === 2;
      if (isBinary) this.onMessage(chunk, begin, end);
      at = end;
    }
    if (at < chunk.length) this.#rest = Buffer.from(chunk.subarray(at));
  }

  /** Skips the rest of a long message, and returns the bytes after it. */
  #pass(long: LongMessage, bytes: Buffer): Buffer {
    long.missing -= bytes.length;
    if (long.missing > 0) return nothing;
    this.#long = undefined;
    this.onMessage(long.bytes, long.begin, long.end);
    return bytes.subarray(bytes.length + long.missing);
  }
}

/** An incomplete binary message. */
interface LongMessage {
  readonly bytes: Buffer;
  readonly begin: number;
  readonly end: number;
  missing: number;
}

/** The minimum prefix of a message that is always kept. */
const headBytes = 64;

/** A binary message as a client frames it. */
export function masked(message: Uint8Array): Buffer {
  const { length } = message;
  const head = length < 126 ? 2 : length < 0x1_0000 ? 4 : 10;
  const frame = Buffer.alloc(head + 4 + length);
  frame[0] = 0x82;
  frame[1] = 0x80 | (head === 2 ? length : head === 4 ? 126 : 127);
  if (head === 4) frame.writeUInt16BE(length, 2);
  if (head === 10) frame.writeBigUInt64BE(BigInt(length), 2);
  const mask = randomBytes(4);
  mask.copy(frame, head);
  for (let index = 0; index < length; index++) {
    frame[head + 4 + index] = (message[index] ?? 0) ^ (mask[index & 3] ?? 0);
  }
  return frame;
}
