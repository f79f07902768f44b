/**
 * Where Chromium is and how tests start it. An installed browser is preferred to Playwright's download.
 */
import { accessSync, constants } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";
import type { BrowserType } from "playwright";

/** Quiet, without a sandbox (tests run as root in containers), without a word to the network. */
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

/** The path of a Chromium, `SKEIN_CHROMIUM` before all; undefined if there is none. */
export function findChromium(): string | undefined {
  const asked = process.env["SKEIN_CHROMIUM"];
  if (asked !== undefined && asked !== "") return asked;
  return [...places, ...onPath(names)].find(isExecutable) ?? downloaded();
}

function downloaded(): string | undefined {
  const { chromium } = createRequire(import.meta.url)("playwright") as { chromium: BrowserType };
  return [chromium.executablePath()].find(isExecutable);
}

/** Chromium without all that is around pages: it does the same tests with a third less work. */
export function findHeadlessShell(): string | undefined {
  return onPath(["chromium-headless-shell"]).find(isExecutable);
}

export interface LaunchOptions {
  readonly executablePath?: string;
  readonly args: string[];
  readonly handleSIGTERM: boolean;
  readonly handleSIGHUP: boolean;
}

/** As `findChromium`, but throws: Playwright would advise its own download, which is another browser to measure. */
export function requireChromium(): string {
  const found = findChromium();
  if (found !== undefined) return found;
  throw new Error(
    "There is no Chromium on this machine. Install it (Debian: apt-get install chromium), or give its path in SKEIN_CHROMIUM.",
  );
}

/** What Playwright's `launch` and vitest's browser provider take, for a browser as people have it. */
export const chromiumLaunchOptions = (): LaunchOptions => launchOptions(findChromium());

/** The same for tests, which nobody looks at. */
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
