import { useObservable, useShown } from "../../ui/observable.ts";
import { useApp } from "./app-context.ts";

/** True while a newcomer waits for the first messages. Views that they do not need load afterwards. */
export const useDefersDownloads = (): boolean =>
  useShown(useApp().firstVisit, (step) => step === "messages");

/** Code that is only preloaded also waits for the lists, because running it delays a first message. */
export const useDefersPreloads = (): boolean => useObservable(useApp().firstVisit) !== undefined;
