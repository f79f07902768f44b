/** The process that renders a page. */
import type { Browser, Page } from "@playwright/test";

interface ProcessInfo {
  readonly id: number;
  readonly type: string;
  /** In seconds, like all times in this file. The resolution is `stepS`. */
  readonly cpuTime: number;
}

const stepS = 0.01;
const triesMax = 100;

/**
 * No API gives a page's process id, so this matches the CPU times that the page and the browser
 * report.
 */
export async function rendererOf(browser: Browser, page: Page): Promise<number> {
  const ofBrowser = await browser.newBrowserCDPSession();
  const ofPage = await page.context().newCDPSession(page);
  const used = async (): Promise<number> => {
    const { metrics } = await ofPage.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "ProcessTime")?.value ?? Number.NaN;
  };
  try {
    await ofPage.send("Performance.enable");
    for (let tries = 0; tries < triesMax; tries++) {
      const least = await used();
      const { processInfo } = await ofBrowser.send("SystemInfo.getProcessInfo");
      const most = await used();
      const [found, ...others] = (processInfo as ProcessInfo[]).filter(
        ({ type, cpuTime }) =>
          type === "renderer" && cpuTime >= least - stepS && cpuTime <= most + stepS,
      );
      if (found !== undefined && others.length === 0) return found.id;
      // The match is ambiguous. Using more CPU time in this page separates it from the others.
      await page.evaluate(() => {
        const until = performance.now() + 50;
        while (performance.now() < until);
      });
    }
    throw new Error("no renderer was found");
  } finally {
    await ofPage.detach();
    await ofBrowser.detach();
  }
}

/**
 * Suspends a tab's process while it has no open transaction. A suspended transaction would block
 * the database for all tabs until Chromium aborts it a minute later, whatever the app does.
 *
 * @param beside another tab of the same device.
 */
export async function stopBetweenTransactions(pid: number, beside: Page): Promise<void> {
  for (let tries = 0; tries < triesMax; tries++) {
    process.kill(pid, "SIGSTOP");
    if (await beside.evaluate(isDatabaseFree)) return;
    process.kill(pid, "SIGCONT");
    await beside.evaluate(isDatabaseFree);
  }
  throw new Error("it is in a transaction all the time");
}

/** Runs in the page. Resolves before that tab notices that the leader tab is unresponsive. */
function isDatabaseFree(): Promise<boolean> {
  return new Promise((resolve) => {
    setTimeout(() => resolve(false), 1_000);
    const opening = indexedDB.open("skein");
    opening.addEventListener("success", () => {
      const database = opening.result;
      const all = database.transaction([...database.objectStoreNames], "readwrite");
      all.objectStore(database.objectStoreNames[0] ?? "").get("");
      all.addEventListener("complete", () => resolve(true));
      database.close();
    });
  });
}
