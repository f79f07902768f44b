/**
 * Every case in which a check accepts either outcome, with how often it applies in the fixed seeds.
 * README.md names the race behind each. A count may only grow with a new action or weight, which
 * changes the seeds' steps.
 */
export const excuseLimits = {
  "a deletion depends on a race": 5,
  "a device ended while it showed a file as unsent": 0,
  "a guest link may have closed": 15,
  "a message's edit was concurrent with its author's demotion": 0,
  "a person may or may not have a conversation, private notes or a guest copy": 23,
  "a refusal depends on what the device has received": 11,
  "a role depends on a race": 0,
  "a tab or device ended before a write was safe": 19,
  "a warning offers text that was never sent": 0,
  "a write was concurrent with a change of its author's rights": 120,
  "an awaited member lacks a conversation's keys": 0,
  "an edit, pin, setting or the trash depends on a race": 4,
  "an export is refused while the device is not in sync": 0,
  "an upload was concurrent with its author's demotion": 0,
  "no owner is left to invite a final reader": 0,
} as const;

export type Excuse = keyof typeof excuseLimits;

/** Describes each excuse that is not listed, or applied more often than listed. */
export function excessExcuses(counts: Readonly<Record<string, number>>): string[] {
  const limits = new Map<string, number>(Object.entries(excuseLimits));
  return Object.entries(counts).flatMap(([excuse, count]) => {
    const limit = limits.get(excuse);
    if (limit === undefined) return `${excuse}: not listed`;
    return count > limit ? `${excuse}: ${count} times instead of ${limit}` : [];
  });
}
