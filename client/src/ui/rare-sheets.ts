/** Few have their colours dictated by the system, or a very low window, and only they load what it takes. */
export function watchRareSheets(): void {
  loadWhen("(forced-colors: active)", () => import("./forced-colours.css"));
  loadWhen("(height < 26.25em)", () => import("./low-window.css"));
}

function loadWhen(query: string, load: () => Promise<unknown>): void {
  const media = matchMedia(query);
  const look = () => {
    // Without it the app is as before, and the next page tries again.
    if (media.matches) load().catch(() => {});
  };
  media.addEventListener("change", look);
  look();
}
