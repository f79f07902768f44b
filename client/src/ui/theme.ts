/**
 * The light, dark or system theme. The choice is a user setting. A copy in localStorage lets
 * public/theme.js apply it before the first paint.
 */

export type Theme = "system" | "light" | "dark";

export const themeSetting = "theme";

export function themeOf(setting: string | undefined): Theme {
  return setting === "light" || setting === "dark" ? setting : "system";
}

export function showTheme(theme: Theme): void {
  const root = document.documentElement;
  if (theme === "system") delete root.dataset["theme"];
  else root.dataset["theme"] = theme;
  try {
    // The key must match the one in public/theme.js.
    if (theme === "system") localStorage.removeItem("skein.theme");
    else localStorage.setItem("skein.theme", theme);
  } catch {
    // Without localStorage, the first paint just follows the system.
  }
}
