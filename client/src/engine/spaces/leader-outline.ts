/**
 * Keeps a large space's stored *outline* current: each log's author and each member's name. The
 * next start paints messages with it before the membership is loaded.
 */
import { stores } from "@skein/shared/device/stores.ts";
import { sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { unreadSince } from "../core/unread-since.ts";
import { type Outline, outlineKey, outlineMembersMin } from "../core/space-preview.ts";

const refreshMs = 2_000;

export function maintainOutline(
  core: SpaceCore,
  membersMin = outlineMembersMin,
): { close(): void } {
  let stored: Outline | undefined | "unknown" = "unknown";
  let isClosed = false;
  const isLarge = (): boolean =>
    core.record.get().kind === "shared" && core.membership.get().members.size >= membersMin;
  const refresh = (): void => {
    if (isClosed || !isLarge()) return;
    const outline = outlineOf(core);
    if (sameValue(outline, stored)) return;
    stored = outline;
    // A failure only makes the next start slower.
    storeOutline(core, outline).catch(() => (stored = "unknown"));
  };
  const soon = core.device.scheduler.coalesce(refreshMs, refresh);
  const stops = [core.membership, core.registersVersion].map((source) =>
    source.subscribe(() => {
      if (isLarge()) soon.request();
    }),
  );
  refresh();
  return {
    close: () => {
      isClosed = true;
      for (const stop of stops) stop();
    },
  };
}

/** Undefined if the user is not a current member. */
function outlineOf(core: SpaceCore): Outline | undefined {
  const { members, memberByReplica, signers = [] } = core.membership.get();
  const me = members.get(core.me);
  if (me === undefined || me.hasLeft) return undefined;
  const forked = new Set([...signers].flat());
  const { id, lamport } = unreadSince(core) ?? me.since;
  return {
    since: { id, lamport },
    own: [...core.ownReplicas()],
    authors: new Map([...memberByReplica].filter(([log]) => !forked.has(log))),
    names: new Map(Array.from(members.keys(), (member) => [member, core.nameOf(member)])),
  };
}

function storeOutline({ device, tag }: SpaceCore, outline: Outline | undefined): Promise<void> {
  return device.kv.write([stores.applied, stores.receipts], "relaxed", async (tx) => {
    // The space may have been deleted meanwhile.
    if (outline && (await tx.get(stores.applied, tag)))
      tx.put(stores.receipts, outlineKey(tag), outline);
    else tx.delete(stores.receipts, outlineKey(tag));
  });
}
