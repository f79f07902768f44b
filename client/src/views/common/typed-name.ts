/** Keeps the name that a new user has typed across the reload that changes the language. */
import { useEffect } from "react";

const key = "skein.typed-name";
let typed = "";

export function storeTypedName(): void {
  if (typed !== "") sessionStorage.setItem(key, typed);
}

export function useTypedName(name: string, onRestore?: (name: string) => void): void {
  useEffect(() => {
    typed = name;
    return () => void (typed = "");
  }, [name]);
  useEffect(() => {
    try {
      const stored = sessionStorage.getItem(key);
      sessionStorage.removeItem(key);
      if (stored !== null) onRestore?.(stored);
    } catch {
      // Without web storage, no language can be chosen either.
    }
  }, [onRestore]);
}
