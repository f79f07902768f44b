/** Turns a file's bytes into text. The encoding detector is large, so UTF-8 files never load it. */
import type { DecodedText } from "./detect-encoding.ts";

/**
 * Reads UTF-8, UTF-16 or a Windows code page, with LF and no byte order mark. Undefined for binary data.
 * @param isMarkup HTML and XML can declare any encoding.
 */
export async function decodeText(
  bytes: Uint8Array,
  isMarkup = false,
): Promise<DecodedText | undefined> {
  const text = utf8Text(bytes);
  const read =
    text === undefined
      ? (await import("./detect-encoding.ts")).decodeDetected(bytes, isMarkup)
      : { text, guessed: undefined };
  return read && { ...read, text: normalizeText(read.text) };
}

/** Undefined if the bytes are invalid or include a null, as UTF-16 does. */
export function utf8Text(bytes: Uint8Array): string | undefined {
  try {
    return bytes.includes(0) ? undefined : new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

export const normalizeText = (text: string): string =>
  text.replace(/^\uFEFF+/u, "").replaceAll(/\r\n?/gu, "\n");
