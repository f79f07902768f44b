import type { Connection } from "@skein/shared/sync/connection.ts";
import type { RelayHost } from "./relay-host.ts";

/** The subset of WebSocket that the transport uses. Frames take one event loop iteration. */
export class ObjectSocket extends EventTarget {
  readonly OPEN = 1;
  readyState = 0;
  binaryType = "blob";
  readonly #relay: RelayHost | undefined;
  #connection: Connection | undefined;

  constructor(relay: RelayHost | undefined) {
    super();
    this.#relay = relay;
    setImmediate(() => this.#open());
  }

  send(frame: Uint8Array): void {
    const bytes = frame.slice();
    // Frames that were sent before a close are delivered first.
    setImmediate(() => {
      if (this.readyState < 3) this.#connection?.receive(bytes);
    });
  }

  close(): void {
    if (this.readyState >= 2) return;
    this.readyState = 2;
    // Close after the pending frames are delivered.
    setImmediate(() => {
      this.#connection?.wireClosed(1000, "");
      this.#closed(1000);
    });
  }

  deliver(frame: Uint8Array<ArrayBuffer>): void {
    setImmediate(() => {
      if (this.readyState !== 1) return;
      this.dispatchEvent(new MessageEvent("message", { data: frame.buffer }));
    });
  }

  closedByRelay(code: number): void {
    setImmediate(() => setImmediate(() => this.#closed(code)));
  }

  breakOff(): void {
    this.#connection?.wireClosed(1006, "");
    this.#closed(1006);
  }

  #open(): void {
    if (this.readyState !== 0) return;
    this.readyState = 1;
    this.#connection = this.#relay?.accept(this);
    if (this.#connection === undefined) this.#closed(1006);
    else this.dispatchEvent(new Event("open"));
  }

  #closed(code: number): void {
    if (this.readyState === 3) return;
    this.readyState = 3;
    this.#relay?.forget(this);
    this.dispatchEvent(Object.assign(new Event("close"), { code, reason: "" }));
  }
}
