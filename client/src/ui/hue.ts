/** Picks one of theme.css's twelve hues from a member's id alone, so that all devices agree. */

const hues = 12;

/** The class that sets `--person` and `--person-name`. Ids are hashes, so their first bytes spread evenly. */
export function hueClass(id: string): string {
  const number = Number.parseInt(id.slice(0, 6), 16);
  return `hue-${Number.isNaN(number) ? 0 : number % hues}`;
}

/** Stands in for the id of a space, which an invite's preview does not reveal. */
export function hueSeed(name: string): string {
  let sum = 0;
  for (const character of name) sum = (sum * 31 + (character.codePointAt(0) ?? 0)) % 0xffffff;
  return sum.toString(16).padStart(6, "0");
}
