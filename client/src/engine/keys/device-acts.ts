/**
 * Lists the recent invites, role grants and removals that one of the user's devices made in a
 * space, so that the user can review them when revoking that device.
 */
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { DeviceAct } from "../api/revocation.ts";
import { shownMs } from "../core/shown-ms.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Counted from when this device applied the entry, because a thief chooses the entry's own time. */
const recentMs = 30 * 86_400_000;

type Act = Omit<DeviceAct, "where" | "isUndone">;

const placeOf = ({ replica, seq }: Pick<OpId, "replica" | "seq">): string => `${replica}:${seq}`;

/** Newest first. */
export async function recentActs(core: SpaceCore, device: DeviceId): Promise<readonly Act[]> {
  await core.ready;
  const { models, env } = core.device;
  const operations = await models.operations(core.tag, core.documents.membership);
  const applied = new Map(operations.map((each) => [placeOf(each.id), each]));
  const { members, actEntries, invites, events } = core.membership.get();
  const logs = (members.get(core.me)?.replicas ?? [])
    .filter((each) => each.device === device)
    .flatMap(({ replica }) => core.logsOf(replica));
  // The first entry is the user's own admission.
  const entries = actEntries.filter(({ replica, seq }) => logs.includes(replica) && seq > 1);
  const places = new Map(
    entries.sort((a, b) => b.seq - a.seq).map((each) => [each.entry, placeOf(each)]),
  );
  return [...places].flatMap(([id, place]): Act[] => {
    const { appliedAtMs = -Infinity, timeMs } = applied.get(place) ?? {};
    if (appliedAtMs < env.clock.now() - recentMs) return [];
    const atMs = timeMs === undefined ? undefined : shownMs(timeMs);
    const offers = invites.filter((each) => placeOf(each.id) === place);
    const effects = events.filter((event) =>
      event.kind === "joined"
        ? offers.some(({ invite }) => invite === event.invite)
        : placeOf(event.id) === place,
    );
    const names = effects.map(({ member }) => core.nameOf(member) || t("Somebody"));
    const [[offer], [first]] = [offers, effects];
    if (offer !== undefined) return [{ id, atMs, names, kind: "invited", role: offer.role }];
    if (first?.kind === "removed") return [{ id, atMs, names, kind: first.kind, role: undefined }];
    if (first?.kind !== "let in" && first?.kind !== "given role") return [];
    return [{ id, atMs, names, kind: first.kind, role: first.role }];
  });
}
