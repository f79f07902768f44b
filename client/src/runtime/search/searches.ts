/** The indexes of the tab that leads: made when somebody searches, and given up when nobody has for a while. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { FoundMentions } from "../api/notes.ts";
import type { FoundTexts } from "../api/space.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceSearch } from "./space-search.ts";
import { watchIdle } from "../../platform/user-idle.ts";
import { IdleIndexer } from "./idle-indexer.ts";

/** An index of a million messages takes about 100 MB. */
const idleMsMax = 5 * 60_000;

export class Searches {
  readonly #bySpace = new Map<SpaceTag, Promise<SpaceSearch>>();
  readonly #user = watchIdle();
  readonly #indexers = new Map<SpaceCore, IdleIndexer>();
  #idle: ReturnType<typeof setTimeout> | undefined;
  #closed = false;

  find(core: SpaceCore, query: TextQuery): Promise<FoundTexts | undefined> {
    return this.#ask(core, (search) => search.find(query));
  }

  mentions(core: SpaceCore, note: DocumentId, title: string): Promise<FoundMentions | undefined> {
    return this.#ask(core, (search) => search.mentions(note, title));
  }

  /** Prepares the cache until the result is called. Programs without a page index only when they search. */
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

  /** Undefined if it fails; the next question begins anew then. */
  async #ask<T>(core: SpaceCore, ask: (search: SpaceSearch) => Promise<T>): Promise<T | undefined> {
    if (this.#closed) return undefined;
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#drop(), idleMsMax);
    const opening = this.#bySpace.get(core.tag) ?? openSearch(core);
    this.#bySpace.set(core.tag, opening);
    try {
      return await ask(await opening);
    } catch {
      // The worker has died, or the database does not answer, which others tell about.
      if (this.#bySpace.get(core.tag) === opening) this.#bySpace.delete(core.tag);
      closeOpened(opening);
      return undefined;
    }
  }

  /** The words of a space that the device has parted with leave the memory at once. */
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
    clearTimeout(this.#idle);
    this.keepOnly(new Set());
  }
}

/** Not before the space knows its members: whose a message is, and which edits count, goes by them. */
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
