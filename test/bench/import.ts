/**
 * Imports another program's vault through the built app in Chromium, timed from choosing the file
 * until the app reports completion. Includes the work of the browser and of a syncing relay.
 */
import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32, deflateSync } from "node:zlib";
import { type Browser, chromium, type Page } from "@playwright/test";
import { counted } from "@skein/client/language/formatting.ts";
import { chromiumLaunchOptions } from "../../scripts/chromium.ts";
import { arrive } from "../browser/harness/people.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Bench, Figure } from "./figure.ts";

const folders = 12;
const waitMsMax = 900_000;

export const importBench: Bench = {
  name: "import",
  about: "how the time of an import grows with its size",
  async run(say, isShort) {
    const notes = isShort ? 20 : 500;
    const few = await timedImport(say, notes, 0);
    const many = await timedImport(say, notes * 10, 0);
    return [
      {
        figure: `import of ${notes * 10} linked notes in Chromium, beside ${notes}`,
        value: many.tookS,
        unit: "s",
        reference: few.tookS,
        goal: null,
      },
      {
        figure: "  the ratio",
        value: many.tookS / few.tookS,
        unit: "times",
        reference: null,
        goal: "<= 11",
      },
    ];
  },
};

export const chatImportBench: Bench = {
  name: "chat-import",
  about: "how the time of a chat import grows with its size",
  async run(say, isShort) {
    const count = isShort ? 500 : 10_000;
    const few = await timedChatImport(say, count);
    const many = await timedChatImport(say, count * 10);
    return [
      {
        figure: `import of ${count * 10} messages in Chromium, beside ${count}`,
        value: many.tookS,
        unit: "s",
        reference: few.tookS,
        goal: "<= 12 ×",
      },
      {
        figure: "  until the newest is shown",
        value: many.shownS,
        unit: "s",
        reference: few.shownS,
        goal: "<= 12 ×",
      },
      {
        figure: "  the browser's CPU time until then",
        value: many.usedS,
        unit: "s",
        reference: few.usedS,
        goal: "<= 12 ×",
      },
      {
        figure: "  the longest task, which delays Stop",
        value: many.longestMs,
        unit: "ms",
        reference: few.longestMs,
        goal: null,
      },
    ];
  },
};

function timedChatImport(
  say: (words: string) => void,
  count: number,
): Promise<Record<"tookS" | "shownS" | "usedS" | "longestMs", number>> {
  const format = new Intl.DateTimeFormat("en-GB", { dateStyle: "short", timeStyle: "short" });
  const lines = Array.from({ length: count }, (_, at) => {
    const time = format.format(Date.UTC(2022, 0, 20, 0, at * 10));
    return `${time} - Member ${at % 7}: Bed ${at} needs water${", and the paths need weeding".repeat(at % 4)}\n`;
  });
  return inImportDialog(async (page, browser) => {
    const choosing = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "Choose a zip or files" }).click();
    say(`importing ${count} WhatsApp messages in Chromium`);
    const folder = await mkdtemp(join(tmpdir(), "skein-chat-"));
    const path = join(folder, "WhatsApp Chat with beds.txt");
    try {
      await writeFile(path, lines.join(""));
      const tasks = await page.evaluateHandle(() => {
        const durations = [0];
        new PerformanceObserver((list) =>
          durations.push(...list.getEntries().map(({ duration }) => duration)),
        ).observe({ entryTypes: ["longtask"] });
        return durations;
      });
      page.setDefaultTimeout(waitMsMax);
      const usedS = await processorS(browser);
      const begunMs = performance.now();
      await (await choosing).setFiles(path);
      await page.getByRole("button", { name: "Import messages" }).click();
      await page.getByText(`Imported ${counted(count, "message")}.`).waitFor();
      const tookS = (performance.now() - begunMs) / 1_000;
      const longestMs = Math.max(...(await tasks.jsonValue()));
      // Messages are applied after they are committed, and that is part of the cost.
      await page.getByRole("button", { name: "Done" }).click();
      await page.getByRole("link", { name: "beds" }).click();
      await page
        .getByText(`Bed ${count - 1} needs water`)
        .first()
        .waitFor();
      const shownS = (performance.now() - begunMs) / 1_000;
      return { tookS, shownS, longestMs, usedS: (await processorS(browser)) - usedS };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  });
}

/** The reference is an import of a tenth as many files. */
export async function importFigures(
  say: (words: string) => void,
  notes: number,
): Promise<readonly Figure[]> {
  const pictures = Math.ceil(notes / 4);
  const { tookS, usedS } = await timedImport(say, notes, pictures);
  const tenth = await timedImport(say, notes / 10, pictures / 10);
  const count = (notes + pictures).toLocaleString("en-GB");
  return [
    {
      figure: `import of ${count} files with links and pictures, in Chromium`,
      ...{ value: tookS, unit: "s", reference: tenth.tookS, goal: "<= 11 ×" },
    },
    {
      figure: "  the processor's time that the browser took for it",
      ...{ value: usedS, unit: "s", reference: tenth.usedS, goal: null },
    },
  ];
}

/** `SKEIN_APP` selects another build of the app, for comparison. */
export async function inImportDialog<T>(
  measure: (page: Page, browser: Browser) => Promise<T>,
): Promise<T> {
  // The relay serves what was built last.
  if (process.env["SKEIN_APP"] === undefined)
    execFileSync(process.execPath, [join(import.meta.dirname, "../../scripts/build.ts")]);
  const relay = await RelayProcess.start();
  const browser = await chromium.launch(chromiumLaunchOptions());
  try {
    const { page } = (await arrive(browser, relay, "Ana")).tab;
    await page.getByLabel("Name of the space").fill("Garden");
    await page.getByRole("button", { name: "Create space" }).click();
    await page.locator(".ProseMirror").waitFor();
    await page.keyboard.press("Control+K");
    await page.keyboard.type("Import notes");
    await page
      .getByRole("option", { name: /Import notes/ })
      .first()
      .click();
    return await measure(page, browser);
  } finally {
    await browser.close();
    await relay.remove();
  }
}

async function timedImport(
  say: (words: string) => void,
  notes: number,
  pictures: number,
): Promise<{ readonly tookS: number; readonly usedS: number }> {
  const vault = await mkdtemp(join(tmpdir(), "skein-vault-"));
  try {
    await writeVault(vault, notes, pictures);
    return await inImportDialog(async (page, browser) => {
      const choosing = page.waitForEvent("filechooser");
      await page.getByRole("button", { name: "Choose a folder" }).click();
      say(`importing ${notes} notes and ${pictures} pictures in Chromium`);
      const usedS = await processorS(browser);
      const begunMs = performance.now();
      await (await choosing).setFiles(vault);
      const words = `${counted(notes, "note")} and ${counted(pictures, "file")} came in.`;
      await page.getByText(words).waitFor({ timeout: waitMsMax });
      const tookS = (performance.now() - begunMs) / 1_000;
      return { tookS, usedS: (await processorS(browser)) - usedS };
    });
  } finally {
    await rm(vault, { recursive: true, force: true });
  }
}

/** The CPU seconds of all browser processes. */
async function processorS(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

async function writeVault(folder: string, notes: number, pictures: number): Promise<void> {
  const words = "Bees fly **far** for a *good* meadow, and come back with what they found. ".repeat(
    4,
  );
  const parts = Array.from({ length: 8 }, (_, at) => `## Part ${at}\n\n${words}\n\n- one\n- two\n`);
  for (let at = 0; at < folders; at++) await mkdir(join(folder, `Folder ${at}`));
  for (let at = 0; at < notes; at++) {
    const embed = pictures === 0 ? "" : `![[${at % pictures}.png]]`;
    const text = `See [[Note ${(at + 7) % notes}]].\n\n${parts.join("\n")}\n${embed}`;
    await writeFile(join(folder, `Folder ${at % folders}`, `Note ${at}.md`), text);
  }
  await mkdir(join(folder, "files"));
  for (let at = 0; at < pictures; at++) {
    await writeFile(join(folder, "files", `${at}.png`), picture(800, 600, at + 1));
  }
}

/** A PNG of stripes, no two alike. */
function picture(width: number, height: number, number: number): Buffer {
  const line = 1 + width * 3;
  const pixels = Buffer.alloc(height * line);
  for (let at = 0; at < pixels.length; at++) {
    const [x, y] = [at % line, Math.floor(at / line)];
    if (x > 0) pixels[at] = (x + y * number) >> 2;
  }
  const part = (type: string, data: Buffer): Buffer => {
    const body = Buffer.concat([Buffer.from(type), data]);
    const [length, sum] = [Buffer.alloc(4), Buffer.alloc(4)];
    length.writeUInt32BE(data.length);
    sum.writeUInt32BE(crc32(body));
    return Buffer.concat([length, body, sum]);
  };
  const head = Buffer.alloc(13);
  head.writeUInt32BE(width, 0);
  head.writeUInt32BE(height, 4);
  // Eight bits for each of three colours.
  head.set([8, 2], 8);
  const signature = Buffer.from([137, 80, 78, 71, 13, 10, 26, 10]);
  const data = part("IDAT", deflateSync(pixels));
  return Buffer.concat([signature, part("IHDR", head), data, part("IEND", Buffer.alloc(0))]);
}
