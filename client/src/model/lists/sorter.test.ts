import { expect, it } from "vitest";
import * as fc from "fast-check";
import { compareKeys, type SortKey } from "./ordering.ts";
import { Sorter } from "./sorter.ts";

const text = fc.string({ maxLength: 3, unit: fc.constantFrom("a", "Ä", "b", "1", "9", " ") });
const change = fc.record({ kind: fc.nat(3), at: fc.nat(200), text });

it("sorting again after edits, moves and filtering gives the order of a new stable sort", async () => {
  const texts = fc.array(text, { minLength: 1, maxLength: 150, size: "max" });
  const property = fc.property(
    texts,
    fc.array(change),
    fc.boolean(),
    (all, changes, isDescending) => {
      const keysOf = (value: string): SortKey[] => [{ rank: value === "" ? 2 : 0, value }];
      const items = all.map((value, id) => ({ id, keys: keysOf(value), isShown: true }));
      const sorter = new Sorter<(typeof items)[0]>([isDescending]);
      for (const { kind, at, text: value } of changes) {
        const item = items[at % items.length]!;
        if (kind === 0) item.keys = keysOf(value);
        else if (kind === 1) items.push(...items.splice(at % items.length, 1));
        else items[kind % items.length]!.isShown = at % 2 === 0;
        const shown = items.filter(({ isShown }) => isShown);
        const wanted = [...shown].sort((a, b) => compareKeys(a.keys[0]!, b.keys[0]!, isDescending));
        expect(sorter.sort(shown).map(({ id }) => id)).toEqual(wanted.map(({ id }) => id));
      }
    },
  );
  await fc.assert(property);
});
