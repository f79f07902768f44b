/** Opens and closes a tab's spaces to match their stored records, which other tabs change too. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import { Cell, sameValue } from "../platform/observable.ts";
import type { SpacePutAway, SpaceSummary } from "./api/app.ts";
import type { Device } from "./core/device.ts";
import { PersonalSettings } from "./core/settings.ts";
import { type SpaceRecord, SpaceRecords, spaceRecords } from "./core/space-records.ts";
import { SpaceEntry } from "./tab/space-entry.ts";
import { SpaceExit } from "./tab/space-exit.ts";
import type { IdleSpaces } from "./core/idle-spaces.ts";
import { SpaceCore } from "./core/space-core.ts";
import { type Leading, Space } from "./space.ts";
import { forgetSpace } from "./spaces/forget-space.ts";
import type { Engine } from "./engine.ts";

export type StoredRecords = Awaited<ReturnType<SpaceRecords["all"]>>;

export class OpenSpaces {
  /** Includes the personal space, the hidden space that holds the user's settings. */
  readonly cores = new Cell<readonly SpaceCore[]>([]);
  /** Spaces and conversations, in the order in which they were joined. */
  readonly all = new Cell<readonly Space[]>([]);
  readonly summaries = new Cell<readonly SpaceSummary[]>([]);
  readonly away = new Cell<readonly SpacePutAway[]>([]);
  /** Undefined until the user has created an identity. */
  readonly personal = new Cell<PersonalSettings | undefined>(undefined);
  readonly isWhole = new Cell(false);
  /**
   * The *idle* conversations: those listed from a cached summary and not loaded, so not in `all`
   * and `cores` yet.
   */
  idle: IdleSpaces | undefined;
  /** Set by a feature, and sets `idle`. Without it, every space is opened. */
  findIdle: ((records: StoredRecords) => Promise<void>) | undefined;
  readonly entry: SpaceEntry;
  readonly exit: SpaceExit;
  readonly #waking = new Map<SpaceTag, Space>();
  readonly #engine: Engine;
  readonly #device: Device;
  readonly #records: SpaceRecords;
  readonly #opening = new Map<SpaceTag, Promise<SpaceCore>>();
  readonly #unsubscribers: (() => void)[] = [];
  #whole = Promise.resolve();
  #findingIdle: Promise<void> | undefined;
  #hasLeftAny = true;
  #leading: Leading | undefined;
  #closed = false;

  constructor(engine: Engine) {
    const { device } = engine;
    this.#engine = engine;
    this.#device = device;
    this.#records = new SpaceRecords(device.kv);
    this.entry = new SpaceEntry(engine);
    this.exit = new SpaceExit(engine);
  }

  /** Resolves once the conversations that the first paint skipped are open or listed. */
  get whole(): Promise<void> {
    return this.#whole;
  }

  /** Returns a space, opening it first if it is an idle conversation. */
  space(tag: SpaceTag): Space | undefined {
    this.idle?.wake(tag);
    return this.#waking.get(tag) ?? this.all.get().find((space) => space.tag === tag);
  }

  core(tag: SpaceTag): SpaceCore | undefined {
    return this.cores.get().find((core) => core.tag === tag);
  }

  /** Throws until the user has entered a name. */
  personalSpace(): [SpaceCore, PersonalSettings] {
    const settings = this.personal.get();
    // Untranslated: an error for developers.
    if (settings === undefined) throw new Error("This device has no user yet.");
    return [settings.core, settings];
  }

  /**
   * Reads the records for `begin` and `follow`. It is separate so that callers can read the
   * identity in parallel.
   */
  records(): Promise<StoredRecords> {
    return this.#records.all();
  }

  /**
   * Opens all spaces, and the conversations that `isFirst` selects. The others are opened after the
   * first paint.
   */
  async begin(records: StoredRecords, isFirst: (conversation: SpaceTag) => boolean): Promise<void> {
    const kept = records.filter(({ value }) => !isDeletedLocally(value));
    this.#updateAway(records);
    const now = kept.filter(({ key, value }) => value.within === undefined || isFirst(key));
    await Promise.all(now.map(({ key, value }) => this.#openStored(key, value)));
    await this.#untilListed();
    if (now.length === kept.length) this.isWhole.set(true);
    else this.#whole = this.#device.shown.then(() => this.#openOthers());
  }

  /** Opens and closes spaces to match records that were changed elsewhere. */
  async follow(records: StoredRecords): Promise<void> {
    await this.#findingIdle;
    // Records can change while a space opens or closes. An outdated one would reopen a space that
    // was left, or bring back old keys.
    let hasWaited = false;
    for (const { key, value: listed } of records) {
      const value: SpaceRecord =
        (hasWaited && (await spaceRecords(this.#device.kv).get(key))) || listed;
      if (this.idle?.remains(key, value) === true) continue;
      const open = this.core(key);
      hasWaited ||= isDeletedLocally(value) ? this.isOpen(key) : open === undefined;
      if (open !== undefined && this.#isOtherCopy(open, value)) {
        // The user left and returned, or the space was detached from its parent. Either this tab
        // missed that, or `records` predates it.
        hasWaited = true;
        const stored = await spaceRecords(this.#device.kv).get(key);
        if (stored === undefined || !this.#isOtherCopy(open, stored)) continue;
        await this.closeAndDelete(open);
      }
      if (isDeletedLocally(value)) {
        this.#device.troubles.opening(key, undefined);
        await this.#opening.get(key)?.catch(() => {});
        const left = this.space(key)?.core;
        if (left !== undefined) await this.closeAndDelete(left);
        continue;
      }
      const core = await this.#openStored(key, value);
      core?.record.set(value);
    }
    this.#updateAway(hasWaited ? await this.records() : records);
    this.#summarise();
  }

  /**
   * Sets the leadership of all spaces, including those opened later. Undefined means that another
   * tab is the leader.
   */
  lead(leading: Leading | undefined): void {
    this.#leading = leading;
    for (const space of this.all.get()) space.lead(leading);
  }

  /** Call it after this tab has changed a record. */
  async recordsChanged(): Promise<void> {
    this.#summarise();
    this.#updateAway(await this.#records.all());
  }

  /** Stops starting new work, because the database is gone. */
  stop(): void {
    this.#closed = true;
  }

  close(): void {
    this.stop();
    this.idle?.close();
    for (const undo of this.#unsubscribers) undo();
    for (const space of this.all.get()) space.close();
    for (const core of this.cores.get()) core.close();
  }

  /** Deletes the data of spaces that were left, in case a tab closed before it had done so. */
  async forgetLeft(): Promise<void> {
    if (!this.#hasLeftAny) return;
    const { store } = this.#device;
    for (const { key, value } of await this.#records.all()) {
      if (!isDeletedLocally(value) || (await store.heads(key)).length === 0) continue;
      await forgetSpace(this.#device, key);
    }
  }

  /**
   * Opens the remaining conversations. It reads the records again, because another tab may have
   * left one since.
   */
  async #openOthers(): Promise<void> {
    try {
      const records = this.#closed ? [] : await this.#records.all();
      const kept = records.filter(({ value }) => !isDeletedLocally(value));
      // If the summaries cannot be read, every conversation is opened.
      await (this.#findingIdle = this.findIdle?.(kept).catch(() => {}));
      const active = kept.filter(({ key }) => !this.#closed && this.idle?.all.has(key) !== true);
      await Promise.all(active.map(({ key, value }) => this.#openStored(key, value)));
      await this.#untilListed();
    } catch (error) {
      this.#device.troubles.storage("records", error);
    }
    this.isWhole.set(true);
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  isOpen(tag: SpaceTag): boolean {
    return this.#opening.has(tag);
  }

  opening(tag: SpaceTag): Promise<SpaceCore> | undefined {
    return this.#opening.get(tag);
  }

  /** Adds a space that was idle. */
  addWoken(core: SpaceCore, known: Partial<Space>): void {
    const space = new Space(this.#engine, core, known);
    this.#waking.set(space.tag, space);
    // Deferred, because a view may request the space while it renders, when no observable may
    // change.
    this.#opening.set(
      space.tag,
      Promise.resolve().then(() => this.#opened(space.core)),
    );
  }

  /**
   * A conversation that cannot be opened is reported, and does not prevent the others from opening.
   */
  async #openStored(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore | undefined> {
    const { troubles } = this.#device;
    try {
      const core = await this.open(tag, record);
      troubles.opening(tag, undefined);
      return core;
    } catch (error) {
      if (record.within === undefined) throw error;
      troubles.opening(tag, error);
      return undefined;
    }
  }

  #untilListed(): Promise<unknown> {
    return Promise.all(this.all.get().map((space) => space.painted));
  }

  #isOtherCopy(core: SpaceCore, { replica, within }: SpaceRecord): boolean {
    return (
      core.replica !== replicaIdOf(this.#device.suite, replica.publicKey) ||
      this.space(core.tag)?.within !== within
    );
  }

  async closeAndDelete(core: SpaceCore): Promise<void> {
    const space = this.space(core.tag);
    if (space?.core !== core) return;
    this.all.set(this.all.get().filter((other) => other !== space));
    this.cores.set(this.cores.get().filter((other) => other !== core));
    if (space.within !== undefined) this.space(space.within)?.nested?.remove(space);
    this.#opening.delete(core.tag);
    this.#summarise();
    space.close();
    this.#device.troubles.forgetSpace(core.tag);
    await forgetSpace(this.#device, core.tag);
  }

  #parentOf(core: SpaceCore): Space | undefined {
    const { within } = core.record.get();
    return within && this.space(within);
  }

  open(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    this.idle?.wake(tag);
    let opening = this.#opening.get(tag);
    if (opening === undefined) {
      if (record.within !== undefined) this.#device.privacy.belongs(tag, record.within);
      opening = SpaceCore.open(this.#device, tag, record, () => this.#engine.account.current).then(
        (core) => this.#opened(core),
      );
      this.#opening.set(tag, opening);
      opening.catch(() => this.#opening.delete(tag));
    }
    return opening;
  }

  #opened(core: SpaceCore): SpaceCore {
    this.cores.set([...this.cores.get(), core]);
    if (core.record.get().kind === "personal") {
      if (this.#device.platform.staleCopy) core.catchUp.follow(this.#engine.link.status);
      const settings = new PersonalSettings(core);
      this.personal.set(settings);
      this.#device.privacy.begin(core, settings);
      return core;
    }
    const space = this.#waking.get(core.tag) ?? new Space(this.#engine, core);
    this.#waking.delete(core.tag);
    if (space.within !== undefined) core.outer = () => this.#parentOf(core)?.core;
    const bySince = (a: Space, b: Space) =>
      a.core.record.get().sinceMs - b.core.record.get().sinceMs;
    this.all.set([...this.all.get(), space].sort(bySince));
    for (const each of this.all.get()) {
      if (each.within === core.tag) space.nested?.add(each);
    }
    this.#parentOf(core)?.nested?.add(space);
    if (core.record.get().left !== undefined) this.exit.finish(core);
    space.lead(this.#leading);
    const summarise = () => this.#summarise();
    this.#unsubscribers.push(space.summary.subscribe(summarise), core.record.subscribe(summarise));
    this.#summarise();
    this.#engine.attention.say();
    return core;
  }

  #updateAway(records: StoredRecords): void {
    this.#hasLeftAny = records.some(({ value }) => isDeletedLocally(value));
    const away = records.flatMap(({ key: tag, value: { left, name, within } }) =>
      left === "away" && within === undefined ? [{ tag, name }] : [],
    );
    if (!sameValue(away, this.away.get())) this.away.set(away);
  }

  #summarise(): void {
    const summaries = this.all
      .get()
      .flatMap(({ within, summary, core }) =>
        within === undefined && isShown(core.record.get()) ? [summary.get()] : [],
      );
    if (!sameValue(summaries, this.summaries.get())) this.summaries.set(summaries);
  }
}

/**
 * A space that is being removed from this device only ("put away") stays listed until all of its
 * data is stored elsewhere.
 */
const isShown = ({ left }: SpaceRecord): boolean => left === undefined || left === "putting away";
