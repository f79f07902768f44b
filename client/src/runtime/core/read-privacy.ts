/**
 * Whether this person tells others what they have read, space by space. It stands in the settings of their
 * personal space, so that it holds on all their devices; and so do, while they keep it to themselves, the
 * marks of how far they have read. leader-marks.ts is what honours it.
 */
import { type VersionVector, mergeVectors } from "@skein/shared/clock/version-vector.ts";
import { alwaysShared, type Sharing } from "@skein/shared/device/register-values.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { PersonalSettings } from "./settings.ts";
import type { SpaceCore } from "./space-core.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { type Blocks, blocksIn } from "../../model/settings/blocking.ts";

const kept = "off";
/** What can never be applied keeps nobody away from the others. */
const appliedWithinMs = 5_000;

export class ReadPrivacy {
  /** Changes with the switches and with the marks that are kept here. */
  readonly version = new Cell(0);
  /** The members that this user has blocked. */
  readonly blocks = new Cell<Blocks>(new Map());
  readonly #opened = Promise.withResolvers<void>();
  readonly #sharing = new Map<SpaceTag, Observable<Sharing | undefined>>();
  /** Of conversations: the space that they belong to, whose switch is theirs. */
  readonly #within = new Map<SpaceTag, SpaceTag>();
  #core: SpaceCore | undefined;
  #settings: PersonalSettings | undefined;
  #isRead = false;

  /** The personal space is open. */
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

  belongs(conversation: SpaceTag, within: SpaceTag): void {
    this.#within.set(conversation, within);
  }

  /** Undefined while it is not known: then nobody is told anything. */
  sharing(space: SpaceTag): Observable<Sharing | undefined> {
    return getOrInsert(this.#sharing, space, () =>
      derived([this.version], () => this.#read(space), sameValue),
    );
  }

  async known(space: SpaceTag): Promise<Sharing> {
    await this.#opened.promise;
    const sharing = this.#read(space);
    if (sharing === undefined) throw new Error("settings that were read are not there");
    return sharing;
  }

  /** The same, with what was set on this device right before the last leader died. */
  async settled(space: SpaceTag): Promise<Sharing> {
    await this.#opened.promise;
    await this.#core?.untilApplied(this.#core.head.get(), appliedWithinMs);
    await this.#settings?.load();
    return this.known(space);
  }

  /** Resolves once it is kept; honoured at once. */
  async set(space: SpaceTag, shares: boolean): Promise<void> {
    if (this.#settings === undefined) throw new Error("settings before the first name");
    await this.#settings.set(this.#keyOf(space), shares ? "on" : kept);
  }

  /** How far this person has read what is kept to themselves; `know` comes first. */
  mark(document: DocumentId): VersionVector {
    let mark: VersionVector = new Map();
    for (const vector of this.#core?.board.readers(document).values() ?? []) {
      mark = mergeVectors(mark, vector);
    }
    return mark;
  }

  /** Makes marks for these documents readable. Nothing is there where everything was always told. */
  async know(space: SpaceTag, documents: readonly DocumentId[]): Promise<void> {
    if (this.#core === undefined || (await this.known(space)).since === 0) return;
    await this.#core.know(documents.map((document) => ({ kind: "read", document })));
  }

  #read(space: SpaceTag): Sharing | undefined {
    if (!this.#isRead || this.#settings === undefined) return undefined;
    const written = this.#settings.written(this.#keyOf(space));
    if (written === undefined) return alwaysShared;
    return { shares: written.value !== kept, since: written.lamport };
  }

  #keyOf(space: SpaceTag): string {
    return `receipts/${this.#within.get(space) ?? space}`;
  }
}
