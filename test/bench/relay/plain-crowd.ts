/**
 * Clients of a plain broadcast server. Messages are the size of an entry with a keystroke or two.
 */
import { randomBytes } from "node:crypto";
import { type Crowd, isAsker, longBytes, type Member } from "./member.ts";
import { masked, Wire } from "./wire.ts";

export class PlainCrowd implements Crowd {
  readonly #message: Buffer;
  readonly #long: Buffer;

  constructor(messageBytes: number, longMessageBytes = longBytes) {
    this.#message = masked(randomBytes(messageBytes));
    this.#long = masked(randomBytes(longMessageBytes));
  }

  async enter(port: number, room: number, seat: number): Promise<Member> {
    const message = isAsker(room, seat) ? this.#long : this.#message;
    return new PlainMember(await Wire.open(port, `/${room}`), () => message);
  }
}

/** Sends the messages that `next` returns, and counts those received. */
export class PlainMember implements Member {
  heard = 0;
  onLong: (() => void) | undefined;
  readonly #wire: Wire;
  readonly #next: () => Buffer;

  /** @param isHeard Whether a message came from another client. By default, all count. */
  constructor(wire: Wire, next: () => Buffer, isHeard?: (bytes: Buffer, begin: number) => boolean) {
    this.#wire = wire;
    this.#next = next;
    wire.onMessage = (bytes, begin, end) => {
      if (isHeard?.(bytes, begin) === false) return;
      this.heard++;
      if (end - begin >= longBytes) this.onLong?.();
    };
  }

  say(): void {
    this.#wire.write(this.#next());
  }

  tick(): void {}

  stall(): void {
    this.#wire.pause();
  }

  close(): void {
    this.#wire.close();
  }
}
