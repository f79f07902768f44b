/** The limits and encodings of calendar files. It loads no parser. */
import { t } from "../../../language/t.ts";
import { decodeText } from "../../text/decode-text.ts";
import type { DecodedText } from "../../text/detect-encoding.ts";

/** A file was refused as a whole. The message is for the user. */
export class CalendarError extends Error {
  override readonly name = "CalendarError";
}

export const calendarBytesMax = 20_000_000;

export const calendarTooLarge = (): CalendarError =>
  new CalendarError(t("This calendar is too large. Export a shorter period and try again."));

/** Reads UTF-8, UTF-16 or Windows-1252. Throws a `CalendarError` above `calendarBytesMax`. */
export async function decodeCalendar(bytes: Uint8Array): Promise<DecodedText> {
  if (bytes.length > calendarBytesMax) throw calendarTooLarge();
  // The parser refuses an empty text as no calendar.
  return (await decodeText(withWholeCharacters(bytes))) ?? { text: "", guessed: undefined };
}

/** RFC 5545 lets a line be folded between the bytes of one character. */
function withWholeCharacters(bytes: Uint8Array): Uint8Array {
  const joined = new Uint8Array(bytes.length);
  let length = 0;
  for (const byte of bytes) {
    const isContinuation = byte >> 6 === 0b10;
    if (isContinuation && joined[length - 2] === 0x0a) {
      const isFold = joined[length - 1] === 0x20 || joined[length - 1] === 0x09;
      if (isFold) length -= joined[length - 3] === 0x0d ? 3 : 2;
    }
    joined[length++] = byte;
  }
  return joined.subarray(0, length);
}
