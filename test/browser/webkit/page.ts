/** One tab of the WebKit browser. Actions bring it to the front and wait for their target. */
import { expect } from "@playwright/test";
import type { WebKitBrowser } from "./browser.ts";
import { centreOf, clickHasHit, collectGarbage, guardClick } from "./in-page.ts";

const controls = "button, a, [role=tab], [role=menuitem], [role=option]";

export class WebKitPage {
  readonly #browser: WebKitBrowser;
  readonly #id: number;

  constructor(browser: WebKitBrowser, id: number) {
    this.#browser = browser;
    this.#id = id;
  }

  /** Arguments and the result must be JSON. WebKit runs the function as if in a user gesture. */
  async evaluate<Args extends unknown[], Value>(
    run: (...args: Args) => Value,
    ...args: Args
  ): Promise<Awaited<Value>> {
    const body = `return JSON.stringify({ value: await (${String(run)})(...${JSON.stringify(args)}) })`;
    const json = await this.#browser.command<string>("evaluate", this.#id, body);
    return (JSON.parse(json) as { value: Awaited<Value> }).value;
  }

  show(): Promise<void> {
    return this.#browser.command("show", this.#id);
  }

  close(): Promise<void> {
    return this.#browser.command("close", this.#id);
  }

  goto(address: string): Promise<void> {
    return this.#navigate("goto", address);
  }

  back(): Promise<void> {
    return this.#navigate("back");
  }

  /** Presses the browser's Back where the previous entry belongs to the same document. */
  backInPage(): Promise<void> {
    return this.#browser.command("back", this.#id);
  }

  reload(): Promise<void> {
    return this.#navigate("reload");
  }

  /** Waits until another document has loaded. */
  async #navigate(command: string, ...args: string[]): Promise<void> {
    await this.show();
    const loadedDocument = (): Promise<number | false> =>
      this.evaluate(
        () =>
          document.readyState === "complete" &&
          ((document as { testId?: number }).testId ??= Math.random()),
      );
    const before = await loadedDocument();
    await this.#browser.command(command, this.#id, ...args);
    await until(async () => expect([before, false]).not.toContain(await loadedDocument()));
  }

  /** The rendered text of the matching elements. */
  text(selector = "body"): Promise<string> {
    return this.evaluate(
      (css) =>
        [...document.querySelectorAll<HTMLElement>(css)]
          .filter((each) => each.checkVisibility())
          .map((each) => each.innerText)
          .join("\n"),
      selector,
    );
  }

  async sees(text: string | RegExp, selector?: string): Promise<void> {
    await until(async () => expect(await this.text(selector)).toMatch(text));
  }

  /** Waits for an enabled, uncovered element at rest with this label or text, and returns its centre. */
  async find(name: RegExp, selector = controls): Promise<readonly number[]> {
    await this.show();
    let point: number[] = [];
    await until(async () => {
      point = await this.evaluate(centreOf, selector, name.source);
      expect(point, `${name} in ${selector}`).toHaveLength(2);
    });
    return point;
  }

  async click(name: RegExp, selector?: string): Promise<void> {
    const point = await this.find(name, selector);
    await this.evaluate(guardClick);
    const [isHit] = await Promise.all([
      this.evaluate(clickHasHit),
      this.#browser.input("mousemove", ...point, "click", "--delay", 0, 1),
    ]);
    if (!isHit) await this.click(name, selector);
  }

  /**
   * Clicks, and waits for a new history entry without running a script. `evaluate` would end the
   * click's user activation, and Back skips entries that were added without one.
   */
  async clickForEntry(name: RegExp): Promise<void> {
    const point = await this.find(name);
    const entries = (): Promise<number> => this.#browser.command<number>("entries", this.#id);
    const before = await entries();
    await this.#browser.input("mousemove", ...point, "click", "--delay", 0, 1);
    await until(async () => expect(await entries()).toBe(before + 1));
  }

  async fill(label: RegExp, text: string): Promise<void> {
    await this.click(label, "input, textarea");
    await this.press("ctrl+a");
    await this.type(text);
    await expect
      .poll(() => this.evaluate(() => (document.activeElement as HTMLInputElement).value))
      .toBe(text);
  }

  /** Answers the file picker, but only after a garbage collection has run while it was open. */
  async choose(...paths: string[]): Promise<void> {
    await expect.poll(() => this.#browser.command<number>("pickers")).toBe(1);
    await this.evaluate(collectGarbage);
    await this.#browser.command("choose", paths);
  }

  type(text: string): Promise<void> {
    return this.#browser.input("type", "--", text);
  }

  /** Takes X key names, such as `Return` or `ctrl+End`. */
  press(key: string): Promise<void> {
    return this.#browser.input("key", key);
  }
}

/** Unlike `expect.poll`, keeps waiting when a navigation interrupts the script. */
function until(check: () => Promise<void>): Promise<void> {
  return expect(check).toPass({ timeout: 40_000, intervals: [50, 100, 200] });
}
