/** Separates a poll's votes, which are reactions with an option's emoji, from other reactions. */
import { isVote, type Poll } from "@skein/shared/chat/poll.ts";
import { bareEmoji } from "@skein/shared/crdt/op/amendment.ts";
import { english } from "../../language/t.ts";

interface Reaction {
  readonly emoji: string;
  readonly names: readonly string[];
  readonly isMine: boolean;
}

interface Polled {
  readonly text: string;
  readonly poll?: Poll;
  readonly reactions: readonly Reaction[];
}

/** Each option with its voters. */
export const pollResults = ({
  poll,
  reactions,
}: Polled): (Reaction & { readonly text: string })[] =>
  (poll?.options ?? []).map((option) => {
    const votes = reactions.find(({ emoji }) => bareEmoji(emoji) === bareEmoji(option.emoji));
    return { ...option, names: votes?.names ?? [], isMine: votes?.isMine === true };
  });

export const reactionsBesideVotes = ({ poll, reactions }: Polled): readonly Reaction[] =>
  reactions.filter(({ emoji }) => !isVote(poll, emoji));

/** A message's text. For a poll, a record of its results so far, in English unless `t` is given. */
export function textWithResults(message: Polled, t = english.t): string {
  if (message.poll === undefined) return message.text;
  const results = pollResults(message).map(
    ({ emoji, text, names }) =>
      `${emoji} ${text} (${t("{count, plural, one {# vote} other {# votes}}", { count: names.length })})`,
  );
  return [message.text.slice(0, message.text.indexOf("\n")), ...results].join("\n");
}
