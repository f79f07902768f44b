/** User-facing text that explains why an invite link failed, and what to do about it. */
import type { InviteRefusal } from "./invites.ts";

export interface Advice {
  readonly title: string;
  readonly advice: string;
}

const adviceByReason: Readonly<Record<InviteRefusal["reason"], Advice>> = {
  "not a link": {
    title: "This is not an invite link",
    advice: "Invite links contain “#/join/” followed by two codes. Copy the whole link again.",
  },
  damaged: {
    title: "Part of this link is missing",
    advice: "Some apps cut links off. Copy it again, or ask for it as a QR code.",
  },
  "unknown or revoked": {
    title: "This invite is no longer valid",
    advice: "It was revoked or belongs to another relay. Ask for a new one.",
  },
  removed: {
    title: "You were removed from this space",
    advice:
      "Ask an owner to choose “Restore access” under Members, then reload. Or leave the space, which deletes your private notes, and open a new invite.",
  },
  "expired or used up": {
    title: "This invite has expired",
    advice: "It reached its time limit or maximum number of uses. Ask for a new one.",
  },
  "relay unreachable": {
    title: "The relay is not responding",
    advice: "Joining needs the relay. Check your connection and try again.",
  },
  "other host unreachable": {
    title: "This link leads to another host, which this page cannot reach",
    advice: "Open the link in a new tab instead.",
  },
  "too fast": {
    title: "Too many attempts",
    advice: "Wait a minute and try again.",
  },
  "newer version": {
    title: "This invite needs a newer version of Skein",
    advice: "Reload the page to update, then open the link again.",
  },
};

export function refusalWords({ reason, detail }: InviteRefusal): Advice {
  const { title, advice } = adviceByReason[reason];
  const isNamed = reason === "other host unreachable" && detail !== "";
  return { title: isNamed ? title.replace("another host", detail) : title, advice };
}
