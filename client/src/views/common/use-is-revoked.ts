import { useShown } from "../../ui/observable.ts";
import { useApp } from "./app-context.ts";

/** Whether this device was revoked. Its spaces then also count as removed. */
export const useIsRevoked = (): boolean =>
  useShown(useApp().troubles, (troubles) =>
    troubles.some((each) => each.kind === "access ended" && each.why === "revoked"),
  );
