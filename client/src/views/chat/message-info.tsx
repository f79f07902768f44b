/**
 * The message info panel. It shows which members and devices have read or received a message and by
 * when, plus votes, reactions and earlier versions.
 */
import { useEffect, useMemo } from "react";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { t } from "../../language/t.ts";
import { MessageLine } from "../common/message-line.tsx";
import type { Message, MessageInfo, OpenChannel } from "../../runtime/chat/api.ts";
import { storageCaution } from "../../runtime/api/problem-text.ts";
import { useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { formatNames } from "../../language/formatting.ts";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { answerLabels } from "../../model/events/answers.ts";
import { attendance } from "../../model/events/attendance.ts";
import { pollResults } from "../../model/chat/poll-results.ts";
import { reactionsBesideVotes } from "../../model/chat/reactions.ts";
import { useMembers } from "../common/members.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { formatDateTime, formatTimeUntil } from "../../ui/time-text.ts";
import { formatByTime } from "../../ui/deadline-text.ts";
import { textOrFileNames } from "./message-quote.tsx";
import { withoutNoteLinks } from "../../runtime/api/note-links.ts";
import { openChannels } from "../common/open-channels.ts";
import { tickOf } from "../common/tick.ts";
import { disambiguatedName } from "../../engine/api/members.ts";
import { PanelHead } from "../common/panel-head.tsx";
import "./message-info.css";
import { translateMarkers } from "../../model/chat/markers.ts";

export function MessageInfoPanel({ message }: { readonly message: string }) {
  const { setSide } = useAppNavigation();
  const channels = useObservable(openChannels);
  const channel = channels.find((open) => open.messages.get().some(({ key }) => key === message));
  useEffect(() => {
    if (channel === undefined) setSide(undefined);
  }, [channel, setSide]);
  return (
    <>
      <PanelHead title={t("Message info")} />
      <div className="panel-body">{channel && <Details channel={channel} message={message} />}</div>
    </>
  );
}

const groups = [
  { level: "read", title: t("Read", { context: "message state" }), shape: "read" },
  { level: "delivered", title: t("Delivered"), shape: "double tick" },
  { level: "waiting", title: t("Waiting"), shape: "clock" },
] as const;

function Details({
  channel,
  message,
}: {
  readonly channel: OpenChannel;
  readonly message: string;
}) {
  const messages = useObservable(channel.messages);
  const info = useObservable(useMemo(() => channel.info(message), [channel, message]));
  const nowMs = useNow(30_000);
  const shown = messages.find(({ key }) => key === message);
  return (
    <>
      {shown !== undefined && (
        <blockquote className="info-quote">
          <MessageLine>
            {shown.isDeleted
              ? t("Message deleted")
              : withoutNoteLinks(
                  shown.poll && !eventMessageOf(shown.text)
                    ? shown.poll.question
                    : translateMarkers(textOrFileNames(shown)),
                )}
          </MessageLine>{" "}
          <footer className="info-when">
            {formatDateTime(shown.atMs, nowMs)}
            {shown.expiresMs !== undefined && `. ${expiryText(shown.expiresMs, nowMs)}`}
          </footer>
        </blockquote>
      )}
      {shown?.poll !== undefined && <Votes message={shown} />}
      {shown?.isMine === true && <Level channel={channel} message={message} info={info} />}
      {shown?.isMine === true && <Members info={info} />}
      {shown !== undefined && <Changes message={shown} />}
      {shown?.isMine === false && (
        <p className="panel-quiet">
          {t("Only the sender can see who received and read a message.")}
        </p>
      )}
      {shown === undefined && (
        <p className="panel-quiet">{t("Choose a message in an open channel.")}</p>
      )}
    </>
  );
}

function Votes({ message }: { readonly message: Message }) {
  const members = useMembers();
  const isCard = eventMessageOf(message.text) !== undefined;
  const results = isCard ? attendance(message, members) : pollResults(message);
  return (
    <section className="panel-section" aria-label={t("Votes")}>
      <h3 className="panel-heading info-heading">{t("Votes")}</h3>
      <ul className="stack">
        {results.map(({ emoji, text, names }, at) => (
          <li key={emoji} className="sync-words">
            <bdi>{isCard ? answerLabels[at] : text}</bdi>
            <bdi className="sync-aside">{formatNames(names, Infinity) || t("No votes")}</bdi>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Members({ info }: { readonly info: MessageInfo }) {
  const nowMs = useNow(30_000);
  const names = new Map(useMembers().map((member) => [member.id, disambiguatedName(member)]));
  return (
    <>
      {groups.map(({ level, title, shape }) => {
        const members = info.members.filter((member) => member.level === level);
        if (members.length === 0) return null;
        return (
          <section key={level} className="panel-section" aria-label={title}>
            <h3 className="panel-heading info-heading">
              <Shape of={shape} />
              {title} ({members.length})
            </h3>
            <ul className="stack">
              {members.map((member) => (
                <li key={member.member} className="sync-line">
                  <Avatar id={member.member} name={member.name} size={24} />
                  <span className="sync-words">
                    <bdi className="truncated">{names.get(member.member) ?? member.name}</bdi>
                    <span className="sync-aside">
                      {memberStatusText(member, names.has(member.member), nowMs)}
                    </span>
                    {member.devices.length > 1 &&
                      member.devices.map((device, at) => (
                        <span key={device.replica} className="sync-aside">
                          {t("Device {number}: {status}", {
                            number: at + 1,
                            status: deviceStatusText(device, nowMs),
                          })}
                        </span>
                      ))}
                  </span>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
      <ReceiptsOffNotice />
      {info.members.length === 0 && (
        <p className="panel-quiet">
          {t("No recipients: there were no other members, or they left before it arrived.")}
        </p>
      )}
    </>
  );
}

/** Explains that read receipts are off. Without this, it would look as if nobody reads anything. */
function ReceiptsOffNotice() {
  const shares = useObservable(useSpace().people.sharesReads);
  if (shares) return null;
  return (
    <p className="panel-quiet">
      {t(
        "Your read receipts are off in this space, so you cannot see anyone else’s. Turn them on in Settings, under Privacy.",
      )}
    </p>
  );
}

/** The maximum number of earlier versions to show, newest first. */
const versionsMax = 50;
const reactionsMax = 200;

/** Lists the reactions and earlier versions of a message. */
function Changes({ message }: { readonly message: Message }) {
  const nowMs = useNow(30_000);
  const reactions = reactionsBesideVotes(message);
  return (
    <>
      {reactions.length > 0 && (
        <section className="panel-section" aria-label={t("Reactions")}>
          <h3 className="panel-heading info-heading">{t("Reactions")}</h3>
          <ul className="stack">
            {reactions.slice(0, reactionsMax).map(({ emoji, names }) => (
              <li key={emoji} className="sync-line">
                <span>{emoji}</span>
                <bdi className="sync-words">{formatNames(names, Infinity)}</bdi>
              </li>
            ))}
          </ul>
        </section>
      )}
      {message.earlier.length > 0 && (
        <section className="panel-section" aria-label={t("Earlier versions")}>
          <h3 className="panel-heading info-heading">{t("Earlier versions")}</h3>
          {message.earlier
            .toReversed()
            .slice(0, versionsMax)
            .map(({ text, timeMs }, at) => (
              // Versions are only ever appended, so the position is a stable key.
              <blockquote key={message.earlier.length - at} className="info-quote" dir="auto">
                {withoutNoteLinks(text)}
                <footer className="info-when">{formatDateTime(timeMs, nowMs)}</footer>
              </blockquote>
            ))}
        </section>
      )}
    </>
  );
}

function Level({
  channel,
  message,
  info,
}: {
  readonly channel: OpenChannel;
  readonly message: string;
  readonly info: MessageInfo;
}) {
  const nowMs = useNow(30_000);
  const receipt = useObservable(useMemo(() => channel.receipt(message), [channel, message]));
  const { glyph, sentence } = tickOf(receipt);
  const storage = useObservable(useApp().storage);
  const isOnlyHere = glyph === "clock" || receipt.waitsFor !== undefined;
  const caution = isOnlyHere ? storageCaution(storage) : undefined;
  const mine = info.myOtherDevices.filter(({ level }) => level !== "waiting").length;
  return (
    <p className="sync-line">
      <Shape of={glyph} />
      <span className="sync-words">
        {sentence}
        {caution !== undefined && <span className="sync-aside">{caution}</span>}
        {info.sentByMs !== undefined && receipt.level !== "failed" && (
          <span className="sync-aside">
            {t("Sent {byTime}", { byTime: formatByTime(info.sentByMs, nowMs) })}
          </span>
        )}
        {info.myOtherDevices.length > 0 && (
          <span className="sync-aside">
            {t(
              "On {reached} of your {count, plural, one {# other device} other {# other devices}}",
              { reached: mine, count: info.myOtherDevices.length },
            )}
          </span>
        )}
      </span>
    </p>
  );
}

const expiryText = (untilMs: number, nowMs: number): string =>
  untilMs < nowMs + 2 * dayMs
    ? t("Disappears in {duration}", { duration: formatTimeUntil(untilMs, nowMs) })
    : t("Disappears in {count, plural, one {# day} other {# days}}", {
        count: Math.round((untilMs - nowMs) / dayMs),
      });

function memberStatusText(
  member: MessageInfo["members"][number],
  isMember: boolean,
  nowMs: number,
): string {
  const when = member.byMs === undefined ? "" : formatByTime(member.byMs, nowMs);
  // Say when a member has read receipts off, so that the sender does not wait for one.
  const isSilent = member.level === "delivered" && !member.sharesReads;
  const silent = isSilent ? t("read receipts off") : "";
  const text = [when, isMember ? silent : t("no longer a member")]
    .filter((part) => part !== "")
    .join(", ");
  return text || (member.level === "waiting" ? t("not delivered yet") : "");
}

type OnDevice = MessageInfo["members"][number]["devices"][number];

function deviceStatusText({ level, byMs }: OnDevice, nowMs: number): string {
  if (level === "waiting") return t("not delivered yet");
  if (byMs === undefined)
    return level === "read" ? t("read", { context: "message state" }) : t("delivered");
  const byTime = formatByTime(byMs, nowMs);
  return level === "read" ? t("read {byTime}", { byTime }) : t("delivered {byTime}", { byTime });
}
