/**
 * Waits for a linked message to sync. Clicking a push notification can open the app before the
 * message, or even its conversation, has arrived.
 */
import { t } from "../../language/t.ts";
import type { Place } from "../../model/places/place.ts";
import type { Engine } from "../../engine/engine.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { showNotice } from "../../ui/notices.tsx";

const waitMs = 10_000;
const pollMs = 200;

async function poll<T>(find: () => Promise<T | undefined> | T | undefined): Promise<T | undefined> {
  for (let waitedMs = 0; ; waitedMs += pollMs) {
    const found = await find();
    if (found !== undefined || waitedMs >= waitMs) return found;
    await new Promise((done) => setTimeout(done, pollMs));
  }
}

export const reachWhenSynced = (
  channel: OpenChannel,
  message: string,
): Promise<string | undefined> => poll(() => channel.reach(message));

export async function goWhenOpen(
  app: Engine,
  place: Exclude<Place, { kind: "start" }>,
  go: (place: Place) => void,
): Promise<void> {
  if (await poll(() => app.space(place.space)?.conversation.get())) go(place);
  else if (app.space(place.space) === undefined)
    showNotice(
      t(
        "That message is in a space or conversation that you have not joined, or that has not arrived yet.",
      ),
    );
}
