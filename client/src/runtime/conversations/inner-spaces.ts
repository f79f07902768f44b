/** Describes the conversations, private notes and guest copies in a workspace. */
import { derived, each, type Observable, sameValue } from "../../platform/observable.ts";
import type { ConversationRow } from "../chat/api.ts";
import type { SpaceDescription } from "../../engine/api/space-kind.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { isParticipant } from "../../engine/members/describe-space.ts";

/**
 * Implements `Space.innerSpaces`. A listed conversation is described by its list row, because it
 * may not be loaded.
 */
export const innerSpacesOf = (
  { core, conversations: { rows: conversations } }: Space,
  open: Observable<readonly Space[]>,
): Observable<readonly SpaceDescription[]> =>
  derived(
    [conversations, each(open, unlisted), core.registersVersion],
    (rows, rest) => [
      ...rows.map((row) => describeRow(core, row)),
      ...rest.filter((one) => one !== undefined),
    ],
    sameValue,
  );

const describeRow = (outer: SpaceCore, row: ConversationRow): SpaceDescription => ({
  space: row.space,
  kind: "conversation",
  name: row.name,
  isDirect: row.kind === "direct",
  others: row.others,
  former: row.gone.map((id) => outer.nameOf(id)),
  awaited: row.awaited,
  isBlocked: false,
});

const unlisted = ({
  core,
  description,
  catalog: { tree },
}: Space): Observable<SpaceDescription | undefined> =>
  derived([description, tree, core.record, core.membership], (its, { notes }) => {
    if (!isParticipant(core)) return undefined;
    switch (its.kind) {
      case "conversation":
        return its.isBlocked ? its : undefined;
      case "private notes":
        return notes.length > 0 ? its : undefined;
      case "guest copy":
        return its;
      case "workspace":
      case "personal":
        return undefined;
    }
  });
