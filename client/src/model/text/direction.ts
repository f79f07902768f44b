const rightToLeft =
  /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

export const hasRightToLeft = (text: string): boolean => rightToLeft.test(text);

/** The direction of the first letter, if there is one. */
export function textDirection(text: string): "ltr" | "rtl" | undefined {
  const letter = /\p{L}/u.exec(text)?.[0];
  if (letter === undefined) return undefined;
  return hasRightToLeft(letter) ? "rtl" : "ltr";
}

/** Whether every line has mostly right-to-left letters, even if it begins with "OK" or a brand name. */
export const isMostlyRightToLeft = (text: string): boolean =>
  hasRightToLeft(text) &&
  text.split("\n").every((line) => {
    const letters = line.match(/\p{L}/gu) ?? [];
    return 3 * letters.filter(hasRightToLeft).length >= 2 * letters.length;
  });
