/** Orders a newcomer's downloads: the messages, then the lists of channels and notes, then the rest. */
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { openChannels } from "../views/common/open-channels.ts";
import { nested, until } from "../platform/observable.ts";
import { afterFrames } from "../ui/frames.ts";

/** A step that takes longer waits for a person, or for a long history. */
const stepMsMax = 15_000;
/** The channel may be empty, or not on the screen. */
const paintMsMax = 1_000;

const within = (ms: number, step: Promise<unknown> | undefined): Promise<unknown> =>
  Promise.race([step, new Promise((resolve) => setTimeout(resolve, ms))]);

function joinedSpace(app: Engine): Space | undefined {
  const [first] = app.spaces.get();
  return first && app.space(first.tag);
}

export async function untilListsLoaded(app: Engine): Promise<void> {
  await within(stepMsMax, untilMessagesShown(app));
  app.firstVisit.set("lists");
  await within(stepMsMax, joinedSpace(app)?.catalog.untilCurrent());
}

async function untilMessagesShown(app: Engine): Promise<void> {
  const sync = nested(app.spaces, () => joinedSpace(app)?.sync);
  // A snapshot's newest messages are shown while its other parts are still coming.
  const hasSnapshot = (): boolean => (sync.get()?.coming ?? 0) > 0;
  await until(sync, () => hasSnapshot() || (sync.get() !== undefined && !sync.get()?.isArriving));
  const messages = nested(openChannels, ([channel]) => channel?.messages);
  if (hasSnapshot())
    await within(
      paintMsMax,
      until(messages, () => (messages.get()?.length ?? 0) > 0),
    );
  await afterFrames(2);
}
