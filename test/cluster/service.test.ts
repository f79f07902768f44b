/** `skein service` in a temporary root, with a stand-in for systemctl that runs real relays. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { replaceFile } from "@skein/server/base/durable-file.ts";
import { copyPackage } from "@skein/server/service/releases.ts";
import { tempFolder } from "../support/admin.ts";
import { contentOf, fillFolder } from "../support/filled-store.ts";
import { freePort } from "../support/free-port.ts";
import { startPebble } from "../support/pebble.ts";
import { serviceMachine, tarballOf } from "../support/service-machine.ts";

const settingsFile = "etc/skein/skein.env";
const lines = (settings: Record<string, string | number>): string =>
  Object.entries(settings).reduce((text, [name, value]) => `${text}${name}=${value}\n`, "");

test("install shows what it will write, and writes nothing without consent", async () => {
  const { root, service } = serviceMachine({});
  const args = ["install", "--domain", "skein.test", "--backups", join(root, "mnt/skein")];
  const { code, stdout } = await service(...args, "--dry-run");
  expect(code).toBe(0);
  expect(stdout).toMatch(/skein\.service:\n[^]* {4}AmbientCapabilities=CAP_NET_BIND_SERVICE\n/);
  expect(stdout).toContain(`skein.env:\n    SKEIN_DATA=${root}/var/lib/skein/relay\n`);
  expect(await service(...args)).toMatchObject({ code: 1, stdout });
  expect(readdirSync(root)).toEqual(["stand-ins"]);
});

test("bad arguments get a reason and change nothing", async () => {
  const { root, service } = serviceMachine({});
  const install = ["install", "--domain", "skein.test", "--backups"];
  for (const [args, reason] of [
    [["install"], "Name the relay's domain"],
    [["install", "--domain", "skein"], "not a full domain name"],
    [[...install, join(root, "home/ana")], "in a home or temporary folder"],
    [[...install, join(root, "stand-ins")], "holds other files"],
    [[...install, join(root, "a b")], "only letters"],
    [["upgrade", "skein.tgz"], "not installed"],
    [["rollback"], "no upgrade to undo"],
    [["rollback", "--domain", "skein.test"], "unknown option '--domain'"],
  ] as const) {
    expect((await service(...args, "--yes")).stderr).toContain(reason);
  }
  expect(readdirSync(root)).toEqual(["stand-ins"]);
});

test("install starts a relay that gets a certificate, and prints its link", async () => {
  await using pebble = await startPebble();
  const { NODE_EXTRA_CA_CERTS = "", ...settings } = pebble.settings;
  const { root, read, service } = serviceMachine({ NODE_EXTRA_CA_CERTS });
  const [port, backups] = [await freePort(), join(root, "mnt/skein")];
  const own = {
    SKEIN_PORT: port,
    SKEIN_DATA: join(root, "data"),
    SKEIN_YJS_TOKEN: "three-cups-of-tea",
  };
  replaceFile(join(root, settingsFile), lines({ ...settings, ...own, SKEIN_DOMAIN: "old.test" }));
  const result = await service("install", "--domain", "skein.test", "--backups", backups, "--yes");
  expect(result).toMatchObject({ code: 0, stderr: "" });
  expect(result.stdout).toMatch(new RegExp(`https://skein.test:${port}/#/setup/[\\da-f]{32}\n$`));
  expect(result.stdout).not.toContain(own.SKEIN_YJS_TOKEN);
  expect(read("journal")).not.toContain("#/setup");
  expect(read(settingsFile)).toBe(
    lines({ ...settings, ...own, SKEIN_DOMAIN: "skein.test", SKEIN_BACKUPS: backups }),
  );
  expect(statSync(join(root, settingsFile)).mode & 0o777).toBe(0o600);
  expect(read("calls").trimEnd().split("\n")).toEqual([
    `systemd-sysusers ${root}/etc/sysusers.d/skein.conf`,
    `chown -R skein:skein ${backups}`,
    ...["enable skein", "daemon-reload", "restart skein"].map((words) => `systemctl ${words}`),
  ]);

  const unit = join(root, "etc/systemd/system/skein.service");
  expect(readFileSync(`${unit}.d/backups.conf`, "utf8")).toContain(`ReadWritePaths=-${backups}\n`);
  // systemd checks that the program exists.
  writeFileSync(unit, readFileSync(unit, "utf8").replace("ExecStart=", `ExecStart=${root}`));
  const { status, stderr } = spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  execFileSync("systemd-sysusers", ["--root", root], { stdio: "pipe" });
  expect(read("etc/passwd")).toMatch(/^skein:.*nologin$/m);
});

/** Does what a later version does at its first start, and then fails. */
const migrateAndFail = (data: string): string => `
  const { mkdirSync, cpSync } = await import("node:fs");
  const time = new Date().toISOString().slice(0, 19).replaceAll(":", "");
  const backup = "${data}/backups/" + time + "Z-schema-12";
  mkdirSync(backup, { recursive: true });
  cpSync("${data}/blobs", backup + "/blobs", { recursive: true });
  const database = new (await import("node:sqlite")).DatabaseSync("${data}/skein.db");
  database.exec("VACUUM INTO '" + backup + "/skein.db'; DELETE FROM runs; PRAGMA user_version = 99");
  console.error("the new version is broken");
  process.exit(1);`;

test("an upgrade can be rolled back, and one that fails after its migration is undone", async () => {
  const { root, read, service } = serviceMachine({});
  const [port, data] = [await freePort(), join(root, "data")];
  await fillFolder(data);
  const content = await contentOf({ SKEIN_DATA: data });
  replaceFile(join(root, settingsFile), lines({ SKEIN_PORT: port, SKEIN_DATA: data }));
  const running = async (): Promise<unknown> => {
    expect((await fetch(`http://127.0.0.1:${port}/readyz`)).status).toBe(200);
    return JSON.parse(read("opt/skein/current/node_modules/skein/package.json"));
  };
  expect(await service("install", "--yes")).toMatchObject({ code: 0 });

  expect((await service("upgrade", "skein", "--yes")).stderr).toContain("not a package file");
  const empty = join(root, "empty.tgz");
  writeFileSync(empty, "");
  expect(await service("upgrade", empty, "--yes")).toMatchObject({ code: 1 });
  expect(read("calls")).not.toContain("stop");

  expect(await service("upgrade", tarballOf("2.0.0"), "--yes")).toMatchObject({ code: 0 });
  expect(await running()).toMatchObject({ version: "2.0.0" });
  expect(await service("rollback", "--yes")).toMatchObject({ code: 0 });
  expect(await running()).toMatchObject({ version: "1.0.0" });

  const failed = await service("upgrade", tarballOf("3.0.0", migrateAndFail(data)), "--yes");
  expect(failed).toMatchObject({ code: 1, stderr: "The upgrade failed and was undone.\n" });
  expect(failed.stdout).toContain("the new version is broken");
  expect(await running()).toMatchObject({ version: "1.0.0" });
  expect(readdirSync(join(root, "opt/skein/releases"))).toHaveLength(1);
  execFileSync(join(root, "stand-ins/systemctl"), ["stop", "skein"]);
  expect(await contentOf({ SKEIN_DATA: data })).toEqual(content);
}, 180_000);

test("a package is copied with its dependencies, and without its neighbours", () => {
  const [modules, release] = [join(tempFolder(), "node_modules"), tempFolder()];
  const manifests = [
    { name: "skein", dependencies: { first: "1" }, optionalDependencies: { absent: "1" } },
    { name: "first", dependencies: { "@scope/second": "1" } },
    { name: "@scope/second", dependencies: { first: "1" } },
    { name: "neighbour" },
  ];
  for (const manifest of manifests) {
    replaceFile(join(modules, manifest.name, "package.json"), JSON.stringify(manifest));
  }
  copyPackage(join(modules, "skein"), release);
  const isCopied = manifests.map(({ name }) => existsSync(join(release, "node_modules", name)));
  expect(isCopied).toEqual([true, true, true, false]);
});
