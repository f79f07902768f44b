/** Lists who renamed a workspace, and when. */
import { compareStamps } from "@skein/shared/crdt/crdt.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { SpaceRename } from "./api.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The setting that holds the time of a rename, which the membership operation lacks. */
export const renamedKey = (by: MemberId, lamport: number): string => `renamed/${by}/${lamport}`;

export const renamesOf = (core: SpaceCore): Observable<readonly SpaceRename[]> =>
  derived(
    [core.rules.ownerSettings, core.rules.version, core.membership],
    (settings) =>
      core.rules.renames.sort(compareStamps).flatMap((rename) => {
        const by = core.memberOf(rename.id.replica);
        if (by === undefined) return [];
        const atMs = Number(settings.get(renamedKey(by, rename.lamport)));
        return { ...rename, by, atMs: atMs > 0 ? shownMs(atMs) : undefined };
      }),
    sameValue,
  );
