/**
 * Shows reminders when they are due, while the app is open. A reminder is *armed* when this device
 * sees it before its time, and disarmed when it is shown. That is stored, so a reload neither
 * repeats nor loses one, and a reminder that is set after its time stays silent.
 */
import { stores } from "@skein/shared/device/stores.ts";
import { t } from "../../language/t.ts";
import { pathOf } from "../../model/places/place.ts";
import { reminderTag } from "../../model/reminders/reminder-name.ts";
import type { DeviceNotifies } from "../../model/settings/notify-settings.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";
import { sameValue } from "../../platform/observable.ts";
import type { NotificationPort } from "../../platform/ports.ts";
import type { RetryingTask, Timer } from "../../platform/scheduler.ts";
import type { ReminderNotice } from "./api.ts";
import type { Device } from "../../engine/core/device.ts";
import type { NamedReminder } from "./workspace-reminders.ts";

interface DueOptions {
  readonly device: Device;
  readonly port: NotificationPort;
  readonly notifies: () => Promise<DeviceNotifies>;
  readonly onNotices: (notices: readonly ReminderNotice[]) => void;
}

interface Row {
  readonly form: 1;
  /** The expiry times of the armed reminders, by id. */
  readonly value: ReadonlyMap<string, number>;
}

const rowKey = "reminders";
/** Timers stand still while a device sleeps, so the clock is read at least this often. */
const checkEveryMs = 60_000;

export class DueReminders {
  readonly #options: DueOptions;
  readonly #task: RetryingTask;
  readonly #timer: Timer;
  readonly #shown = new Set<string>();
  #reminders: readonly NamedReminder[] = [];
  /** Ahead of `#stored` while writes fail. */
  #armed: Row["value"] | undefined;
  #stored: Row["value"] | undefined;

  constructor(options: DueOptions) {
    this.#options = options;
    this.#task = options.device.scheduler.retrying(() => this.#check());
    this.#timer = options.device.scheduler.timer();
  }

  update(reminders: readonly NamedReminder[]): void {
    this.#reminders = reminders;
    this.#task.request();
  }

  dismiss(id: string): void {
    this.#shown.add(id);
    this.#task.request();
  }

  /** Closes the notifications of cancelled and expired reminders. The list must be complete. */
  async closeOthers(): Promise<void> {
    const { device, port } = this.#options;
    for (const { tag, newest } of await port.shown()) {
      const isCurrent = this.#reminders.some(({ id }) => id === newest);
      if (tag === reminderTag(device.name, newest) && !isCurrent) await port.close(tag);
    }
  }

  close(): void {
    this.#task.close();
    this.#timer.cancel();
  }

  async #check(): Promise<boolean> {
    const { device, onNotices } = this.#options;
    const { kv, env } = device;
    this.#stored ??= await kv.read([stores.meta], async (tx) => {
      const row = (await tx.get(stores.meta, rowKey)) as Row | undefined;
      return row?.form === 1 ? row.value : new Map<string, number>();
    });
    const nowMs = env.clock.now();
    const armed = new Map(this.#armed ?? this.#stored);
    const notices: ReminderNotice[] = [];
    let nextMs = Infinity;
    for (const reminder of this.#reminders) {
      const { id, dueMs, expiresMs, text, place } = reminder;
      if (expiresMs <= nowMs || this.#shown.has(id)) continue;
      nextMs = Math.min(nextMs, dueMs > nowMs ? dueMs : expiresMs);
      if (dueMs > nowMs) armed.set(id, expiresMs);
      else if (armed.has(id) && !(await this.#notify(reminder)))
        notices.push({ id, text, path: pathOf(place) });
    }
    if (this.#task.isClosed) return true;
    onNotices(notices);
    if (nextMs < Infinity)
      this.#timer.start(Math.min(nextMs - nowMs, checkEveryMs), this.#task.request);
    const value = new Map([...armed].filter(([id, ms]) => ms > nowMs && !this.#shown.has(id)));
    this.#armed = value;
    if (sameValue(value, this.#stored)) return true;
    await kv.write([stores.meta], "relaxed", async (tx) => {
      tx.put(stores.meta, rowKey, { form: 1, value } satisfies Row);
    });
    this.#stored = value;
    return true;
  }

  /** Returns false if this device shows no notifications. */
  async #notify({ id, text, place }: NamedReminder): Promise<boolean> {
    const { device, port } = this.#options;
    const notifies = await this.#options.notifies();
    if (notifies === "off" || this.#task.isClosed) return false;
    const { replica } = device.platform;
    const notification = {
      tag: reminderTag(device.name, id),
      title: t("Reminder"),
      body: notifies === "text" ? withOrderedDigits(text) : "",
      address: `/${replica === undefined ? "" : `?replica=${replica}`}#${pathOf(place)}`,
      newest: id,
    };
    const isShown = (await port.shown()).some(({ tag }) => tag === notification.tag);
    if (!isShown) await port.show(notification, true, [id]);
    this.#shown.add(id);
    return true;
  }
}
