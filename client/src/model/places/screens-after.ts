/** Decides which screens Back returns through after the user opens one. */
import { pathOf, placeOf } from "./place.ts";

/**
 * Identifies the phone tab that a path shows, or returns undefined for any other screen. A space's
 * own route shows its chats.
 */
export function tabOf(path: string): string | undefined {
  const place = placeOf(path);
  if (place.kind !== "space") return undefined;
  const list = place.list ?? "channels";
  const isTab = list === "channels" || list === "notes" || list === "members";
  return isTab ? pathOf({ ...place, list }) : undefined;
}

/**
 * Returns the screens, oldest first, after `path` is opened. On a phone, a tab closes the chats and
 * notes above it, and a tab that was visited earlier is returned to.
 */
export function screensAfter(screens: readonly string[], path: string, isPhone: boolean): string[] {
  const tab = isPhone ? tabOf(path) : undefined;
  if (tab === undefined) return screens.at(-1) === path ? [...screens] : [...screens, path];
  const tabs = screens.map(tabOf);
  const kept = tabs.includes(tab) ? tabs.lastIndexOf(tab) : tabs.findLastIndex(Boolean) + 1;
  return [...screens.slice(0, kept), path];
}
