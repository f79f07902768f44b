/**
 * Finds Chromium and provides its launch options for tests. An installed browser is preferred to
 * Playwright's download.
 */
import { accessSync, constants } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import type { BrowserType } from "playwright";

/** @public No sandbox, because tests run as root in containers, and no background network traffic. */
export const chromiumArgs: readonly string[] = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

const names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];
const places = [
  "/usr/bin/chromium",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
  ...["ProgramFiles", "ProgramFiles(x86)", "LocalAppData"]
    .flatMap((name) => process.env[name] ?? [])
    .flatMap((folder) => [
      join(folder, "Google/Chrome/Application/chrome.exe"),
      join(folder, "Microsoft/Edge/Application/msedge.exe"),
    ]),
];

/** The path of Chromium, or undefined if there is none. `SKEIN_CHROMIUM` takes precedence. */
export function findChromium(): string | undefined {
  const asked = process.env["SKEIN_CHROMIUM"];
  if (asked !== undefined && asked !== "") return asked;
  return [...places, ...onPath(names)].find(isExecutable) ?? downloaded();
}

function downloaded(): string | undefined {
  const { chromium } = createRequire(import.meta.url)("playwright") as { chromium: BrowserType };
  return [chromium.executablePath()].find(isExecutable);
}

/**
 * Finds Chromium without its browser interface, which runs the same tests with a third less work.
 */
export function findHeadlessShell(): string | undefined {
  return onPath(["chromium-headless-shell"]).find(isExecutable);
}

export interface LaunchOptions {
  readonly executablePath?: string;
  readonly args: string[];
  readonly ignoreDefaultArgs?: string[];
  readonly handleSIGTERM: boolean;
  readonly handleSIGHUP: boolean;
}

/**
 * Like `findChromium`, but throws. Playwright's own error recommends its download, which would
 * measure a different browser.
 */
export function requireChromium(): string {
  const found = findChromium();
  if (found !== undefined) return found;
  throw new Error(
    "There is no Chromium on this machine. Install it (Debian: apt-get install chromium), or give its path in SKEIN_CHROMIUM.",
  );
}

/** Options for Playwright's `launch` and vitest's browser provider, using the full browser. */
export const chromiumLaunchOptions = (): LaunchOptions => launchOptions(findChromium());

/** The same options for tests, preferring the headless shell. */
export const headlessLaunchOptions = (): LaunchOptions =>
  launchOptions(process.env["SKEIN_CHROMIUM"] || (findHeadlessShell() ?? findChromium()));

function launchOptions(executablePath: string | undefined): LaunchOptions {
  return {
    ...(executablePath !== undefined && { executablePath }),
    args: [...chromiumArgs],
    // Playwright's handlers close the browser but keep the process alive. Without them the signal
    // ends the process, even in a busy loop, and the browser exits when its pipe closes.
    handleSIGTERM: false,
    handleSIGHUP: false,
  };
}

function onPath(programs: readonly string[]): string[] {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => folder !== "");
  return folders.flatMap((folder) => programs.map((program) => join(folder, program)));
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
