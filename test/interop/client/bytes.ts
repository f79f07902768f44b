/** The field types of section 1. Section numbers refer to docs/protocol.md. */

export class ProtocolError extends Error {}

export function check(condition: unknown, message: string): asserts condition {
  if (!condition) throw new ProtocolError(message);
}

/** Returns undefined for invalid input, where the protocol ignores it instead of disconnecting. */
export function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

export const concat = (...parts: Uint8Array[]): Buffer => Buffer.concat(parts);
export const zeros = (length: number): Buffer => Buffer.alloc(length);
export const hex = (value: Buffer): string => value.toString("hex");
export const fromHex = (value: string): Buffer => Buffer.from(value, "hex");
export const u8 = (...values: number[]): Buffer => Buffer.from(values);
export const u32 = (value: number): Buffer => fromHex(value.toString(16).padStart(8, "0"));
export const u64 = (value: number): Buffer => fromHex(value.toString(16).padStart(16, "0"));
export const bytes = (value: Buffer): Buffer => concat(varint(value.length), value);
export const text = (value: string): Buffer => bytes(Buffer.from(value));
export const list = (items: Buffer[]): Buffer => concat(varint(items.length), ...items);

export function varint(value: number): Buffer {
  return value < 128 ? u8(value) : concat(u8(128 + (value % 128)), varint(Math.floor(value / 128)));
}

export class Reader {
  /** The bytes not read yet. */
  rest: Buffer;

  constructor(input: Buffer) {
    this.rest = input;
  }

  take(length: number): Buffer {
    check(length >= 0 && length <= this.rest.length, "Truncated field");
    const field = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return field;
  }

  u8(): number {
    return this.take(1).readUInt8();
  }

  varint(): number {
    let value = 0;
    for (let index = 0; index < 8; index++) {
      const byte = this.u8();
      value += (byte % 128) * 128 ** index;
      if (byte >= 128) continue;
      check((byte > 0 || index === 0) && Number.isSafeInteger(value), "Invalid varint");
      return value;
    }
    throw new ProtocolError("Overlong varint");
  }

  bytes(): Buffer {
    return this.take(this.varint());
  }

  text(): string {
    const encoded = this.bytes();
    const decoded = encoded.toString();
    check(encoded.equals(Buffer.from(decoded)), "Invalid UTF-8");
    return decoded;
  }

  list<T>(readItem: () => T): T[] {
    const length = this.varint();
    check(length <= this.rest.length, "Truncated list");
    return Array.from({ length }, readItem);
  }

  end(): void {
    check(this.rest.length === 0, "Trailing bytes");
  }
}
