/** Marks as read what somebody looks at in a list of messages. */
import { useEffect, useState } from "react";
import type { ChannelNews, OpenChannel } from "../../runtime/api/chat.ts";
import type { Observable } from "../../platform/observable.ts";
import { useSpace } from "../common/app-context.ts";
import type { Marking } from "../unread/marking.ts";
import { ReadWatch } from "./read-watch.ts";

/**
 * @param channel the same for as long as the list is shown.
 * @param attention likewise: whether somebody looks at where it stands.
 * @param ledTo the name of a message up to which somebody may not have seen everything.
 */
export function useReadWatch(
  channel: OpenChannel,
  attention: Observable<boolean>,
  ledTo: string | undefined,
): ReadWatch {
  const { news } = useSpace();
  const [{ watch, lead, end }] = useState(() => reading(channel, news, attention));
  useEffect(() => {
    if (ledTo !== undefined) lead(ledTo);
  }, [lead, ledTo]);
  useEffect(() => end, [end]);
  return watch;
}

function reading(
  channel: OpenChannel,
  news: Observable<readonly ChannelNews[]>,
  attention: Observable<boolean>,
) {
  /** Nothing is passed until somebody is led. Where it cannot be loaded, what they see is marked as ever. */
  let marking: Promise<Marking | undefined> | undefined;
  const seen = new Set<string | undefined>();
  return {
    watch: new ReadWatch(attention, (key) => {
      seen.add(channel.nameOf(key));
      if (marking === undefined) channel.markRead(key);
      else void marking.then((its) => (its ? its.saw(key) : channel.markRead(key)));
    }),
    lead: (message: string) => {
      marking ??= import("../unread/marking.ts").then(
        (part) => new part.Marking(channel, news, seen),
        () => undefined,
      );
      void marking.then((its) => its?.ledTo(message));
    },
    end: () => {
      void marking?.then((its) => its?.close());
      marking = undefined;
    },
  };
}
