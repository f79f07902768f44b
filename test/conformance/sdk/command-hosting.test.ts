/** The `skein` command under the systemd unit's arguments, and with a private certificate authority. */
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openSkein } from "@skein/client/sdk/index.ts";
import { tempFolder } from "../../support/admin.ts";
import { UserCommand } from "../../support/command.ts";
import { certificateFiles } from "../../support/proxies.ts";
import { startRelay } from "../../support/relay.ts";
import { selfSigned } from "../../support/self-signed.ts";

const root = join(import.meta.dirname, "../../..");
const unit = readFileSync(join(root, "server/deploy/skein@.service"), "utf8");
const token = "SKEIN_SPACE_TOKEN=0123456789abcdef";

function skein(folder: string, args: string[], environment: NodeJS.ProcessEnv = {}): UserCommand {
  const command = new UserCommand(
    folder,
    ["node", join(root, "scripts/skein.mjs"), ...args],
    environment,
  );
  onTestFinished(async () => void (await command.stop()));
  return command;
}

test.each([
  ["exported settings", `export ${token}\nexport SKEIN_DATA=file`, "", "file"],
  [".env without a relay.env", /^SetCredential=relay.env:(.+)/m.exec(unit)?.[1], token, "unit"],
])(
  "a relay started with the systemd unit's command takes its settings from %s",
  async (_, relayEnv, dotEnv, data) => {
    const folder = tempFolder();
    if (relayEnv !== undefined) writeFileSync(join(folder, "relay.env"), relayEnv);
    writeFileSync(join(folder, ".env"), dotEnv);
    const args = /^ExecStart=\S+\/skein (.*)/m.exec(unit)?.[1] ?? "";
    const relay = skein(folder, args.replace("${CREDENTIALS_DIRECTORY}", ".").split(" "), {
      SKEIN_PORT: "0",
      SKEIN_DATA: "unit",
    });
    expect(await relay.printed(/relay is \w+/)).toBe("relay is private");
    expect(readdirSync(folder)).toContain(data);
  },
);

test("skein admin suggests the right name for a misspelt environment variable", async () => {
  const admin = skein(tempFolder(), ["admin", "spaces"], { SKEIN_DATABSE_URL: "x" });
  await admin.closed;
  expect(admin.stderr).toContain("did you mean SKEIN_DATABASE_URL?");
});

// Only there does SSL_CERT_FILE name the system's roots.
test.runIf(process.platform === "linux")(
  "skein send trusts the system's root certificates, and says why it refuses a certificate",
  async () => {
    const tls = selfSigned();
    const { folder, certificate } = certificateFiles(tls);
    const relay = await startRelay({ config: { tls } });
    onTestFinished(() => relay.close());
    const trusted = { SSL_CERT_FILE: certificate };
    const space = {
      format: "skein space",
      version: 2,
      name: "Team",
      notes: [],
      channels: [{ name: "general", messages: [] }],
    };
    writeFileSync(join(folder, "space.json"), JSON.stringify(space));
    const owner = skein(
      folder,
      ["peer", "--import", ".", "--relay", relay.address, "--data", "owner", "--relay-only"],
      trusted,
    );
    const [link = ""] = /https:\S+#\S+/.exec(await owner.output()) ?? [];

    const joining = skein(folder, ["send", "hello", "--link", link]);
    expect(await joining.closed).toBe(1);
    expect(joining.stderr).toMatch(/not responding \(self.signed certificate/);
    expect(await skein(folder, ["send", "hello", "--link", link], trusted).closed).toBe(0);
    const member = skein(folder, ["send", "again"]);
    expect(await member.printed(/certificate was refused.*\)/)).toContain("SELF_SIGNED");
  },
  120_000,
);

test("send exits after its timeout when the relay never answers", async () => {
  const silent = createServer((socket) => socket.on("error", () => {}).resume());
  await once(silent.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void silent.close());
  const folder = tempFolder();
  const relay = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const device = await openSkein({ data: join(folder, "peer"), relay, catchUpMs: 0 });
  await device.createSpace("Garden");
  await device.close();
  expect(await skein(folder, ["send", "hello", "--timeout", "1"]).closed).toBe(3);
});
