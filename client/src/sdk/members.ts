/** Implements the SDK's methods that list and manage members, and leave a space. */
import type { MemberId } from "@skein/shared/id/id.ts";
import { outranks } from "@skein/shared/space/membership.ts";
import { derived, type Observable, sameValue } from "../platform/observable.ts";
import { SkeinError } from "./errors.ts";
import { loadTools } from "./lazy-tools.ts";
import type { Lifetime } from "./lifetime.ts";
import { pick } from "./pick.ts";
import type { FullBrowserSpace, Member, Role } from "./types.ts";
import { pause } from "./pause.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { applyChange, type InTurn } from "./apply-change.ts";

type Members = Pick<
  FullBrowserSpace,
  "members" | "onPresence" | "setRole" | "removeMember" | "leave"
>;

export interface MemberHooks {
  readonly inTurn?: InTurn;
  /** The conversations that are left together with the space. */
  readonly inner?: Observable<readonly Pick<Space, "tag">[]>;
}

const pollMs = 50;

export const membersOf = (space: Space): Observable<readonly Member[]> =>
  derived(
    [space.members],
    (rows) =>
      rows.map(({ id, name, role, isMe, presence, isProgram = false }) => ({
        id,
        name,
        role,
        isMe,
        presence,
        isProgram,
      })),
    sameValue,
  );

export function membersFacade(
  app: Engine,
  space: Space,
  life: Lifetime,
  { inTurn = (write) => write(), inner }: MemberHooks,
): Members {
  const { core } = space;
  const members = membersOf(space);
  const manage = (
    wanted: string,
    role: Role | undefined,
    task: (id: MemberId) => Promise<void>,
  ): Promise<void> =>
    life.write(async () => {
      await life.flush();
      return applyChange(space, inTurn, async () => {
        const member = pick("member", space.members.get(), wanted);
        if (member.isMe) throw new SkeinError("invalid-input", "`member` must be someone else.");
        if (space.myRole.get() !== "owner" || core.record.get().seeds.role !== "owner")
          throw new SkeinError("refused", "Only owners can remove members or change roles.");
        if (!outranks(core.membership.get(), core.me, member.id, role))
          throw new SkeinError("refused", "Only the primary owner can appoint or remove owners.");
        if (member.role !== role) await task(member.id);
      });
    });
  return {
    members: () => life.run(() => core.ready.then(() => members.get())),
    onPresence: (listener) => members.subscribe(() => listener(members.get())),
    setRole: (member, role) => manage(member, role, (id) => space.setRole(id, role)),
    removeMember: (member, options) =>
      manage(member, undefined, (id) => space.removeMember(id, options)),
    leave: ({ signal, words } = {}) =>
      life.run(async (ended) => {
        const parts = [space, ...(inner?.get() ?? [])];
        if (core.record.get().left === undefined) {
          if (space.ownership.get().primary === core.me)
            await (await loadTools()).untilMayHandOver(space, ended);
          await life.write(async () => {
            await life.flush();
            await inTurn(async () => {
              if (space.ownership.get().primary === core.me)
                await (await loadTools()).handOver(app, space, words);
              await app.leave(space.tag);
            });
          });
        }
        while (parts.some((part) => app.space(part.tag) === part)) await pause(pollMs, ended);
      }, signal),
  };
}
