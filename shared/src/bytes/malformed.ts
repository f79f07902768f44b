/**
 * The error for untrusted bytes that cannot be decoded. A `Reader` throws it and `decode` returns
 * it as a value, so hostile input never throws past a codec.
 */

/**
 * `form`: invalid bytes. `size`: a limit was exceeded. `type`: an unknown frame type. `version`: an
 * unsupported format or cipher suite. Sessions reply to each with a different code.
 */
export type Fault = "form" | "size" | "type" | "version";

export class Malformed extends Error {
  override readonly name = "Malformed";
  readonly kind = "malformed";
  readonly fault: Fault;

  constructor(message: string, fault: Fault = "form") {
    super(message);
    this.fault = fault;
  }
}

export const isMalformed = (value: unknown): value is Malformed => value instanceof Malformed;
