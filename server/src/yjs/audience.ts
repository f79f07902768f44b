/** The clients of a Yjs room on this relay, with methods to broadcast to and disconnect them. */
import type { Meter, YjsRefusal } from "../base/meter.ts";
import { paces } from "../net/outgoing.ts";
import type { YjsClient } from "./client.ts";
import { closeCodes, type CloseCode } from "./protocol.ts";

/** The close code and reason for each limit. Temporary limits ask the client to retry. */
const refusals: Record<YjsRefusal, readonly [code: CloseCode, words: string]> = {
  room: [closeCodes.tooLarge, "the room has used up its quota"],
  store: [closeCodes.tooLarge, "this relay has no more room for what Yjs editors write"],
  memory: [closeCodes.tryAgainLater, "too much is written on this relay at once"],
  unsaved: [closeCodes.tryAgainLater, "the relay's store is too slow for this"],
  too_fast: [closeCodes.tryAgainLater, "too much is written into this room at once"],
};

export class Audience {
  readonly #clients = new Set<YjsClient>();
  readonly #meter: Pick<Meter, "yjsRefused">;

  constructor(meter: Pick<Meter, "yjsRefused">) {
    this.#meter = meter;
  }

  get size(): number {
    return this.#clients.size;
  }

  add(client: YjsClient): void {
    this.#clients.add(client);
  }

  delete(client: YjsClient): void {
    this.#clients.delete(client);
  }

  tell(message: Uint8Array, except?: YjsClient): void {
    for (const client of this.#clients) if (client !== except) client.send(message, paces.news);
  }

  /** Broadcasts awareness. Clients renew it regularly, so it may be dropped for a slow one. */
  tellLossy(message: Uint8Array, except?: YjsClient): void {
    for (const client of this.#clients) if (client !== except) client.send(message, paces.lossy);
  }

  refuse(client: YjsClient, reason: YjsRefusal): void {
    this.#meter.yjsRefused.add(reason);
    client.end(...refusals[reason]);
  }

  refuseAll(reason: YjsRefusal): void {
    for (const client of [...this.#clients]) this.refuse(client, reason);
  }

  end(code: CloseCode, words: string): void {
    for (const client of [...this.#clients]) client.end(code, words);
  }
}
