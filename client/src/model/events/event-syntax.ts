/** Recognises an event's properties by their text, so that the editor needs no parser for that. */

const namePattern =
  /^(?:when|repeat|place|uid|imported(?=: +1 [\da-f]{12} )|cancelled|(?:poll|told) [\da-f]{16}\/[\da-f@:]+|(?:was|from|place from) [\d-]{10}|(?:except|place|title) [\d-]{10}(?:T[\d:]{5,8})?)(?=: )/u;

/** Undefined for a property that does not belong to the event. */
export const eventPropertyOf = (entry: string): string | undefined => namePattern.exec(entry)?.[0];

export const hasEventTime = (yaml: string): boolean => /^when: +["']?\d[\dT:-]+\/P/mu.test(yaml);

export const isOnlyEvent = (yaml: string): boolean =>
  hasEventTime(yaml) &&
  yaml.split(/\n(?:# )?/u).every((line) => line === "" || eventPropertyOf(line) !== undefined);

/** The places and titles, which are all that a search should find. */
export const typedValuesIn = (yaml: string): string =>
  Array.from(yaml.matchAll(/^(?:place|title)\b.*?: +(["']?)(.*)\1$/gmu), (match) => match[2]).join(
    "\n",
  );
