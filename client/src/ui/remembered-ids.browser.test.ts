import { afterEach, expect, it } from "vitest";
import { RememberedIds } from "./remembered-ids.ts";

const key = "remembered ids";
afterEach(() => localStorage.removeItem(key));

it("two tabs that change the same stored set of ids do not overwrite each other's changes", () => {
  new RememberedIds(key).set("a", true);
  const [one, other] = [new RememberedIds(key), new RememberedIds(key)];
  one.set("a", false);
  other.set("b", true);
  one.set("c", true);
  expect(one.ids.get()).toEqual(new Set(["c"]));
  expect(new RememberedIds(key).ids.get()).toEqual(new Set(["b", "c"]));
});
