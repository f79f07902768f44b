/** The outside programs that suites need, and how to install them. */
import { spawn, spawnSync } from "node:child_process";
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
  /** A system service that the Debian packages enable, and that must not stay on. */
  readonly service?: string;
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
  // With Debian's configuration, the service forwards data for anyone.
  coturn: { find: () => findProgram("turnserver"), apt: ["coturn"], service: "coturn" },
  pebble: { find: () => findProgram("pebble-challtestsrv"), apt: ["pebble"] },
  certutil: { find: () => findProgram("certutil"), apt: ["libnss3-tools"] },
  systemd: { find: () => findProgram("systemd-analyze"), apt: ["systemd"] },
  iproute2: { find: () => findProgram("ip"), apt: ["iproute2"] },
  compose: { find: () => findProgram("docker-compose"), conda: ["docker-compose"] },
  actionlint: { find: () => findProgram("actionlint"), conda: ["actionlint"] },
  seaweedfs: { find: () => findProgram("weed"), conda: ["seaweedfs"] },
  reftableGit: { find: findReftableGit, conda: ["git>=2.45"], isOffPath: true },
} satisfies Record<string, Tool>;

export type ToolName = keyof typeof tools;

const tried = new Set<ToolName>();

/** Whether the tool is available, after installing it if necessary and possible. */
export function provide(name: ToolName): boolean {
  const { find, apt, service, conda, isOffPath, playwright }: Tool = tools[name];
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
    if (service && findProgram("systemctl")) {
      install("systemctl", ["disable", service]);
      if (existsSync("/run/systemd/system")) install("systemctl", ["stop", service]);
    }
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

/**
 * Installs missing tools while other work goes on. One apt command for all of them reads the package
 * lists and runs the triggers only once. `provide` retries a tool that is still missing, and reports
 * the error.
 */
export async function installAhead(names: readonly ToolName[]): Promise<void> {
  const missing = [...new Set(names)]
    .map((name): Tool & { readonly name: ToolName } => ({ ...tools[name], name }))
    .filter(({ name, find }) => !existsSync(join(root, "build/tools", name)) && !find());
  const fromDebian = async (): Promise<void> => {
    // `provide` installs a tool that has a service, and stops that service at once.
    const wanted = missing.filter(({ apt, service }) => apt && !service);
    if (wanted.length === 0 || process.getuid?.() !== 0 || !findProgram("apt-get")) return;
    say(`Installing ${wanted.map(({ name }) => name).join(", ")} …`);
    const lock = ["-o", "DPkg::Lock::Timeout=120"];
    const packages = wanted.flatMap(({ apt = [] }) => apt);
    await tryToRun("apt-get", [...lock, "update"]);
    await tryToRun("apt-get", [...lock, "install", "-y", "--no-install-recommends", ...packages]);
  };
  const fromConda = async (): Promise<void> => {
    for (const { name, apt, conda } of missing) {
      if (apt || !conda || !findProgram("micromamba")) continue;
      say(`Installing ${name} …`);
      const prefix = join(root, "build/tools", name);
      await tryToRun("micromamba", ["create", "-y", "-p", prefix, "-c", "conda-forge", ...conda]);
    }
  };
  await Promise.all([fromDebian(), fromConda()]);
}

function tryToRun(command: string, args: readonly string[]): Promise<unknown> {
  const env = { ...process.env, DEBIAN_FRONTEND: "noninteractive" };
  const child = spawn(command, args, { env, stdio: "ignore", timeout: 15 * 60_000 });
  return new Promise((resolve) => child.on("error", resolve).on("exit", resolve));
}
