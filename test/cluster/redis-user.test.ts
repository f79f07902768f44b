import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openLog } from "@skein/server/base/log.ts";
import { RedisChannels } from "@skein/server/bus/redis-channels.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { tempFolder } from "../support/admin.ts";
import { RedisServer } from "../support/redis.ts";

const patience = { timeout: 20_000 };

test("the documented Redis user survives a restart, and a refused login is logged", async () => {
  const docs = readFileSync(join(import.meta.dirname, "../../docs/configuration.md"), "utf8");
  const include = join(tempFolder(), "redis.conf");
  writeFileSync(include, /^user skein .*/m.exec(docs)?.[0] ?? "");
  const redis = await RedisServer.start({ include });
  onTestFinished(() => redis.dispose());
  let logged = "";
  const channels = new RedisChannels({
    url: redis.url.replace("//", "//skein:password@"),
    limits: relayLimits,
    log: openLog("warn", (line) => (logged += line)),
  });
  onTestFinished(() => channels.close());
  const publish = () => channels.publish("skein:test", Uint8Array.of(1));
  await expect.poll(publish, patience).toBe(true);
  await redis.stop();
  await redis.start();
  await expect.poll(publish, patience).toBe(true);

  await redis.stop();
  writeFileSync(include, "");
  await redis.start();
  await expect.poll(() => logged, patience).toContain("WRONGPASS");
});
