/** The views' interface to reminders. They are set through the keys in reminder-settings.ts. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";

/**
 * Whether reminders reach this device while the app is closed.
 * `waiting`: the relay has not confirmed the latest change. `full`: it has no room for some.
 * `removed`: the user was removed from the workspace, so the relay takes none.
 */
export type ReminderDelivery =
  | "scheduled"
  | "waiting"
  | "push off"
  | "unsupported"
  | "full"
  | "removed";

export interface ReminderNotice {
  readonly id: string;
  readonly text: string;
  /** The route of its note or message. */
  readonly path: string;
}

export interface ReminderState {
  /** By workspace. */
  readonly delivery: ReadonlyMap<SpaceTag, ReminderDelivery>;
  /** Due reminders that the app must show, because notifications are off. */
  readonly notices: readonly ReminderNotice[];
}

export type Reminders = Awaited<ReturnType<Engine["reminders"]>>;
