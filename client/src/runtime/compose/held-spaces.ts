/**
 * The spaces that a device holds, as one tab has them open: founded, entered, opened from their records, and left.
 * The records are what counts; other tabs change them, too.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import { after, isLetGo, type Parting } from "@skein/shared/space/parting.ts";
import type { SpacePutAway, SpaceSummary } from "../api/app.ts";
import type { Device } from "../core/device.ts";
import type { OwnIdentity } from "../core/identity.ts";
import { Cell, type Observable, sameValue, until } from "../../platform/observable.ts";
import { PersonalSettings } from "../core/settings.ts";
import { SpaceCore } from "../core/space-core.ts";
import { recordAfter, newReplica, type SpaceRecord, SpaceRecords } from "../core/space-records.ts";
import type { LiveSpace } from "./space.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { ListedConversation } from "../conversations/conversations.ts";
import type { IdleConversations } from "../conversations/idle-conversations.ts";

type Kept = Awaited<ReturnType<SpaceRecords["all"]>>;
type Entrance = Omit<SpaceRecord, "replica">;
type Leading = Parameters<LiveSpace["lead"]>[0];

export interface HeldSpacesOptions {
  readonly device: Device;
  /** Throws before the first name. */
  readonly me: () => OwnIdentity;
  readonly status: Observable<LeaderStatus>;
  readonly newSpace: (core: SpaceCore, listed?: ListedConversation) => LiveSpace;
  /** One more is among `all`. */
  readonly onOpened: () => void;
}

export class HeldSpaces {
  /** With the personal space. */
  readonly cores = new Cell<readonly SpaceCore[]>([]);
  /** Spaces and conversations, in the order in which they were entered. */
  readonly all = new Cell<readonly LiveSpace[]>([]);
  readonly summaries = new Cell<readonly SpaceSummary[]>([]);
  readonly away = new Cell<readonly SpacePutAway[]>([]);
  /** Undefined before the first name. */
  readonly personal = new Cell<PersonalSettings | undefined>(undefined);
  readonly isWhole = new Cell(false);
  /** Whether conversations may stay unopened. Programs without a screen open all of them. */
  allowsIdle = false;
  /** Those that are not among `all` and `cores` yet. */
  idle: IdleConversations | undefined;
  readonly #waking = new Map<SpaceTag, LiveSpace>();
  readonly #options: HeldSpacesOptions;
  readonly #device: Device;
  readonly #records: SpaceRecords;
  readonly #opening = new Map<SpaceTag, Promise<SpaceCore>>();
  readonly #undo: (() => void)[] = [];
  #whole = Promise.resolve();
  #findingIdle: Promise<void> | undefined;
  #hasLeftAny = true;
  #leading: Leading;
  #closed = false;

  constructor(options: HeldSpacesOptions) {
    this.#options = options;
    this.#device = options.device;
    this.#records = new SpaceRecords(options.device.kv);
  }

  /** Resolves once the conversations are open or listed that the first paint did without. */
  get whole(): Promise<void> {
    return this.#whole;
  }

  /** Opens an idle conversation. */
  space(tag: SpaceTag): LiveSpace | undefined {
    this.idle?.wake(tag);
    return this.#waking.get(tag) ?? this.all.get().find((space) => space.tag === tag);
  }

  core(tag: SpaceTag): SpaceCore | undefined {
    return this.cores.get().find((core) => core.tag === tag);
  }

  /** For `begin` and `follow`, which need the identity first: it is read at the same time. */
  records(): Promise<Kept> {
    return this.#records.all();
  }

  /** Opens all spaces, and the conversations that `isFirst` names; the others follow when these are shown. */
  async begin(records: Kept, isFirst: (conversation: SpaceTag) => boolean): Promise<void> {
    const kept = records.filter(({ value }) => !isLetGo(value));
    this.#noteAway(records);
    const now = kept.filter(({ key, value }) => value.within === undefined || isFirst(key));
    await Promise.all(now.map(({ key, value }) => this.#openKept(key, value)));
    await this.#untilListed();
    if (now.length === kept.length) this.isWhole.set(true);
    else this.#whole = this.#device.shown.then(() => this.#openOthers());
  }

  /** Opens and shuts as the records say, which somebody else has written. */
  async follow(records: Kept): Promise<void> {
    await this.#findingIdle;
    for (const { key, value } of records) {
      if (this.idle?.remains(key, value) === true) continue;
      if (isLetGo(value)) {
        this.#device.troubles.opening(key, undefined);
        await this.#opening.get(key)?.catch(() => {});
        const left = this.space(key)?.core;
        if (left !== undefined) await this.#shut(left);
        continue;
      }
      const core = await this.#openKept(key, value);
      core?.record.set(value);
    }
    this.#noteAway(records);
    this.#summarise();
  }

  /** Also of those that are opened later. Undefined: another tab leads. */
  lead(leading: Leading): void {
    this.#leading = leading;
    for (const space of this.all.get()) space.lead(leading);
  }

  /** By an invite. False where its keys are those of this person's personal space. */
  async join(tag: SpaceTag, entrance: Entrance, identity: OwnIdentity): Promise<boolean> {
    const replica = await newReplica(this.#device.suite, identity, tag);
    const record = await this.#records.add(tag, { ...entrance, replica, isAnew: true });
    if (record.kind === "personal") return false;
    await this.#enter(tag, record);
    return true;
  }

  /** With the conversations that belong to it. One that could not be opened goes as soon as it can be. */
  async part(tag: SpaceTag, event: Exclude<Parting, "over">): Promise<void> {
    await this.#whole;
    this.idle?.wakeWithin(tag);
    const records = await this.#records.all();
    const itself = records.find(({ key, value }) => key === tag && value.kind !== "personal");
    if (itself === undefined) throw new Error(`no space ${tag}`);
    const isNews = after(itself.value, event).left !== itself.value.left;
    const inner = isNews ? records.filter(({ value }) => value.within === tag) : [];
    const parting: SpaceCore[] = [];
    for (const { key, value } of [...inner, itself]) {
      // The list has a line for each conversation, which may not say so yet.
      const its = key !== tag && event === "listed as left" ? "leave" : event;
      const part = (record: SpaceRecord) => recordAfter(record, its);
      if (part(value) === value) continue;
      const core = await this.#opening.get(key)?.catch(() => undefined);
      await (core === undefined ? this.#records.change(key, part) : core.changeRecord(part));
      if (core === undefined) this.#device.tabs.post({ kind: "records" });
      else if (part(value).left !== value.left) parting.push(core);
    }
    // Only now: a conversation that is away while its space is here would be brought back.
    for (const core of parting) this.#finishLeaving(core);
    this.#summarise();
    this.#noteAway(await this.#records.all());
  }

  /** Nothing more is begun: the database is gone. */
  stop(): void {
    this.#closed = true;
  }

  close(): void {
    this.stop();
    this.idle?.close();
    for (const undo of this.#undo) undo();
    for (const space of this.all.get()) space.close();
    for (const core of this.cores.get()) core.close();
  }

  async foundPersonal(identity: OwnIdentity): Promise<void> {
    await this.#device.platform.locks.request(`${this.#device.name}/personal`, async () => {
      const records = await this.#records.all();
      const held = records.find(({ value }) => value.kind === "personal");
      if (held !== undefined) await this.#openSpace(held.key, held.value);
      else await this.found("personal", identity.name, identity);
    });
  }

  async found(
    kind: SpaceKind,
    name: string,
    identity: OwnIdentity,
    more: Partial<SpaceRecord> = {},
  ): Promise<SpaceCore> {
    const { foundSpace } = await loadBeginnings();
    const { tag, record } = await foundSpace(this.#device, identity, kind, name);
    return this.#enter(tag, await this.#records.add(tag, { ...record, ...more }));
  }

  async enterHandedOver(tag: SpaceTag, entrance: Entrance): Promise<void> {
    // An offer outlasts the membership while its author is offline, and a new device has no record of leaving.
    const personal = this.personal.get();
    const [{ listedIn }] = await Promise.all([import("../devices/own-spaces.ts"), personal?.ready]);
    const listed = personal && listedIn(personal, tag);
    if (listed !== "unknown" && listed?.state === "left") return;
    const held = await this.#records.all();
    // It is in already, or this person has left it.
    if (held.some(({ key }) => key === tag)) return;
    const entered = held.filter(
      ({ value: { admission, left } }) => admission.kind === "named" && left !== "gone",
    );
    const byThem = entered.filter(({ value }) => value.handedBy === entrance.handedBy);
    if (entered.length >= conversationsMax || byThem.length >= ofOneMemberMax) return;
    await this.enterOwn(tag, entrance);
  }

  /** With keys that this person has already, and a replica of this device's own. */
  async enterOwn(tag: SpaceTag, entrance: Entrance): Promise<void> {
    const replica = await newReplica(this.#device.suite, this.#options.me(), tag);
    await this.#enter(tag, await this.#records.add(tag, { ...entrance, replica }));
  }

  /** A tab may have been closed before it had deleted what it held of a conversation that was left. */
  async forgetLeft(): Promise<void> {
    if (!this.#hasLeftAny) return;
    const { store } = this.#device;
    for (const { key, value } of await this.#records.all()) {
      if (!isLetGo(value) || (await store.heads(key)).length === 0) continue;
      const { forgetSpace } = await import("../spaces/forget-space.ts");
      await forgetSpace(this.#device, key);
    }
  }

  /** By their records as they are now: another tab may have left one since. */
  async #openOthers(): Promise<void> {
    try {
      const records = this.#closed ? [] : await this.#records.all();
      const kept = records.filter(({ value }) => !isLetGo(value));
      // Without summaries every conversation is opened.
      await (this.#findingIdle = this.#findIdle(kept).catch(() => {}));
      const active = kept.filter(({ key }) => !this.#closed && this.idle?.all.has(key) !== true);
      await Promise.all(active.map(({ key, value }) => this.#openKept(key, value)));
      await this.#untilListed();
    } catch (error) {
      this.#device.troubles.storage("records", error);
    }
    this.isWhole.set(true);
  }

  async #findIdle(records: Kept): Promise<void> {
    const { IdleConversations: Idle } = await import("./leader.ts");
    const settings = this.personal.get();
    if (settings === undefined || this.#closed || !this.allowsIdle) return;
    this.idle = new Idle({
      ...this.#options,
      settings,
      spaces: this.all,
      isOpen: (tag) => this.#opening.has(tag),
      open: (core, listed) => {
        this.#waking.set(core.tag, this.#options.newSpace(core, listed));
        // A view may ask for it while it renders, when no observable may change.
        this.#opening.set(
          core.tag,
          Promise.resolve().then(() => this.#opened(core)),
        );
      },
    });
    await this.idle.begin(records);
  }

  /** A conversation that cannot be opened is told of, and keeps nobody from the others. */
  async #openKept(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore | undefined> {
    const { troubles } = this.#device;
    try {
      const core = await this.#openSpace(tag, record);
      troubles.opening(tag, undefined);
      return core;
    } catch (error) {
      if (record.within === undefined) throw error;
      troubles.opening(tag, error);
      return undefined;
    }
  }

  #untilListed(): Promise<unknown> {
    return Promise.all(this.all.get().map((space) => space.catalog.painted));
  }

  /** A space that is new to this device: open in all tabs once we have introduced ourselves. */
  async #enter(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    const core = await this.#openSpace(tag, record);
    await core.ready;
    this.#device.tabs.post({ kind: "records" });
    this.#noteAway(await this.#records.all());
    return core;
  }

  #finishLeaving(core: SpaceCore): void {
    const { status } = this.#options;
    const around = { status, personal: this.personal, isClosed: () => this.#closed };
    import("../spaces/leaving.ts")
      .then(async ({ finishLeaving }) => (await this.#isToGo(core)) && finishLeaving(core, around))
      .then(async (isGone) => {
        if (!isGone) return;
        this.#noteAway(await this.#records.all());
        await this.#shut(core);
      })
      .catch((error: unknown) => this.#device.troubles.storage("leaving", error));
  }

  /**
   * A conversation is put away after its space: until then the person may leave instead, which takes its keys. False
   * if they did.
   */
  async #isToGo({ record }: SpaceCore): Promise<boolean> {
    const { within, left } = record.get();
    if (within === undefined || left !== "putting away") return true;
    const parent = await this.#opening.get(within);
    if (parent?.record.get().left !== undefined) {
      await until(this.cores, () => !this.cores.get().includes(parent));
    }
    return record.get().left === left;
  }

  async #shut(core: SpaceCore): Promise<void> {
    const space = this.space(core.tag);
    if (space === undefined) return;
    this.all.set(this.all.get().filter((other) => other !== space));
    this.cores.set(this.cores.get().filter((other) => other !== core));
    this.#parentOf(core)?.inner.remove(space);
    this.#opening.delete(core.tag);
    this.#summarise();
    space.close();
    this.#device.troubles.over((trouble) => "space" in trouble && trouble.space === core.tag);
    const { forgetSpace } = await import("../spaces/forget-space.ts");
    await forgetSpace(this.#device, core.tag);
  }

  #parentOf(core: SpaceCore): LiveSpace | undefined {
    const { within } = core.record.get();
    return within && this.space(within);
  }

  #openSpace(tag: SpaceTag, record: SpaceRecord): Promise<SpaceCore> {
    this.idle?.wake(tag);
    let opening = this.#opening.get(tag);
    if (opening === undefined) {
      if (record.within !== undefined) this.#device.privacy.belongs(tag, record.within);
      opening = SpaceCore.open(this.#device, tag, record, this.#options.me).then((core) =>
        this.#opened(core),
      );
      this.#opening.set(tag, opening);
      opening.catch(() => this.#opening.delete(tag));
    }
    return opening;
  }

  #opened(core: SpaceCore): SpaceCore {
    this.cores.set([...this.cores.get(), core]);
    if (core.record.get().kind === "personal") {
      const settings = new PersonalSettings(core);
      this.personal.set(settings);
      this.#device.privacy.begin(core, settings);
      return core;
    }
    const space = this.#waking.get(core.tag) ?? this.#options.newSpace(core);
    this.#waking.delete(core.tag);
    if (space.within !== undefined) core.outer = () => this.#parentOf(core)?.core;
    const bySince = (a: LiveSpace, b: LiveSpace) =>
      a.core.record.get().sinceMs - b.core.record.get().sinceMs;
    this.all.set([...this.all.get(), space].sort(bySince));
    for (const each of this.all.get()) {
      if (each.within === core.tag) space.inner.add(each);
    }
    this.#parentOf(core)?.inner.add(space);
    if (core.record.get().left !== undefined) this.#finishLeaving(core);
    space.lead(this.#leading);
    const summarise = () => this.#summarise();
    this.#undo.push(space.summary.subscribe(summarise), core.record.subscribe(summarise));
    this.#summarise();
    this.#options.onOpened();
    return core;
  }

  #noteAway(records: Kept): void {
    this.#hasLeftAny = records.some(({ value }) => isLetGo(value));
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

/** What is put away stays in sight for as long as something of it is nowhere else. */
const isShown = ({ left }: SpaceRecord): boolean => left === undefined || left === "putting away";

/**
 * Others can begin so many with somebody: each costs their device a little, and a connection to a relay has
 * room for 512 spaces. One member alone can neither fill that nor keep the others out.
 */
const conversationsMax = 256;
const ofOneMemberMax = 64;

/**
 * Also offline: the service worker has it.
 * @public
 */
export const loadBeginnings = () => import("../devices/beginnings.ts");
