import { afterEach, expect, it, vi } from "vitest";
import { browserPush } from "./browser-push.ts";

afterEach(() => void vi.unstubAllGlobals());

function subscribeFailingWith(name: string) {
  const pushManager = {
    getSubscription: async () => null,
    subscribe: () => Promise.reject(new DOMException("Registration failed", name)),
  };
  return browserPush(
    async () => ({ pushManager }) as unknown as ServiceWorkerRegistration,
  ).subscribe();
}

it.each([
  ["AbortError", "refused"],
  ["NotAllowedError", "refused"],
  ["NetworkError", "unreachable"],
])(
  "the browser's %s on subscribing to push notifications is reported as “%s”",
  async (name, failure) => {
    vi.stubGlobal("fetch", async () => Response.json({ key: "AAAA", services: [] }));
    expect(await subscribeFailingWith(name)).toBe(failure);
  },
);

it("does not blame the browser when the request to the relay is aborted", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new DOMException("Timed out", "AbortError")));
  expect(await subscribeFailingWith("AbortError")).toBe("unreachable");
});
