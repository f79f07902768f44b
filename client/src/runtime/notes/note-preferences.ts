/** Stores a user's favourite notes and sort order for a space. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { type NoteSort, noteSorts } from "../../model/note/note-sort.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { App } from "../api/app.ts";
import { favouriteKey, favouritesIn, favouriteValue } from "./favourites.ts";

const sortKey = (space: SpaceTag): string => `sort/${space}`;

/** Unknown values count as not set. "hand" is the manual order. */
const sortIn = (value: string | undefined): NoteSort =>
  noteSorts.find((sort) => value === `1 ${sort}`) ?? "hand";

export class NotePreferences {
  readonly favourites: Observable<readonly DocumentId[]>;
  readonly noteSort: Observable<NoteSort>;
  readonly #tag: SpaceTag;
  readonly #settings: Pick<App, "setSetting">;

  constructor(
    tag: SpaceTag,
    settings: Pick<App, "setSetting">,
    settingsByKey: Observable<ReadonlyMap<string, string> | undefined>,
  ) {
    this.#tag = tag;
    this.#settings = settings;
    this.favourites = derived([settingsByKey], (set) => favouritesIn(set, tag), sameValue);
    this.noteSort = derived([settingsByKey], (set) => sortIn(set?.get(sortKey(tag))));
  }

  setFavourite(note: DocumentId, isOne: boolean): Promise<void> {
    return this.#settings.setSetting(favouriteKey(this.#tag, note), isOne ? favouriteValue : "");
  }

  sortNotes(sort: NoteSort): Promise<void> {
    return this.#settings.setSetting(sortKey(this.#tag), sort === "hand" ? "" : `1 ${sort}`);
  }
}
