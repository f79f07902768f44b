/** Runs the browser tests that Playwright supports in Firefox: `npm test -- --only firefox-app`. */
import { defineConfig } from "@playwright/test";
import { firefoxLaunchOptions } from "../../scripts/firefox.ts";
import chromium from "./playwright.config.ts";

const inChromiumAlone = {
  "they launch or control Chromium itself": [
    /(copies|crash|first-minute|languages|media|phone|ticks|trouble)\.spec/,
    /being composed/,
  ],
  "they watch a page's sockets": [
    /blind\.spec/,
    /one socket|frozen leader|replica=b|forge entries/,
  ],
  "they wait for a download": [
    /(messages|private-export)\.spec/,
    /a backup restores everything|restored at another address/,
  ],
  "a double click arrives as two single ones": [/every screen/],
  "they type in two windows of one browser at once": [/hour-apart\.spec/],
};

export default defineConfig({
  ...chromium,
  projects: [{ name: "firefox" }],
  grepInvert: Object.values(inChromiumAlone).flat(),
  // Each simulated user needs a separate Firefox process.
  workers: 1,
  use: { ...chromium.use, browserName: "firefox", launchOptions: firefoxLaunchOptions() },
});
