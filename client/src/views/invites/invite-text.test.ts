import { expect, it } from "vitest";
import type { InviteRow } from "../../engine/api/invites.ts";
import { inviteState, inviteSummary, inviteUses, reusableInvite } from "./invite-text.ts";

const now = 1_000_000;
const invite = (changes: Partial<InviteRow>): InviteRow => ({
  id: "i",
  role: "editor",
  expiresMs: now + 1,
  usesAllowed: 10,
  usesMade: 0,
  asks: false,
  revoked: false,
  url: undefined,
  ...changes,
});

it.each([
  ["open", {}],
  ["open", { expiresMs: undefined, usesAllowed: undefined, usesMade: 500 }],
  ["revoked", { revoked: true, usesMade: 10 }],
  ["expired", { expiresMs: now }],
  ["used up", { usesMade: 10 }],
  ["used up", { usesMade: 12 }],
])("an invite's status is “%s” when its fields include %j", (state, changes) => {
  expect(inviteState(invite(changes), now)).toBe(state);
});

it.each([
  ["not used yet", {}],
  ["used 2 of 10 times", { usesMade: 2 }],
  ["used once", { usesMade: 1, usesAllowed: 1 }],
  ["used 3 times", { usesMade: 3, usesAllowed: undefined }],
])("describes an invite as %s when %j", (words, changes) => {
  expect(inviteUses(invite(changes))).toBe(words);
});

const lasting = { url: "link", expiresMs: now + 3 * 86_400_000 };

it.each<Partial<InviteRow>>([
  { url: undefined },
  { role: "owner" },
  { usesAllowed: 1 },
  { usesMade: 10 },
  { revoked: true },
  { expiresMs: now + 3_600_000 },
  { predatesRemoval: true },
])(
  "picks an older invite link for reuse when the newest one is unsuitable because it has %o",
  (changes) => {
    const rows = [{}, { id: "newest suitable" }, changes].map((each) =>
      invite({ ...lasting, ...each }),
    );
    expect(reusableInvite(rows, now)?.id).toBe("newest suitable");
  },
);

it.each<[string, Partial<InviteRow>]>([
  ["can join and write (8 uses left, expires in 3 days).", { usesMade: 2 }],
  [
    "can ask to join as a reader (expires in 3 days).",
    { asks: true, role: "reader", usesAllowed: undefined },
  ],
  ["This link is revoked.", { revoked: true }],
])("summarises an invite as: %s", (text, changes) => {
  expect(inviteSummary(invite({ ...lasting, ...changes }), now)).toContain(text);
});
