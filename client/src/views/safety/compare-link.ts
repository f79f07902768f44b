/**
 * Encodes a safety number as a link. Scanning it opens Skein on the other device, which compares it
 * with its own number. The link identifies the member who shows it and contains no secret.
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import type { Space } from "../../engine/space.ts";

export const compareLink = (origin: string, me: MemberId, digits: string): string =>
  `${origin}/#/compare/${me}.${digits}`;

export type Compared =
  | { readonly kind: "same" | "other"; readonly space: Space; readonly member: MemberRow }
  /** No member of any of the user's spaces has these keys. */
  | { readonly kind: "nobody" }
  | { readonly kind: "no code" };

export async function comparedWith(app: Engine, link: string): Promise<Compared> {
  const [, shown, digits] = /\/compare\/([0-9a-f]{32})\.(\d{60})$/u.exec(link) ?? [];
  if (shown === undefined) return { kind: "no code" };
  for (const { tag } of app.spaces.get()) {
    const space = app.space(tag);
    // The scan may have just opened the page, so await this first: it loads the members.
    const known = await space?.people.safetyNumber(shown as MemberId);
    const member = space?.members.get().find(({ id, isMe }) => id === shown && !isMe);
    if (space === undefined || member === undefined || known === undefined) continue;
    return { kind: known === digits ? "same" : "other", space, member };
  }
  return { kind: "nobody" };
}
