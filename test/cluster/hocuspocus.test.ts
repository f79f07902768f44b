import { expect, onTestFinished, test } from "vitest";
import { tempFolder } from "../support/admin.ts";
import { hocuspocusEditor, hocuspocusSocket } from "../support/hocuspocus-editor.ts";
import { PostgresServer } from "../support/postgres.ts";
import { RedisServer } from "../support/redis.ts";
import { startRelayProcess } from "../support/relay.ts";
import { until, YjsEditor } from "../support/yjs-editor.ts";

test("Hocuspocus and y-websocket clients edit one document through two relays", async () => {
  const [postgres, redis] = await Promise.all([PostgresServer.start(), RedisServer.start()]);
  onTestFinished(async () => void (await Promise.all([postgres.dispose(), redis.dispose()])));
  const token = "a-token-for-both-kinds";
  const start = async (settings = {}) => {
    const started = await startRelayProcess({
      ...{ SKEIN_DATABASE_URL: postgres.url, SKEIN_REDIS_URL: redis.url, SKEIN_DATA: tempFolder() },
      ...{ SKEIN_YJS: "token", SKEIN_YJS_TOKEN: token, ...settings },
    });
    onTestFinished(async () => void (await started.relay.kill("SIGKILL")));
    return started;
  };
  const [one, two] = await Promise.all([start(), start()]);
  const ana = hocuspocusEditor(hocuspocusSocket(one.port), "plans/café", { token });
  const ben = await new YjsEditor({ port: two.port, room: "plans/café", token }).synced();
  onTestFinished(() => ben.close());
  ana.provider.setAwarenessField("name", "Ana");
  ben.provider.awareness.setLocalStateField("name", "Ben");
  ana.text.insert(0, "a");
  ben.write("b");
  await until(() => ana.text.length === 2 && ben.text.length === 2);
  await until(() => ana.present() === "Ana,Ben" && ben.present.join() === "Ana,Ben");

  await one.relay.kill("SIGKILL");
  ana.text.insert(0, "[");
  ben.write("]");
  await start({ SKEIN_PORT: String(one.port) });
  await until(() => ana.text.length === 4 && ben.text.length === 4 && ana.isSaved());
  expect(ben.text).toMatch(/^\[(ab|ba)\]$/);
  expect(ana.text.toJSON()).toBe(ben.text);
});
