import { useRef } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { useGrowing } from "./growing.ts";

function Field({ text }: { readonly text: string }) {
  const field = useRef<HTMLTextAreaElement>(null);
  useGrowing(field, text);
  return <textarea ref={field} rows={1} value={text} readOnly style={style} />;
}
const style = { width: "100%", boxSizing: "border-box", overflow: "hidden" } as const;

it("without `field-sizing` a field shows all its text, also after the window has become narrow", async () => {
  const supports = vi.spyOn(CSS, "supports").mockReturnValue(false);
  const box = document.body.appendChild(document.createElement("div"));
  const root = createRoot(box);
  onTestFinished(() => {
    root.unmount();
    box.remove();
    supports.mockRestore();
  });
  box.style.width = "300px";
  flushSync(() => root.render(<Field text={"bees and wax ".repeat(12)} />));
  const field = box.querySelector("textarea")!;
  const hiddenPx = () => field.scrollHeight - field.clientHeight;
  expect(hiddenPx()).toBe(0);
  box.style.width = "120px";
  expect(hiddenPx()).toBeGreaterThan(0);
  dispatchEvent(new Event("resize"));
  await expect.poll(hiddenPx).toBe(0);
});
