/** Decides whether this device still asks the user to save their recovery words. */
import type { Engine } from "../../engine/engine.ts";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";

const settledKey = ({ me }: Engine): string => `device/${me.get()?.device}/words-settled`;

/** For a device that keeps the words by the user's choice. */
export const endWordsReminder = (app: Engine): Promise<void> =>
  app.setSetting(settledKey(app), "1");

export function useAreWordsUnsaved(): boolean {
  const app = useApp();
  const custody = useObservable(app.account.custody);
  const isSettled = useObservable(app.setting(settledKey(app))) === "1";
  return custody === "words" && !isSettled;
}
