/** Quiet lines such as "Ben joined". They come from the membership, and are not messages. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { t } from "../../language/t.ts";
import { placeEvents, type SpaceEvent } from "../../model/chat/space-events.ts";
import { formatNames } from "../../language/formatting.ts";
import { type OpenChannel, stampOfName } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { useObservable, useShown } from "../../ui/observable.ts";
import { formatDay, sameDay } from "../../ui/time-text.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { dayKey } from "./rows.ts";

/** Lets a reopened channel show its lines at once, so that its messages do not move. */
const lastRead = new WeakMap<Space, readonly SpaceEvent[]>();

async function readEvents(space: Space): Promise<readonly SpaceEvent[]> {
  const { events, people } = await space.people.history();
  const joins = events.filter(({ kind }) => kind === "joined" || kind === "let in");
  const renames = space.renames.get().map((rename) => ({
    ...rename,
    name: people.find(({ id }) => id === rename.by)?.name ?? "",
    renamedTo: rename.name,
  }));
  const all = [...joins.toReversed(), ...renames];
  lastRead.set(space, all);
  return all;
}

/** Undefined except in a workspace's first channel. */
export function useSpaceEvents(channel: OpenChannel): ReturnType<typeof placeEvents> | undefined {
  const [app, space] = [useApp(), useSpace()];
  const isFirst = useShown(
    space.chat.channels,
    (rows) =>
      space.within === undefined && rows.some(({ id, general }) => general && id === channel.id),
  );
  const names = useShown(space.members, (members) => members.map(({ name }) => name).join());
  const renames = useObservable(space.renames);
  const [events, setEvents] = useState(lastRead.get(space));
  useEffect(() => {
    // There are no names until the members are loaded.
    if (!isFirst || names === "") return;
    // If the read fails, the channel works without the lines.
    app.shown.then(() => readEvents(space)).then(setEvents, () => {});
  }, [app, space, isFirst, names, renames]);
  const messages = useObservable(channel.messages);
  const hasOlder = useObservable(channel.hasOlder);
  const hasNewer = useObservable(channel.hasNewer);
  return useMemo(() => {
    if (!isFirst || !events?.length) return undefined;
    const stamped = messages.map(({ key, atMs }, at) => {
      const includes = (otherMs: number): boolean => sameDay(otherMs, atMs);
      const before = messages[at - 1];
      const opensDay = before === undefined ? !hasOlder : !includes(before.atMs);
      return {
        key,
        lamport: stampOfName(channel.nameOf(key) ?? "")?.lamport ?? Infinity,
        day: opensDay ? { key: dayKey(key), includes } : undefined,
      };
    });
    return placeEvents(events, stamped, hasNewer);
  }, [channel, isFirst, events, messages, hasOlder, hasNewer]);
}

interface EventLinesProps {
  readonly events: readonly SpaceEvent[] | undefined;
  /** The time of the message or separator above. An event of another day names its day. */
  readonly afterMs: number;
  readonly nowMs: number;
}

export function EventLines({ events = [], afterMs, nowMs }: EventLinesProps): ReactNode {
  const lines: {
    readonly names: string[];
    readonly renamedTo: string | undefined;
    readonly day: string;
  }[] = [];
  for (const { name, renamedTo, atMs = afterMs } of events) {
    const day = sameDay(atMs, afterMs) ? "" : ` · ${formatDay(atMs, nowMs)}`;
    const last = lines.at(-1);
    if (last?.day !== day || last.renamedTo !== renamedTo)
      lines.push({ names: [], renamedTo, day });
    lines.at(-1)?.names.push(name || t("Somebody"));
  }
  return lines.map(({ names, renamedTo, day }, at) => (
    <p key={at} className="log-event">
      {renamedTo === undefined
        ? t("{count, plural, one {{names} joined} other {{names} joined}}", {
            count: names.length,
            names: formatNames(names, 5),
          })
        : t("{count, plural, one {{names} renamed} other {{names} renamed}} the space to {title}", {
            count: names.length,
            names: formatNames(names, 5),
            title: renamedTo,
          })}
      {day}
    </p>
  ));
}
