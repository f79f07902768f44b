/** An event in a chat: its current time from the note, and the answers from the message's poll. */
import { type ReactNode, useState } from "react";
import { CalendarDays, Check } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type EventMessage, startText } from "../../model/chat/event-messages.ts";
import { attendance } from "../../model/events/attendance.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { answerLabels, answers } from "../../model/events/answers.ts";
import {
  invitationFor,
  invitedOccurrence,
  nextOccurrence,
} from "../../model/events/occurrences.ts";
import { hasConflictAt } from "../../model/events/series-facts.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { suggestedLeadTime } from "../../model/reminders/lead-times.ts";
import { pathOf } from "../../model/places/place.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Message, MessageChannel } from "../../runtime/chat/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useMembers } from "../common/members.ts";
import { useMayPost } from "../common/moderating.tsx";
import { remindAfterAnswer } from "../reminders/event-answer.ts";
import {
  notExported,
  notPosted,
  notSaved,
  saveCalendar,
  wantedOccurrence,
} from "./event-actions.ts";
import { EventFacts } from "./event-facts.tsx";
import { useLinkedEvent } from "./use-linked-event.ts";

interface EventCardProps {
  readonly id: string;
  readonly channel: MessageChannel;
  readonly message: Message;
  readonly card: EventMessage;
  readonly isStop: boolean;
}

const namesMax = 8;

export function EventCard({ id, channel, message, card, isStop }: EventCardProps): ReactNode {
  const [here, { app, setSide }] = [useSpace(), useAppNavigation()];
  const { target, note, space, found } = useLinkedEvent(card.note as DocumentId);
  const [zone] = useState(ownZone);
  const nowMs = useNow(60_000);
  const [isAsking, setAsking] = useState(false);
  const [mayWrite, mayPost] = [useMayWrite(), useMayPost(channel.id)];

  const event = typeof found === "string" ? undefined : found;
  const name = channel.nameOf(message.key);
  const invitation = event?.invitations?.find((each) => each.message === name);
  const occurrence = event && invitedOccurrence(event, invitation ?? { keys: [card.day] }, zone);
  const isOn = occurrence?.isCancelled === false;
  const next =
    event && !(isOn && occurrence.endMs > nowMs) ? nextOccurrence(event, nowMs, zone) : undefined;
  const title = shownTitle(target?.row.title ?? card.title);
  const results = attendance(message, useMembers());

  const answer = async (at: number, emoji: string, isGiven: boolean): Promise<void> => {
    await channel.react(message.key, emoji, isGiven);
    if (!space || !occurrence) return;
    await remindAfterAnswer(app, space, note, invitation?.message ?? occurrence.key, answers[at]!, {
      isWithdrawn: !isGiven,
      leadTime: suggestedLeadTime(occurrence.time, nowMs, zone),
    });
  };
  const ask = async (key: string): Promise<void> => {
    setAsking(true);
    if (!(await (await here.events()).invite(note, key, channel.id))) showNotice(notPosted);
  };
  const action = (label: string, onPress: () => void): ReactNode => (
    <BareButton
      className="message-edited message-stop"
      excludeFromTabOrder={!isStop}
      onPress={onPress}
    >
      {label}
    </BareButton>
  );
  return (
    <div className="event-card" id={id}>
      <p className="event-title">
        <CalendarDays aria-hidden />
        {target ? (
          <a
            href={`#${pathOf({ kind: "note", space: target.space, note })}`}
            onClick={() => wantedOccurrence.set(occurrence && { note, key: occurrence.key })}
          >
            <bdi>{title}</bdi>
          </a>
        ) : (
          <bdi>{title}</bdi>
        )}
      </p>
      {event && occurrence ? (
        <EventFacts event={event} occurrence={occurrence} />
      ) : (
        <div className="event-facts">
          {found === "none" && (
            <strong>{t("This event was deleted, or is not available to you.")}</strong>
          )}
          {event && <strong className="event-warning">{t("Event cancelled")}</strong>}
          {found === "reading" && <p>{t("This event is still loading.")}</p>}
          {found === "failed" && <p>{t("This event could not be read on this device.")}</p>}
          {(event ?? found === "none") && <s>{startText(card)}</s>}
        </div>
      )}
      {event && hasConflictAt(event, occurrence?.key ?? card.day) && (
        <strong className="event-warning">
          {t("This event has conflicting changes. Open it to choose.")}
        </strong>
      )}
      <div className="event-answers">
        {results.map(({ emoji, isMine }, at) => (
          <BareButton
            key={emoji}
            className="event-answer message-stop"
            aria-pressed={isMine}
            isDisabled={
              !mayWrite || !space || !isOn || message.pending || message.poll?.isClosed === true
            }
            excludeFromTabOrder={!isStop}
            onPress={() => attempt(answer(at, emoji, !isMine), notSaved)}
          >
            {isMine && <Check aria-hidden />}
            {answerLabels[at]}
          </BareButton>
        ))}
      </div>
      {results.map(
        ({ emoji, names }, at) =>
          names.length > 0 && (
            <p key={emoji} className="event-names">
              <b>
                {answerLabels[at]} ({names.length})
              </b>{" "}
              <bdi>{formatNames(names, namesMax)}</bdi>
            </p>
          ),
      )}
      <p className="message-marks">
        {results.some(({ names }) => names.length > namesMax) &&
          action(t("Show answers"), () => setSide({ kind: "message", message: message.key }))}
        {space &&
          event &&
          isOn &&
          action(t("Add to my calendar"), () =>
            attempt(saveCalendar(space, [[note, event]], title), notExported),
          )}
        {event &&
          next &&
          space === here &&
          mayPost &&
          !isAsking &&
          !invitationFor(event, next.key) &&
          action(t("Ask about the next date"), () => attempt(ask(next.key), notPosted))}
      </p>
    </div>
  );
}
