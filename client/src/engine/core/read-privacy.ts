/**
 * The per-space setting for sharing read receipts. It is stored in the user's personal space, a
 * hidden one that syncs only between their devices. While sharing is off, their read marks (how far
 * they have read) are stored there too. leader-marks.ts enforces the setting.
 */
import { type VersionVector, mergeVectors } from "@skein/shared/clock/version-vector.ts";
import { alwaysShared, type Sharing } from "@skein/shared/device/register-values.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { PersonalSettings } from "./settings.ts";
import type { SpaceCore } from "./space-core.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { type Blocks, blocksIn, hideLocationKey } from "../api/blocking.ts";

const sharingOff = "off";
/** A timeout, so that an entry that can never be applied does not block syncing. */
const appliedWithinMs = 5_000;

export class ReadPrivacy {
  /** Increments when a setting or a private read mark changes. */
  readonly version = new Cell(0);
  /** The members that this user has blocked. */
  readonly blocks = new Cell<Blocks>(new Map());
  readonly #opened = Promise.withResolvers<void>();
  readonly #sharing = new Map<SpaceTag, Observable<Sharing | undefined>>();
  /** Maps each conversation to its enclosing space, whose setting it uses. */
  readonly #within = new Map<SpaceTag, SpaceTag>();
  #core: SpaceCore | undefined;
  #settings: PersonalSettings | undefined;
  #isRead = false;

  /** Called when the personal space is open. */
  begin(core: SpaceCore, settings: PersonalSettings): void {
    this.#core = core;
    this.#settings = settings;
    const changed = () => this.version.set(this.version.get() + 1);
    core.registersVersion.subscribe(changed);
    settings.changed.subscribe(changed);
    const readBlocks = (): void => {
      const blocks = blocksIn(settings.all.get());
      if (!sameValue(blocks, this.blocks.get())) this.blocks.set(blocks);
    };
    settings.changed.subscribe(readBlocks);
    void settings.ready.then(() => {
      this.#isRead = true;
      readBlocks();
      this.#opened.resolve();
      changed();
    });
  }

  /** Known to all of the user's devices and to no other member. */
  get blockSecret(): string {
    return this.#core?.tag ?? "";
  }

  /** Whether the user lets others see what they have open. False until the settings are loaded. */
  get showsLocation(): boolean {
    return this.#isRead && !this.#settings?.written(hideLocationKey)?.value;
  }

  belongs(conversation: SpaceTag, within: SpaceTag): void {
    this.#within.set(conversation, within);
  }

  /** Undefined until the setting is loaded. No receipts are sent until then. */
  sharing(space: SpaceTag): Observable<Sharing | undefined> {
    return getOrInsert(this.#sharing, space, () =>
      derived([this.version], () => this.#read(space), sameValue),
    );
  }

  async known(space: SpaceTag): Promise<Sharing> {
    await this.#opened.promise;
    const sharing = this.#read(space);
    // Untranslated: an error for developers.
    if (sharing === undefined)
      throw new Error("The read receipt setting is unavailable after loading.");
    return sharing;
  }

  /**
   * Like `known`, but includes a change made on this device just before the previous leader died.
   */
  async settled(space: SpaceTag): Promise<Sharing> {
    await this.#opened.promise;
    await this.#core?.untilApplied(this.#core.head.get(), appliedWithinMs);
    await this.#settings?.load();
    return this.known(space);
  }

  /** Takes effect immediately, and resolves once it is stored. */
  async set(space: SpaceTag, shares: boolean): Promise<void> {
    // Untranslated: an error for developers.
    if (this.#settings === undefined)
      throw new Error("Settings cannot be changed until the user has entered a name.");
    await this.#settings.set(this.#keyOf(space), shares ? "on" : sharingOff);
  }

  /** The user's private read position in a document. Call `know` first. */
  mark(document: DocumentId): VersionVector {
    let mark: VersionVector = new Map();
    for (const vector of this.#core?.board.readers(document).values() ?? []) {
      mark = mergeVectors(mark, vector);
    }
    return mark;
  }

  /**
   * Makes the private marks of these documents readable. There are none if sharing was never turned
   * off.
   */
  async know(space: SpaceTag, documents: readonly DocumentId[]): Promise<void> {
    if (this.#core === undefined || (await this.known(space)).since === 0) return;
    await this.#core.know(documents.map((document) => ({ kind: "read", document })));
  }

  #read(space: SpaceTag): Sharing | undefined {
    if (!this.#isRead || this.#settings === undefined) return undefined;
    const written = this.#settings.written(this.#keyOf(space));
    if (written === undefined) return alwaysShared;
    return { shares: written.value !== sharingOff, since: written.lamport };
  }

  #keyOf(space: SpaceTag): string {
    return `receipts/${this.#within.get(space) ?? space}`;
  }
}
