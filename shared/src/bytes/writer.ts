/**
 * Encodes the binary notation of docs/protocol.md section 1: big-endian fixed-width integers,
 * shortest-form LEB128 varints, and length-prefixed bytes and text. On hot paths, pass the exact
 * capacity to avoid a copy.
 */
export class Writer {
  #buffer: Uint8Array<ArrayBuffer>;
  #length = 0;

  /** @param capacityOrBuffer by default, the writer borrows a shared scratch buffer. */
  constructor(capacityOrBuffer?: number | Uint8Array<ArrayBuffer>) {
    if (capacityOrBuffer instanceof Uint8Array) this.#buffer = capacityOrBuffer;
    else if (capacityOrBuffer === undefined && scratch !== undefined) {
      this.#buffer = scratch;
      scratch = undefined;
    } else this.#buffer = new Uint8Array(capacityOrBuffer ?? scratchBytes);
  }

  get length(): number {
    return this.#length;
  }

  u8(value: number): this {
    assertWidth(value, 0x100);
    const at = this.#grow(1);
    this.#buffer[at] = value;
    return this;
  }

  u16(value: number): this {
    assertWidth(value, 0x1_0000);
    const at = this.#grow(2);
    this.#buffer[at] = value >>> 8;
    this.#buffer[at + 1] = value;
    return this;
  }

  u32(value: number): this {
    assertWidth(value, 0x1_0000_0000);
    this.#word(this.#grow(4), value);
    return this;
  }

  /** A number up to 2^53 − 1 in eight bytes. */
  u64(value: number): this {
    assertCount(value);
    const at = this.#grow(8);
    this.#word(at, Math.floor(value / 0x1_0000_0000));
    this.#word(at + 4, value);
    return this;
  }

  varint(value: number): this {
    assertCount(value);
    let at = this.#grow(varintLength(value));
    const buffer = this.#buffer;
    let rest = value;
    // Bit operators stop at 32 bits, so one division splits off the low 28.
    if (value >= 2 ** 28) {
      rest = Math.floor(value / 2 ** 28);
      const low = value - rest * 2 ** 28;
      for (let shift = 0; shift < 28; shift += 7) buffer[at++] = (low >>> shift) | 0x80;
    }
    for (; rest >= 0x80; rest >>>= 7) buffer[at++] = rest | 0x80;
    buffer[at] = rest;
    return this;
  }

  raw(bytes: Uint8Array): this {
    const at = this.#grow(bytes.length);
    this.#buffer.set(bytes, at);
    return this;
  }

  /** Writes a fixed-width field. A different length is a bug, and throws. */
  fixed(bytes: Uint8Array, width: number): this {
    if (bytes.length !== width)
      throw new RangeError(`the field has ${bytes.length} bytes, not ${width}`);
    return this.raw(bytes);
  }

  bytes(bytes: Uint8Array): this {
    return this.varint(bytes.length).raw(bytes);
  }

  text(text: string): this {
    return this.bytes(utf8.encode(text));
  }

  list<T>(items: readonly T[], write: (writer: Writer, item: T) => void): this {
    this.varint(items.length);
    for (const item of items) write(this, item);
    return this;
  }

  zeros(count: number): this {
    const at = this.#grow(count);
    this.#buffer.fill(0, at, at + count);
    return this;
  }

  /**
   * Returns the bytes written so far, which the caller then owns. A full buffer is returned without
   * a copy, because any later write moves to a larger buffer.
   */
  finish(): Uint8Array<ArrayBuffer> {
    const buffer = this.#buffer;
    if (this.#length === buffer.length) return buffer;
    const bytes = buffer.slice(0, this.#length);
    if (buffer.length === scratchBytes) {
      scratch = buffer;
      // This buffer is full, so a later write copies it and cannot change the returned bytes.
      this.#buffer = bytes;
    }
    return bytes;
  }

  #word(at: number, value: number): void {
    const buffer = this.#buffer;
    // Storing a byte keeps the low eight bits, and `>>>` the low 32.
    buffer[at] = value >>> 24;
    buffer[at + 1] = value >>> 16;
    buffer[at + 2] = value >>> 8;
    buffer[at + 3] = value;
  }

  #grow(count: number): number {
    const at = this.#length;
    const needed = at + count;
    if (needed > this.#buffer.length) {
      const larger = new Uint8Array(Math.max(needed, this.#buffer.length * 2, 16));
      larger.set(this.#buffer);
      this.#buffer = larger;
    }
    this.#length = needed;
    return at;
  }
}

const utf8 = new TextEncoder();

/**
 * The size of the shared scratch buffer. Most outputs are smaller, and allocating it costs as much
 * as filling it. A writer takes it exclusively, so an overlapping writer allocates its own.
 */
const scratchBytes = 1_024;
let scratch: Uint8Array<ArrayBuffer> | undefined;

/** The encoded length of a varint, in bytes. */
export function varintLength(value: number): number {
  let length = 1;
  for (let limit = 0x80; value >= limit; limit *= 0x80) length++;
  return length;
}

function assertWidth(value: number, end: number): void {
  if (!Number.isInteger(value) || value < 0 || value >= end) {
    throw new RangeError(`${value} is not an unsigned integer below ${end}`);
  }
}

function assertCount(value: number): void {
  if (!Number.isSafeInteger(value) || value < 0) {
    throw new RangeError(`${value} is not an unsigned safe integer`);
  }
}
