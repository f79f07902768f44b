/** Channels and conversations that were given one name by people who had not heard of each other. */

/** Equal for names that people take for the same. */
export const foldedName = (name: string): string => name.normalize("NFKC").toLowerCase();

/**
 * What each is called: the first of a name keeps it, the others are "plans (2)", "plans (3)", passing over what
 * something else is really called. Only for showing, so a new name for either ends it.
 *
 * @param names in an order that is the same on every device.
 */
export function numberedNames(names: readonly string[]): readonly string[] {
  const given = new Set(names.map(foldedName));
  const lastNumbers = new Map<string, number>();
  return names.map((name) => {
    const folded = foldedName(name);
    let number = (lastNumbers.get(folded) ?? 0) + 1;
    while (number > 1 && given.has(`${folded} (${number})`)) number++;
    lastNumbers.set(folded, number);
    return number === 1 ? name : `${name} (${number})`;
  });
}
