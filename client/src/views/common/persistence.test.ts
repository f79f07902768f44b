import { afterEach, expect, it, vi } from "vitest";
import { askToPersistAfter, watchPersistence } from "./persistence.ts";

afterEach(() => void vi.unstubAllGlobals());

function start(stored: Map<string, string>, { isInstalled = false, permission = "default" } = {}) {
  const page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("matchMedia", () => ({ matches: isInstalled }));
  vi.stubGlobal("Notification", { permission });
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  const askToPersist = vi.fn<() => Promise<boolean>>(async () => false);
  watchPersistence({ storageWatch: { askToPersist } });
  return { page, askToPersist };
}

it("requests persistent storage after installation, and again after notifications are allowed", () => {
  const { page, askToPersist } = start(new Map());
  expect(askToPersist).not.toHaveBeenCalled();
  page.dispatchEvent(new Event("appinstalled"));
  expect(askToPersist).toHaveBeenCalledOnce();
  askToPersistAfter({ storageWatch: { askToPersist } }, "notifications");
  expect(askToPersist).toHaveBeenCalledTimes(2);
});

it.each([{ isInstalled: true }, { permission: "granted" }])(
  "requests persistent storage at the first start but not the second, when the browser's state is %o",
  (state) => {
    const stored = new Map<string, string>();
    expect(start(stored, state).askToPersist).toHaveBeenCalledOnce();
    expect(start(stored, state).askToPersist).not.toHaveBeenCalled();
  },
);
