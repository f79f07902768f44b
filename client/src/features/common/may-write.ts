import { useSpace } from "./app-context.ts";
import { useObservable } from "../../ui/observable.ts";

/** Whether this person may write in the space that is shown: nobody is offered what they may not do. */
export const useMayWrite = (): boolean => useObservable(useSpace().myRole) !== "reader";
