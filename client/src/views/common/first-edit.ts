/**
 * After the user's first edit on a device, requests persistent storage and offers to install the
 * app. Before that, there is no data to justify a prompt.
 */
import { t } from "../../language/t.ts";
import { install } from "./install.ts";
import { oncePerDevice } from "../../platform/once.ts";
import type { Engine } from "../../engine/engine.ts";
import { showNotice } from "../../ui/notices.tsx";

const asking = oncePerDevice("skein.first-edit");

export function firstEdit(app: Engine): void {
  if (asking.isDone()) return;
  asking.setDone();
  void ask(app);
}

async function ask(app: Engine): Promise<void> {
  if (!app.storage.get().persistent) await app.storageWatch.askToPersist().catch(() => false);
  const offer = install.get();
  if (offer === undefined) return;
  showNotice(t("Install Skein to open it in its own window."), {
    label: t("Install"),
    run: () => void offer(),
  });
}
