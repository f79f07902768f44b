import { afterEach, expect, it, vi } from "vitest";
import { copyText } from "./clipboard.ts";

afterEach(() => vi.restoreAllMocks());

it("starts the clipboard write before the text is ready, because Safari allows it only during the click", async () => {
  const write = vi.spyOn(navigator.clipboard, "write").mockResolvedValue();
  const copied = copyText(Promise.resolve("Plums"));
  const [item] = write.mock.lastCall?.[0] ?? [];
  expect(await (await item?.getType("text/plain"))?.text()).toBe("Plums");
  expect(await copied).toBe(true);
});

it("distinguishes a denied clipboard write from a failure to produce the text", async () => {
  vi.spyOn(navigator.clipboard, "write").mockRejectedValue(new DOMException("", "NotAllowedError"));
  expect(await copyText(Promise.resolve("Plums"))).toBe(false);
  await expect(copyText(Promise.reject(new Error("damaged")))).rejects.toThrow("damaged");
});
