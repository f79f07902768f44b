import { useMaybeObservable } from "../../ui/observable.ts";
import { useSpace } from "./app-context.ts";

/** A guest space shares one note with outsiders, and has no lists, chat or invites. */
export const useIsGuestSpace = (): boolean =>
  useMaybeObservable(useSpace().guestNote) !== undefined;
