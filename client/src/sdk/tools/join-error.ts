/** Explains why `join` failed. */
import type { InviteRefusal } from "../../runtime/api/invites.ts";
import { isTransientRefusal, refusalWords } from "../../runtime/api/refusal-text.ts";
import { SkeinError } from "../errors.ts";

export function joinError(refusal: InviteRefusal): SkeinError {
  const { title, advice } = refusalWords(refusal);
  const isTransient = isTransientRefusal(refusal);
  const cause = isTransient && refusal.detail !== "" ? ` (${refusal.detail})` : "";
  return new SkeinError(
    isTransient ? "unreachable" : "invite-refused",
    `${title}${cause}. ${advice}`,
  );
}
