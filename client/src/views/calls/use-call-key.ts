import { useEffect, useEffectEvent } from "react";
import { letterOf } from "../../ui/keys.ts";
import { hasModAlt } from "../../ui/keys.ts";

/** Runs `action` on Ctrl Alt and a letter. This also works while a dialog holds the focus. */
export function useCallKey(letter: "a" | "s" | "x", action: () => void, isOn = true): void {
  const run = useEffectEvent(action);
  useEffect(() => {
    if (!isOn) return undefined;
    const press = (event: KeyboardEvent): void => {
      // On a Mac, Option changes the character, so the key's position counts.
      const typed = letterOf(event);
      const isKey = /^[a-z]$/u.test(typed)
        ? typed === letter
        : event.code === `Key${letter.toUpperCase()}`;
      if (!hasModAlt(event) || !isKey || event.repeat) return;
      event.preventDefault();
      run();
    };
    addEventListener("keydown", press, true);
    return () => removeEventListener("keydown", press, true);
  }, [letter, isOn]);
}
