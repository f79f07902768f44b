/** The WebKitGTK tests. Playwright runs them and drives their Chromium members. */
import { defineConfig } from "@playwright/test";
import { fakeMediaDevices, headlessShell } from "./harness/launch.ts";
import chromium from "./playwright.config.ts";

export default defineConfig({
  ...chromium,
  projects: [{ name: "webkit", testMatch: "*.webkit.ts" }],
  workers: 2,
  globalTimeout: 11 * 60_000,
  use: {
    ...chromium.use,
    actionTimeout: 40_000,
    launchOptions: headlessShell(...fakeMediaDevices),
  },
});
