/** Hooks that give views the tab's calls. */
import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type { CallControls, CallPlace, Calls } from "../../runtime/calls/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";

/** Undefined until the code is loaded. The app reports a failure to load it elsewhere. */
export function useCalls(): Calls | undefined {
  const app = useApp();
  const [calls, setCalls] = useState<Calls>();
  useEffect(() => void app.calls().then(setCalls, () => {}), [app]);
  return calls;
}

export function control(calls: Calls, action: (controls: CallControls) => unknown): void {
  attempt(calls.controls().then(action), t("That did not work."));
}

/** `start` begins a call if the channel has none. `showsVideo`: others have their cameras on. */
interface JoinRequest {
  readonly kind: "start" | "join";
  readonly video: boolean;
  readonly showsVideo?: boolean;
}

/** A call with video opens in full. A voice call stays in its bar. */
export function useJoin(
  calls: Calls | undefined,
): (place: CallPlace, request: JoinRequest) => void {
  const { show } = useAppNavigation();
  return (place, { kind, video, showsVideo = false }) => {
    if (calls === undefined) return;
    control(calls, (controls) => {
      controls.join(place, { video, joinsOnly: kind === "join" });
      if ((video || showsVideo) && calls.current.get() !== undefined) show({ kind: "call" });
    });
  };
}
