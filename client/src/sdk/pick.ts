/** Resolves the ids and names that programs pass in. */
import { SkeinError } from "./errors.ts";

export const fold = (name: string): string =>
  name.normalize().trim().replace(/^#/, "").toLowerCase();
const listedMax = 10;

/** Finds the one item with this id or name. Without `wanted` there must be only one item. */
export function pick<Item extends { readonly id: string; readonly name: string }>(
  what: string,
  items: readonly Item[],
  wanted: string | undefined,
): Item {
  const byId = items.find(({ id }) => id === wanted);
  if (byId !== undefined) return byId;
  const matches = items.filter(({ name }) => wanted === undefined || fold(name) === fold(wanted));
  const [match] = matches;
  if (match === undefined) {
    const named = wanted === undefined ? "" : ` "${wanted}"`;
    throw new SkeinError("not-found", `There is no ${what}${named} on this device.`);
  }
  if (matches.length === 1) return match;
  const list = matches.slice(0, listedMax).map(({ id, name }) => `"${name}" (${id})`);
  throw new SkeinError("ambiguous", `Choose one ${what}: ${list.join(", ")}.`);
}
