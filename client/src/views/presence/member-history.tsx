/** Shows owners who joined and left, who invited or removed them, and where each device wrote. */
import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type {
  DeviceTrace,
  MemberEvent,
  MemberHistory,
  MemberTrace,
} from "../../engine/api/members.ts";
import { roleWords } from "../common/role-text.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDay, sameDay, formatDateTime } from "../../ui/time-text.ts";
import { useTitles } from "../common/titles.ts";
import { memberEventParts, writtenText } from "./member-event-text.ts";
import "./member-history.css";

const eventsAtOnce = 100;

export function MemberHistoryDialog({ onClose }: { readonly onClose: () => void }) {
  const space = useSpace();
  const members = useObservable(space.members);
  const who = members.map(({ id, role, devices }) => `${id}${role}${devices.length}`).join();
  const [history, setHistory] = useState<MemberHistory | "failed">();
  const nowMs = useNow(60_000);
  const [countMax, setCountMax] = useState(eventsAtOnce);
  useEffect(() => {
    let isOpen = true;
    space.people.history().then(
      (read) => isOpen && setHistory(read),
      () => isOpen && setHistory("failed"),
    );
    return () => {
      isOpen = false;
    };
  }, [space, who]);
  return (
    <Dialog title={t("Member history")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        {history === "failed" ? (
          <p role="alert">{t("The activity could not be loaded. Close this and try again.")}</p>
        ) : history !== undefined ? (
          <>
            <ol className="history-events">
              {history.events.slice(0, countMax).map((event) => (
                <EventLine key={event.key} what={event} nowMs={nowMs} />
              ))}
            </ol>
            {history.events.length > countMax && (
              <Button look="quiet" onPress={() => setCountMax(countMax + eventsAtOnce)}>
                {t("Show earlier ({count, number})", { count: history.events.length - countMax })}
              </Button>
            )}
            {history.people.length < 2 && (
              <p className="panel-quiet">{t("No one else has joined yet.")}</p>
            )}
            <h3 className="history-title">{t("Devices")}</h3>
            <ul className="history-people">
              {history.people.map((person) => (
                <Person key={person.id} what={person} nowMs={nowMs} />
              ))}
            </ul>
          </>
        ) : null}
      </div>
    </Dialog>
  );
}

interface ItemProps<What> {
  readonly what: What;
  readonly nowMs: number;
}

function EventLine({ what: event, nowMs }: ItemProps<MemberEvent>) {
  const { atMs, link } = event;
  const linkDay = link?.madeMs === undefined ? undefined : onDay(link.madeMs, nowMs);
  return (
    <li className="history-event">
      <span className="history-words">
        {memberEventParts({ ...event, linkDay }).map((part, at) =>
          at % 2 === 0 ? <bdi key={at}>{part}</bdi> : part,
        )}
        {link !== undefined &&
          link.uses > 1 &&
          ` (${t("{count, plural, =1 {used once} other {used # times}}", { count: link.uses })})`}
      </span>
      <span className="history-aside text-aside">
        {atMs === undefined ? "" : formatDateTime(atMs, nowMs)}
      </span>
    </li>
  );
}

function Person({ what: { id, name, role, isHere, devices }, nowMs }: ItemProps<MemberTrace>) {
  return (
    <li className="history-person">
      <Avatar id={id} name={name} size={32} />
      <div className="history-words">
        <span>
          <bdi>{name}</bdi>
          <span className="history-aside text-aside">
            {" "}
            {isHere ? roleWords(role) : t("no longer a member")}
          </span>
        </span>
        {devices.length === 0 && (
          <span className="history-aside text-aside">{t("Has not joined yet")}</span>
        )}
        {devices.map((device) => (
          <Device key={device.replica} what={device} nowMs={nowMs} />
        ))}
      </div>
    </li>
  );
}

type TracedDevice = MemberTrace["devices"][number];

function Device({ what: device, nowMs }: ItemProps<TracedDevice>) {
  const { replica, sinceMs, changes, ignored } = device;
  const [isOpen, setIsOpen] = useState(false);
  const text = (
    <>
      {t("Device {id}: {count, plural, one {# change} other {# changes}}", {
        id: replica.slice(0, 6),
        count: changes,
      })}
      {sinceMs !== undefined && `, ${t("starting {onDay}", { onDay: onDay(sinceMs, nowMs) })}`}
      {ignored > 0 &&
        `; ${t("{changes, plural, one {# later ignored} other {# later ignored}}", { changes: ignored })}`}
    </>
  );
  if (changes === 0) return <span className="history-aside text-aside">{text}</span>;
  return (
    <details
      className="history-aside text-aside"
      onToggle={({ currentTarget: { open } }) => setIsOpen(open)}
    >
      <summary>{text}</summary>
      {isOpen && <Places what={device} nowMs={nowMs} />}
    </details>
  );
}

/** Lists the documents in which a device wrote. It shows only counts, not content. */
function Places({ what: { replica, changes }, nowMs }: ItemProps<TracedDevice>) {
  const space = useSpace();
  const titleOf = useTitles(space);
  const [trace, setTrace] = useState<DeviceTrace | "failed">();
  useEffect(() => {
    let isOpen = true;
    space.people.deviceTrace(replica).then(
      (read) => isOpen && setTrace(read),
      () => isOpen && setTrace("failed"),
    );
    return () => {
      isOpen = false;
    };
  }, [space, replica]);
  if (trace === undefined) return null;
  if (trace === "failed") return <p role="alert">{t("This could not be read from the device.")}</p>;
  return (
    <ul className="history-places">
      {trace.places.map(({ document, lastMs, ...counts }) => (
        <li key={document}>
          <bdi>{titleOf(document)}</bdi>: {writtenText(counts)}
          {lastMs !== undefined &&
            `, ${t("most recently {onDay}", { onDay: onDay(lastMs, nowMs) })}`}
        </li>
      ))}
      {trace.looked < changes && <li>{t("Earlier changes are not included.")}</li>}
    </ul>
  );
}

const onDay = (atMs: number, nowMs: number): string => {
  if (sameDay(atMs, nowMs)) return t("today");
  const now = new Date(nowMs);
  return sameDay(atMs, now.setDate(now.getDate() - 1))
    ? t("yesterday")
    : t("on {day}", { day: formatDay(atMs, nowMs) });
};
