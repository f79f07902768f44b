/** The WebKitGTK tests. Playwright runs them and drives their Chromium members. */
import { defineConfig } from "@playwright/test";
import chromium from "./playwright.config.ts";

const launch = chromium.use?.launchOptions;
const fakeDevices = ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"];

export default defineConfig({
  ...chromium,
  projects: [{ name: "webkit", testMatch: "*.webkit.ts" }],
  workers: 2,
  globalTimeout: 11 * 60_000,
  use: {
    ...chromium.use,
    actionTimeout: 40_000,
    launchOptions: { ...launch, args: [...(launch?.args ?? []), ...fakeDevices] },
  },
});
