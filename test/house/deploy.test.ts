/**
 * Checks the files in server/deploy against the code and each other, as far as is possible without
 * a container engine: settings and files must exist, and addresses must match.
 */
import { existsSync, globSync, readFileSync } from "node:fs";
import { BlockList, isIPv6 } from "node:net";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { help } from "@skein/server/base/config.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";

const root = join(import.meta.dirname, "../..");
const shipped = (name: string): string => readFileSync(join(root, "server/deploy", name), "utf8");

const settingsIn = (text: string): readonly string[] => [
  ...new Set([...text.matchAll(/\bSKEIN_[A-Z_0-9]+/g)].map(([name]) => name)),
];

interface Service {
  readonly image?: string;
  readonly build?: { readonly context: string; readonly dockerfile: string };
  readonly environment?: Readonly<Record<string, string>>;
  readonly networks: { readonly fleet: { readonly ipv4_address: string } };
  readonly volumes?: readonly string[];
}

const compose = parse(shipped("compose.yaml"), { merge: true }) as {
  readonly services: Readonly<Record<string, Service>>;
};
const { services } = compose;
const relays = Object.keys(services).filter((name) => name.startsWith("relay"));

function service(name: string): Service {
  const found = services[name];
  if (found === undefined) throw new Error(`compose.yaml has no ${name}`);
  return found;
}
const addressOf = (name: string): string => service(name).networks.fleet.ipv4_address;

test("the deployment files use only relay settings that exist", () => {
  const known = settingsIn(help());
  const given = relays.flatMap((name) =>
    Object.entries(service(name).environment ?? {}).flatMap(([key, value]) =>
      value === "" ? [] : key,
    ),
  );
  const inImage = settingsIn(shipped("Dockerfile"));
  const inUnit = settingsIn(shipped("skein@.service"));
  expect(given).not.toEqual([]);
  for (const name of [...given, ...inImage, ...inUnit]) expect(known).toContain(name);
});

test("compose.yaml passes every setting to the relays", () => {
  const { environment = {} } = service("relay1");
  expect(settingsIn(help()).filter((name) => !(name in environment))).toEqual([]);
});

test("the docs never let npx download the unrelated package named skein", () => {
  const pages = globSync("docs/**/*.md", { cwd: root });
  expect(pages).not.toEqual([]);
  expect(
    pages.filter((page) => readFileSync(join(root, page), "utf8").includes("npx skein")),
  ).toEqual([]);
});

test("HAProxy is given settings that its configuration reads", () => {
  const read = settingsIn(shipped("haproxy.cfg"));
  for (const name of Object.keys(service("haproxy").environment ?? {})) {
    expect(read).toContain(name);
  }
});

test("HAProxy has a connection limit, and waits longer for a probe than a relay does", () => {
  const config = shipped("haproxy.cfg");
  expect(config).toMatch(/^global\n( .*\n)* +maxconn /m);
  const checkMs = Number(/timeout check (\d+)ms/.exec(config)?.[1]);
  expect(checkMs).toBeGreaterThanOrEqual(2 * relayLimits.readyWithinMs);
});

const coturnLines = shipped("turnserver.conf").split("\n");
const coturnValues = (name: string): string[] =>
  coturnLines.flatMap((line) => (line.startsWith(`${name}=`) ? line.slice(name.length + 1) : []));

test("coturn requires credentials, ships no secret, and has a port for each allocation", () => {
  expect(coturnLines).toEqual(
    expect.arrayContaining(["use-auth-secret", "no-cli", "no-tcp-relay"]),
  );
  expect(coturnValues("static-auth-secret")).toEqual([]);
  const number = (name: string): number => Number(coturnValues(name)[0]);
  expect(number("total-quota")).toBeGreaterThanOrEqual(8 * number("user-quota"));
  expect(number("max-port") - number("min-port")).toBeGreaterThanOrEqual(number("total-quota"));
});

test("coturn's denied ranges cover the internal addresses of both families, and no public one", () => {
  const familyOf = (address: string): "ipv4" | "ipv6" => (isIPv6(address) ? "ipv6" : "ipv4");
  // One list would match every IPv4 address against the range of mapped addresses.
  const denied = { ipv4: new BlockList(), ipv6: new BlockList() };
  for (const range of coturnValues("denied-peer-ip")) {
    const [first = "", last = first] = range.split("-");
    denied[familyOf(first)].addRange(first, last, familyOf(first));
  }
  const isDenied = (address: string): boolean =>
    denied[familyOf(address)].check(address, familyOf(address));
  const internal = `10.1.2.3 100.64.0.1 127.0.0.2 169.254.1.1 172.31.0.1 192.168.1.1 239.0.0.1
    ::1 ::ffff:a01:203 64:ff9b::a01:203 2002:a01:203:: fd00::1 fe80::1 ff02::1`.split(/\s+/);
  expect(internal.filter((address) => !isDenied(address))).toEqual([]);
  expect(["198.51.100.1", "203.0.113.1", "2001:db8::1"].filter(isDenied)).toEqual([]);
});

test("no two services build the same image tag", () => {
  const tags = Object.entries(services).flatMap(([name, { build, image }]) =>
    build ? (image ?? name) : [],
  );
  expect(new Set(tags).size).toBe(relays.length);
});

test("the services in compose.yaml use each other's correct addresses", () => {
  const { SKEIN_LISTEN, SKEIN_KEEP_USER: _, ...targets } = service("haproxy").environment ?? {};
  expect(SKEIN_LISTEN).toBe(":8080");
  expect(Object.values(targets).filter(Boolean)).toEqual(
    relays.map((name) => `${addressOf(name)}:8787`),
  );
  for (const name of relays) {
    const { environment = {} } = service(name);
    expect(environment["SKEIN_PROXIES"]).toBe(
      addressOf("haproxy") + "${SKEIN_PROXIES:+,}${SKEIN_PROXIES:-}",
    );
    expect(environment["SKEIN_DATABASE_URL"]).toContain(`@${addressOf("postgres")}/`);
    expect(environment["SKEIN_REDIS_URL"]).toBe(
      `\${SKEIN_REDIS_URL:-redis://${addressOf("redis")}}`,
    );
  }
});

test("the Dockerfile copies only existing files and uses the project's pinned versions", () => {
  const { build } = service("relay1");
  expect(join(root, "server/deploy", build?.context ?? "")).toBe(root);
  expect(existsSync(join(root, build?.dockerfile ?? ""))).toBe(true);
  const lines = shipped("Dockerfile").split("\n");
  const copied = lines
    .filter((line) => /^COPY (?!--from)/.test(line))
    .flatMap((line) => line.split(/\s+/).slice(1, -1));
  expect(copied.length).toBeGreaterThan(5);
  expect(copied.filter((path) => !existsSync(join(root, path)))).toEqual([]);
  const { packageManager, engines } = JSON.parse(
    readFileSync(join(root, "package.json"), "utf8"),
  ) as {
    readonly packageManager: string;
    readonly engines: { readonly node: string };
  };
  const node = engines.node.replace(">=", "");
  const installs = lines.filter((line) => line.includes("pnpm@"));
  for (const line of installs) expect(line).toContain(`npx --yes ${packageManager} install`);
  const bases = lines.filter((line) => /^FROM \w+:/.test(line));
  for (const line of bases) expect(line).toContain(`FROM node:${node}-`);
  expect([installs.length, bases.length]).toEqual([1, 2]);
});

test("the installed unit has the template's sandbox, except for what ports 80 and 443 need", () => {
  const sandbox = (name: string): string[] =>
    shipped(name)
      .slice(shipped(name).indexOf("UMask="))
      .split("\n")
      .filter((line) => !/^(PrivateUsers|CapabilityBoundingSet|AmbientCapabilities)=/.test(line));
  expect(sandbox("skein.service")).toEqual(sandbox("skein@.service"));
  expect(shipped("skein.service").match(/^(User|PrivateUsers|\w*Capabilit\w*)=.*/gm)).toEqual([
    "User=skein",
    "CapabilityBoundingSet=CAP_NET_BIND_SERVICE",
    "AmbientCapabilities=CAP_NET_BIND_SERVICE",
  ]);
});
