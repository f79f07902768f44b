/** Reads the JSON of Telegram Desktop, whose older versions escape some characters wrongly. */
import { type Json, parseJson, recordOf } from "../json.ts";
import type { VaultFile } from "../vault-file.ts";
import { type ChatContext, chatText } from "./chat-export.ts";

export async function readTelegramJson(file: VaultFile, context: ChatContext): Promise<Json> {
  const text = await chatText(file, context, withoutStrayBytes);
  return recordOf(parseJson(text) ?? parseJson(withJsonEscapes(text)));
}

/** Control characters are written as `\x0C`. */
const withJsonEscapes = (text: string): string =>
  text.replaceAll(/\\\\|\\x(?=[\dA-F]{2})/gu, (escape) => (escape === "\\x" ? "\\u00" : escape));

/** The escapes of U+2028 and U+2029 are followed by the last two bytes of their UTF-8 form. */
function withoutStrayBytes(bytes: Uint8Array): Uint8Array {
  let length = 0;
  let from = 0;
  const copyUpTo = (end: number): void => {
    bytes.copyWithin(length, from, end);
    length += end - from;
  };
  for (let at = bytes.indexOf(0x80); at !== -1; at = bytes.indexOf(0x80, at + 1)) {
    const isAfterDigit = bytes[at - 1] === 0x38 || bytes[at - 1] === 0x39;
    if (!isAfterDigit || !strayBytes.test(String.fromCodePoint(...bytes.subarray(at - 6, at + 2))))
      continue;
    copyUpTo(at);
    from = at + 2;
  }
  copyUpTo(bytes.length);
  return bytes.subarray(0, length);
}

const strayBytes = /^\\u202[89]\x80[\xA8\xA9]$/u;
