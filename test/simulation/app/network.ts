/** One browser's route to the relay, which can be cut and counts the frames that it delivers. */
import type { Browser, RelayHost } from "../../support/app-world.ts";
import type { ObjectSocket } from "../../support/object-socket.ts";

export class Network {
  framesReceived = 0;
  readonly #browser: Browser;
  readonly #sockets = new Set<ObjectSocket>();

  constructor(browser: Browser, relay: RelayHost) {
    this.#browser = browser;
    const route: Pick<RelayHost, "accept" | "forget"> = {
      accept: (socket) => {
        if (!this.isUp) return undefined;
        this.#sockets.add(socket);
        socket.addEventListener("message", () => this.framesReceived++);
        return relay.accept(socket);
      },
      forget: (socket) => {
        this.#sockets.delete(socket);
        relay.forget(socket);
      },
    };
    browser.ledTo = route as RelayHost;
  }

  get isUp(): boolean {
    return this.#browser.online.get();
  }

  cut(): void {
    this.#browser.online.set(false);
    for (const socket of [...this.#sockets]) socket.breakOff();
  }

  restore(): void {
    this.#browser.online.set(true);
  }
}
