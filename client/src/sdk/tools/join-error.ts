/** Explains why `join` failed. */
import type { InviteRefusal } from "../../engine/api/invites.ts";
import { isTransientRefusal, refusalWords } from "../../engine/api/refusal-text.ts";
import { SkeinError } from "../errors.ts";
import { outdatedError } from "../outdated.ts";

export function joinError(refusal: InviteRefusal): SkeinError {
  if (refusal.reason === "relay outdated") return outdatedError("remote", refusal.detail);
  if (refusal.reason === "newer version")
    return outdatedError("local", refusal.detail || "The inviter");
  const { title, advice } = refusalWords(refusal);
  const isTransient = isTransientRefusal(refusal);
  const cause = isTransient && refusal.detail !== "" ? ` (${refusal.detail})` : "";
  return new SkeinError(
    isTransient ? "unreachable" : "invite-refused",
    `${title}${cause}. ${advice}`,
  );
}
