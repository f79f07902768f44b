/**
 * Recognises a save whose only edit takes back text that arrived, such as deleting a new line. An
 * outdated editor that saves without a change writes the same bytes. Pure.
 */
import { wordHunks, wordsOf } from "../../model/content/words.ts";
import { isWord, sentencesOf } from "./sentences.ts";

/** The most lines or sentences that an unchanged, outdated text can remove. */
const sentencesMax = 10;

/**
 * Whether a save that has no other edit is more likely a deliberate one. A person changes one place
 * back, or deletes a part of what arrived. An outdated text differs wherever others have written.
 * @param latest the text that the save replaced.
 * @param earlier the file's texts before that, newest first.
 */
export function isDeliberate(saved: string, latest: string, earlier: readonly string[]): boolean {
  const [previous = ""] = earlier;
  if (!earlier.some((text) => plain(text) === plain(saved)))
    return onlyDeletes(latest, saved) && !onlyDeletes(previous, saved);
  const places = wordHunks(wordsOf(plain(latest)), wordsOf(plain(saved))).length;
  return places === 1 && sentencesOf(latest).length - sentencesOf(saved).length <= sentencesMax;
}

function onlyDeletes(text: string, saved: string): boolean {
  const words = wordsOf(plain(text));
  return wordHunks(words, wordsOf(plain(saved))).every(
    ({ from, to, at, until }) =>
      at === until && words.slice(from, to).some(({ key }) => isWord(key)),
  );
}

/** Without blank lines and the numbers of list items, which change with their neighbours. */
const plain = (text: string): string => sentencesOf(text).join("\n");
