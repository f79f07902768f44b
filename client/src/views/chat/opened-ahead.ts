/**
 * Opens the channel in the page's URL before the first render. The first paint then includes its
 * messages, and the app renders once instead of twice.
 */
import type { Engine } from "../../engine/engine.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { placeOf } from "../../model/places/place.ts";

/** After this time, the app is rendered without waiting for the messages. */
const waitMsMax = 300;

let ahead: OpenChannel | undefined;

export async function openAhead(app: Pick<Engine, "space">, path: string): Promise<void> {
  const place = placeOf(path);
  const space = place.kind === "channel" ? app.space(place.space) : undefined;
  if (space === undefined || place.kind !== "channel") return;
  let isLate = false;
  const opening = space.chat.open(place.channel).then(
    (channel) => {
      if (isLate) channel.close();
      else ahead = channel;
    },
    // The channel view tries again and reports the error.
    () => {},
  );
  const waiting = new Promise<void>((resolve) => setTimeout(resolve, waitMsMax));
  await Promise.race([opening, waiting]);
  isLate = true;
}

/** Hands over the preloaded channel. The caller must close it. */
export function takeAhead(id: OpenChannel["id"]): OpenChannel | undefined {
  if (ahead?.id !== id) return undefined;
  const taken = ahead;
  ahead = undefined;
  return taken;
}
