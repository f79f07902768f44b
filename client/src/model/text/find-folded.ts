import { folded } from "./fold.ts";

/** Ranges of `text` that equal `typed` after folding. None splits a character, so each can be replaced. */
export function* findFolded(text: string, typed: string): Generator<[from: number, to: number]> {
  const sought = folded(typed);
  if (sought === "" || !folded(text).includes(sought)) return;
  let plain = "";
  // Offsets in `text` by offset in `plain`. A folded-away accent stays with the letter before it.
  const offsets = [0];
  let offset = 0;
  for (const character of text) {
    plain += folded(character);
    offsets[plain.length] = offset += character.length;
  }
  for (let at = plain.indexOf(sought); at >= 0; at = plain.indexOf(sought, at + 1)) {
    const [from, to] = [offsets[at], offsets[at + sought.length]];
    if (from === undefined || to === undefined) continue;
    yield [from, to];
    at += sought.length - 1;
  }
}
