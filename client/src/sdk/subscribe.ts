/**
 * The stream of new messages. It follows applied entries and not a channel's end, because a message
 * written offline can sort far back in the history.
 */
import { EventEmitter, on } from "node:events";
import { postKind } from "@skein/shared/chat/post.ts";
import { isBackfilled } from "../runtime/backfill/backfill-state.ts";
import type { LiveApp } from "../runtime/compose/app.ts";
import type { LiveSpace } from "../runtime/compose/space.ts";
import { nameOfStamp } from "../runtime/messages/message-views.ts";
import { channelsOf, findRow, messageOf, withChannel } from "./channels.ts";
import type { Lifetime } from "./lifetime.ts";
import { pick } from "./names.ts";
import type { Message, WaitOptions } from "./types.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

/** Only ids are queued; a message is read when the consumer asks for it. */
type Arrival = [home: SpaceTag, channel: string, id: string];

export function subscribe(
  app: LiveApp,
  space: LiveSpace,
  life: Lifetime,
  options: WaitOptions & { readonly channel?: string | undefined },
): AsyncIterable<Message> {
  const finished = new AbortController();
  const signal = AbortSignal.any([life.signal, finished.signal, options.signal ?? life.signal]);
  // Listening starts now, and not with the first `next()`.
  const queue = signal.aborted ? [] : arrivals(space, signal);

  async function read([tag, document, id]: Arrival): Promise<Message | undefined> {
    const home = app.space(tag);
    const channel =
      home && (await channelsOf(app, home, document)).find((each) => each.id === document);
    // Comments on notes are posts too, but in no listed channel.
    return (
      channel &&
      withChannel(channel, async (open) => {
        const row = await findRow(open, id);
        return row && messageOf(open, row);
      })
    );
  }

  return (async function* () {
    try {
      const channels = await life.run(() => channelsOf(app, space), signal);
      const only =
        options.channel === undefined ? undefined : pick("channel", channels, options.channel).id;
      for await (const arrival of queue) {
        if (only !== undefined && arrival[1] !== only) continue;
        const message = await life.run(() => read(arrival), signal);
        if (message !== undefined) yield message;
      }
    } catch (error) {
      if (!signal.aborted && !life.isClosing) throw error;
    } finally {
      finished.abort();
    }
  })();
}

function arrivals(space: LiveSpace, signal: AbortSignal): AsyncIterable<Arrival> {
  const events = new EventEmitter();
  const watched = new Map<object, () => void>();
  const watch = (): void => {
    for (const home of [space, ...space.inner.all.get()]) {
      if (watched.has(home)) continue;
      const stop = home.core.onApplied.on((entries) => {
        const news = entries.filter((entry) => !isBackfilled(entry));
        for (const { document, replica, seq, lamport, operations } of news) {
          for (const [index, { kind }] of operations.entries()) {
            if (kind !== postKind) continue;
            const id = { replica: home.core.signerOf(replica), seq, index };
            events.emit("post", home.tag, document, nameOfStamp({ id, lamport }));
          }
        }
      });
      watched.set(home, stop);
    }
  };
  const stopWatching = space.inner.all.subscribe(watch);
  watch();
  signal.addEventListener(
    "abort",
    () => {
      for (const stop of [stopWatching, ...watched.values()]) stop();
    },
    { once: true },
  );
  return on(events, "post", { signal }) as AsyncIterable<Arrival>;
}
