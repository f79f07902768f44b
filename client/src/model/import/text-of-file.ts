/** The words of a text file, in whatever encoding it was written. */

export interface ReadText {
  readonly text: string;
  /** It says nowhere which one it is: some letters may be others. */
  readonly guessed: string | undefined;
}

/** Undefined for what is no text. */
export function textOfBytes(bytes: Uint8Array): ReadText | undefined {
  const [first, second] = bytes;
  const marked = first === 0xff && second === 0xfe ? "utf-16le" : undefined;
  const encoding = first === 0xfe && second === 0xff ? "utf-16be" : marked;
  if (encoding !== undefined) return { text: cleaned(bytes, encoding), guessed: undefined };
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : { text, guessed: undefined };
  } catch {
    // What Windows wrote before UTF-8 has no zeros.
    if (bytes.includes(0)) return undefined;
    return { text: cleaned(bytes, "windows-1252"), guessed: "Windows-1252" };
  }
}

const cleaned = (bytes: Uint8Array, encoding: string): string =>
  new TextDecoder(encoding).decode(bytes).toWellFormed().replaceAll("\0", "");
