/** Quiet lines such as "Ben joined". They come from the membership, and are not messages. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { useObservable, useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { type Lines, SpaceLines } from "./event-line-text.ts";

/** Lets a reopened channel show its lines at once, so that its messages do not move. */
const lastRead = new WeakMap<Space, SpaceLines>();

async function readLines(space: Space): Promise<SpaceLines> {
  const lines = new SpaceLines(await space.people.events());
  lastRead.set(space, lines);
  return lines;
}

/** Undefined except in a workspace's first channel and in conversations. */
export function useSpaceEvents(channel: OpenChannel): ReturnType<SpaceLines["place"]> {
  const [app, space] = [useApp(), useSpace()];
  const isFirst = useShown(
    space.chat.channels,
    // The Lamport times of a merged timeline's parts cannot be compared.
    (rows) => !channel.partOf && rows.some(({ id, general }) => general && id === channel.id),
  );
  const names = useShown(space.members, (members) => members.map(({ name }) => name).join());
  const renames = useObservable(space.renames);
  const [lines, setLines] = useState(lastRead.get(space));
  useEffect(() => {
    // There are no names until the members are loaded.
    if (!isFirst || names === "") return;
    // If the read fails, the channel works without the lines.
    app.shown.then(() => readLines(space)).then(setLines, () => {});
  }, [app, space, isFirst, names, renames]);
  const messages = useObservable(channel.messages);
  const hasOlder = useObservable(channel.hasOlder);
  const hasNewer = useObservable(channel.hasNewer);
  return useMemo(
    () => (isFirst ? lines?.place(channel, messages, hasOlder, hasNewer) : undefined),
    [channel, isFirst, lines, messages, hasOlder, hasNewer],
  );
}

interface EventLinesProps {
  readonly events: Lines | undefined;
  /** The time of the message or separator above. An event of another day names its day. */
  readonly afterMs: number;
  readonly nowMs: number;
}

export function EventLines({ events, afterMs, nowMs }: EventLinesProps): ReactNode {
  return events?.(afterMs, nowMs).map((text, at) => (
    <p key={at} className="log-event">
      {text}
    </p>
  ));
}
