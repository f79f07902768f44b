/** Reports approved and declined join requests. During onboarding, it opens the approved space. */
import { useEffect, useRef } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Engine } from "../../engine/engine.ts";
import type { AskedRow } from "../../engine/api/invites.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

export function useJoinRequestOutcomes(
  app: Engine,
  isOnboarding: boolean,
  open: (space: SpaceTag) => void,
): void {
  const asked = useObservable(app.asked);
  const spaces = useObservable(app.spaces);
  const before = useRef<{ rows: readonly AskedRow[]; spaces: ReadonlySet<SpaceTag> }>(undefined);
  useEffect(() => {
    const last = before.current;
    const tags = new Set(spaces.map(({ tag }) => tag));
    let known = last?.spaces ?? tags;
    for (const row of last?.rows ?? []) {
      const now = asked.find(({ id }) => id === row.id);
      if (now?.state === "declined" && row.state !== "declined") {
        showNotice(t("Your request to join {space} was declined.", { space: row.space }));
      }
      // The space appears before the request is removed, so compare with the spaces known earlier.
      const joined =
        now === undefined && spaces.find(({ tag, name }) => !known.has(tag) && name === row.space);
      if (joined === undefined || joined === false) continue;
      known = tags;
      if (isOnboarding) open(joined.tag);
      else
        showNotice(t("You joined {space}.", { space: joined.name }), {
          label: t("Open"),
          run: () => open(joined.tag),
        });
    }
    before.current = { rows: asked, spaces: asked.length === 0 ? tags : known };
  }, [asked, spaces, isOnboarding, open]);
}
