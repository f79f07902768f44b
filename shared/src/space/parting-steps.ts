/** What a device does next about a space that its user is leaving (parting.ts). */
import type { Stay, Listed, Step, Standing } from "./parting.ts";

/**
 * @param held the local record, or undefined if this device never had the space.
 * @param within for a conversation, the local record of its parent space, if any.
 */
export function nextStep(held: Stay | undefined, listed: Listed, within?: Stay): Step {
  const standing = standingOf(held);
  // A conversation returns with its parent space, and is never entered without it.
  if (standing === "away" && listed === "in" && within !== undefined && within.left === undefined) {
    return "enter";
  }
  const step = steps[standing][listed];
  return step === "enter" && within?.left !== undefined ? "rest" : step;
}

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
