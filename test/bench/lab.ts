/** Measures the lab's frame rate and simulation speed in a browser at its maximum intended load. */
import { type Browser, chromium, type Page } from "@playwright/test";
import { pathOfScenario, standard } from "@skein/client/lab/scenario.ts";
import { headlessLaunchOptions } from "../../scripts/chromium.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Bench, Figure } from "./figure.ts";

const measuredMs = 10_000;

const frameIntervalMs = (page: Page): Promise<number> =>
  page.evaluate(async (frames) => {
    const startMs = await new Promise(requestAnimationFrame);
    for (let frame = 1; frame < frames; frame++) await new Promise(requestAnimationFrame);
    return ((await new Promise(requestAnimationFrame)) - startMs) / frames;
  }, 60);

export const labBench: Bench = {
  name: "lab",
  about: "the convergence lab with sixteen devices and a hundred edits a second",
  async run(say, isShort) {
    const relay = await RelayProcess.start();
    let browser: Browser | undefined;
    try {
      browser = await chromium.launch({ ...headlessLaunchOptions(), headless: true });
      const page = await browser.newPage({
        viewport: { width: 1_280, height: 800 },
        // The service worker's first install would download the whole app during the measurement.
        serviceWorkers: "block",
      });
      const blankFrameMs = await frameIntervalMs(page);
      const figures: Figure[] = [];
      for (const kind of ["note", "channel"] as const) {
        say(`sixteen devices in a ${kind}`);
        const scenario = { ...standard, replicas: 16, document: kind, writes: 6_000 };
        await page.goto(`${relay.origin}/#${pathOfScenario(scenario)}`);
        await page.locator(".lab-hash").nth(15).waitFor();
        const ofPage = await page.context().newCDPSession(page);
        await ofPage.send("Performance.enable");
        const usedS = async () => {
          const { metrics } = await ofPage.send("Performance.getMetrics");
          return metrics.find(({ name }) => name === "ProcessTime")?.value ?? Number.NaN;
        };
        const usedBeforeS = await usedS();
        const drawn = await page.evaluate(
          async (forMs) => {
            const seconds = () => {
              const words = document.querySelector(".lab-clock")?.textContent ?? "";
              return words.split(":").reduce((sum, part) => 60 * sum + Number(part), 0);
            };
            const [beganAt, beganS] = [performance.now(), seconds()];
            let frames = 0;
            while (performance.now() < beganAt + forMs) {
              await new Promise(requestAnimationFrame);
              frames++;
            }
            const tookS = (performance.now() - beganAt) / 1_000;
            return { frames, perSecond: frames / tookS, pace: (seconds() - beganS) / tookS };
          },
          isShort ? 1_000 : measuredMs,
        );
        const { frames, perSecond, pace } = drawn;
        const frameMs = (1_000 * ((await usedS()) - usedBeforeS)) / frames;
        const plain = { reference: null, goal: null };
        figures.push(
          {
            figure: `frames drawn, ${kind}`,
            value: perSecond,
            unit: "/s",
            reference: 1_000 / blankFrameMs,
            goal: ">= 0.5 ×",
          },
          // CPU time is meaningful even on a busy machine.
          {
            figure: `processor for a frame, ${kind}`,
            value: frameMs,
            unit: "ms",
            reference: blankFrameMs,
            goal: "<= 2 ×",
          },
          { ...plain, figure: `simulated time to real time, ${kind}`, value: pace, unit: "×" },
        );
      }
      return figures;
    } finally {
      await browser?.close();
      await relay.remove();
    }
  },
};
