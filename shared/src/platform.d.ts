/**
 * The only two platform globals that the core uses. They behave identically in browsers and Node,
 * so they need no abstraction. Time, randomness, timers and keys are passed in instead.
 */
declare class TextEncoder {
  /** UTF-8; a lone surrogate becomes U+FFFD. */
  encode(input?: string): Uint8Array<ArrayBuffer>;
}

declare class TextDecoder {
  /** With `fatal`, bytes that are not UTF-8 throw a `TypeError` instead of becoming U+FFFD. */
  constructor(label?: "utf-8", options?: { fatal?: boolean; ignoreBOM?: boolean });
  decode(input?: Uint8Array | ArrayBuffer): string;
}
