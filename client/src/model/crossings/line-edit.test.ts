import { expect, it } from "vitest";
import type { Letter } from "./families.ts";
import { splicesOf } from "./line-edit.ts";

const lettersOf = (text: string, client: number, firstId: number): Letter[] =>
  Array.from(text, (char, clock) => {
    const unit = { client, clock, text: char };
    return { text: char, unit, original: unit, id: firstId + clock, place: 0 };
  });

it("keeps the wanted one of several copies of a word, whichever an editor would keep", () => {
  for (const count of [2, 3, 4]) {
    for (let wantedAt = 0; wantedAt < count; wantedAt++) {
      for (let editorsAt = 0; editorsAt < count; editorsAt++) {
        const copies = Array.from({ length: count }, (_, at) =>
          lettersOf(" apple", at, at === editorsAt ? 0 : 10 * (at + 1)),
        );
        const wanted = lettersOf(" apple", wantedAt, 0).map((letter, at) => ({
          ...letter,
          unit: copies[wantedAt][at].unit,
        }));
        const line = copies.flat();
        for (const { at, removed, added } of splicesOf(line, wanted).toReversed())
          line.splice(at, removed, ...added);
        expect(line).toEqual(copies[wantedAt]);
      }
    }
  }
});
