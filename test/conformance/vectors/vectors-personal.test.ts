/** The personal space's derived keys and signed settings, composed again on OpenSSL. */
import { expect, it, onTestFinished } from "vitest";
import { outKey } from "@skein/client/engine/api/devices.ts";
import { parseCarried } from "@skein/shared/space/linking-secret.ts";
import { spaceOfSecret } from "@skein/shared/space/new-space.ts";
import { nextPersonalKeys } from "@skein/shared/space/personal-epoch.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { ed25519PublicKey, H, KDF, S } from "../../support/open-ssl.ts";

const hex = (...parts: Uint8Array[]): string => Buffer.concat(parts).toString("hex");

it("the first key rotation of a user's synced settings, and a device sign-out, are derived and signed as the protocol specifies", async () => {
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [{ tab, space, browser }] = await talking(world, "Ana");
  const { suite, models } = space.core.device;
  const words = parseCarried((await tab.app.account.recoveryWords()) ?? "");
  if (words.kind !== "recovery") throw new Error("no words");
  const { seed } = words;

  const { tag, certificate } = await spaceOfSecret(suite, seed, "skein/personal-space/1");
  const one = Buffer.of(0, 0, 0, 1);
  const part = (name: string) =>
    KDF(seed, "skein/personal-epoch/1", Buffer.concat([one, Buffer.from(name)]));
  const statement = Buffer.concat([
    Buffer.of(1, 1),
    one,
    H("skein/access-certificate", certificate.subarray(0, 150)),
    H("skein/content-key", part("content")).subarray(0, 16),
    ...["read", "write", "admin"].map((name) => ed25519PublicKey(part(name))),
  ]);
  const admin = KDF(seed, "skein/personal-space/1", Buffer.from("admin"));
  const next = await nextPersonalKeys(suite, seed, certificate);
  expect(hex(...next.certificates)).toBe(
    hex(statement, S(admin, "skein/access-certificate", statement)),
  );

  const key = outKey("ab".repeat(16) as DeviceId);
  await tab.app.setSetting(key, "7");
  await untilIdle(browser);
  const { deviceId } = space.core.identity();
  const signed = [
    Buffer.from(deviceId, "hex"),
    Buffer.of(key.length),
    Buffer.from(`${key}\u00017`),
  ];
  const member = KDF(seed, "skein/member-signing/1", Buffer.of());
  const signature = S(member, "skein/personal-setting/1", Buffer.concat(signed));
  const settings = await models.operations(tag, knownDocument(suite, tag, "settings"));
  expect(hex(...settings.map(({ payload }) => payload))).toContain(
    hex(Buffer.from(`proof/${deviceId}/${key}`), Buffer.of(64), signature),
  );
});
