import { useSpace } from "./app-context.ts";
import { useObservable } from "../../ui/observable.ts";

/** Whether the user can write in the current space. Views use it to hide forbidden actions. */
export const useMayWrite = (): boolean => useObservable(useSpace().myRole) !== "reader";
