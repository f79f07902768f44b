/** Revokes an invite, at the relay and then in the log. */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { managesOwners } from "@skein/shared/space/membership.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { untilOwnApplied } from "../core/rulings.ts";
import type { Failed } from "./invites.ts";
import { uninviteRequest } from "../core/leader-requests.ts";

export async function revokeInvite(
  core: SpaceCore,
  link: LeaderLink,
  id: string,
): Promise<{ readonly kind: "done" } | Failed> {
  await core.ready;
  // An invite that this device has just created is listed once its entry is applied.
  if (core.membership.get().invites.every(({ invite }) => invite !== id))
    await untilOwnApplied(core);
  const offered = core.membership.get().invites.filter(({ invite }) => invite === id);
  const [first] = offered;
  if (first === undefined) return { kind: "failed", detail: "there is no such invite" };
  if (
    first.role === "owner" &&
    first.by !== core.me &&
    !managesOwners(core.membership.get(), core.me)
  ) {
    return { kind: "failed", detail: "only the primary owner can revoke an owner link" };
  }
  for (const { codeHash } of offered) {
    const answer = await link.ask(uninviteRequest, core.tag, { codeHash });
    if (answer.kind === "refused") return { kind: "failed", detail: answer.detail };
  }
  await core.appendMembership({ kind: "revoke", publicKey: fromHex(first.invite) });
  return { kind: "done" };
}
