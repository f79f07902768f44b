import { folded } from "./fold.ts";
import { spellingPattern } from "./spellings.ts";

/** Finds `typed` in `text`, ignoring case, accents and spelling variants. No range splits a character. */
export function* findFolded(text: string, typed: string): Generator<[from: number, to: number]> {
  const sought = folded(typed);
  const pattern = new RegExp(spellingPattern(sought), "gu");
  if (sought === "" || folded(text).search(pattern) < 0) return;
  let plain = "";
  // Offsets in `text` by offset in `plain`. A folded-away accent stays with the letter before it.
  const offsets = [0];
  let offset = 0;
  for (const character of text) {
    plain += folded(character);
    offsets[plain.length] = offset += character.length;
  }
  for (let match = pattern.exec(plain); match !== null; match = pattern.exec(plain)) {
    const [from, to] = [offsets[match.index], offsets[pattern.lastIndex]];
    if (from !== undefined && to !== undefined) yield [from, to];
    // A match that splits a character can overlap one that does not.
    else pattern.lastIndex = match.index + (Array.from(match[0])[0]?.length ?? 1);
  }
}
