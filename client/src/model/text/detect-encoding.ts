/** Decodes bytes that are not UTF-8. Load it on demand: the detector has 700 KB of models. */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { concatBytes } from "@noble/hashes/utils.js";
import { decode, encodingExists, getDecoder } from "iconv-lite/web";
import { detect } from "jschardet";

/** With more single-byte encodings to choose from, the detector misreads short Western texts. */
const textEncodings = ["utf-8", "utf-16-le", "utf-16-be", "windows-1252", "cp932", "gb18030"];

/** Windows writes the names in a zip archive in the system's DOS code page, without naming it. */
const nameEncodings = ["cp850", "cp866", "cp932", "cp949", "gb18030", "big5hkscs"];

const chunkBytes = 1 << 20;

export interface DecodedText {
  readonly text: string;
  /** The encoding, if some characters may be wrong. */
  readonly guessed: string | undefined;
}

/**
 * One of `textEncodings`. Undefined for binary data.
 * @param isMarkup HTML and XML can declare any encoding.
 */
export function detectEncoding(bytes: Uint8Array, isMarkup = false): string | undefined {
  const options = isMarkup ? {} : { detectEncodings: textEncodings };
  // Without the spaces, text that starts like a known format, such as "BMW", counts as binary.
  const spaced = concatBytes(Uint8Array.of(0x20, 0x20), bytes);
  const encoding = getBOMEncoding(bytes) ?? detect(spaced, options).encoding;
  return encoding !== null && encodingExists(encoding) ? encoding : undefined;
}

/** Null characters are dropped. */
export function decodeDetected(bytes: Uint8Array, isMarkup: boolean): DecodedText | undefined {
  const encoding = detectEncoding(bytes, isMarkup);
  if (encoding === undefined) return undefined;
  const text = decode(bytes, encoding).replaceAll("\0", "");
  const isDeclared = /^utf/iu.test(encoding) || (isMarkup && /charset=|encoding=/iu.test(text));
  return { text, guessed: isDeclared && !text.includes("\uFFFD") ? undefined : encoding };
}

/** For XML too large to hold as one string. Bytes that are invalid in its encoding become U+FFFD. */
export async function* xmlChunks(blob: Blob): AsyncGenerator<string> {
  const read = async (at: number, length: number): Promise<Uint8Array> =>
    new Uint8Array(await blob.slice(at, at + length).arrayBuffer());
  // Without a declaration or a byte order mark, XML is UTF-8.
  const declared = detectEncoding(await read(0, 64), true) ?? "ascii";
  const decoder = getDecoder(declared === "ascii" ? "utf-8" : declared);
  for (let at = 0; at < blob.size; at += chunkBytes)
    yield decoder.write(await read(at, chunkBytes));
  yield decoder.end() ?? "";
}

export interface NameDecoder {
  readonly encoding: string;
  readonly decode: (name: Uint8Array) => string;
}

/** One guess for all of an archive's names that are not UTF-8. */
export function nameDecoder(names: readonly Uint8Array[]): NameDecoder {
  const lines = Uint8Array.from(names.flatMap((name) => [...name, 0x0a]));
  const encoding = detect(lines, { detectEncodings: nameEncodings }).encoding ?? "cp850";
  return { encoding, decode: (name) => decode(name, encoding) };
}
