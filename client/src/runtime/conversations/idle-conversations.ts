/**
 * Tracks *idle* conversations: those that a tab has not loaded into memory. Each is listed from its
 * stored summary until it is needed: by the user, another tab, the relay (idle-watches.ts), a
 * deadline, or a change of the parent space or the settings (`IdleContext`). It is then opened
 * ("woken") for the life of the tab.
 */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { Events } from "../../platform/observable.ts";
import { Alarm } from "../../transport/alarm.ts";
import { hasLeftRemovals } from "../chat/left-removals.ts";
import { recordedAssignments } from "../comments/assignment-records.ts";
import type { Space } from "../../engine/space.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceRecord } from "../../engine/core/space-records.ts";
import { IdleContext } from "./idle-context.ts";
import { type IdleSummary, readSummaries } from "./idle-rows.ts";
import type { Engine } from "../../engine/engine.ts";
import type { StoredRecords } from "../../engine/open-spaces.ts";

export interface IdleConversation {
  readonly tag: SpaceTag;
  readonly parent: Space;
  readonly summary: IdleSummary;
  readonly record: SpaceRecord;
  /**
   * A core that suffices to read and search the conversation. Created on first use, and reused when
   * the conversation opens.
   */
  core(): SpaceCore;
}

export class IdleConversations {
  readonly onWoken = new Events<SpaceTag>();
  readonly #all = new Map<SpaceTag, IdleConversation>();
  readonly all: ReadonlyMap<SpaceTag, IdleConversation> = this.#all;
  readonly #engine: Engine;
  readonly #settings: PersonalSettings;
  readonly #unsubscribers: (() => void)[] = [];
  #closed = false;

  constructor(engine: Engine, settings: PersonalSettings) {
    this.#engine = engine;
    this.#settings = settings;
  }

  /** Registers the conversations that have a valid summary as idle. */
  async begin(records: StoredRecords): Promise<void> {
    const { device, held } = this.#engine;
    const [summaries] = await Promise.all([
      readSummaries(device.kv),
      this.#settings.ready,
      ...held.all.get().map(({ core }) => core.ready),
    ]);
    const found = await Promise.all(
      records.map(({ key, value }) => this.#prepare(key, value, summaries.get(key))),
    );
    if (this.#closed) return;
    for (const idle of found) {
      if (idle === undefined || held.isOpen(idle.tag) || !this.#isValid(idle, idle.record))
        continue;
      this.#all.set(idle.tag, idle);
    }
    const byParent = Map.groupBy(this.#all.values(), ({ parent }) => parent);
    for (const [{ conversations }, idle] of byParent)
      conversations.listIdle(idle.map(({ summary }) => summary));
    this.#listen([...byParent.keys()]);
  }

  /** Opens a conversation. Does nothing unless it is idle. */
  wake(tag: SpaceTag): void {
    const idle = this.#all.get(tag);
    if (idle === undefined) return;
    this.#all.delete(tag);
    this.#engine.held.addWoken(idle.core(), { listed: idle.summary });
    this.onWoken.emit(tag);
  }

  /** Opens one conversation, or all conversations of a space. */
  wakeWithin(tag: SpaceTag): void {
    this.#wakeIf((idle) => idle.tag === tag || idle.parent.tag === tag);
  }

  /** Opens the direct conversations with exactly these members. */
  wakeDirect(others: readonly MemberId[]): void {
    this.#wakeIf(
      ({ summary: { row } }) =>
        row.kind === "direct" &&
        row.others.length === others.length &&
        row.others.every(({ id }) => others.includes(id)),
    );
  }

  /**
   * Whether the conversation is idle and may stay idle, given a record that another tab may have
   * changed. Opens it if not.
   */
  remains(tag: SpaceTag, record: SpaceRecord): boolean {
    const idle = this.#all.get(tag);
    if (idle !== undefined && !this.#isValid(idle, record)) this.wake(tag);
    return this.#all.has(tag);
  }

  close(): void {
    this.#closed = true;
    this.#all.clear();
    for (const undo of this.#unsubscribers) undo();
  }

  async #prepare(
    tag: SpaceTag,
    record: SpaceRecord,
    summary: IdleSummary | undefined,
  ): Promise<IdleConversation | undefined> {
    const { device, held, account } = this.#engine;
    const parent = held.all.get().find((space) => space.tag === record.within);
    if (summary === undefined || parent === undefined) return undefined;
    if (hasLeftRemovals({ device, tag })) return undefined;
    if (recordedAssignments({ device, tag }).length > 0) return undefined;
    const create = await SpaceCore.prepare(device, tag, record, () => account.current);
    device.privacy.belongs(tag, parent.tag);
    let created: SpaceCore | undefined;
    const core = (): SpaceCore => {
      if (created !== undefined) return created;
      created = create();
      created.outer = () => parent.core;
      this.#unsubscribers.push(() => created?.close());
      return created;
    };
    return { tag, parent, summary, record, core };
  }

  #isValid({ tag, parent, summary }: IdleConversation, record: SpaceRecord): boolean {
    return (
      this.#engine.device.env.clock.now() < summary.wakeAtMs &&
      IdleContext.within(parent, this.#settings).of(tag, record, summary.members) ===
        summary.context
    );
  }

  #listen(parents: readonly Space[]): void {
    const { device, link } = this.#engine;
    const check = (): void => this.#wakeIf((idle) => !this.#isValid(idle, idle.record));
    const followLeader = (): void => link.status.get().spaces.forEach((_, tag) => this.wake(tag));
    const alarm = new Alarm(device.env.clock);
    alarm.add({
      wakeAtMs: () => Math.min(...Array.from(this.#all.values(), (each) => each.summary.wakeAtMs)),
      tick: check,
    });
    this.#unsubscribers.push(
      () => alarm.close(),
      link.status.subscribe(followLeader),
      // Every tab sends each new leader a command (`wish`) for each space that it has open, so the
      // leader opens them too.
      device.tabs.on("wish", ({ wish }) => {
        if ("space" in wish) this.wake(wish.space);
      }),
      ...(["appended", "applied", "register", "removing"] as const).map((kind) =>
        device.tabs.on(kind, ({ space }) => this.wake(space)),
      ),
      ...parents.map((parent) =>
        IdleContext.within(parent, this.#settings).changed.subscribe(check),
      ),
    );
    followLeader();
  }

  #wakeIf(isNeeded: (idle: IdleConversation) => boolean): void {
    for (const idle of this.#all.values()) if (isNeeded(idle)) this.wake(idle.tag);
  }
}
