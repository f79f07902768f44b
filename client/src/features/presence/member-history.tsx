/** Shows owners who joined and left, who invited or removed them, and where each device wrote. */
import { useEffect, useState } from "react";
import type {
  DeviceTrace,
  MemberEvent,
  MemberHistory,
  MemberTrace,
} from "../../runtime/api/members.ts";
import { roleWords } from "../common/role-words.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { counted } from "../../model/text/list-words.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatDay, formatDateTime } from "../../ui/time-words.ts";
import { useTitles } from "../common/titles.ts";
import { memberEventParts, writtenText } from "./history-words.ts";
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
    space.memberHistory().then(
      (read) => isOpen && setHistory(read),
      () => isOpen && setHistory("failed"),
    );
    return () => {
      isOpen = false;
    };
  }, [space, who]);
  return (
    <Dialog title="Member history" size="wide" onClose={onClose}>
      <div className="dialog-content">
        {history === "failed" ? (
          <p role="alert">The activity could not be loaded. Close this and try again.</p>
        ) : history !== undefined ? (
          <>
            <ol className="history-events">
              {history.events.slice(0, countMax).map((event) => (
                <EventLine key={event.key} what={event} nowMs={nowMs} />
              ))}
            </ol>
            {history.events.length > countMax && (
              <Button look="quiet" onPress={() => setCountMax(countMax + eventsAtOnce)}>
                Show earlier ({history.events.length - countMax})
              </Button>
            )}
            {history.people.length < 2 && (
              <p className="panel-quiet">No one else has joined yet.</p>
            )}
            <h3 className="history-title">Devices</h3>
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
  return (
    <li className="history-event">
      <span className="history-words">
        {memberEventParts(event).map((part, at) =>
          at % 2 === 0 ? <bdi key={at}>{part}</bdi> : part,
        )}
        {link?.madeMs !== undefined && ` ${onDay(link.madeMs, nowMs)}`}
        {link !== undefined && link.uses > 1 && ` (used ${link.uses} times)`}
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
            {isHere ? roleWords(role) : "no longer a member"}
          </span>
        </span>
        {devices.length === 0 && (
          <span className="history-aside text-aside">Has not joined yet</span>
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
      Device {replica.slice(0, 6)}: {counted(changes, "change")}
      {sinceMs !== undefined && `, starting ${onDay(sinceMs, nowMs)}`}
      {ignored > 0 && `; ${ignored} later ignored`}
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
    space.deviceTrace(replica).then(
      (read) => isOpen && setTrace(read),
      () => isOpen && setTrace("failed"),
    );
    return () => {
      isOpen = false;
    };
  }, [space, replica]);
  if (trace === undefined) return null;
  if (trace === "failed") return <p role="alert">This could not be read from the device.</p>;
  return (
    <ul className="history-places">
      {trace.places.map(({ document, lastMs, ...counts }) => (
        <li key={document}>
          <bdi>{titleOf(document)}</bdi>: {writtenText(counts)}
          {lastMs !== undefined && `, most recently ${onDay(lastMs, nowMs)}`}
        </li>
      ))}
      {trace.looked < changes && <li>Earlier changes are not included.</li>}
    </ul>
  );
}

const onDay = (atMs: number, nowMs: number): string => {
  const text = formatDay(atMs, nowMs);
  return text === "Today" || text === "Yesterday" ? text.toLowerCase() : `on ${text}`;
};
