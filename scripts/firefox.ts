/**
 * Finds the system's Firefox and provides its launch options for tests. Playwright drives the stock
 * browser through WebDriver BiDi, which lacks some features that the Chromium tests use
 * (test/browser/firefox.config.ts).
 */
import { findProgram } from "../test/support/local-server.ts";

/** The path of Firefox, or undefined if there is none. `SKEIN_FIREFOX` takes precedence. */
export const findFirefox = (): string | undefined =>
  process.env["SKEIN_FIREFOX"] || (findProgram("firefox-esr") ?? findProgram("firefox"));

/**
 * The flags for a fine pointer that can hover. Headless Firefox reports no pointer, so the app
 * would act as on a phone.
 */
const mouse = 6;

/** Options for Playwright's `launch` and vitest's browser provider. */
export function firefoxLaunchOptions() {
  const executablePath = findFirefox();
  return {
    channel: "moz-firefox",
    ...(executablePath !== undefined && { executablePath }),
    firefoxUserPrefs: {
      "ui.primaryPointerCapabilities": mouse,
      "ui.allPointerCapabilities": mouse,
      // A mock camera and microphone, which need no permission.
      "media.navigator.streams.fake": true,
      "media.navigator.permission.disabled": true,
      // The machine may have no network apart from loopback.
      "media.peerconnection.ice.loopback": true,
      "media.peerconnection.ice.obfuscate_host_addresses": false,
    },
  };
}
