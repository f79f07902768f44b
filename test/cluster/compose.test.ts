/** The settings that Compose resolves for the shipped files. This needs no container engine. */
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readConfig } from "@skein/server/base/config.ts";
import { tempFolder } from "../support/admin.ts";
import { UserCommand } from "../support/command.ts";

interface Project {
  readonly services: Record<string, { environment: Record<string, string> }>;
}

const spaceToken = "0123456789abcdef";

async function resolve(lines: string[], shell: NodeJS.ProcessEnv = {}, file = ".env") {
  const folder = tempFolder();
  cpSync(join(import.meta.dirname, "../../server/deploy"), folder, { recursive: true });
  writeFileSync(join(folder, file), ["SKEIN_DATABASE_PASSWORD=secret", ...lines].join("\n"));
  const flags = file === ".env" ? [] : ["--env-file", file];
  const command = new UserCommand(
    folder,
    ["docker-compose", ...flags, "config", "--format", "json"],
    shell,
  );
  // Compose prints null for a variable that it leaves unset.
  const project = JSON.parse(
    await command.output(),
    (_, value: unknown) => value ?? undefined,
  ) as Project;
  return { project, relay: readConfig(project.services["relay3"]?.environment ?? {}) };
}

test.each([
  [".env", [`export SKEIN_SPACE_TOKEN=${spaceToken} # private`], {}, ".env"],
  ["the shell", [], { SKEIN_SPACE_TOKEN: spaceToken }, ".env"],
  ["--env-file", [`SKEIN_SPACE_TOKEN=${spaceToken}`], {}, "other.env"],
])("relays get the space token from %s", async (_, lines, shell, file) => {
  const databaseUrl = "postgresql://skein:secret@172.30.87.5/skein";
  expect((await resolve(lines, shell, file)).relay).toMatchObject({
    config: { spaceToken, databaseUrl, host: "0.0.0.0" },
    warnings: [],
  });
});

test(".env overrides the defaults and sets the published port, and misspelt names are reported", async () => {
  const { project, relay } = await resolve([
    "SKEIN_PORT=9000",
    "SKEIN_PUSH=off",
    "SKEIN_DRAIN_SECONDS=4",
    "SKEIN_PROXIES=10.0.0.1",
    "SKEIN_MAXCONN=100",
    "SKEIN_SPACE_TOKN=x",
  ]);
  expect(relay).toMatchObject({
    config: { port: 8787, push: undefined, drainNoticeMs: 4_000 },
    warnings: [expect.stringContaining("did you mean SKEIN_SPACE_TOKEN?")],
  });
  expect(project.services).toMatchObject({
    haproxy: { ports: [{ published: "9000" }], environment: { SKEIN_MAXCONN: "100" } },
    relay1: { environment: { SKEIN_PROXIES: "172.30.87.10,10.0.0.1" } },
  });
});

test("adding compose.ipv6.yaml enables IPv6 and keeps the IPv4 subnet", async () => {
  const { project } = await resolve(["COMPOSE_FILE=compose.yaml:compose.ipv6.yaml"]);
  expect(project).toMatchObject({
    networks: { fleet: { enable_ipv6: true, ipam: { config: [{ subnet: "172.30.87.0/24" }] } } },
  });
});

test("SKEIN_DATABASE_URL_FILE is used when the URL is set to a single space character", async () => {
  const [file, databaseUrl] = [join(tempFolder(), "url"), "postgresql://skein@127.0.0.1/other"];
  writeFileSync(file, databaseUrl);
  const { relay } = await resolve(['SKEIN_DATABASE_URL=" "', `SKEIN_DATABASE_URL_FILE=${file}`]);
  expect(relay).toMatchObject({ config: { databaseUrl } });
});

test("coturn runs only with compose.turn.yaml, and shares its secret with the relays", async () => {
  const secret = "fedcba9876543210";
  const lines = ["SKEIN_TURN=turn:skein.example?transport=tcp", `SKEIN_TURN_SECRET=${secret}`];
  const files = "COMPOSE_FILE=compose.yaml:compose.turn.yaml";
  expect((await resolve(lines)).project.services).not.toHaveProperty("coturn");
  await expect(resolve([files])).rejects.toThrow("SKEIN_TURN_SECRET");
  const { project, relay } = await resolve([files, ...lines]);
  expect(relay).toMatchObject({
    config: { turn: { urls: ["turn:skein.example?transport=tcp"], secret } },
    warnings: [],
  });
  const { environment, ...rest } = project.services["coturn"] ?? {};
  expect(environment).toEqual({ SKEIN_TURN_SECRET: secret });
  expect(JSON.stringify(rest)).not.toContain(secret);
});

test("compose.single.yaml runs one relay for SKEIN_DOMAIN, which the cluster refuses", async () => {
  const [file, domain] = ["COMPOSE_FILE=compose.single.yaml", "SKEIN_DOMAIN=skein.example"];
  await expect(resolve([file])).rejects.toThrow("SKEIN_DOMAIN");
  const { services } = (await resolve([file, domain])).project;
  expect(services).toMatchObject({ relay: { ports: [{ target: 80 }, { target: 443 }] } });
  expect(readConfig(services["relay"]?.environment ?? {})).toMatchObject({
    config: { port: 443, domain: { httpPort: 80 }, origins: ["https://skein.example"] },
  });
  expect((await resolve([domain])).relay).toMatchObject({
    problems: expect.arrayContaining([expect.stringContaining("for a single relay")]) as string[],
  });
});
