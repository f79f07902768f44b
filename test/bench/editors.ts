/**
 * Recorded editing sessions through `skein/browser`, beside y-websocket with y-indexeddb. The pages
 * have no editor, whose cost would hide the difference between the providers.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { chromium, type Page } from "@playwright/test";
import { headlessLaunchOptions } from "../../scripts/chromium.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Replay } from "./browser/editors/replay.ts";
import type { Bench, Figure } from "./figure.ts";
import { withPage } from "./page.ts";
import { type Edit, recorded } from "./recorded.ts";
import { ServerProcess } from "./relay/load.ts";

declare const replay: Replay;

type Patches = Edit["patches"];

interface Device {
  readonly page: Page;
  /** Of all the browser's processes. */
  cpuMs(): Promise<number>;
}

/** Two browsers that share a document through one provider. */
interface Pair {
  readonly writer: Device;
  readonly receiver: Device;
  readonly link: string;
}

const sessions = ["sveltecomponent", "seph-blog1"];
/** Covers receipts, and the compaction that y-indexeddb starts after a second. */
const settleMs = 1_500;
const historyTransactions = 500;
const goal = "<= 2 ×";

export const editorsBench: Bench = {
  name: "editors",
  about: "CPU per keystroke and time to join, beside y-websocket with y-indexeddb",
  parts: sessions,
  run: (say, isShort, part) =>
    withPage("browser/editors/skein", (_, skeinPage) =>
      withPage("browser/editors/stock", async (_, stockPage) => {
        const figures: Figure[] = [];
        for (const session of part === undefined ? sessions : [part]) {
          await using started = new AsyncDisposableStack();
          const relay = await RelayProcess.start({ SKEIN_APP_ORIGINS: new URL(skeinPage).origin });
          started.defer(() => relay.remove());
          const server = await ServerProcess.start("y-websocket");
          started.defer(() => server.stop());
          const pairs = [
            await openPair(started, `${skeinPage}?server=http://127.0.0.1:${relay.port}`),
            await openPair(started, `${stockPage}?server=ws://127.0.0.1:${server.port}`),
          ] as const;
          figures.push(...(await compare(session, pairs, isShort, say)));
        }
        return figures;
      }),
    ),
};

async function compare(
  session: string,
  [skein, stock]: readonly [Pair, Pair],
  isShort: boolean,
  say: (words: string) => void,
): Promise<Figure[]> {
  const { edits, endContent } = recorded(session);
  // The reference stays slower after a long burst, so the human pace comes first.
  const paces = [
    { perSecond: 5, count: isShort ? 50 : 200 },
    { perSecond: 200, count: isShort ? 500 : 5_000 },
  ];
  const remaining = edits.map(({ patches }) => patches);
  const measuredCount = paces.reduce((sum, { count }) => sum + count, 0);
  const history = remaining.splice(0, edits.length - measuredCount);
  const size = Math.ceil(history.length / historyTransactions);
  const batches = Array.from({ length: historyTransactions }, (_, at) =>
    history.slice(at * size, (at + 1) * size).flat(),
  );
  say(`${session}: the first ${history.length} edits`);
  let text = patched("", history);
  for (const pair of [skein, stock]) await type(pair, batches, 100, text);

  const figures: Figure[] = [];
  const add = (figure: string, value: number, reference: number): void => {
    figures.push({ figure: `${session}: ${figure}`, value, unit: "ms", reference, goal });
  };
  for (const { perSecond, count } of paces) {
    say(`${session}: ${count} edits at ${perSecond} a second`);
    const next = remaining.splice(0, count);
    text = patched(text, next);
    const ours = await type(skein, next, perSecond, text);
    const theirs = await type(stock, next, perSecond, text);
    for (const role of ["writer", "receiver"] as const)
      add(`${role}'s CPU per edit, ${perSecond} a second`, ours[role], theirs[role]);
  }

  say(`${session}: joining`);
  const [ours, theirs]: [number[], number[]] = [[], []];
  for (let round = 0; round < (isShort ? 1 : 5); round++) {
    ours.push(await joinMs(skein.link, endContent));
    theirs.push(await joinMs(stock.link, endContent));
  }
  add("a new browser joins", median(ours), median(theirs));
  return figures;
}

/** Returns each browser's CPU time per edit, in milliseconds. */
async function type(
  { writer, receiver }: Pair,
  edits: readonly Patches[],
  perSecond: number,
  expected: string,
): Promise<{ writer: number; receiver: number }> {
  await writer.page.evaluate((json) => replay.load(json), JSON.stringify(edits));
  const [writerMs, receiverMs] = [await writer.cpuMs(), await receiver.cpuMs()];
  await writer.page.evaluate((intervalMs) => replay.type(intervalMs), 1_000 / perSecond);
  await untilText(receiver, expected);
  await pause(settleMs);
  return {
    writer: ((await writer.cpuMs()) - writerMs) / edits.length,
    receiver: ((await receiver.cpuMs()) - receiverMs) / edits.length,
  };
}

async function joinMs(link: string, expected: string): Promise<number> {
  await using started = new AsyncDisposableStack();
  return await untilText(await launch(started, link), expected);
}

async function openPair(started: AsyncDisposableStack, url: string): Promise<Pair> {
  const writer = await launch(started, url);
  const link = await writer.page.evaluate(() => replay.invite());
  const receiver = await launch(started, link);
  await untilText(receiver, "");
  return { writer, receiver, link };
}

async function launch(started: AsyncDisposableStack, url: string): Promise<Device> {
  // Without a profile, Chromium holds IndexedDB in memory.
  const profile = await mkdtemp(join(tmpdir(), "skein-editors-"));
  started.defer(() => rm(profile, { recursive: true }));
  const context = started.use(
    await chromium.launchPersistentContext(profile, headlessLaunchOptions()),
  );
  const session = await context.browser()?.newBrowserCDPSession();
  if (session === undefined) throw new Error("the context has no browser");
  const page = await context.newPage();
  page.on("pageerror", (error) => process.stderr.write(`${String(error)}\n`));
  // The browser's own start must not count as joining.
  await pause(settleMs);
  await page.goto(url);
  return {
    page,
    async cpuMs() {
      const { processInfo } = await session.send("SystemInfo.getProcessInfo");
      return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1_000, 0);
    },
  };
}

const untilText = ({ page }: Device, expected: string): Promise<number> =>
  page.evaluate((text) => replay.untilText(text), expected);

const patched = (start: string, edits: readonly Patches[]): string =>
  edits
    .flat()
    .reduce(
      (text, [at, deleted, inserted]) => text.slice(0, at) + inserted + text.slice(at + deleted),
      start,
    );

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >>> 1] ?? Number.NaN;
