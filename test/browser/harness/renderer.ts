/** The process that renders a page. */
import type { Browser, Page } from "@playwright/test";

interface ProcessInfo {
  readonly id: number;
  readonly type: string;
  /** In s, as all here; in steps of `stepS`. */
  readonly cpuTime: number;
}

const stepS = 0.01;
const triesMax = 100;

/** Nothing names it, but both page and browser say what it has used. */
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
      // Two have used as much: this one goes on.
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
 * Stops the process of a tab while it has no transaction open. One that it is stopped in keeps the database from
 * all tabs until Chromium ends it, a minute later, whatever the app does.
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

/** In the page. Answers before the tab there has missed its leader. */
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
