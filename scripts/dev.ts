/**
 * `npm run dev`: Vite with hot reload in front of a relay that restarts when its source changes.
 * `--port` is Vite's; other settings come from the environment and `.env`.
 */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { createServer } from "vite";
import { freePort } from "../test/support/free-port.ts";
import { root } from "./workspace.ts";

const { values } = parseArgs({ options: { port: { type: "string", default: "5173" } } });
const relayPort = await freePort();
// The app routes by URL fragment and its files have extensions, so other paths are the relay's.
const relayPaths = String.raw`^/(?!(src|node_modules|emoji)/)[a-z]+([/?]|$)`;
const vite = await createServer({
  root: join(root, "client"),
  clearScreen: false,
  server: {
    port: Number(values.port),
    proxy: { [relayPaths]: { target: `http://127.0.0.1:${relayPort}`, ws: true } },
  },
});
await vite.listen();

const [origin = ""] = vite.resolvedUrls?.local ?? [];
const flags = [`--port=${relayPort}`, "--host=127.0.0.1", `--origin=${origin}`];
const relay = spawn(
  process.execPath,
  ["--watch", "--watch-preserve-output", "scripts/cli/main.ts", "serve", ...flags],
  { cwd: root, stdio: "inherit" },
);
relay.on("exit", (code) => process.exit(code ?? 1));
process.on("exit", () => relay.kill());
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => relay.kill());
