/** The outside programs that suites need, and how to install them. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { findProgram } from "../../test/support/local-server.ts";
import { findChromium, findHeadlessShell } from "../chromium.ts";
import { findFirefox } from "../firefox.ts";
import { findReftableGit } from "../reftable-git.ts";
import { findWebKit, webkitPackages } from "../webkit.ts";
import { root, toolPath } from "../workspace.ts";
import { say } from "./report.ts";

/** The sources are tried in this order. */
interface Tool {
  readonly find: () => string | undefined;
  /** Debian packages; needs root. */
  readonly apt?: readonly string[];
  /** conda-forge packages; needs micromamba. They go into build/tools/NAME, first on the tests' PATH. */
  readonly conda?: readonly string[];
  /** The conda packages stay off the PATH, where they would hide the system's programs. */
  readonly isOffPath?: boolean;
  /** A browser for Playwright to download. */
  readonly playwright?: string;
}

const tools = {
  chromium: { find: findChromium, apt: ["chromium"], playwright: "chromium" },
  headlessShell: { find: findHeadlessShell, apt: ["chromium-headless-shell"] },
  firefox: { find: findFirefox, apt: ["firefox-esr"] },
  webkit: { find: findWebKit, apt: webkitPackages },
  pulseaudio: { find: () => findProgram("pulseaudio"), apt: ["pulseaudio"] },
  postgres: { find: () => findProgram("postgres"), apt: ["postgresql"] },
  redis: {
    find: () => findProgram("redis-server"),
    apt: ["redis-server"],
    conda: ["redis-server"],
  },
  haproxy: { find: () => findProgram("haproxy"), apt: ["haproxy"] },
  nginx: { find: () => findProgram("nginx"), apt: ["nginx"] },
  caddy: { find: () => findProgram("caddy"), apt: ["caddy"] },
  pgbouncer: { find: () => findProgram("pgbouncer"), apt: ["pgbouncer"] },
  compose: { find: () => findProgram("docker-compose"), conda: ["docker-compose"] },
  seaweedfs: { find: () => findProgram("weed"), conda: ["seaweedfs"] },
  reftableGit: { find: findReftableGit, conda: ["git>=2.45"], isOffPath: true },
} satisfies Record<string, Tool>;

export type ToolName = keyof typeof tools;

const tried = new Set<ToolName>();

/** Whether the tool is available, after installing it if necessary and possible. */
export function provide(name: ToolName): boolean {
  const { find, apt, conda, isOffPath, playwright }: Tool = tools[name];
  if (tried.has(name)) return find() !== undefined;
  tried.add(name);
  const prefix = join(root, "build/tools", name);
  if (conda && !isOffPath)
    process.env["PATH"] = [join(prefix, "bin"), process.env["PATH"]].join(delimiter);
  if (find()) return true;

  say(`Installing ${name} …`);
  if (apt && process.getuid?.() === 0 && findProgram("apt-get")) {
    const lock = ["-o", "DPkg::Lock::Timeout=120"];
    install("apt-get", [...lock, "update"]);
    install("apt-get", [...lock, "install", "-y", "--no-install-recommends", ...apt]);
  }
  if (conda && !find()) {
    const verb = existsSync(prefix) ? "install" : "create";
    install("micromamba", [verb, "-y", "-p", prefix, "-c", "conda-forge", ...conda]);
  }
  if (playwright && !find())
    install(process.execPath, [toolPath("playwright"), "install", "--no-shell", playwright]);
  return find() !== undefined;
}

function install(command: string, args: readonly string[]): void {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const { status, error, stdout, stderr } = spawnSync(command, args, {
    encoding: "utf8",
    env,
    timeout: 15 * 60_000,
  });
  if (status !== 0) say(error?.message ?? `${stdout}${stderr}`.trim());
}
