/**
 * The channel that the page's address names is opened before anything is drawn, so that the first that somebody
 * sees has its messages, and the app is drawn once and not twice.
 */
import type { App } from "../../runtime/api/app.ts";
import type { OpenChannel } from "../../runtime/api/chat.ts";
import { placeOf } from "../../model/places/place.ts";

/** Then the rest of the app is shown without them. */
const waitMsMax = 300;

let ahead: OpenChannel | undefined;

export async function openAhead(app: Pick<App, "space">, path: string): Promise<void> {
  const place = placeOf(path);
  const space = place.kind === "channel" ? app.space(place.space) : undefined;
  if (space === undefined || place.kind !== "channel") return;
  let isLate = false;
  const opening = space.openChannel(place.channel).then(
    (channel) => {
      if (isLate) channel.close();
      else ahead = channel;
    },
    // Whoever shows it tries again, and tells.
    () => {},
  );
  const waiting = new Promise<void>((resolve) => setTimeout(resolve, waitMsMax));
  await Promise.race([opening, waiting]);
  isLate = true;
}

/** Whoever takes it closes it. */
export function takeAhead(id: OpenChannel["id"]): OpenChannel | undefined {
  if (ahead?.id !== id) return undefined;
  const taken = ahead;
  ahead = undefined;
  return taken;
}
