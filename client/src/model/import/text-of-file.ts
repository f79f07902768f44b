/** Decodes imported text. Encodings and line endings are normalised here, so no parser has to know them. */

export interface ReadText {
  /** With LF line endings and no byte order mark. */
  readonly text: string;
  /** The encoding, if it had to be guessed: some characters may be wrong. */
  readonly guessed: string | undefined;
}

/** Undefined for binary data. */
export function textOfBytes(bytes: Uint8Array): ReadText | undefined {
  const wide = utf16Of(bytes);
  if (wide !== undefined) return { text: decoded(bytes, wide), guessed: undefined };
  if (bytes.includes(0)) return undefined;
  const utf8 = strictly(bytes, "utf-8");
  const text = utf8 ?? strictly(bytes, declaredEncoding(bytes) ?? "utf-8");
  if (text !== undefined) return { text: normalized(text), guessed: undefined };
  // One bad byte does not make the rest of a UTF-8 file Windows-1252.
  const lenient = decoded(bytes, "utf-8");
  const count = (form: RegExp) => lenient.match(form)?.length ?? 0;
  return count(/\P{ASCII}/gu) > 2 * count(/\uFFFD/gu)
    ? { text: lenient, guessed: "damaged UTF-8" }
    : { text: decoded(bytes, "windows-1252"), guessed: "Windows-1252" };
}

/** For a file that is text even if it has stray null bytes. */
export const lenientTextOf = (bytes: Uint8Array): ReadText | undefined =>
  textOfBytes(bytes) ?? textOfBytes(bytes.filter(Boolean));

/** For XML too large to hold as one string. Bytes that are invalid in its encoding become U+FFFD. */
export async function* textChunksOf(blob: Blob): AsyncGenerator<string> {
  const read = async (at: number) =>
    new Uint8Array(await blob.slice(at, at + chunkBytes).arrayBuffer());
  const head = await read(0);
  const decoder = new TextDecoder(utf16Of(head) ?? declaredEncoding(head) ?? "utf-8");
  let held = "";
  for (let at = 0; at < blob.size; at += chunkBytes) {
    const stream = at + chunkBytes < blob.size;
    const text = held + decoder.decode(await read(at), { stream });
    held = stream && text.endsWith("\r") ? "\r" : "";
    yield text.slice(0, text.length - held.length).replaceAll(/\r\n?/gu, "\n");
  }
}

const chunkBytes = 1 << 20;

/** Undefined if the bytes are invalid in that encoding, or the encoding is unknown. */
export function strictly(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function utf16Of(bytes: Uint8Array): string | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const head = bytes.subarray(0, 1_024);
  if (bytes.length % 2 === 1 || !head.includes(0)) return undefined;
  // Without a byte order mark: a good share of ASCII and no control characters.
  return ["utf-16le", "utf-16be"].find((encoding) => {
    const text = new TextDecoder(encoding).decode(head);
    const ascii = text.match(/[\n -~]/gu)?.length ?? 0;
    return ascii * 10 > text.length && !/(?![\t\n\r])\p{Cc}/u.test(text);
  });
}

/** The encoding that HTML or XML declares. A declaration readable as ASCII cannot be UTF-16. */
function declaredEncoding(bytes: Uint8Array): string | undefined {
  const head = new TextDecoder().decode(bytes.subarray(0, 2_048));
  const name = /<(?:meta|\?xml)[^>]*(?:charset|encoding)=["']?(?!utf)([\w-]+)/iu.exec(head)?.[1];
  return name !== undefined && strictly(new Uint8Array(), name) === "" ? name : undefined;
}

const normalized = (text: string): string =>
  text.replace(/^\uFEFF+/u, "").replaceAll(/\r\n?/gu, "\n");

const decoded = (bytes: Uint8Array, encoding: string): string =>
  normalized(new TextDecoder(encoding).decode(bytes).replaceAll("\0", ""));
