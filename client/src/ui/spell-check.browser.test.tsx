import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { TextField } from "./field.tsx";
import { setSpellCheck, watchSpellCheck } from "./spell-check.ts";

it("the spell check setting applies to all text fields, except that secrets are never checked", async () => {
  const host = document.body.appendChild(document.createElement("div"));
  const root = createRoot(host);
  onTestFinished(() => root.unmount());
  flushSync(() =>
    root.render(
      <>
        <TextField label="Topic" value="" spellCheck />
        <textarea aria-label="Message" />
        <div contentEditable />
        <TextField label="Recovery words" value="" />
        <TextField label="Passphrase" value="" isSecret spellCheck />
      </>,
    ),
  );
  const checked = () =>
    [...host.querySelectorAll<HTMLElement>("input, textarea, [contenteditable]")].map(
      ({ spellcheck }) => spellcheck,
    );
  watchSpellCheck();
  await setSpellCheck(false);
  expect(checked()).toEqual([false, false, false, false, false]);

  // Another tab turns it on.
  localStorage.setItem("skein.spell-check", "on");
  dispatchEvent(new StorageEvent("storage"));
  expect(checked()).toEqual([true, true, true, false, false]);
});
