/**
 * After the first thing a person wrote: ask the browser to keep it, and offer to install the app, once per
 * device. Before that there is nothing worth a question.
 */
import { install } from "./install.ts";
import { oncePerDevice } from "../../platform/once.ts";
import type { App } from "../../runtime/api/app.ts";
import { tell } from "../../ui/notices.tsx";

const asking = oncePerDevice("skein.first-edit");

export function firstEdit(app: App): void {
  if (asking.isDone()) return;
  asking.setDone();
  void ask(app);
}

async function ask(app: App): Promise<void> {
  if (!app.storage.get().persistent) await app.askToPersist().catch(() => false);
  const offer = install.get();
  if (offer === undefined) return;
  tell("Install Skein to open it in its own window.", {
    label: "Install",
    run: () => void offer(),
  });
}
