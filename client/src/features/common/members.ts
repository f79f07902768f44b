/** Who is in the space that is shown, as all but the panels about devices need it. */
import type { MemberRow } from "../../runtime/api/members.ts";
import { useSpace } from "./app-context.ts";
import { useShown } from "../../ui/observable.ts";

export type ShownMember = Omit<MemberRow, "devices">;

/** What each device has of the space, and when it was heard of, changes with every key of anybody. */
const shown = (members: readonly MemberRow[]): readonly ShownMember[] =>
  members.map((member) => ({
    ...member,
    devices: undefined,
    lastSeen: member.presence === "offline" ? member.lastSeen : undefined,
  }));

export const useMembers = (): readonly ShownMember[] => useShown(useSpace().members, shown);
