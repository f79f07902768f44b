/** Marks messages as read when the user looks at them in a list. */
import { useEffect, useState } from "react";
import type { ChannelNews, OpenChannel } from "../../runtime/chat/api.ts";
import type { Observable } from "../../platform/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { ReadMarker } from "../unread/read-marker.ts";
import { ReadWatch } from "./read-watch.ts";

/**
 * @param channel must not change while the list is mounted.
 * @param attention whether the user is looking at the list. It must not change either.
 * @param jumpedTo the name of a message that the user jumped to, possibly skipping unread ones.
 */
export function useReadWatch(
  channel: OpenChannel,
  attention: Observable<boolean>,
  jumpedTo: string | undefined,
): ReadWatch {
  const {
    chat: { news },
  } = useSpace();
  const [{ watch, lead, end }] = useState(() => createReadTracker(channel, news, attention));
  useEffect(() => {
    if (jumpedTo !== undefined) lead(jumpedTo);
  }, [lead, jumpedTo]);
  useEffect(() => end, [end]);
  return watch;
}

function createReadTracker(
  channel: OpenChannel,
  news: Observable<readonly ChannelNews[]>,
  attention: Observable<boolean>,
) {
  /** Created on the first jump, because no messages are skipped before that. */
  let marker: ReadMarker | undefined;
  const seen = new Set<string | undefined>();
  return {
    watch: new ReadWatch(attention, (key) => {
      seen.add(channel.nameOf(key));
      if (marker === undefined) channel.markRead(key);
      else marker.saw(key);
    }),
    lead: (message: string) => {
      marker ??= new ReadMarker(channel, news, seen);
      marker.ledTo(message);
    },
    end: () => {
      marker?.close();
      marker = undefined;
    },
  };
}
