import { expect, it } from "vitest";
import { recoveryRecipients } from "./recovery-grants.ts";

it.each([
  { role: "editor", granted: "editor", hasLeft: false, expected: ["editor"] },
  { role: "reader", granted: "owner", hasLeft: false, expected: ["reader"] },
  { role: "owner", granted: "editor", hasLeft: false, expected: [] },
  { role: "editor", granted: undefined, hasLeft: false, expected: [] },
  { role: "editor", granted: "editor", hasLeft: true, expected: [] },
])(
  "new keys are encrypted for a member's account recovery only if they are still a member and their device got the keys: %o",
  ({ role, granted, hasLeft, expected }) => {
    const member = { id: "ana", keys: {}, role, hasLeft, replicas: [{ device: "phone" }] };
    const recipients = recoveryRecipients(
      { members: new Map([["ana", member]]) as never },
      { held: new Map([["phone", granted]]) as never },
    );
    expect(recipients.map((each) => each.role)).toEqual(expected);
  },
);
