/** The Firefox journey, which CI runs. Its other member uses Chromium. */
import { defineConfig } from "@playwright/test";
import { fakeMediaDevices, headlessShell } from "./harness/launch.ts";
import chromium from "./playwright.config.ts";

export default defineConfig({
  ...chromium,
  projects: [{ name: "firefox", testMatch: "*.firefox.ts" }],
  globalTimeout: 7 * 60_000,
  use: {
    ...chromium.use,
    actionTimeout: 40_000,
    launchOptions: headlessShell(...fakeMediaDevices, "--allow-loopback-in-peer-connection"),
  },
});
