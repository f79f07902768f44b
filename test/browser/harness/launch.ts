/** Launch options that make Chromium cheaper for short tests. Benchmarks must not use them. */
import { existsSync, statfsSync } from "node:fs";
import {
  chromiumLaunchOptions,
  headlessLaunchOptions,
  type LaunchOptions,
} from "../../../scripts/chromium.ts";

/** Every device compiles the app again, and rarely runs long enough to gain from optimisation. */
const v8Flags = [
  "--liftoff-only",
  "--wasm-lazy-validation",
  "--invocation-count-for-maglev=5000",
  "--invocation-count-for-turbofan=30000",
  // Fewer collections, without helper threads that compete for the same processors.
  "--min-semi-space-size=16",
  "--single-threaded-gc",
];

/** Playwright puts Chromium's shared memory on the disk, because containers have little of it. */
const hasSharedMemory = existsSync("/dev/shm") && statfsSync("/dev/shm").bavail > 2 ** 19;

/** Each window would load two hidden pages for its address bar, which takes seconds. */
const addressBarFeatures = ["WebUIOmniboxPopup", "WebUIOmniboxAimPopup"];

/** Chromium reads only the last `--disable-features`, so ours has to repeat Playwright's. */
const disabledByPlaywright = [
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "msEdgeUpdateLaunchServicesPreferredVersion",
  "msForceBrowserSignIn",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "SuppressFullscreenFromUnfocusedView",
  "TcpPortRandomizationWin",
  "ThirdPartyStoragePartitioning",
];

/** A mock camera and microphone, which need no permission. */
export const fakeMediaDevices: readonly string[] = [
  "--use-fake-device-for-media-stream",
  "--use-fake-ui-for-media-stream",
];

export function headlessShell(...args: string[]): LaunchOptions {
  return withArgs(headlessLaunchOptions(), args);
}

/** For notifications and push, which the headless shell lacks. */
export function fullBrowser(): LaunchOptions {
  const disabled = [...disabledByPlaywright, ...addressBarFeatures];
  return withArgs(chromiumLaunchOptions(), [`--disable-features=${disabled.join(",")}`]);
}

function withArgs(options: LaunchOptions, args: readonly string[]): LaunchOptions {
  return {
    ...options,
    args: [...options.args, `--js-flags=${v8Flags.join(" ")}`, ...args],
    ignoreDefaultArgs: hasSharedMemory ? ["--disable-dev-shm-usage"] : [],
  };
}
