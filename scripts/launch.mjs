/**
 * Finds Node 24 and runs programs under it. Plain JavaScript without dependencies, because it runs
 * on Node 20 and before anything is installed.
 */
import { spawn, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { constants } from "node:os";
import { dirname, join } from "node:path";

/** 24.5 added `navigator.locks`. */
export function isSupported(version) {
  const [major, minor] = version.slice(1).split(".").map(Number);
  return major > 24 || (major === 24 && minor >= 5);
}

/** The Node from a checkout's `node` dependency, else the running one. Throws if both are too old. */
export function findNode() {
  try {
    const folder = dirname(createRequire(import.meta.url).resolve("node/package.json"));
    const pinned = join(folder, "bin", process.platform === "win32" ? "node.exe" : "node");
    if (isSupported(spawnSync(pinned, ["--version"], { encoding: "utf8" }).stdout)) return pinned;
  } catch {
    // It is not installed, or does not run on this system.
  }
  if (isSupported(process.version)) return process.execPath;
  throw new Error(
    `This is Node ${process.version}, and the Node 24 that a checkout installs for itself is missing or ` +
      `does not run on ${process.platform} ${process.arch}. Run "npm run build" with ` +
      "install scripts enabled, or install Node 24.5 or newer (https://nodejs.org).",
  );
}

/** Runs a program and forwards stop signals to it. `output` is whatever it wrote to pipes. */
export function runProgram(command, args, options) {
  const child = spawn(command, args, { stdio: "inherit", ...options });
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"];
  let output = "";
  let wasStopped = false;
  const forward = (signal) => {
    wasStopped = true;
    // On Windows the console sends Ctrl+C to the child, and `kill` would cut its shutdown short.
    if (process.platform !== "win32" || signal !== "SIGINT") child.kill(signal);
  };
  for (const signal of signals) process.on(signal, forward);
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text) => (output += text));
  }
  child.on("error", (error) => process.stderr.write(`Cannot run ${command}: ${error.message}\n`));
  return new Promise((resolve) => {
    child.on("close", (code, signal) => {
      for (const each of signals) process.off(each, forward);
      resolve({ code: code ?? 128 + constants.signals[signal], output, wasStopped });
    });
  });
}

/**
 * npm and npx start commands through a shell and signal only that shell. Debian's `sh` exits without
 * forwarding the signal, which would leave this process holding its port and data folder.
 * @param script matches the npm scripts that run this program in the foreground.
 */
export function stopWithNpm(script) {
  if (!script.test(process.env["npm_lifecycle_script"] ?? "")) return;
  const chain = ancestors();
  // With `npx pnpm start` the shell that exits is further up.
  const depth = Math.max(
    1,
    chain.findIndex((pid) => readProc(pid, "cmdline").startsWith("npm exec")),
  );
  stopWhen(() => ancestors(depth).some((pid, index) => pid !== chain[index]));
}

/** Sends this process one SIGTERM as soon as `condition` holds. */
export function stopWhen(condition) {
  const timer = setInterval(() => {
    if (!condition()) return;
    clearInterval(timer);
    process.kill(process.pid, "SIGTERM");
  }, 200).unref();
}

/** Nearest first. Only Linux reports more than the parent. */
function ancestors(count = 4) {
  const pids = [process.ppid];
  while (pids.length < count) {
    pids.push(Number(/^PPid:\s*(\d+)$/m.exec(readProc(pids.at(-1), "status"))?.[1] ?? 0));
  }
  return pids;
}

function readProc(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, "utf8");
  } catch {
    return "";
  }
}
