/** The state of the pill, the always visible sync status, delayed so that it does not flicker. */
import { useMemo } from "react";
import { derived, sameValue } from "../../platform/observable.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { online } from "../../ui/media.ts";
import { useLate, useObservable } from "../../ui/observable.ts";
import { heldSteady } from "../common/held-steady.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import {
  mayClaimAllSent,
  pillRules,
  pillState,
  type PillState,
  troublesOf,
  withWaitingElsewhere,
} from "./pill-state.ts";

export function usePill(): PillState {
  const { app } = useAppNavigation();
  const space = useSpace();
  const pill = useMemo(
    () =>
      heldSteady(
        derived(
          [space.sync, app.troubles, online, app.unsaved],
          (sync, troubles, isOnline, isUnsaved) =>
            pillState(sync, troublesOf(space.tag, troubles), isOnline, isUnsaved),
          sameValue,
        ),
        pillRules,
      ),
    [app, space],
  );
  const state = useObservable(pill);
  // Not at once while connecting, so that the other spaces' status does not delay the first paint.
  const isLate = useLate(1_000);
  const countsOthers = mayClaimAllSent(state) || (isLate && state.kind === "retrying");
  const spaces = useInboxSpaces();
  const waitingElsewhere = useObservable(
    useMemo(() => {
      const others = spaces.filter(({ tag }) => countsOthers && tag !== space.tag);
      return derived(
        others.map(({ sync }) => sync),
        (...all) => all.reduce((sum, { waiting }) => sum + waiting, 0),
      );
    }, [spaces, space, countsOthers]),
  );
  return withWaitingElsewhere(state, waitingElsewhere);
}
