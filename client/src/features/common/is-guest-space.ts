import { useMaybeObservable } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** A guest space shows one note, without lists, chat or invites. */
export const useIsGuestSpace = (): boolean =>
  useMaybeObservable(useSpace().guestNote) !== undefined;
