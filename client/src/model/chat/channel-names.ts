/** Disambiguates channels and conversations that were given the same name concurrently. */

/** Normalizes a name, so that names which look the same compare equal. */
export const foldedName = (name: string): string => name.normalize("NFKC").toLowerCase();

/**
 * Returns display names. The first use of a name keeps it, and the others become "plans (2)",
 * "plans (3)", skipping names that really exist. The numbers are not stored, so renaming either
 * channel removes them.
 *
 * @param names Must be in the same order on every device.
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
