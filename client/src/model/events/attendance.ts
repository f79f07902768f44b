/** Counts the answers to an event's card. */
import { pollResults } from "../chat/poll-results.ts";
import type { Polled } from "../chat/reactions.ts";

/** Like `pollResults`, without the names of those who have left the space. */
export function attendance(
  card: Polled,
  members: readonly { readonly id: string }[],
): ReturnType<typeof pollResults> {
  const current = new Set(members.map(({ id }) => id));
  return pollResults(card).map((result) => ({
    ...result,
    names: result.names.filter((_, at) => current.has(result.voters?.[at] ?? "")),
  }));
}
