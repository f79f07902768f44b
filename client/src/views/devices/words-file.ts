/** The text file that holds a user's recovery words. */
import { parseCarried, wordsOf } from "@skein/shared/space/linking-secret.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { decodeText } from "../../model/text/decode-text.ts";
import { linkingRefusalText, mixUpText } from "./linking-text.ts";

const fileBytesMax = 1_000_000;

/** Says what a saved or printed copy is for. */
export const wordsAdvice = (): string =>
  t(
    "To get back in, open this address and choose “I have used Skein before”. Keep these words private: anyone who has them can read and write as you.",
  );

/**
 * "Skein" is not in the word list. It stands on both sides of the words, so that they can be told
 * from the other text in any language, even where pasting drops the line breaks.
 */
export function wordsFileText(words: string, name: string, origin: string): string {
  // Untranslated: the product's name.
  const lines = [`${t("Recovery words")} – ${name} – Skein`, words, `Skein: ${origin}`];
  return withoutIsolates(`${[...lines, wordsAdvice()].join("\n\n")}\n`);
}

export async function readWordsFile(file: Blob): Promise<{ words: string } | { problem: string }> {
  const notText = {
    problem: t("Skein cannot read words from this file. Open it, then copy or type them."),
  };
  if (file.size > fileBytesMax) return notText;
  const decoded = await file
    .arrayBuffer()
    .then((bytes) => decodeText(new Uint8Array(bytes)))
    .catch(() => undefined);
  if (decoded === undefined) return notText;
  const found = parseCarried(decoded.text);
  if (found.kind === "recovery") return { words: wordsOf(found.seed) };
  if (found.kind === "linking") return { problem: mixUpText(decoded.text, "recovery")! };
  return found.reason === "neither" ? notText : { problem: linkingRefusalText(found) };
}
