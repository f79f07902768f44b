/** What a person does in Skein, in a WebKit tab. The counterpart of `DeviceTab`. */
import { expect } from "@playwright/test";
import type { WebKitBrowser } from "./browser.ts";
import { WebKitPage } from "./page.ts";

export class WebKitTab extends WebKitPage {
  static async open(browser: WebKitBrowser, address: string): Promise<WebKitTab> {
    const tab = new WebKitTab(browser, await browser.command<number>("open"));
    await tab.goto(address);
    return tab;
  }

  async introduce(name: string): Promise<void> {
    await this.fill(/^Your name/, name);
    await this.click(/^Continue/);
  }

  async createSpace(name: string): Promise<void> {
    await this.fill(/^Name of the space/, name);
    await this.click(/^Create space/);
    await this.sees(/\w/, ".ProseMirror");
  }

  async openChannel(): Promise<void> {
    await this.click(/general/, "a");
    await this.find(/^Message to/, "textarea");
  }

  async say(text: string): Promise<void> {
    await this.fill(/^Message to/, text);
    await this.press("Return");
    await this.seesMessage(text);
  }

  seesMessage(text: string): Promise<void> {
    return this.sees(text, ".message-text");
  }

  /** Checks the tick of the newest own message. */
  async seesTick(sentence: RegExp): Promise<void> {
    const newest = (): Promise<string> =>
      this.evaluate(
        () =>
          [...document.querySelectorAll("[aria-label$='Message info']")].at(-1)?.ariaLabel ?? "",
      );
    await expect.poll(newest).toMatch(sentence);
  }

  async openSettings(section: RegExp): Promise<void> {
    await this.click(/[Ss]ettings$/);
    await this.click(section, "[role=tab]");
  }

  async setPassphrase(passphrase: string): Promise<void> {
    await this.openSettings(/Privacy/);
    await this.click(/^Set a passphrase/);
    await this.fill(/^Passphrase/, passphrase);
    await this.fill(/^Confirm passphrase/, passphrase);
    await this.click(/^Set passphrase/);
    await this.sees("Passphrase saved");
  }

  async lock(): Promise<void> {
    await this.openSettings(/Privacy/);
    await this.click(/^Lock now/);
    await this.sees("Device passphrase");
  }

  async unlock(passphrase: string): Promise<void> {
    await this.fill(/^Device passphrase/, passphrase);
    await this.press("Return");
  }
}
