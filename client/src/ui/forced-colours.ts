/** Few have their colours dictated by the system, and only they load what it takes. */
export function watchForcedColours(): void {
  const forced = matchMedia("(forced-colors: active)");
  const look = () => {
    // Without it the app is as before, and the next page tries again.
    if (forced.matches) import("./forced-colours.css").catch(() => {});
  };
  forced.addEventListener("change", look);
  look();
}
