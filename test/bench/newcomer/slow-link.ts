/** A slow TCP proxy. All connections share its bandwidth equally, and opening one costs a round trip. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const phoneLink = { roundTripMs: 150, downBitsPerSecond: 1_600_000, upBitsPerSecond: 750_000 };
const packetBytes = 1_460;

class Direction {
  bytes = 0;
  readonly #bytesPerMs: number;
  readonly #roundTripMs: number;
  #freeAtMs = 0;

  constructor(bitsPerSecond: number, roundTripMs: number) {
    this.#roundTripMs = roundTripMs;
    this.#bytesPerMs = bitsPerSecond / 8_000;
  }

  /** Each connection queues its next packet when its last one starts, so they take turns. */
  async carry(from: Socket, to: Socket): Promise<void> {
    let delivered: Promise<unknown> = sleep(this.#roundTripMs);
    await delivered;
    for await (const chunk of from.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      for (let at = 0; at < chunk.length && !to.destroyed; at += packetBytes) {
        const packet = chunk.subarray(at, at + packetBytes);
        const nowMs = performance.now();
        const startMs = Math.max(this.#freeAtMs, nowMs);
        this.#freeAtMs = startMs + packet.length / this.#bytesPerMs;
        this.bytes += packet.length;
        const arrived = sleep(this.#freeAtMs - nowMs + this.#roundTripMs / 2);
        delivered = Promise.all([delivered, arrived]).then(() => to.write(packet));
        await sleep(startMs - nowMs);
      }
    }
    await delivered;
    to.end();
  }
}

export async function openSlowLink(
  port: number,
  target: number,
  { roundTripMs, downBitsPerSecond, upBitsPerSecond } = phoneLink,
): Promise<Disposable & { readonly bytesDown: () => number }> {
  const down = new Direction(downBitsPerSecond, roundTripMs);
  const up = new Direction(upBitsPerSecond, roundTripMs);
  const options = { noDelay: true, allowHalfOpen: true };
  const closers: (() => void)[] = [];
  const server = createServer(options, (client) => {
    const relay = connect({ ...options, port: target, host: "127.0.0.1" });
    const close = (): void => {
      client.destroy();
      relay.destroy();
    };
    closers.push(close);
    client.on("error", close);
    relay.on("error", close);
    Promise.all([up.carry(client, relay), down.carry(relay, client)]).catch(close);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    bytesDown: () => down.bytes,
    [Symbol.dispose]() {
      server.close();
      for (const close of closers) close();
    },
  };
}
