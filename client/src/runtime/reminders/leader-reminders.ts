/** In the leader tab, derives the reminders again after changes, and passes them to the relay and to this device. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { reminderPrefix } from "../../model/reminders/reminder-settings.ts";
import {
  deviceKey,
  type DeviceNotifies,
  deviceNotifiesOf,
} from "../../model/settings/notify-settings.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { NotificationPort } from "../../platform/ports.ts";
import type { CoalescedTask, RetryingTask } from "../../platform/scheduler.ts";
import type { ReminderDelivery, ReminderState } from "./api.ts";
import type { Device } from "../../engine/core/device.ts";
import type { Space } from "../../engine/space.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";
import { Cancellations } from "./cancellations.ts";
import { DueReminders } from "./due-reminders.ts";
import { ownTargets } from "./push-devices.ts";
import { RelaySchedule } from "./relay-schedule.ts";
import {
  hasCaughtUp,
  isMember,
  knowsAllReminders,
  readReminders,
  wasRemoved,
  type WorkspaceReminders,
} from "./workspace-reminders.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

interface LeaderRemindersOptions {
  readonly device: Device;
  readonly held: OpenSpaces;
  readonly personal: PersonalSettings;
  readonly status: Observable<LeaderStatus>;
  readonly port: NotificationPort;
  readonly publish: (state: Partial<ReminderState>) => void;
}

interface Reading {
  readonly tag: SpaceTag;
  readonly schedule: RelaySchedule;
  readonly reminders: WorkspaceReminders;
  /** It reflects everything that the relay has. */
  readonly isCurrent: boolean;
}

/** Notes are read again once nobody has changed anything for this long, or after `gatherMsMax`. */
const gatherMs = 2_000;
const gatherMsMax = 30_000;
/** Later occurrences come into range as time passes. */
const extendEveryMs = 6 * 3_600_000;

export class LeaderReminders {
  readonly due: DueReminders;
  readonly #options: LeaderRemindersOptions;
  readonly #now: RetryingTask;
  readonly #afterPause: CoalescedTask;
  /** A separate task, so that a removal does not wait for notes to be read. */
  readonly #cancelling: RetryingTask;
  readonly #cancellations = new Cancellations();
  readonly #watched = new Map<Space, readonly (() => void)[]>();
  readonly #schedules = new Map<Space, RelaySchedule>();
  readonly #stops: readonly (() => void)[];
  /** Workspaces whose relay lacks a change by the user, who may be about to close the app. */
  readonly #urgent = new Set<SpaceTag>();
  #isStale = true;
  #changedAtMs = 0;

  constructor(options: LeaderRemindersOptions) {
    const { device, held, personal, status } = options;
    const { scheduler } = device;
    this.#options = options;
    this.#now = scheduler.retrying(() => this.#update());
    this.#afterPause = scheduler.coalesce(gatherMs, () => this.#updateAfterPause());
    this.#cancelling = scheduler.retrying(
      async () => status.get().network.kind !== "off" && this.#cancellations.send(),
    );
    this.due = new DueReminders({
      ...options,
      notifies: () => this.#notifies(),
      onNotices: (notices) => options.publish({ notices }),
    });
    const choices = derived([personal.changed], () =>
      personal
        .keysWritten()
        .flatMap((key) => (key.startsWith(reminderPrefix) ? personal.versionOf(key) : []))
        .join(),
    );
    this.#stops = [
      held.all.subscribe(() => this.#watchSpaces()),
      onChange(choices, () => this.#hurry()),
      personal.changed.subscribe(this.#later),
      this.#onCaughtUp(personal.core),
      device.platform.page.onHide(() => this.#beforeClosing()),
      device.platform.page.visible.subscribe(this.#later),
      scheduler.every(extendEveryMs, this.#later),
    ];
    this.#watchSpaces();
  }

  close(): void {
    for (const task of [this.#now, this.#cancelling, this.due]) task.close();
    for (const stop of [this.#stops, ...this.#watched.values()].flat()) stop();
  }

  readonly #later = (): void => {
    this.#isStale = true;
    this.#changedAtMs = performance.now();
    this.#afterPause.request();
  };

  async #updateAfterPause(): Promise<void> {
    const { device, held } = this.#options;
    const isQuiet = (): boolean => performance.now() - this.#changedAtMs >= gatherMs;
    await device.scheduler.poll(gatherMs / 4, isQuiet, gatherMsMax);
    await device.typing.longPause();
    if (this.#now.isClosed || !this.#isStale) return;
    // Unlike reading, this indexes a backlog only between inputs. The update retries a failure.
    const withNotes = held.all.get().filter(({ catalog: { tree } }) => tree.get().notes.length > 0);
    await Promise.allSettled(withNotes.map(async (space) => (await space.tasks()).prepare()));
    this.#now.request();
  }

  /** A hidden page may never run again, so the relay gets pending changes now. */
  #beforeClosing(): void {
    const { held, personal } = this.#options;
    const usesPush = held.all.get().some(({ core }) => ownTargets(core, personal).length > 0);
    if (this.#isStale && usesPush) this.#now.request();
  }

  #hurry(): void {
    for (const [{ tag }, schedule] of this.#schedules) {
      schedule.doubt();
      this.#urgent.add(tag);
    }
    this.#now.request();
  }

  #onCaughtUp(space: { readonly tag: SpaceTag }, also?: () => void): () => void {
    const { held, personal, status } = this.#options;
    const isCaughtUp = derived([status], (now) => hasCaughtUp(now, space));
    return isCaughtUp.subscribe(() => {
      if (!isCaughtUp.get()) return;
      also?.();
      const isReady = (tag: SpaceTag) => knowsAllReminders(held, personal, status.get(), tag);
      if ([...this.#urgent].some(isReady)) this.#now.request();
      else this.#later();
    });
  }

  #watchSpaces(): void {
    const spaces = new Set(this.#options.held.all.get());
    for (const [space, stops] of this.#watched) {
      if (spaces.has(space)) continue;
      for (const stop of stops) stop();
      this.#watched.delete(space);
      this.#schedules.delete(space);
      this.#urgent.delete(space.tag);
    }
    for (const space of spaces)
      if (!this.#watched.has(space)) this.#watched.set(space, this.#watch(space));
    this.#later();
  }

  #watch(space: Space): (() => void)[] {
    const { personal, status } = this.#options;
    const { core, tag } = space;
    let isChecked = false;
    const checkMembers = (): void => {
      isChecked = hasCaughtUp(status.get(), core);
      this.#cancellations.collect(core, personal, status.get());
      this.#cancelling.request();
      this.#later();
    };
    checkMembers();
    const stops = [
      ...[core.onApplied, core.onFilled, core.onErased, core.onMissed].map((events) =>
        events.on(this.#later),
      ),
      core.record.subscribe(checkMembers),
      core.membership.subscribe(checkMembers),
      this.#onCaughtUp(core, () => isChecked || checkMembers()),
    ];
    if (space.within !== undefined) return stops;
    const schedule = new RelaySchedule(core, personal);
    this.#schedules.set(space, schedule);
    const network = derived([status], ({ spaces }) => spaces.get(tag)?.network.kind);
    const targets = derived(
      [core.registersVersion, core.membership, personal.changed, personal.core.membership],
      () => ownTargets(core, personal),
      sameValue,
    );
    return [
      ...stops,
      onChange(network, () => schedule.connectionChanged()),
      onChange(targets, checkMembers),
      onChange(targets, () => this.#hurry()),
    ];
  }

  async #notifies(): Promise<DeviceNotifies> {
    const { personal, port } = this.#options;
    const key = deviceKey(personal.core.identity().deviceId);
    const notifies = deviceNotifiesOf(personal.get(key).get());
    return notifies !== "off" && (await port.permission()) === "granted" ? notifies : "off";
  }

  async #update(): Promise<boolean> {
    const { held, personal, status } = this.#options;
    const readings: Reading[] = [];
    /** Workspaces that the user was removed from, and in which they keep their private notes. */
    const removed = new Map<SpaceTag, WorkspaceReminders>();
    this.#isStale = false;
    for (const [{ core, tag }, schedule] of this.#schedules) {
      // Checked first: what was read before catching up may lack reminders.
      const knowsAll = knowsAllReminders(held, personal, status.get(), tag);
      if (knowsAll) this.#urgent.delete(tag);
      if (wasRemoved(core, personal)) removed.set(tag, await readReminders(held, personal, tag));
      if (!isMember(core)) continue;
      const reminders = await readReminders(held, personal, tag);
      readings.push({ tag, schedule, reminders, isCurrent: knowsAll && reminders.isComplete });
    }
    const all = [...readings.map(({ reminders }) => reminders), ...removed.values()];
    this.due.update(all.flatMap((reminders) => reminders.inZone(ownZone())));
    await this.#publish(readings, removed.keys());
    if (this.#now.isClosed) return true;
    const current = readings.filter(({ isCurrent }) => isCurrent);
    const results = await Promise.all(current.map((one) => one.schedule.reconcile(one.reminders)));
    await this.#publish(readings, removed.keys());
    if (current.length === readings.length) await this.due.closeOthers();
    return !results.includes(false);
  }

  async #publish(readings: readonly Reading[], removed: Iterable<SpaceTag>): Promise<void> {
    const isOff = (await this.#notifies()) === "off";
    const delivery = new Map<SpaceTag, ReminderDelivery>();
    for (const tag of removed) delivery.set(tag, "removed");
    for (const { tag, schedule, reminders } of readings)
      delivery.set(tag, isOff ? "push off" : schedule.deliveryOf(reminders));
    if (!this.#now.isClosed) this.#options.publish({ delivery });
  }
}

/** Reads the value first. A derived value that was never read reports any change of its sources. */
function onChange(value: Observable<unknown>, listener: () => void): () => void {
  value.get();
  return value.subscribe(listener);
}
