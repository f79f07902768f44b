/** nginx and Caddy with the shipped configurations, moved to loopback and a test certificate. */
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { tempFolder } from "./admin.ts";
import { findProgram, isListening, LocalServer } from "./local-server.ts";
import { freePort } from "./free-port.ts";
import { selfSigned } from "./self-signed.ts";

const shipped = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../server/deploy", name), "utf8");

/** A certificate for localhost, in a temporary folder. */
export function certificateFiles(pair = selfSigned()) {
  const folder = tempFolder();
  const [certificate, key] = [join(folder, "fullchain.pem"), join(folder, "privkey.pem")];
  writeFileSync(certificate, pair.certificate);
  writeFileSync(key, pair.key, { mode: 0o600 });
  chmodSync(folder, 0o755);
  return { folder, certificate, key };
}

/** Runs a program until the test ends. */
async function runServer(name: string, port: number, args: string[], env = {}) {
  const command = findProgram(name) ?? name;
  const server = new LocalServer({ command, args, env, isReady: () => isListening(port) });
  onTestFinished(() => server.stop("SIGKILL"));
  await server.start();
  return server;
}

export interface ProxyOptions {
  readonly port: number;
  readonly relayPort: number;
  readonly files: ReturnType<typeof certificateFiles>;
  /** Edits the configuration to simulate an operator's mistake. */
  readonly edit: (config: string) => string;
}

export async function startNginx({ port, relayPort, files: { folder }, edit }: ProxyOptions) {
  const site = edit(shipped("nginx.conf"))
    .replaceAll(/listen \[::\].*/g, "")
    .replace("listen 80", `listen 127.0.0.1:${await freePort()}`)
    .replace("listen 443", `listen 127.0.0.1:${port}`)
    .replace(":8787", `:${relayPort}`)
    .replaceAll("/etc/skein", folder);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (kind) => `${kind}_temp_path ${kind};`,
  );
  // The lines that its comment recommends for the main configuration.
  const limits = site.match(/(?<=^# {3}).*/gm) ?? ["events {}"];
  const path = join(folder, "nginx.conf");
  writeFileSync(
    path,
    `daemon off; master_process off; pid nginx.pid; error_log stderr;
     ${limits.join(" ")}
     http { access_log off; ${temporary.join(" ")}\n${site} }`,
  );
  return runServer("nginx", port, ["-p", folder, "-e", "stderr", "-c", path]);
}

/** Caddy 2 has no telemetry or update check. Everything else that would reach out is turned off. */
export function startCaddy({ port, relayPort, files, edit }: ProxyOptions) {
  const { folder, certificate, key } = files;
  const global = ["admin off", "auto_https off", "ocsp_stapling off", "skip_install_trust"];
  const site = edit(shipped("Caddyfile"))
    .replace(
      "skein.example {",
      `https://localhost:${port} {\nbind 127.0.0.1\ntls ${certificate} ${key}`,
    )
    .replace(":8787", `:${relayPort}`);
  const path = join(folder, "Caddyfile");
  writeFileSync(
    path,
    `{\n${global.join("\n")}\n${/^\{$/m.test(site) ? site.replace(/^\{$/m, "") : `}\n${site}`}`,
  );
  const env = { HOME: folder, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder };
  return runServer("caddy", port, ["run", "--config", path, "--adapter", "caddyfile"], env);
}

/** Starts HAProxy with the commented-out HTTPS line enabled. */
export async function startHaproxy({ port, relayPort, files }: ProxyOptions) {
  const [path, pem] = [join(files.folder, "haproxy.cfg"), join(files.folder, "skein.pem")];
  writeFileSync(pem, readFileSync(files.certificate, "utf8") + readFileSync(files.key, "utf8"));
  const config = shipped("haproxy.cfg").replace("# bind :443", `bind 127.0.0.1:${port}`);
  writeFileSync(path, config.replace("/etc/haproxy/skein.pem", pem));
  const relay = `127.0.0.1:${relayPort}`;
  return runServer("haproxy", port, ["-db", "-f", path], {
    ...{ SKEIN_RELAY_1: relay, SKEIN_RELAY_2: relay, SKEIN_RELAY_3: relay },
    SKEIN_LISTEN: `127.0.0.1:${await freePort()}`,
    SKEIN_STATS: `127.0.0.1:${await freePort()}`,
    ...(process.getuid?.() !== 0 && { SKEIN_KEEP_USER: "1" }),
  });
}
