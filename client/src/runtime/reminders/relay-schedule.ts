/** Keeps the relay's scheduled pushes for one workspace equal to the user's reminders (docs/protocol/push.md). */
import { toBase64Url } from "@skein/shared/bytes/base64url.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { type PushPreview, encryptPreview } from "@skein/shared/chat/push-preview.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import type { PushOffer } from "@skein/shared/protocol/push.ts";
import type { ScheduledRow } from "@skein/shared/protocol/scheduled-push.ts";
import { isZone, ownZone } from "../../model/events/event-time.ts";
import { reminderName } from "../../model/reminders/reminder-name.ts";
import type { PushTarget } from "../../model/settings/push-preferences.ts";
import type { ReminderDelivery } from "./api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { isTemporary, requestOffer, requestPush } from "../push/relay-request.ts";
import { rowIdOf, scheduleSecretOf } from "../push/schedule-secret.ts";
import { ownTargets, pushDeviceId } from "./push-devices.ts";
import type { NamedReminder, WorkspaceReminders } from "./workspace-reminders.ts";

interface PlannedRow {
  readonly row: ScheduledRow;
  readonly preview: PushPreview;
}

/** What the relay last confirmed for a subscription. */
interface Confirmed {
  readonly ids: string;
  readonly delivery: ReminderDelivery;
}

export class RelaySchedule {
  readonly #core: SpaceCore;
  readonly #personal: PersonalSettings;
  readonly #confirmed = new Map<string, Confirmed>();
  /** Subscriptions for which the relay may hold other rows by now. */
  readonly #doubted = new Set<string>();
  /** Empty if the relay has push turned off. */
  #offer: Partial<PushOffer> | undefined;

  constructor(core: SpaceCore, personal: PersonalSettings) {
    this.#core = core;
    this.#personal = personal;
  }

  /** Call this when another device may have replaced the rows. */
  doubt(): void {
    for (const to of this.#confirmed.keys()) this.#doubted.add(to);
  }

  /** The relay may come back restored from a backup, or with other settings. */
  connectionChanged(): void {
    this.doubt();
    this.#offer = undefined;
  }

  deliveryOf(reminders: WorkspaceReminders): ReminderDelivery {
    const own = ownTargets(this.#core, this.#personal).find(({ isThis }) => isThis);
    if (own === undefined) return "push off";
    if (this.#offer !== undefined && this.#offer.scheduled === undefined) return "unsupported";
    return this.#confirmationOf(own.target, this.#plan(own.target, reminders)) ?? "waiting";
  }

  /** Returns false if it must be retried. */
  async reconcile(reminders: WorkspaceReminders): Promise<boolean> {
    for (const { device, target, isThis } of ownTargets(this.#core, this.#personal)) {
      const offer = (this.#offer ??= await requestOffer(this.#core));
      if (offer?.scheduled === undefined) return offer !== undefined;
      const planned = this.#plan(target, reminders);
      if (!this.#doubted.delete(target.id) && this.#confirmationOf(target, planned)) continue;
      this.#confirmed.delete(target.id);
      const { rowsMax } = offer.scheduled;
      const response = await this.#replace(device, target, planned.slice(0, rowsMax));
      const { status = 0, ok = false } = response ?? {};
      // This device may still be subscribing. Another one schedules for itself once it has.
      if (isTemporary(response) || (isThis && [403, 404].includes(status))) return false;
      const isFull = status === 507 || (ok && planned.length > rowsMax);
      this.#confirmed.set(target.id, {
        ids: idsOf(planned),
        delivery: isFull ? "full" : ok ? "scheduled" : "waiting",
      });
    }
    return true;
  }

  #confirmationOf(
    target: PushTarget,
    planned: readonly PlannedRow[],
  ): ReminderDelivery | undefined {
    const confirmed = this.#confirmed.get(target.id);
    return confirmed?.ids === idsOf(planned) ? confirmed.delivery : undefined;
  }

  #plan({ timeZone, shows }: PushTarget, { inZone }: WorkspaceReminders): PlannedRow[] {
    return inZone(isZone(timeZone) ? timeZone : ownZone()).map((reminder) => {
      const { dueMs, expiresMs, place } = reminder;
      const preview = previewOf(reminder, shows === "text");
      const content = JSON.stringify([preview, expiresMs]);
      const id = rowIdOf(this.#personal, content);
      const scope = place.space === this.#core.tag ? {} : { scope: place.space };
      return { row: { id, dueMs, expiresMs, ...scope }, preview };
    });
  }

  /** Lists all rows, and then encrypts only those that the relay lacks. */
  async #replace(
    deviceId: DeviceId,
    target: PushTarget,
    planned: readonly PlannedRow[],
  ): Promise<Response | undefined> {
    const core = this.#core;
    const { suite, env } = core.device;
    const secret = scheduleSecretOf(this.#personal, core.tag);
    const device = pushDeviceId(core, core.me, deviceId);
    const put = (rows: readonly ScheduledRow[]): Promise<Response | undefined> =>
      requestPush(core, "PUT", { secret, to: target.id, device, rows }, "/scheduled");
    const listed = await put(planned.map(({ row }) => row));
    if (listed?.ok !== true) return listed;
    const { missing } = (await listed.json()) as { missing: readonly string[] };
    const rows = await Promise.all(
      planned.map(async ({ row, preview }): Promise<ScheduledRow> => {
        // An overdue reminder was shown already, or was set after its time.
        if (!missing.includes(row.id) || row.dueMs <= env.clock.now()) return row;
        const data = await encryptPreview(suite, fromHex(target.key), preview);
        return data === undefined ? row : { ...row, data: toBase64Url(data) };
      }),
    );
    return rows.some(({ data }) => data !== undefined) ? put(rows) : listed;
  }
}

const idsOf = (planned: readonly PlannedRow[]): string => planned.map(({ row }) => row.id).join();

const previewOf = ({ id, place, text }: NamedReminder, showsText: boolean): PushPreview => ({
  space: place.space,
  channel: place.kind === "note" ? place.note : place.channel,
  note: place.kind === "note" ? place.note : undefined,
  message: reminderName(id, place.message),
  // Untranslated: the receiving device translates it.
  title: "Reminder",
  body: showsText ? text : "",
});
