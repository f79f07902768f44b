/** Tracks how far one subscription has read each channel. A named one stores that on disk. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Space } from "../engine/space.ts";
import type { Unhandled } from "./backlog.ts";
import { type Cursor, cursorAt } from "./cursor.ts";
import { type Lifetime, when } from "./lifetime.ts";

/** What the space and its conversations had applied when the subscription was created. */
type Start = ReadonlyMap<SpaceTag, VersionVector>;

export class Progress {
  readonly #key: string | undefined;
  readonly #life: Lifetime;
  readonly #stored: Records<string, Cursor>;
  readonly #cursors = new Map<string, Cursor>();
  readonly #start: Promise<Start>;

  constructor(space: Space, life: Lifetime, name: string | undefined) {
    const { core } = space;
    const key = name && `subscription/${space.tag}/${encodeURIComponent(name)}`;
    this.#key = key;
    this.#life = life;
    this.#stored = new Records(core.device.kv, "meta");
    const begin = async (): Promise<Start> => {
      const now = startOf(space);
      if (key === undefined) return now;
      return life.write(async () => {
        const start = await now;
        const starts = new Records<string, Start>(core.device.kv, "meta");
        return (await starts.update(key, (earlier) => earlier ?? start)) ?? start;
      });
    };
    const afterHistory = async (): Promise<Start> => {
      await core.ready;
      // Joining was interrupted, and the history must not count as new.
      if (!core.isIntroduced)
        await when(core.catchUp.isInSync, (isInSync) => isInSync, life.signal);
      return begin();
    };
    this.#start =
      key !== undefined && core.mayWrite && !core.isIntroduced ? afterHistory() : begin();
    // `cursor` reports the failure.
    this.#start.catch(() => {});
  }

  async cursor({ tag }: Space, channel: DocumentId): Promise<Cursor> {
    const start = await this.#start;
    const key = `${this.#key}/${tag}/${channel}`;
    const cursor =
      this.#cursors.get(key) ??
      (this.#key === undefined ? undefined : await this.#stored.get(key)) ??
      cursorAt(start.get(tag) ?? new Map());
    this.#cursors.set(key, cursor);
    return cursor;
  }

  /** Rejects while the device closes, because closing may be what ended the handler. */
  async handled({ home, channel, cursor, arrival }: Unhandled): Promise<void> {
    cursor.positions.set(arrival.id.replica, arrival);
    if (this.#key === undefined) return;
    await this.#life.write(() =>
      this.#stored.update(`${this.#key}/${home.tag}/${channel}`, () => cursor),
    );
  }
}

async function startOf(space: Space): Promise<Start> {
  const entries = [space, ...space.conversations.all.get()].map(({ core }) =>
    core.ready.then(() => [core.tag, core.vector.get()] as const),
  );
  return new Map(await Promise.all(entries));
}
