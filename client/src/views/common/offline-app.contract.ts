/** An offline app with one space, for tests of views. It is closed when the test ends. */
import { createElement, type ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { onTestFinished } from "vitest";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { openApp } from "../../runtime/open-app.ts";
import { browserPlatform } from "../../runtime/browser-platform.ts";
import { AppNavigationContext, SpaceContext } from "./app-context.ts";

const ignore = (): void => {};

export async function openOfflineApp() {
  const kv = new MemoryDisk(deviceStores).open();
  const app = await openApp({
    platform: {
      ...browserPlatform(),
      replica: crypto.randomUUID().slice(0, 8),
      openKv: () => Promise.resolve({ kind: "open", kv }),
      loadNotifications: undefined,
    },
  });
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => {
    root.unmount();
    app.close();
  });
  await app.setOffline(true);
  await app.introduce("Ben");
  const space = app.space(await app.createSpace("Garden"))!;
  const navigation = { app, go: ignore, show: ignore, side: undefined, setSide: ignore };
  const show = (view: ReactNode): void => {
    const inSpace = createElement(SpaceContext, { value: space }, view);
    root.render(createElement(AppNavigationContext, { value: navigation }, inSpace));
  };
  return { app, space, show };
}
