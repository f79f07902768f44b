/** The saved messages of a space and its conversations, read from their channels and kept current. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { bookmarkKey, type MessagePlace } from "../../model/settings/bookmarks.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import { type SavedList, type SavedRow, stampOfName } from "./api.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ChannelAmendments } from "../messages/channel-amendments.ts";
import { MessageViews } from "../messages/message-views.ts";
import type { Removals } from "./removals.ts";

interface Home extends Pick<Space, "conversations"> {
  readonly core: SpaceCore;
  readonly removals: Removals;
}

interface Owner extends Pick<Engine, "setSetting"> {
  readonly bookmarks: Observable<readonly MessagePlace[]>;
  space(tag: SpaceTag): Home | undefined;
}

const rereadMs = 100;

export function openSavedList(app: Owner, tag: SpaceTag): SavedList {
  const space = app.space(tag);
  if (space === undefined) throw new Error("the space is not open");
  const { troubles } = space.core.device;
  const rows = new Cell<readonly SavedRow[] | undefined>(undefined);
  const watched = new Set<Home>();
  let isClosed = false;

  const read = async (): Promise<void> => {
    if (isClosed) return;
    const tags = new Set([tag, ...space.conversations.rows.get().map((row) => row.space)]);
    const found = app.bookmarks.get().flatMap((place) => {
      const home = tags.has(place.space) ? app.space(place.space) : undefined;
      if (home === undefined) return [];
      if (!watched.has(home)) watch(home);
      return readRow(app, home, place);
    });
    rows.set((await Promise.all(found)).flat());
  };
  const soon = space.core.device.scheduler.coalesce(rereadMs, async () => {
    await troubles.attempt("saved messages", read());
  });
  const ask = (): void => soon.request();
  const undo = [app.bookmarks.subscribe(ask), space.conversations.rows.subscribe(ask)];
  const watch = (home: Home): void => {
    const { core, removals } = home;
    watched.add(home);
    undo.push(
      core.onApplied.on((entries) => {
        const changed = new Set(entries.map(({ document }) => document));
        if (app.bookmarks.get().some(({ channel }) => changed.has(channel))) ask();
      }),
      ...[core.onErased, core.onFilled, core.onMissed].map((events) => events.on(ask)),
      removals.hidden.subscribe(ask),
    );
  };
  ask();
  return {
    rows,
    close() {
      isClosed = true;
      for (const each of undo) each();
    },
  };
}

/** A missing message keeps its bookmark, because it may not have reached this device yet. */
async function readRow(
  app: Owner,
  { core, removals }: Home,
  place: MessagePlace,
): Promise<SavedRow[]> {
  const stamp = stampOfName(place.message);
  if (stamp === undefined) return [];
  await core.ready;
  const amendments = new ChannelAmendments(core, place.channel);
  await amendments.readNamed([stamp]);
  const stored = amendments.named(stamp);
  if (stored && amendments.of(stored).isDeleted) await app.setSetting(bookmarkKey(place), "");
  const views = new MessageViews(core, amendments, removals.hidden);
  const shown = views.named(stamp, []);
  return views
    .standing(shown?.isDeleted === false ? [shown] : [])
    .map((message) => ({ place, message }));
}
