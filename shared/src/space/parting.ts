/**
 * How the devices of a person come to agree on which spaces they are in. Each has a record of the space; all share a
 * list in the personal space (own-space.ts), where the last writer wins. Here is what becomes of a record, and what a
 * device does about each pair of record and list; client/src/runtime/devices/own-spaces.ts does it.
 *
 *               put away                  all is elsewhere
 *        ┌────────────────▶ putting away ──────────────────▶ away ── brought back ──▶ here
 *   here ┤                       │ left                       │ left on another device
 *        │                       ▼                            ▼
 *        └──── left ─────────▶ leaving ─── others know ─────▶ gone ── joined anew ───▶ here
 *
 * Invariants (parting.test.ts goes through every order in which two devices can act and hear of each other):
 *  1. Once they have heard each other, devices stop writing, and the person is in the space on all or on none.
 *  2. Of two wishes the later one holds, if it was made where the earlier one was known.
 *  3. A space is put away only while the list has its keys.
 *
 * Not promised: a leaving holds against a device that lists new keys without having heard of it. The list cannot tell
 * that from a joining, and a space that comes back loses less than one that goes.
 */

/** The part of a space's record that is about parting. */
export interface Stay {
  /**
   * `gone`: others know that this person has left, and nothing is kept here but this, so that it is not entered again
   * by the same handover, or because another device of theirs has not heard yet. `away`: it was put away, on this
   * device alone.
   */
  readonly left?: "leaving" | "gone" | "putting away" | "away" | undefined;
  /** The list has said that it was left: if it stands there again, somebody has joined it anew. */
  readonly isLeftTold?: boolean;
  /** Joined here, and not yet listed: that it was left before does not count. */
  readonly isAnew?: boolean | undefined;
}

export type Parting = "leave" | "put away" | "listed as left" | "over";

/** The same object where that changes nothing. `over`: nothing of it is only here any more. */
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

/** Nothing of the space is on this device. */
export const isLetGo = ({ left }: Stay): boolean => left === "gone" || left === "away";

export type Listed = "nothing" | "in" | "left";

export type Step =
  | "rest"
  /** With the keys of the list, and a new replica. */
  | "enter"
  /** As in it, where the list lacks it or has older keys; newer ones are taken from there. */
  | "list"
  /** The event `listed as left` follows at once: two devices would take turns for as long as it does not. */
  | "list as left"
  /** That event alone. */
  | "follow";

/**
 * @param held undefined where this device has never had it.
 * @param within of a conversation: the record of its space, if there is one here.
 */
export function nextStep(held: Stay | undefined, listed: Listed, within?: Stay): Step {
  const standing = standingOf(held);
  // A conversation comes back with its space, and none comes without it.
  if (standing === "away" && listed === "in" && within !== undefined && within.left === undefined) {
    return "enter";
  }
  const step = steps[standing][listed];
  return step === "enter" && within?.left !== undefined ? "rest" : step;
}

type Standing = "never here" | "joined" | "here" | "away" | "left" | "leaving, told" | "gone, told";

function standingOf(held: Stay | undefined): Standing {
  if (held === undefined) return "never here";
  const { left, isLeftTold, isAnew } = held;
  if (left === undefined || left === "putting away") return isAnew === true ? "joined" : "here";
  if (left === "away") return "away";
  return isLeftTold === true ? `${left}, told` : "left";
}

// prettier-ignore
const steps: Readonly<Record<Standing, Readonly<Record<Listed, Step>>>> = {
  "never here":    { nothing: "rest",         in: "enter",        left: "rest" },
  joined:          { nothing: "list",         in: "list",         left: "list" },
  here:            { nothing: "list",         in: "list",         left: "follow" },
  away:            { nothing: "rest",         in: "rest",         left: "follow" },
  left:            { nothing: "list as left", in: "list as left", left: "follow" },
  "leaving, told": { nothing: "list as left", in: "rest",         left: "rest" },
  "gone, told":    { nothing: "list as left", in: "enter",        left: "rest" },
};
