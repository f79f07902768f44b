/** Loads support for forced colours, very low windows and on-screen keyboards only where it is needed. */
export function watchRareSheets(): void {
  loadWhen("(forced-colors: active)", () => import("./forced-colours.css"));
  loadWhen("(height < 26.25em)", () => import("./low-window.css"));
  loadWhen("(any-pointer: coarse)", async () =>
    (await import("./screen-keyboard.ts")).watchScreenKeyboard(),
  );
}

function loadWhen(query: string, load: () => Promise<unknown>): void {
  const media = matchMedia(query);
  const check = () => {
    // The app works without it, and the next page load retries.
    if (media.matches) load().catch(() => {});
  };
  media.addEventListener("change", check);
  check();
}
