/** Derives the user's reminders in a workspace and its conversations from the current state. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { tagOfOwnSpace } from "@skein/shared/space/own-space.ts";
import type { Reminder, RemindersIn } from "../../model/reminders/reminder.ts";
import { messageRemindersIn } from "../../model/reminders/reminder-settings.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";
import { listedIn } from "../../engine/devices/space-list.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { reminderIdOf } from "../push/schedule-secret.ts";
import { messageLateMs, readMessageReminder } from "./message-reminders.ts";
import { readNoteReminders } from "./note-reminders.ts";

export interface NamedReminder extends Reminder {
  readonly id: string;
}

export interface WorkspaceReminders {
  /** The unexpired reminders, earliest first. */
  readonly inZone: (zone: string) => readonly NamedReminder[];
  /** False if some notes could not be read. */
  readonly isComplete: boolean;
}

export function isMember({ record, membership, me }: SpaceCore): boolean {
  const { left, removed, isLeftElsewhere } = record.get();
  return !left && !removed && !isLeftElsewhere && !membership.get().members.get(me)?.hasLeft;
}

/** False on a revoked device, and once the user has also left. */
export function wasRemoved({ record }: SpaceCore, personal: PersonalSettings): boolean {
  const { left, removed, isLeftElsewhere } = record.get();
  return removed !== undefined && !left && !isLeftElsewhere && !personal.core.record.get().removed;
}

const spacesIn = (held: OpenSpaces, workspace: SpaceTag): Space[] =>
  held.all
    .get()
    .filter(({ tag, within }) => (within ?? tag) === workspace)
    .filter(({ core }) => isMember(core) && !hostsGuests(core));

export async function readReminders(
  held: OpenSpaces,
  personal: PersonalSettings,
  workspace: SpaceTag,
): Promise<WorkspaceReminders> {
  const settings = personal.all.get();
  const nowMs = personal.core.device.env.clock.now();
  await Promise.all(spacesIn(held, workspace).map(({ core }) => core.ready));
  const spaces = spacesIn(held, workspace).filter((space) => !space.description.get().isBlocked);
  const notes = await Promise.all(spaces.map((space) => readNoteReminders(space, settings)));
  const sources: RemindersIn[] = notes.flatMap((each) => each.sources);
  for (const wanted of messageRemindersIn(settings, nowMs - messageLateMs)) {
    // An idle conversation is read from the database, and stays idle.
    const idle = held.idleConversations?.all.get(wanted.space);
    const open = spaces.find(({ tag }) => tag === wanted.space);
    const core = idle?.parent.tag === workspace ? idle.core() : open?.core;
    const reminder = core && (await readMessageReminder(core, wanted));
    if (reminder !== undefined) sources.push(() => [reminder]);
  }
  const named = (reminder: Reminder): NamedReminder => ({
    ...reminder,
    id: reminderIdOf(personal, reminder.subject, reminder.dueMs),
  });
  const derive = (zone: string): NamedReminder[] => {
    const all = sources.flatMap((source) => source(zone));
    const current = all.filter(({ expiresMs }) => expiresMs > nowMs).map(named);
    // A note that is being moved can be in two audiences.
    const byId = new Map(current.map((reminder) => [reminder.id, reminder]));
    return [...byId.values()].sort((a, b) => a.dueMs - b.dueMs);
  };
  const byZone = new Map<string, readonly NamedReminder[]>();
  return {
    isComplete: notes.every(({ isComplete }) => isComplete),
    inZone(zone) {
      const reminders = byZone.get(zone) ?? derive(zone);
      byZone.set(zone, reminders);
      return reminders;
    },
  };
}

/** Whether this device has applied everything that the relay stores for a space. */
export function hasCaughtUp({ spaces }: LeaderStatus, { tag }: Pick<SpaceCore, "tag">): boolean {
  const status = spaces.get(tag);
  if (status?.network.kind !== "connected" || status.snapshots.coming > 0) return false;
  return status.hasAll === true || (status.equal && status.equalsRelay);
}

/** A device that lacks a setting, a conversation or an entry would cancel valid reminders at the relay. */
export function knowsAllReminders(
  held: OpenSpaces,
  personal: PersonalSettings,
  status: LeaderStatus,
  workspace: SpaceTag,
): boolean {
  const reachable = spacesIn(held, workspace).filter(
    ({ tag }) => tag === workspace || status.spaces.get(tag)?.network.kind !== "refused",
  );
  const here = new Set(held.cores.get().map(({ tag }) => tag));
  const isAwaited = (key: string): boolean => {
    const tag = tagOfOwnSpace(key);
    if (tag === undefined || here.has(tag) || held.idleConversations?.all.has(tag)) return false;
    const listing = listedIn(personal, tag);
    return listing !== "unknown" && listing?.state === "in" && listing.within === workspace;
  };
  return (
    [personal.core, ...reachable].every((space) => hasCaughtUp(status, space)) &&
    !personal.keysWritten().some(isAwaited)
  );
}
