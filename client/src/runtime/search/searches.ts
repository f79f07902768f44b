/**
 * Holds the leader tab's search indexes. One is built at the first search in a space, and all are
 * dropped after a while without searches.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { FoundMentions } from "../notes/api.ts";
import type { FoundTexts } from "./api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceSearch } from "./space-search.ts";
import { watchIdle } from "../../platform/user-idle.ts";
import { IdleIndexer } from "./idle-indexer.ts";
import { Scheduler, type Timer } from "../../platform/scheduler.ts";

/** An index of a million messages takes about 100 MB. */
const idleMsMax = 5 * 60_000;

export class Searches {
  readonly #bySpace = new Map<SpaceTag, Promise<SpaceSearch>>();
  readonly #user = watchIdle();
  readonly #indexers = new Map<SpaceCore, IdleIndexer>();
  readonly #idle: Timer;
  #closed = false;

  constructor(scheduler = new Scheduler()) {
    this.#idle = scheduler.timer();
  }

  find(core: SpaceCore, query: TextQuery): Promise<FoundTexts | undefined> {
    return this.#ask(core, (search) => search.find(query));
  }

  mentions(core: SpaceCore, note: DocumentId, title: string): Promise<FoundMentions | undefined> {
    return this.#ask(core, (search) => search.mentions(note, title));
  }

  /**
   * Fills the cache in the background, until the returned function is called. Headless programs
   * index only when they search.
   */
  indexWhileIdle(core: SpaceCore): (() => void) | undefined {
    const user = this.#user;
    if (user === undefined || core.record.get().kind === "personal") return undefined;
    const indexer = new IdleIndexer(core, {
      untilIdle: () => user.untilIdle(),
      isSearching: () => this.#bySpace.has(core.tag),
    });
    this.#indexers.set(core, indexer);
    return () => {
      indexer.close();
      this.#indexers.delete(core);
    };
  }

  /** Returns undefined on failure. The next query then rebuilds the index. */
  async #ask<T>(core: SpaceCore, ask: (search: SpaceSearch) => Promise<T>): Promise<T | undefined> {
    if (this.#closed) return undefined;
    this.#idle.start(idleMsMax, () => this.#drop());
    const opening = this.#bySpace.get(core.tag) ?? openSearch(core);
    this.#bySpace.set(core.tag, opening);
    try {
      return await ask(await opening);
    } catch {
      // The worker died or the database failed. Other code reports database failures.
      if (this.#bySpace.get(core.tag) === opening) this.#bySpace.delete(core.tag);
      closeOpened(opening);
      return undefined;
    }
  }

  /** Immediately drops the indexes of spaces that the device no longer has. */
  keepOnly(spaces: ReadonlySet<SpaceTag>): void {
    for (const [tag, opening] of this.#bySpace) {
      if (spaces.has(tag)) continue;
      this.#bySpace.delete(tag);
      closeOpened(opening);
    }
  }

  close(): void {
    this.#closed = true;
    this.#user?.close();
    for (const indexer of this.#indexers.values()) indexer.close();
    this.#drop();
  }

  #drop(): void {
    this.#idle.cancel();
    this.keepOnly(new Set());
  }
}

/**
 * Waits for the space's members to load, because authorship and the validity of edits depend on
 * them.
 */
async function openSearch(core: SpaceCore): Promise<SpaceSearch> {
  const [{ SpaceSearch: Opened }, thread] = await Promise.all([
    import("./space-search.ts"),
    "Worker" in globalThis ? import("./index-thread.ts") : undefined,
    core.ready,
  ]);
  return new Opened(core, undefined, thread?.openIndex());
}

function closeOpened(opening: Promise<SpaceSearch>): void {
  opening.then(
    (search) => search.close(),
    () => undefined,
  );
}
