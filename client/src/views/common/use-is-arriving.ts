import { useObservable, useShown } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** Whether something that is absent from the space may still arrive, and must not read as deleted. */
export function useIsArriving(): boolean {
  const { sync, catalog } = useSpace();
  const isLoading = useObservable(catalog.isLoading);
  return useShown(sync, ({ isArriving }) => isArriving === true) || isLoading;
}
