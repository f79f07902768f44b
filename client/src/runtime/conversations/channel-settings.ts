/**
 * Names, describes, pins and archives a channel. A space stores all that in its catalog, the shared
 * list of channels. A conversation stores only its topic there.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ChannelDescription } from "@skein/shared/catalog/catalog.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { Settings } from "../unread/unread-flags.ts";
import { type ConversationPlace, placeIn, placeKey, placeValue } from "./conversation-place.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ConversationRow } from "../chat/api.ts";

export class ChannelSettings {
  readonly #within: SpaceTag | undefined;
  readonly #core: SpaceCore;
  readonly #catalog: SpaceCatalog;
  readonly #settings: Settings;
  readonly #row: Observable<ConversationRow | undefined>;

  constructor(
    core: SpaceCore,
    catalog: SpaceCatalog,
    settings: Settings,
    row: Observable<ConversationRow | undefined>,
  ) {
    this.#row = row;
    this.#core = core;
    this.#catalog = catalog;
    this.#settings = settings;
    this.#within = core.record.get().within;
  }

  async describeChannel(channel: DocumentId, description: ChannelDescription): Promise<void> {
    const { name: spaceName, ...rest } = description;
    if (this.#within === undefined) return this.#catalog.describeChannel(channel, description);
    // A private channel's name is its space's name, so that a member knows it as soon as they
    // receive the keys.
    if (spaceName !== undefined) await this.#core.appendMembership({ kind: "name", spaceName });
    if (rest.topic !== undefined) await this.#catalog.describeChannel(channel, rest);
  }

  archiveChannel(channel: DocumentId, archived: boolean): Promise<void> {
    return this.#within === undefined
      ? this.#catalog.archiveChannel(channel, archived)
      : this.#put({ archived });
  }

  pinChannel(channel: DocumentId, pinned: boolean): Promise<void> {
    return this.#within === undefined
      ? this.#catalog.pinChannel(channel, pinned)
      : this.#put({ pinned });
  }

  /**
   * Stores `pinned` and `archived` in the user's personal settings, for every conversation that is
   * shown in this row. It does not affect other members.
   */
  async #put(change: Partial<ConversationPlace>): Promise<void> {
    for (const { space } of this.#row.get()?.parts ?? [{ space: this.#core.tag }]) {
      const key = placeKey(space);
      const before = placeIn(this.#settings.setting(key).get());
      await this.#settings.setSetting(key, placeValue({ ...before, ...change }));
    }
  }
}
