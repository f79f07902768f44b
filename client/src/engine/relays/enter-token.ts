/**
 * Submits the token that a private relay requires, through the leader tab, which owns the network.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { TokenAnswer } from "../api/app.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import { tokenRequest } from "../core/leader-requests.ts";

export async function enterToken(
  link: LeaderLink,
  space: SpaceTag,
  token: string,
): Promise<TokenAnswer> {
  const answer = await link.ask(tokenRequest, space, token);
  if (answer.kind === "done") return "taken";
  if (answer.code === codes.unproven) return "wrong token";
  return answer.code === codes.tooFast ? "too fast" : "relay unreachable";
}
