/** Validates the text of a new or edited message. The composer shows the reason for a refusal. */
import { limits } from "../protocol/limits.ts";

export interface TextRefusal {
  readonly kind: "refused";
  /** `empty`: only white space. `not text`: it contains a lone surrogate. */
  readonly reason: "empty" | "too long" | "not text";
  /** The text's length in UTF-8. */
  readonly bytes: number;
  readonly bytesMax: number;
}

/** Returns the text as UTF-8, or the reason why it cannot be sent. */
export function encodeText(text: string): Uint8Array<ArrayBuffer> | TextRefusal {
  const utf8 = new TextEncoder().encode(text);
  const refused = (reason: TextRefusal["reason"]): TextRefusal => ({
    kind: "refused",
    reason,
    bytes: utf8.length,
    bytesMax: limits.postBytesMax,
  });
  if (text.trim() === "") return refused("empty");
  // UTF-8 would replace a lone surrogate, so recipients would see different text.
  if (!text.isWellFormed()) return refused("not text");
  if (utf8.length > limits.postBytesMax) return refused("too long");
  return utf8;
}
