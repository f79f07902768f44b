/** Captures the browser's install prompt, so that it can be shown when the user asks for it. */
import { Cell } from "../../platform/observable.ts";

interface InstallPromptEvent extends Event {
  prompt(): Promise<unknown>;
}

/** Shows the install prompt. Undefined if the browser offers none or it has been used. */
export const install = new Cell<(() => Promise<void>) | undefined>(undefined);

export function watchInstall(): void {
  addEventListener("beforeinstallprompt", (event) => {
    event.preventDefault();
    install.set(async () => {
      install.set(undefined);
      await (event as InstallPromptEvent).prompt();
    });
  });
  addEventListener("appinstalled", () => install.set(undefined));
}
