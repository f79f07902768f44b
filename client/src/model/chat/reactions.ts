/** Separates a poll's votes, which are reactions with an option's emoji, from other reactions. */
import { isVote, type Poll } from "@skein/shared/chat/poll.ts";

export interface Reaction {
  readonly emoji: string;
  readonly names: readonly string[];
  readonly isMine: boolean;
  readonly voters?: readonly string[];
}

export interface Polled {
  readonly text: string;
  readonly poll?: Poll;
  readonly reactions: readonly Reaction[];
}

export const reactionsBesideVotes = ({ poll, reactions }: Polled): readonly Reaction[] =>
  reactions.filter(({ emoji }) => !isVote(poll, emoji));
