import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** A guest space shares one note with outsiders, and has no lists, chat or invites. */
export const useIsGuestSpace = (): boolean => useObservable(useSpace().guestNote) !== undefined;

/** Whether this is the copy of an ended guest link. A notice above the note says so, and nothing else should. */
export function useHasLinkEnded(): boolean {
  const isRemoved = useObservable(useSpace().isRemoved);
  return useIsGuestSpace() && isRemoved;
}
