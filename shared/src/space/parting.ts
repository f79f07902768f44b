/**
 * The state machines by which a user's devices agree on which spaces the user is in. Each device
 * has its own record of a space. All devices share a last-writer-wins list in the personal space
 * (own-space.ts). This file defines the record's transitions and the action for each combination of
 * record and list; client/src/engine/leader/own-spaces.ts performs the actions. "Put away"
 * removes a space from one device only.
 *
 *               put away                  all is elsewhere
 *        ┌────────────────▶ putting away ──────────────────▶ away ── brought back ──▶ here
 *   here ┤                       │ left                       │ left on another device
 *        │                       ▼                            ▼
 *        └──── left ─────────▶ leaving ─── others know ─────▶ gone ── rejoined ──────▶ here
 *
 * Invariants (parting.test.ts checks every order in which two devices can act and sync):
 * 1. Once devices have synced, they stop writing, and the user is in the space on all of them or on
 *    none.
 * 2. Of two user actions, the later wins if its device knew of the earlier.
 * 3. A space is put away only while the list has its keys.
 *
 * Not guaranteed: a departure can be undone by a device that lists new keys before learning of it.
 * The list cannot distinguish that from a join, and restoring a space loses less than dropping one.
 */

/** The fields of a space's record that track leaving it. */
export interface Stay {
  /**
   * `gone`: the other members know that the user has left. Only this record remains, so that an old
   * handover or an outdated device does not rejoin the space. `away`: the space was removed from
   * this device only.
   */
  readonly left?: "leaving" | "gone" | "putting away" | "away" | undefined;
  /** The list has shown the space as left. If it is listed again, the user has rejoined. */
  readonly isLeftTold?: boolean;
  /** It was joined on this device and is not listed yet, so an earlier departure is ignored. */
  readonly isAnew?: boolean | undefined;
}

export type Parting = "leave" | "put away" | "listed as left" | "over";

/**
 * Applies an event, and returns the same object if nothing changes. `over` means that no data
 * exists only on this device any more.
 */
export function after<Held extends Stay>(held: Held, event: Parting): Held {
  const left = transitions[held.left ?? "here"][event];
  const isLeftTold = event === "listed as left" || held.isLeftTold === true;
  if (left === (held.left ?? "here") && isLeftTold === (held.isLeftTold === true)) return held;
  return left === "here" ? held : { ...held, left, ...(isLeftTold && { isLeftTold }) };
}

type Left = NonNullable<Stay["left"]> | "here";

// prettier-ignore
const transitions: Readonly<Record<Left, Readonly<Record<Parting, Left>>>> = {
  here:           { leave: "leaving", "put away": "putting away", "listed as left": "leaving", over: "here" },
  "putting away": { leave: "leaving", "put away": "putting away", "listed as left": "leaving", over: "away" },
  away:           { leave: "away",    "put away": "away",         "listed as left": "gone",    over: "away" },
  leaving:        { leave: "leaving", "put away": "leaving",      "listed as left": "leaving", over: "gone" },
  gone:           { leave: "gone",    "put away": "gone",         "listed as left": "gone",    over: "gone" },
};

/** Whether the space's data has been deleted from this device. */
export const isDeletedLocally = ({ left }: Stay): boolean => left === "gone" || left === "away";

export type Listed = "nothing" | "in" | "left";

export type Step =
  | "rest"
  /** Open the space with the listed keys and a new replica. */
  | "enter"
  /** List the space if it is missing or has older keys. Newer keys are taken from the list. */
  | "list"
  /** The event `listed as left` must follow at once, or two devices overwrite each other. */
  | "list as left"
  /** Only apply the event `listed as left`. */
  | "follow";

export type Standing =
  | "never here"
  | "joined"
  | "here"
  | "away"
  | "left"
  | "leaving, told"
  | "gone, told";
