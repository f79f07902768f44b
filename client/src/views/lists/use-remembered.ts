/** State that outlives its component, so that Back from a row returns to the same place. */
import { useState } from "react";

const entriesMax = 200;
const remembered = new Map<string, unknown>();

/** `key` must not change while the component is mounted. */
export function useRemembered<T>(key: string, initial: T): readonly [T, (value: T) => void] {
  const [value, setValue] = useState(remembered.has(key) ? (remembered.get(key) as T) : initial);
  const set = (next: T): void => {
    remembered.delete(key);
    remembered.set(key, next);
    const [oldest = key] = remembered.keys();
    if (remembered.size > entriesMax) remembered.delete(oldest);
    setValue(next);
  };
  return [value, set];
}
