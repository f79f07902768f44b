/**
 * Where the system's Firefox is and how tests start it. Playwright drives it as people have it, by WebDriver BiDi,
 * which cannot do all that tests ask of Chromium (test/browser/firefox.config.ts).
 */
import { findProgram } from "../test/support/local-server.ts";

/** The path of a Firefox, `SKEIN_FIREFOX` before all; undefined if there is none. */
export const findFirefox = (): string | undefined =>
  process.env["SKEIN_FIREFOX"] || (findProgram("firefox-esr") ?? findProgram("firefox"));

/** Fine, and it hovers. Without a screen Firefox says that there is none, and the app behaves as on a phone. */
const mouse = 6;

/** What Playwright's `launch` and vitest's browser provider take. */
export function firefoxLaunchOptions() {
  const executablePath = findFirefox();
  return {
    channel: "moz-firefox",
    ...(executablePath !== undefined && { executablePath }),
    firefoxUserPrefs: {
      "ui.primaryPointerCapabilities": mouse,
      "ui.allPointerCapabilities": mouse,
    },
  };
}
