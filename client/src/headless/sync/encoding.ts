/** Reads a note's file, and writes it again with the same encoding and line endings. */
import { strictly, textOfBytes } from "../../model/import/text-of-file.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { alignLines } from "./align.ts";

/** Returns text with LF and no byte order mark. Throws rather than guess, and corrupt a file. */
export function decodeFile(bytes: Uint8Array): string {
  const read = textOfBytes(bytes);
  if (read !== undefined && read.guessed === undefined && !isMixed(bytes)) return read.text;
  throw new SkeinError("invalid-input", "It is not UTF-8 or UTF-16 text. Save it as UTF-8.");
}

/** UTF-8 with UTF-16 appended, as PowerShell's `>>` leaves it, can pass for UTF-16 as a whole. */
function isMixed(bytes: Uint8Array): boolean {
  const end = bytes.indexOf(0) - 1;
  const start = end > 0 ? strictly(bytes.subarray(0, end), "utf-8") : undefined;
  return start !== undefined && !/(?![\t\n\r])\p{Cc}/u.test(start);
}

export function encodeLike(original: Uint8Array, text: string): Uint8Array {
  const old = decodeFile(original);
  const decode = (name: string): string =>
    new TextDecoder(name, { ignoreBOM: true }).decode(original);
  const isUsed = (name: string): boolean =>
    decode(name)
      .replace(/^\uFEFF+/u, "")
      .replaceAll(/\r\n?/gu, "\n") === old;
  const encoding = ["utf-8", "utf-16le", "utf-16be"].find(isUsed) ?? "utf-8";
  const raw = decode(encoding);
  const endings = raw.match(/\r\n?|\n/gu) ?? [];
  const lines = text.split("\n");
  const origins = new Set(endings).size > 1 ? alignLines(lines, old.split("\n")) : [];
  const ended = lines.map((line, at) =>
    at === lines.length - 1 ? line : line + (endings[origins[at] ?? 0] ?? endings[0] ?? "\n"),
  );
  const mark = /^\uFEFF*/u.exec(raw)?.[0] ?? "";
  const bytes = Buffer.from(mark + ended.join(""), encoding === "utf-8" ? "utf8" : "utf16le");
  return encoding === "utf-16be" ? bytes.swap16() : bytes;
}

/** A file's byte order mark and line ending, as the hexadecimal bytes of an empty line. */
export const formOf = (bytes: Uint8Array): string =>
  Buffer.from(encodeLike(bytes, "\n")).toString("hex");

const forms = /^(?:(?:efbbbf)?(?:0d|0a|0d0a)|fffe(?:0d00)?0a00|feff(?:000d)?000a)$/u;

/** Makes sample bytes for `encodeLike` from a result of `formOf`, or else UTF-8 with LF. */
export const sampleOf = (form = ""): Uint8Array => Buffer.from(forms.test(form) ? form : "", "hex");
