/** Starts measured devices, each in a Node process or a browser of its own. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { chromium } from "@playwright/test";
import { chromiumLaunchOptions } from "../../../scripts/chromium.ts";
import type { DeviceActions, MeasuredDevice, SdkDevice } from "./actions.ts";

type Remote = <Result>(action: string) => (argument?: unknown) => Promise<Result>;

const actionsOf = (remote: Remote): DeviceActions => ({
  create: remote("create"),
  join: remote("join"),
  send: remote("send"),
  untilReceived: remote("untilReceived"),
  floor: remote("floor"),
  work: remote("work"),
});

/** The device performs one action at a time. */
export function launchNode(folder: string): SdkDevice & AsyncDisposable {
  const child = fork(new URL("./sdk-device.ts", import.meta.url), [folder], {
    execArgv: [...process.execArgv, "--expose-gc"],
  });
  const ended = new AbortController();
  const exited = once(child, "exit").then(() => ended.abort());
  const remote: Remote = (action) => async (argument) => {
    child.send([action, argument]);
    const [reply] = (await once(child, "message", { signal: ended.signal })) as [{ result: never }];
    return reply.result;
  };
  return {
    ...actionsOf(remote),
    sendAtOnce: remote("sendAtOnce"),
    cpuMs: remote("cpuMs"),
    memoryBytes: remote("memoryBytes"),
    [Symbol.asyncDispose]() {
      child.kill();
      return exited;
    },
  };
}

export async function launchChromium(
  folder: string,
  address: string,
): Promise<MeasuredDevice & AsyncDisposable> {
  // Without a profile, Chromium holds IndexedDB in memory.
  const context = await chromium.launchPersistentContext(folder, chromiumLaunchOptions());
  const page = await context.newPage();
  page.on("pageerror", (error) => process.stderr.write(`${String(error)}\n`));
  await page.goto(address);
  await page.waitForFunction(() => "device" in globalThis);
  const ofPage = await context.newCDPSession(page);
  const ofBrowser = await context.browser()?.newBrowserCDPSession();
  if (ofBrowser === undefined) throw new Error("the context has no browser");
  return {
    ...actionsOf(
      (action) => (argument) => page.evaluate(`device.${action}(${JSON.stringify(argument)})`),
    ),
    async cpuMs() {
      const { processInfo } = await ofBrowser.send("SystemInfo.getProcessInfo");
      return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1_000, 0);
    },
    async memoryBytes() {
      await ofPage.send("HeapProfiler.collectGarbage");
      const { usedSize, backingStorageSize } = await ofPage.send("Runtime.getHeapUsage");
      return usedSize + backingStorageSize;
    },
    [Symbol.asyncDispose]: () => context.close(),
  };
}
