/** Decodes file names in archives made by Windows, which uses the system's DOS code page without naming it. */
import { strictly } from "./text-of-file.ts";

/** The upper half of code page 850, which browsers do not have. */
const cp850 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00AD±‗¾¶§÷¸°¨·¹³²■\u00A0";

const byLanguage = [
  [/^ja/u, "Shift_JIS"],
  [/^ko/u, "EUC-KR"],
  [/^zh-(?:TW|HK|Hant)/u, "Big5"],
  [/^zh/u, "GBK"],
] as const;

export interface NameEncoding {
  readonly name: string;
  readonly decode: (bytes: Uint8Array) => string;
}

/** The best guess for all of an archive's names that are not UTF-8. The report must say that it is one. */
export function guessNameEncoding(names: readonly Uint8Array[], language: string): NameEncoding {
  const standard = (name: string): NameEncoding => ({
    name,
    decode: (bytes) => new TextDecoder(name).decode(bytes),
  });
  const local = byLanguage.find(([form]) => form.test(language))?.[1];
  if (local && names.every((name) => strictly(name, local) !== undefined)) return standard(local);
  // Cyrillic letters come in runs, accented Latin letters mostly alone.
  const cyrillic = standard("IBM866");
  const runs = names.filter((name) => /\p{Script=Cyrillic}{3}/u.test(cyrillic.decode(name)));
  if (runs.length * 2 > names.length) return cyrillic;
  const letter = (byte: number) => cp850[byte - 128] ?? String.fromCharCode(byte);
  return { name: "IBM850", decode: (bytes) => Array.from(bytes, letter).join("") };
}
