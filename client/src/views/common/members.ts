/** The members of the current space without device details, which most views do not need. */
import type { MemberRow } from "../../engine/api/members.ts";
import { useSpace } from "./app-context.ts";
import { useShown } from "../../ui/observable.ts";

export type ShownMember = Omit<MemberRow, "devices">;

/** Drops sync state and last-seen time, which would cause a render on anyone's every keystroke. */
const shown = (members: readonly MemberRow[]): readonly ShownMember[] =>
  members.map((member) => ({
    ...member,
    devices: undefined,
    lastSeen: member.presence === "offline" ? member.lastSeen : undefined,
  }));

export const useMembers = (): readonly ShownMember[] => useShown(useSpace().members, shown);
