/** Marks messages as read when the user looks at them in a list. */
import { useEffect, useState } from "react";
import type { ChannelNews, OpenChannel } from "../../runtime/chat/api.ts";
import type { Observable } from "../../platform/observable.ts";
import { useSpace } from "../common/app-context.ts";
import type { ReadMarker } from "../unread/read-marker.ts";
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
  /**
   * Loaded on the first jump, because no messages are skipped before that. If loading fails,
   * visible messages are marked as usual.
   */
  let marking: Promise<ReadMarker | undefined> | undefined;
  const seen = new Set<string | undefined>();
  return {
    watch: new ReadWatch(attention, (key) => {
      seen.add(channel.nameOf(key));
      if (marking === undefined) channel.markRead(key);
      else void marking.then((loaded) => (loaded ? loaded.saw(key) : channel.markRead(key)));
    }),
    lead: (message: string) => {
      marking ??= import("../unread/read-marker.ts").then(
        (part) => new part.ReadMarker(channel, news, seen),
        () => undefined,
      );
      void marking.then((loaded) => loaded?.ledTo(message));
    },
    end: () => {
      void marking?.then((loaded) => loaded?.close());
      marking = undefined;
    },
  };
}
