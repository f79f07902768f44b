/** Page instrumentation for paint times and resource use. */
import type { CDPSession, Page } from "@playwright/test";

/**
 * Injected before the app starts. Paint times come from Element Timing and are accurate to 4 ms.
 * Counting frames in a script would add up to two frames.
 */
export function watchPaints(): void {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  // Inspect only added nodes, because this runs within the measured key-to-frame time.
  const marking = new MutationObserver((records) => {
    for (const added of records.flatMap(({ addedNodes }) => [...addedNodes])) {
      if (!(added instanceof Element)) continue;
      for (const part of added.querySelectorAll("[data-message] *")) {
        part.setAttribute("elementtiming", "message");
      }
    }
  });
  marking.observe(document, { childList: true, subtree: true });
  /** Resolves with the time at which a matching message element was painted. */
  const painted = (isSought: (part: Element) => boolean): Promise<number> =>
    new Promise((resolve) => {
      const observer = new PerformanceObserver((list) => {
        for (const entry of list.getEntries() as ElementTiming[]) {
          if (entry.element === null || !isSought(entry.element)) continue;
          observer.disconnect();
          resolve(entry.renderTime);
          return;
        }
      });
      observer.observe({ type: "element", buffered: true });
    });
  const isNewest = (part: Element): boolean =>
    [...document.querySelectorAll('[role="log"] [data-message]')].at(-1)?.contains(part) === true;
  /**
   * The read time of each page of older messages, from the first database request to the last
   * result.
   */
  const readMs: number[] = [];
  let askedAt = 0;
  const ask = Object.getOwnPropertyDescriptor(IDBDatabase.prototype, "transaction")?.value as (
    this: IDBDatabase,
    stores: string | string[],
    ...rest: unknown[]
  ) => IDBTransaction;
  IDBDatabase.prototype.transaction = function (stores: string | string[], ...rest: unknown[]) {
    const asked = ask.call(this, stores, ...rest);
    if (stores.includes("messages")) askedAt = performance.now();
    if (asked.mode !== "readonly" || !stores.includes("files")) return asked;
    // The app does not wait for `complete`, which fires a frame after the list is rendered.
    let storesLeft = stores.length;
    const answered = () => {
      if (--storesLeft === 0) readMs.push(performance.now() - askedAt);
    };
    asked.addEventListener("success", answered, { capture: true });
    return asked;
  };
  let keyAt = 0;
  addEventListener("keydown", ({ timeStamp }) => (keyAt = timeStamp), { capture: true });
  const opened = painted(isNewest);
  /**
   * The message may already have been painted off screen, so count frames. This overestimates by up
   * to two frames.
   */
  const led = async (): Promise<number> => {
    while (document.activeElement?.matches(".message-sought") !== true) await frame();
    await frame();
    await frame();
    return performance.now();
  };
  /** Stop marking elements, so that it does not count towards scrolling time. */
  const listAlone = (): Element => {
    marking.disconnect();
    const list = document.querySelector('[role="log"]');
    if (list === null) throw new Error("no list");
    return list;
  };
  /** Playwright has no timeout for page scripts, so a missing event would hang the benchmark. */
  const patient = (asks: Record<string, (given: never) => unknown>) => {
    const waitMsMax = 120_000;
    const bounded = Object.entries(asks).map(([name, each]) => [
      name,
      (given: never) =>
        new Promise((resolve, reject) => {
          const late = new Error(
            `bench.${name}(${String(given ?? "")}) waited ${waitMsMax} ms in vain`,
          );
          const timer = setTimeout(() => reject(late), waitMsMax);
          void Promise.resolve(each(given))
            .then(resolve, reject)
            .finally(() => clearTimeout(timer));
        }),
    ]);
    return Object.fromEntries(bounded) as unknown;
  };
  Object.assign(globalThis, {
    bench: patient({
      opened: () => opened,
      /** Returns wall-clock time, with that clock's precision. */
      said: async (text: string) => {
        const at = await painted((part) => part.textContent.includes(text));
        return { keyAt: performance.timeOrigin + keyAt, at: performance.timeOrigin + at };
      },
      led: async () => (await led()) - keyAt,
      threadShown: async (messages: number) => {
        while (document.querySelectorAll(".thread-message").length < messages) await frame();
        await frame();
        return performance.now() - keyAt;
      },
      ledToUnread: async () => {
        const button = () =>
          [...document.querySelectorAll("button")].find(
            (each) => each.textContent === "First unread",
          );
        while (button() === undefined) await frame();
        button()?.click();
        return led();
      },
      /** The read times of pages of older messages since the last call. */
      reads: () => readMs.splice(0),
      /**
       * Scrolls up by `pages` list heights. Resolves with the ms spent waiting for older messages.
       */
      scrollBack: async (pages: number) => {
        const list = listAlone();
        let waitedMs = 0;
        for (let page = 0; page < pages; page++) {
          const sinceMs = performance.now();
          while (list.scrollTop < list.clientHeight) await frame();
          waitedMs += performance.now() - sinceMs;
          list.scrollTop -= list.clientHeight;
          await frame();
          await frame();
        }
        return waitedMs;
      },
      /**
       * Scrolls up one message per frame, like a mouse wheel, until `pages` pages have been read.
       */
      wheelBack: async (pages: number) => {
        const list = listAlone();
        while (readMs.length < pages) {
          list.scrollTop -= 40;
          await frame();
        }
        return readMs.splice(0);
      },
    }),
  });
}

interface ElementTiming extends PerformanceEntry {
  readonly element: Element | null;
  readonly renderTime: number;
}

interface Bench {
  opened(): Promise<number>;
  said(text: string): Promise<{ readonly keyAt: number; readonly at: number }>;
  led(): Promise<number>;
  threadShown(messages: number): Promise<number>;
  ledToUnread(): Promise<number>;
  reads(): Promise<readonly number[]>;
  scrollBack(pages: number): Promise<number>;
  wheelBack(pages: number): Promise<readonly number[]>;
}
declare const bench: Bench;

/** Ms from the beginning of the navigation until the newest messages were painted. */
export async function openingMs(page: Page, address: string): Promise<number> {
  // A navigation that changes only the fragment would not reload the page.
  await page.goto("about:blank");
  await page.goto(address, { waitUntil: "commit" });
  return page.evaluate(() => bench.opened());
}

/** The baseline: the time to paint a page with only a few words. */
export async function textMs(page: Page, origin: string): Promise<number> {
  await page.goto("about:blank");
  await page.goto(`${origin}/theme.js`, { waitUntil: "commit" });
  return page.evaluate(
    () =>
      new Promise<number>((resolve, reject) => {
        setTimeout(() => reject(new Error("a page of a few words was not painted")), 120_000);
        const observer = new PerformanceObserver((list) => {
          const [first] = list.getEntriesByName("first-contentful-paint");
          if (first !== undefined) resolve(first.startTime);
        });
        observer.observe({ type: "paint", buffered: true });
      }),
  );
}

/** The baseline time from a key press to a new paragraph on a plain page. */
export async function bareKeyMs(page: Page): Promise<number> {
  const shown = page.evaluate(
    () =>
      new Promise<number>((resolve, reject) => {
        setTimeout(() => reject(new Error("a plain paragraph was not painted")), 120_000);
        const written = document.createElement("p");
        written.textContent = `plum ${performance.now()}`;
        written.setAttribute("elementtiming", "word");
        let keyAt = 0;
        new PerformanceObserver((list, observer) => {
          for (const { element, renderTime } of list.getEntries() as ElementTiming[]) {
            if (element !== written) continue;
            observer.disconnect();
            resolve(renderTime - keyAt);
          }
        }).observe({ type: "element" });
        const write = ({ timeStamp }: KeyboardEvent) => {
          keyAt = timeStamp;
          document.body.prepend(written);
        };
        addEventListener("keydown", write, { once: true });
      }),
  );
  // Wait until the page's listener is installed.
  await page.evaluate(() => undefined);
  await page.keyboard.press("Enter");
  return shown;
}

/** The scrolling baseline: replaces a screenful of paragraphs on a plain page `times` times. */
const barePages = (page: Page, times: number): Promise<void> =>
  page.evaluate(async (count) => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const list = document.createElement("div");
    list.style.cssText = "height: 650px; overflow: auto; line-height: 1.5";
    document.body.prepend(list);
    for (let turn = 0; turn < count; turn++) {
      const paragraphs = Array.from({ length: 18 }, (_, at) => {
        const paragraph = document.createElement("p");
        paragraph.textContent = `${turn * 18 + at} shall we meet at the garden tomorrow morning`;
        return paragraph;
      });
      list.replaceChildren(...paragraphs);
      await frame();
      await frame();
    }
  }, times);

/** The read times of 100-message pages since the last call. */
export const reads = (page: Page) => page.evaluate(() => bench.reads());

/** The read times of `pages` pages while scrolling at a readable speed. */
export const readsByWheel = (page: Page, pages: number) =>
  page.evaluate((count) => bench.wheelBack(count), pages);

/** Milliseconds from the last key press until the jump's target message is visible. */
export const led = (page: Page) => page.evaluate(() => bench.led());

/** Milliseconds from navigation until the *First unread* button has shown its message. */
export const ledToUnread = (page: Page) => page.evaluate(() => bench.ledToUnread());

/** Milliseconds from the last key press until a thread shows at least `messages` messages. */
export const threadShown = (page: Page, messages: number) =>
  page.evaluate((count) => bench.threadShown(count), messages);

export const said = (page: Page, text: string) => page.evaluate((words) => bench.said(words), text);

/** Measures the CPU time of the page's main thread, independently of other load on the machine. */
export class Thread {
  readonly #page: Page;
  readonly #session: CDPSession;

  private constructor(page: Page, session: CDPSession) {
    this.#page = page;
    this.#session = session;
  }

  static async of(page: Page): Promise<Thread> {
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable", { timeDomain: "threadTicks" });
    return new Thread(page, session);
  }

  /** `drawnMs` is per list height, and `waitedMs` is the total. */
  async pagesBack(pages: number): Promise<{ readonly drawnMs: number; readonly waitedMs: number }> {
    let waitedMs = 0;
    const drawnMs = await this.#msOfEach(pages, async () => {
      waitedMs = await this.#page.evaluate((count) => bench.scrollBack(count), pages);
    });
    return { drawnMs, waitedMs };
  }

  msOfBarePage(pages: number): Promise<number> {
    return this.#msOfEach(pages, () => barePages(this.#page, pages));
  }

  async #msOfEach(count: number, work: () => Promise<void>): Promise<number> {
    const before = await this.taken();
    await work();
    return ((await this.taken()) - before) / count;
  }

  /** CPU milliseconds since the page loaded. */
  async taken(): Promise<number> {
    return 1_000 * (await this.#metric("TaskDuration"));
  }

  /** Megabytes of the heap that are in use. */
  async heap(): Promise<number> {
    await this.#session.send("HeapProfiler.collectGarbage");
    return (await this.#metric("JSHeapUsedSize")) / 1_000_000;
  }

  async #metric(name: string): Promise<number> {
    const { metrics } = await this.#session.send("Performance.getMetrics");
    const metric = metrics.find((each) => each.name === name);
    if (metric === undefined) throw new Error(`no metric ${name}`);
    return metric.value;
  }
}
