/** Reads the start of a file as text, to detect its format where the name does not tell. */
import { decodeText } from "../text/decode-text.ts";
import type { VaultFile } from "./vault-file.ts";

/** The size limit for text files, which are read as one string. */
export const textBytesMax = 200_000_000;
const headBytes = 65_536;

/** Empty for a file that is damaged. One that is too large is not opened. */
export async function fileHead({ size, open }: VaultFile, signal: AbortSignal): Promise<string> {
  if (size > textBytesMax) return "";
  const bytes = await open(signal)
    .then((blob) => blob.slice(0, headBytes).arrayBuffer())
    .catch(() => new ArrayBuffer(0));
  signal.throwIfAborted();
  const head = new Uint8Array(bytes);
  // A character that is cut in two would make UTF-8 read as Windows-1252.
  const end = size > headBytes ? head.lastIndexOf(0x0a) : -1;
  return (await decodeText(end > 0 ? head.subarray(0, end) : head))?.text ?? "";
}
