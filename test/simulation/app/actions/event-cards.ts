/** Posting an event's card in a chat of its audience, and answering it. */
import { pollResults } from "@skein/client/model/chat/poll-results.ts";
import { cardIn } from "../checks/events.ts";
import { type Card, cardDays, type PlannedEvent, seriesDays } from "../model/events.ts";
import { Register } from "../model/register.ts";
import { counts } from "../model/rules.ts";
import { all } from "../model/verdict.ts";
import { type Feature, Refused, skipUnless, type Turn } from "../turn.ts";
import { isListed, mayWriteIn } from "./chat.ts";
import { eventsOf, pickEvent, shownEvent } from "./events.ts";
import { mayChange } from "./notes.ts";

async function invite(turn: Turn, event: PlannedEvent): Promise<Card> {
  const { note, repeat } = event;
  const channel = turn.pick(
    turn.model.channels.filter((each) => each.audience === note.audience && isListed(turn, each)),
  );
  await shownEvent(turn, event);
  const events = await eventsOf(turn, note.audience);
  const isAllowed = all(mayChange(turn, note), mayWriteIn(turn, channel));
  const key = repeat ? turn.pick(cardDays) : seriesDays.all;
  const posting = events.invite(note.place.note, key, channel.id);
  if (!(await turn.attempt(posting, isAllowed))) throw new Refused("no card", isAllowed);
  const act = turn.did(`posts a card for ${note.title}`);
  event.card = { key, channel, act, isDeleted: new Register(false), answers: new Map() };
  return event.card;
}

async function answerEvent(turn: Turn): Promise<void> {
  const event = await pickEvent(turn);
  const { channel, answers } = event.card ?? (await invite(turn, event));
  const { audience } = channel;
  skipUnless(isListed(turn, channel));
  const open = await turn.space(audience).chat.open(channel.id);
  try {
    const row = cardIn(open.messages.get(), event);
    skipUnless(row !== undefined);
    const { emoji, text } = turn.pick(pollResults(row).filter(({ isMine }) => !isMine));
    await turn.attempt(open.react(row.key, emoji, true), turn.is("editor", audience));
    const act = turn.did(`answers ${text} for ${event.note.title}`);
    const answer = answers.get(turn.person) ?? new Register<string | undefined>(undefined);
    answer.write(act, text, () => counts(turn.model, act, audience, "editor"));
    answers.set(turn.person, answer);
  } finally {
    open.close();
  }
}

export const eventCards: Feature = {
  inviteToEvent: {
    weight: 1,
    run: async (turn) => void (await invite(turn, await pickEvent(turn, ({ card }) => !card))),
  },
  answerEvent: { weight: 2, run: answerEvent },
};
