/** What the bench asks of a page: when something is painted, and what the page takes for it. */
import type { CDPSession, Page } from "@playwright/test";

/**
 * Put into a page before anything of the app runs. When words were painted the browser itself says (Element
 * Timing): the moment that they stood on the screen, to 4 ms. Frames that a script counts are up to two more.
 */
export function watchPaints(): void {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  // Only what is new is looked at: this runs between a key and its frame, and is counted.
  const marking = new MutationObserver((records) => {
    for (const added of records.flatMap(({ addedNodes }) => [...addedNodes])) {
      if (!(added instanceof Element)) continue;
      for (const part of added.querySelectorAll("[data-message] *")) {
        part.setAttribute("elementtiming", "message");
      }
    }
  });
  marking.observe(document, { childList: true, subtree: true });
  /** Resolves with the moment at which a part of a message that is sought was painted. */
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
  /** How long each page of older messages was read: from the first question to the database until the last answer. */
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
    // Not `complete`: nobody waits for that, and it comes after the list was drawn and another frame.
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
  /** It may have been painted on the way, out of sight: so frames are counted, and this is up to two too late. */
  const led = async (): Promise<number> => {
    while (document.activeElement?.matches(".message-sought") !== true) await frame();
    await frame();
    await frame();
    return performance.now();
  };
  /** Marking is no part of what scrolling takes. */
  const listAlone = (): Element => {
    marking.disconnect();
    const list = document.querySelector('[role="log"]');
    if (list === null) throw new Error("no list");
    return list;
  };
  /** Playwright sets no end to a script in the page: what never comes would keep the bench waiting for ever. */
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
      /** Wall clock, as precise as it is. */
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
      /** How long pages of older messages took to be read since this was asked last. */
      reads: () => readMs.splice(0),
      /** Back by so many heights of the list. Resolves with the ms for which it stood, since nothing was above. */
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
      /** As by a wheel, a message in a frame, until so many pages were read. */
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
  // Where only the fragment differs nothing would be loaded.
  await page.goto("about:blank");
  await page.goto(address, { waitUntil: "commit" });
  return page.evaluate(() => bench.opened());
}

/** The same for a page of nothing but a few words: what the browser itself takes. */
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

/** From a key to a paragraph that it adds to such a page. */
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
  // The page must listen by then.
  await page.evaluate(() => undefined);
  await page.keyboard.press("Enter");
  return shown;
}

/** In such a page as many paragraphs as a height of the list has messages take the place of others, `times` over. */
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

/** Of pages of 100 messages that were read since the last time. */
export const reads = (page: Page) => page.evaluate(() => bench.reads());

/** The same of so many pages, while somebody scrolls no faster than they can follow. */
export const readsByWheel = (page: Page, pages: number) =>
  page.evaluate((count) => bench.wheelBack(count), pages);

/** Ms from the last key until the message that somebody is led to is on the screen. */
export const led = (page: Page) => page.evaluate(() => bench.led());

/** The same from the navigation, by the button *First unread*. */
export const ledToUnread = (page: Page) => page.evaluate(() => bench.ledToUnread());

/** Ms from the last key until a thread of so many messages, or more, is drawn. */
export const threadShown = (page: Page, messages: number) =>
  page.evaluate((count) => bench.threadShown(count), messages);

export const said = (page: Page, text: string) => page.evaluate((words) => bench.said(words), text);

/** What the page's main thread takes, in its own time, whatever else the machine does. */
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

  /** `drawnMs` for each height of the list, `waitedMs` for all of them. */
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

  /** Milliseconds of a processor, since the page began. */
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
