import { useShown } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** Whether something that is absent from the space may still arrive, and must not read as deleted. */
export const useIsArriving = (): boolean =>
  useShown(useSpace().sync, ({ isArriving }) => isArriving === true);
