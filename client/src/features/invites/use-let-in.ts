/**
 * Notifies the user when a join request is approved or declined. During onboarding, an approved
 * space opens automatically.
 */
import { useEffect, useRef } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { App } from "../../runtime/api/app.ts";
import type { AskedRow } from "../../runtime/api/invites.ts";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";

export function useLetIn(app: App, isBeginning: boolean, open: (space: SpaceTag) => void): void {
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
        tell(`Your request to join ${row.space} was declined.`);
      }
      // The space appears before the request is removed, so compare with the spaces known earlier.
      const there =
        now === undefined && spaces.find(({ tag, name }) => !known.has(tag) && name === row.space);
      if (there === undefined || there === false) continue;
      known = tags;
      if (isBeginning) open(there.tag);
      else tell(`You joined ${there.name}.`, { label: "Open", run: () => open(there.tag) });
    }
    before.current = { rows: asked, spaces: asked.length === 0 ? tags : known };
  }, [asked, spaces, isBeginning, open]);
}
