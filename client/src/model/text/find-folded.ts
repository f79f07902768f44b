import { folded } from "./fold.ts";

/** Finds `typed` in `text`, ignoring case and accents. No range splits a character. */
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
