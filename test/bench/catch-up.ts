/** Runs `browser/catch-up.ts` in Chromium. */
import type { CatchUp } from "./browser/catch-up.ts";
import { withPage } from "./page.ts";

/** Returns the median of several runs, each in a new browser. */
export async function catchUpInChromium(
  entries: number,
  authors: number,
  rounds: number,
): Promise<CatchUp> {
  return withPage("browser", async (inBrowser) => {
    const times: CatchUp[] = [];
    for (let round = 0; round < rounds; round++) {
      times.push(
        await inBrowser(async (page) => {
          await page.waitForFunction(() => "catchUp" in globalThis);
          return page.evaluate(
            async ([count, writers]) => {
              const { catchUp } = globalThis as unknown as {
                catchUp: (entries: number, authors: number) => Promise<CatchUp>;
              };
              return catchUp(count, writers);
            },
            [entries, authors] as const,
          );
        }),
      );
    }
    times.sort((a, b) => a.whole - b.whole);
    const middle = times[Math.floor(times.length / 2)];
    if (middle === undefined) throw new Error("no rounds");
    return middle;
  });
}
