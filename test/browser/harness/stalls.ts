/** Random network delays, which expose tests that act before another device's change has arrived. */
import type { Browser } from "@playwright/test";

/** In every later context, holds three WebSocket sends in ten for up to `delayMsMax`. Order is preserved. */
export function stallSockets(browser: Browser, delayMsMax: number): void {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await context.addInitScript(install, delayMsMax);
    return context;
  };
}

function install(delayMsMax: number): void {
  // A class field would be compiled to a helper that the page does not have.
  const queues = new WeakMap<WebSocket, Promise<void>>();
  function enqueue(socket: WebSocket, action: () => void): void {
    const stall =
      Math.random() < 0.3
        ? new Promise((resolve) => void setTimeout(resolve, Math.random() * delayMsMax))
        : undefined;
    queues.set(socket, Promise.all([queues.get(socket), stall]).then(action));
  }
  globalThis.WebSocket = class extends WebSocket {
    override send(data: Parameters<WebSocket["send"]>[0]): void {
      const copy = structuredClone(data);
      enqueue(this, () => {
        if (this.readyState === this.OPEN) super.send(copy);
      });
    }

    override close(code?: number, reason?: string): void {
      enqueue(this, () => super.close(code, reason));
    }
  };
}
