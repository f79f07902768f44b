/** Creates a private channel or direct conversation, or finds the existing direct one. */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { NewConversation } from "../chat/api.ts";
import { assertName } from "../../engine/core/assert-name.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { Engine } from "../../engine/engine.ts";

/** The number of members that the founder adds in the first entry, which holds 256 operations. */
const namedAtOnceMax = 200;
/** A timeout is needed because nothing is applied while there is no leader tab. */
const appliedMsMax = 10_000;

export async function startConversation(
  { held, account }: Engine,
  within: SpaceTag,
  { kind, name, others }: NewConversation,
): Promise<SpaceTag> {
  if (kind === "private") assertName(name ?? "");
  const parent = held.space(within);
  if (parent === undefined || parent.within !== undefined)
    // Untranslated: an error for programs.
    throw new Error(`No top-level space ${within} is open on this device.`);
  const known =
    kind === "direct"
      ? await held.whole
          .then(() => held.idleConversations?.wakeDirect(others))
          .then(() => readmit(held, parent, others))
          .then(() => parent.conversations.directWith(others))
      : undefined;
  if (known !== undefined) {
    const core = held.core(known);
    if (core?.record.get().isAskedFor !== true) {
      await core?.changeRecord((record) => ({ ...record, isAskedFor: true }));
    }
    return known;
  }
  // The conversation's keys are sent through the parent space, which a removed member cannot write
  // to.
  // Untranslated: an error for programs.
  if (parent.isRemoved.get()) throw new Error(`You were removed from the space ${within}.`);
  const { relays } = parent.core.record.get();
  const admission = { kind: "founder", others: others.slice(0, namedAtOnceMax) } as const;
  const core = await held.entry.found(kind, name ?? "direct", account.current, {
    within,
    relays,
    admission,
  });
  await held.space(core.tag)?.people.admit(others.slice(namedAtOnceMax));
  return core.tag;
}

/**
 * Adds someone who left a one-to-one conversation back to it. A group starts afresh instead,
 * because a former member would read what the others said without them.
 */
async function readmit(
  held: OpenSpaces,
  parent: Space,
  [other, ...more]: readonly MemberId[],
): Promise<void> {
  if (other === undefined || more.length > 0 || parent.isRemoved.get()) return;
  if (parent.core.membership.get().members.get(other)?.hasLeft !== false) return;
  for (const row of parent.conversations.rows.get()) {
    if (row.kind !== "direct" || row.others.length > 0 || !row.gone.includes(other)) continue;
    const space = held.space(row.space);
    await space?.core.ready;
    if (space?.core.mayWrite !== true || space.core.membership.get().members.size > 2) continue;
    // Skip a conversation with notes, which the returning member would see without the user being
    // warned.
    await space.catalog.untilCurrent();
    if (space.catalog.notes.get().length > 0) continue;
    await space.people.admit([other]);
    await space.core.untilApplied(space.core.head.get(), appliedMsMax);
  }
}
