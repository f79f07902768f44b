import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { type Config, help, readConfig } from "./config.ts";

function valid(environment: Record<string, string>): Config {
  const verdict = readConfig(environment);
  if (verdict.kind !== "valid") throw new Error(verdict.problems.join("; "));
  return verdict.config;
}

function problems(environment: Record<string, string>): readonly string[] {
  const verdict = readConfig(environment);
  return verdict.kind === "refused" ? verdict.problems : [];
}

function warnings(environment: Record<string, string>): readonly string[] {
  const verdict = readConfig(environment);
  return verdict.kind === "valid" ? verdict.warnings : [];
}

describe("the default configuration", () => {
  test("listens on localhost only and gives no warnings", () => {
    expect(valid({})).toMatchObject({
      port: 8787,
      host: "127.0.0.1",
      dataFolder: resolve("data"),
      origins: undefined,
      otherRelays: [],
      tls: undefined,
      logLevel: "warn",
      sessionsMax: 10_000,
      spaceBytesMax: 1_073_741_824,
      spaceFileBytesMax: 2_147_483_648,
      retentionMs: 2_592_000_000,
    });
    expect(warnings({ PATH: "/bin", SKEIN_TEST_RUN: "1" })).toEqual([]);
  });

  test("treats empty variables as unset", () => {
    expect(valid({ SKEIN_PORT: "", SKEIN_ORIGIN: " " })).toMatchObject({
      port: 8787,
      origins: undefined,
    });
  });
});

test.each([
  ["SKEIN_PORT", "0", { port: 0 }],
  ["SKEIN_PORT", "65535", { port: 65_535 }],
  ["SKEIN_HOST", "::", { host: "::" }],
  ["SKEIN_HOST", "[::1]", { host: "::1" }],
  ["SKEIN_HOST", "skein.example", { host: "skein.example" }],
  ["SKEIN_DATA", "/var/lib/skein", { dataFolder: "/var/lib/skein" }],
  [
    "SKEIN_DATABASE_URL",
    "postgres://skein:%40@db/skein",
    { databaseUrl: "postgres://skein:%40@db/skein" },
  ],
  ["SKEIN_ORIGIN", "https://Skein.Example/", { origins: ["https://skein.example"] }],
  [
    "SKEIN_ORIGIN",
    "https://a.example:443, http://10.0.0.1:8787,",
    { origins: ["https://a.example", "http://10.0.0.1:8787"] },
  ],
  ...[
    " HTTPS://My.App:443/ , http://localhost:5173,",
    "https://my.app http://localhost:5173/",
    '"https://my.app","http://localhost:5173"',
  ].map((text): [string, string, object] => [
    "SKEIN_APP_ORIGINS",
    text,
    { appOrigins: ["https://my.app", "http://localhost:5173"], origins: undefined },
  ]),
  ["SKEIN_CONNECT", "https://relay.example", { otherRelays: ["https://relay.example"] }],
  [
    "SKEIN_STUN",
    "stun.example:3478, stun:[fd00::1]",
    { stunServers: ["stun:stun.example:3478", "stun:[fd00::1]"] },
  ],
  ["SKEIN_LOG", "silent", { logLevel: "silent" }],
  ["SKEIN_SESSIONS", "500", { sessionsMax: 500 }],
  ["SKEIN_DRAIN_SECONDS", "5", { drainNoticeMs: 5_000 }],
  ["SKEIN_SPACE_BYTES", "2097152", { spaceBytesMax: 2_097_152 }],
  ["SKEIN_SPACE_FILES", "10M", { spaceFileBytesMax: 10_485_760 }],
  ["SKEIN_IDLE_SPACE_DAYS", "365", { idleSpaceDays: 365 }],
  ["SKEIN_RETENTION_DAYS", "1", { retentionMs: 86_400_000 }],
  ["SKEIN_SPACE_BYTES", "500M", { spaceBytesMax: 524_288_000 }],
  ["SKEIN_SPACE_BYTES", "2 GiB", { spaceBytesMax: 2_147_483_648 }],
])("parses %s=%s", (name, value, expected) => {
  expect(valid({ [name]: value })).toMatchObject(expected);
});

test.each([
  ["SKEIN_PORT", "http", /is not a whole number from 0 to 65535/],
  ["SKEIN_PORT", "65536", /is not a whole number/],
  ["SKEIN_PORT", "-1", /is not a whole number/],
  ["SKEIN_PORT", "1e3", /is not a whole number/],
  ["SKEIN_HOST", "http://localhost", /neither an IP address nor a host name/],
  ["SKEIN_HOST", "localhost:8787", /neither an IP address nor a host name/],
  ["SKEIN_HOST", "1.2.3", /neither an IP address nor a host name/],
  ["SKEIN_ORIGIN", "skein.example", /does not begin with http/],
  ["SKEIN_ORIGIN", "ftp://skein.example", /does not begin with http/],
  ["SKEIN_ORIGIN", "https://skein.example/app", /only a scheme, host and port are allowed/],
  ["SKEIN_ORIGIN", ",", /contains no address/],
  ["SKEIN_APP_ORIGINS", "*", /contains a wildcard/],
  ["SKEIN_APP_ORIGINS", "https://*.my.app", /contains a wildcard/],
  ["SKEIN_APP_ORIGINS", "localhost:5173", /does not begin with http/],
  ["SKEIN_APP_ORIGINS", "file:///app", /does not begin with http/],
  ["SKEIN_APP_ORIGINS", "wss://my.app", /does not begin with http/],
  ["SKEIN_APP_ORIGINS", "tauri://localhost/editor", /only a scheme, host and port are allowed/],
  ["SKEIN_ORIGIN", "tauri://localhost", /does not begin with http/],
  ["SKEIN_APP_ORIGINS", "null", /does not begin with http/],
  ["SKEIN_APP_ORIGINS", "https://my.app/editor", /only a scheme, host and port are allowed/],
  ["SKEIN_CONNECT", "wss://relay.example", /does not begin with http/],
  ["SKEIN_STUN", "turn:me@turn.example", /is not a host or host:port/],
  ["SKEIN_STUN", ",", /contains no server/],
  ["SKEIN_PROXIES", "proxy.local", /contains proxy.local, which is not an IP address or range/],
  ["SKEIN_PROXIES", "10.0.0.0/33", /contains 10.0.0.0\/33, which is not/],
  ["SKEIN_PROXIES", " , ", /contains no address/],
  ["SKEIN_LOG", "loud", /is not a log level; use one of silent, fatal/],
  ["SKEIN_SESSIONS", "0", /is not a whole number from 1/],
  ["SKEIN_SPACE_BYTES", "lots", /is not a size in bytes/],
  ["SKEIN_SPACE_BYTES", "5K", /less than 1M/],
  ["SKEIN_SPACE_BYTES", "99999999999T", /is too large/],
  ["SKEIN_TLS_CERT", "/nowhere.pem", /cannot be read \(ENOENT/],
])("%s=%s is refused with the reason and an example", (name, value, reason) => {
  const found = problems({ [name]: value });
  expect(found).toHaveLength(1);
  expect(found[0]).toMatch(reason);
  expect(found[0]).toMatch(new RegExp(`^${name}=.* For example ${name}=`));
});

test("accepts several Redis URLs only for a Redis Cluster with one login", () => {
  const environment = (urls: string, cluster: string) => ({
    SKEIN_DATABASE_URL: "postgresql://db/skein",
    SKEIN_REDIS_URL: urls,
    SKEIN_REDIS_CLUSTER: cluster,
  });
  const redisUrl = "redis://:x,y@a, redis://:x,y@b:7000";
  expect(valid(environment(redisUrl, "on"))).toMatchObject({ redisUrl, isRedisCluster: true });
  expect(valid(environment("redis://:x,y@a", "off")).isRedisCluster).toBeUndefined();
  for (const [urls, cluster, problem] of [
    [redisUrl, "off", "needs SKEIN_REDIS_CLUSTER=on"],
    ["", "on", "needs SKEIN_REDIS_URL"],
    ["redis://a,b", "on", "a whole URL for each node"],
    ["redis://a,redis://b/c", "on", "is not a Redis URL"],
    ["redis://a,rediss://b", "on", "differ in more than host and port"],
  ] as const) {
    expect(problems(environment(urls, cluster))).toEqual([expect.stringContaining(problem)]);
  }
});

test("rejects Redis without a shared database, and warns of a shared database without Redis", () => {
  const databaseUrl = "postgres://db/skein";
  const environment = { SKEIN_DATABASE_URL: databaseUrl, SKEIN_REDIS_URL: "rediss://:x@redis/1" };
  expect(valid(environment)).toMatchObject({ databaseUrl, redisUrl: "rediss://:x@redis/1" });
  expect(warnings(environment)).toEqual([]);
  expect(warnings({ SKEIN_DATABASE_URL: databaseUrl })).toEqual([
    expect.stringMatching(/without SKEIN_REDIS_URL\. That is fine for one relay/),
  ]);
  expect(problems({ SKEIN_REDIS_URL: "redis://redis" })).toEqual([
    expect.stringMatching(/without SKEIN_DATABASE_URL/),
  ]);
});

test("accepts IPv4 and IPv6 addresses and ranges as trusted proxies", () => {
  const { proxies } = valid({ SKEIN_PROXIES: "10.1.0.0/16, 192.0.2.7,fd00::/8" });
  const isTrusted = (address: string) =>
    proxies?.check(address, address.includes(":") ? "ipv6" : "ipv4");
  expect(["10.1.255.1", "192.0.2.7", "fd12::1"].map(isTrusted)).toEqual([true, true, true]);
  expect(["10.2.0.1", "192.0.2.8", "fe80::1"].map(isTrusted)).toEqual([false, false, false]);
});

test("allows disabling rate limits only on localhost, with a warning", () => {
  expect(warnings({ SKEIN_LIMITS: "off" })).toEqual([expect.stringMatching(/LIMITS ARE OFF/)]);
  expect(valid({ SKEIN_LIMITS: "off", SKEIN_HOST: "::1" }).isUnlimited).toBe(true);
  expect(problems({ SKEIN_LIMITS: "off", SKEIN_HOST: "0.0.0.0" })).toEqual([
    expect.stringMatching(/SKEIN_HOST=127.0.0.1 only/),
  ]);
  expect(problems({ SKEIN_LIMITS: "some" })).toEqual([expect.stringMatching(/neither on nor off/)]);
});

test("serves metrics on localhost or a given address, and only if configured", () => {
  expect(valid({ SKEIN_ADMIN_HOST: "10.0.0.5" }).admin).toBeUndefined();
  expect(valid({ SKEIN_ADMIN_PORT: "9187" }).admin).toEqual({ host: "127.0.0.1", port: 9187 });
  expect(valid({ SKEIN_ADMIN_PORT: "9187", SKEIN_ADMIN_HOST: "10.0.0.5" }).admin).toEqual({
    host: "10.0.0.5",
    port: 9187,
  });
  expect(problems({ SKEIN_PORT: "9000", SKEIN_ADMIN_PORT: "9000" })).toEqual([
    expect.stringMatching(/SKEIN_ADMIN_PORT must differ from SKEIN_PORT/),
  ]);
});

test("reports all invalid values together", () => {
  expect(problems({ SKEIN_PORT: "x", SKEIN_LOG: "y", SKEIN_SESSIONS: "z" })).toHaveLength(3);
});

describe("a secret", () => {
  const folder = mkdtempSync(join(tmpdir(), "skein-config-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  let files = 0;
  const fileWith = (text: string): string => {
    const path = join(folder, `secret-${files++}`);
    writeFileSync(path, text);
    return path;
  };

  test("can be read from a file instead of the environment", () => {
    const path = fileWith("three-cups-of-tea\n");
    expect(valid({ SKEIN_SPACE_TOKEN_FILE: path }).spaceToken).toBe("three-cups-of-tea");
    expect(warnings({ SKEIN_SPACE_TOKEN_FILE: path })).toEqual([]);
  });

  test("is reported if its file is missing or empty, or if it is set twice", () => {
    const cases: [Record<string, string>, RegExp][] = [
      [{ SKEIN_SPACE_TOKEN_FILE: "/nowhere" }, /could not be loaded: \/nowhere cannot be read/],
      [{ SKEIN_SPACE_TOKEN_FILE: fileWith("\n") }, /could not be loaded: .* is empty/],
      [
        { SKEIN_SPACE_TOKEN: "three-cups-of-tea", SKEIN_SPACE_TOKEN_FILE: fileWith("x") },
        /is set twice, directly and by SKEIN_SPACE_TOKEN_FILE/,
      ],
    ];
    for (const [environment, reason] of cases) {
      expect(problems(environment)).toEqual([expect.stringMatching(reason)]);
    }
  });

  test("does not appear in error messages", () => {
    for (const [name, secret, reason] of [
      ["SKEIN_SPACE_TOKEN", "hunter2", /must have at least 16/],
      ["SKEIN_SPACE_TOKEN", "hunter and his cups of tea", /may contain only letters/],
      ["SKEIN_DATABASE_URL", "mysql://skein:hunter2@db/skein", /is not a PostgreSQL/],
      ["SKEIN_DATABASE_URL", "postgres://skein:hunter2@db", /is not a PostgreSQL/],
      ["SKEIN_REDIS_URL", "http://:hunter2@redis", /is not a Redis/],
      ["SKEIN_REDIS_URL", "redis://:hunter2@redis/spaces", /is not a Redis/],
      ["SKEIN_DATABASE_URL", "postgres://skein:hunter/2@db/skein", /write .* as %40/],
    ] as const) {
      const [told] = problems({ [name]: secret });
      expect(told).toMatch(reason);
      expect(told).not.toContain("hunter");
    }
  });
});

describe("an unknown variable", () => {
  test("is reported with the closest known name", () => {
    expect(warnings({ SKEIN_PROT: "9000" })).toEqual([
      "SKEIN_PROT is not a known setting (did you mean SKEIN_PORT?)",
    ]);
    expect(warnings({ SKEIN_ORIGINS: "x" })[0]).toMatch(/did you mean SKEIN_ORIGIN\?/);
  });

  test("points to the list of settings if no name is similar", () => {
    expect(warnings({ SKEIN_MAGIC_CARPET: "1" })[0]).toMatch(/see --help/);
  });
});

test.each(["SKEIN_TLS_CERT", "SKEIN_TLS_KEY"])(
  "rejects %s without the other TLS setting",
  (name) => {
    expect(problems({ [name]: import.meta.filename })).toEqual([
      expect.stringMatching(new RegExp(`^${name} is set without SKEIN_TLS_`)),
    ]);
  },
);

test("docs/configuration.md has the same table as --help", () => {
  const page = readFileSync(join(import.meta.dirname, "../../../docs/configuration.md"), "utf8");
  const told = [...page.matchAll(/^\| `(SKEIN_\w+)` \| (.*?) \| (.*) \|$/gm)];
  const printed = [...help().matchAll(/^ {2}(SKEIN_\w+) +(.*?) {2,}(.*)$/gm)];
  expect(printed.length).toBeGreaterThan(10);
  expect(told.map((row) => row.slice(1))).toEqual(printed.map((row) => row.slice(1)));
});

test("--help shows the names of settings, and the default port", () => {
  const text = help();
  for (const name of ["SKEIN_PORT", "SKEIN_TLS_KEY", "SKEIN_SPACE_BYTES"]) {
    expect(text).toContain(name);
  }
  expect(text).toMatch(/SKEIN_PORT +8787 +Port to listen on/);
});

describe("alternative ways to write a setting's value", () => {
  test.each([
    ["SKEIN_LOG", "INFO", { logLevel: "info" }],
    ["SKEIN_LOG", "Warning", { logLevel: "warn" }],
    ["SKEIN_SPACE_BYTES", "1.5G", { spaceBytesMax: 1_610_612_736 }],
    ["SKEIN_IDLE_SPACE_DAYS", "off", { idleSpaceDays: undefined }],
    ["SKEIN_IDLE_SPACE_DAYS", "0", { idleSpaceDays: undefined }],
    ["SKEIN_RETENTION_DAYS", "7d", { retentionMs: 604_800_000 }],
    ["SKEIN_RETENTION_DAYS", "2 Weeks", { retentionMs: 1_209_600_000 }],
    ["SKEIN_DRAIN_SECONDS", "1.5min", { drainNoticeMs: 90_000 }],
    ["SKEIN_SESSIONS", "20,000", { sessionsMax: 20_000 }],
    ["SKEIN_PORT", '"9000"', { port: 9000 }],
    ["SKEIN_SPACE_TOKEN", "'0123456789abcdef'", { spaceToken: "0123456789abcdef" }],
    ["SKEIN_LIMITS", "true", { isUnlimited: false }],
    ["SKEIN_LIMITS", "False", { isUnlimited: true }],
    ["SKEIN_YJS", "OPEN", { yjs: { mode: "open" } }],
  ])("%s=%s is accepted", (name, text, config) => {
    expect(readConfig({ [name]: text })).toMatchObject({ config });
  });

  test.each([
    ["SKEIN_YJS", "true"],
    ["SKEIN_RETENTION_DAYS", "6m"],
    ["SKEIN_IDLE_SPACE_DAYS", "6m"],
    ["SKEIN_DRAIN_SECONDS", "5ms"],
    ["SKEIN_SPACE_BYTES", "1,500G"],
    ["SKEIN_DATA", "node_modules/skein/data"],
  ])("%s=%s is refused", (name, text) => {
    expect(readConfig({ [name]: text })).toMatchObject({
      problems: [expect.stringContaining(name)],
    });
  });

  test.each([
    [{ SKEIN_SPACE_TOKEN: '""' }, "SKEIN_SPACE_TOKEN is empty"],
    [{ SKEIN_SPACE_TOKEN_FILE: "" }, "SKEIN_SPACE_TOKEN_FILE is empty"],
    [{ SKEIN_YJS_TOKEN: "0123456789abcdef", SKEIN_YJS: "open" }, "SKEIN_YJS_TOKEN is ignored"],
  ])("warns about an empty or ignored token in %o", (environment, warning) => {
    expect(readConfig(environment)).toMatchObject({ warnings: [expect.stringContaining(warning)] });
  });
});

test.each([
  [{}, false],
  [{ SKEIN_ORIGIN: "http://localhost:8787,http://[::1]:8787" }, false],
  [{ SKEIN_HOST: "0.0.0.0" }, true],
  [{ SKEIN_HOST: "192.0.2.1", SKEIN_ORIGIN: "http://localhost:8787" }, true],
  [{ SKEIN_ORIGIN: "http://localhost:8787,https://skein.example" }, true],
  [{ SKEIN_SPACE_TOKEN: "three-cups-of-tea" }, true],
  [{ SKEIN_HOST: "0.0.0.0", SKEIN_OPEN: "on" }, false],
])("with %j, creating a space requires a token: %s", (environment, isPrivate) => {
  expect(valid(environment).isPrivate).toBe(isPrivate);
});

test("refuses an open relay that also has a token", () => {
  expect(readConfig({ SKEIN_OPEN: "on", SKEIN_SPACE_TOKEN: "three-cups-of-tea" })).toEqual({
    kind: "refused",
    problems: [expect.stringContaining("SKEIN_OPEN=on")],
  });
});
