import { onTestFinished, vi } from "vitest";

/** Closes new WebSockets as soon as they open, while `isDropped` returns true. */
export function dropConnections(isDropped: () => boolean): void {
  class Dropped extends WebSocket {
    constructor(address: string) {
      super(address);
      if (isDropped()) this.addEventListener("open", () => this.close());
    }
  }
  vi.stubGlobal("WebSocket", Dropped);
  onTestFinished(() => void vi.unstubAllGlobals());
}
