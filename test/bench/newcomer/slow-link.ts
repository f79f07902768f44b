/**
 * A TCP proxy with 1.6 Mbit/s down, 0.75 Mbit/s up and a round trip of 150 ms. All connections
 * share the bandwidth equally, and opening one costs a round trip.
 */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const roundTripMs = 150;
const packetBytes = 1_460;

class Direction {
  bytes = 0;
  readonly #bytesPerMs: number;
  #freeAtMs = 0;

  constructor(bitsPerSecond: number) {
    this.#bytesPerMs = bitsPerSecond / 8_000;
  }

  /** Each connection queues its next packet when its last one starts, so they take turns. */
  async carry(from: Socket, to: Socket): Promise<void> {
    let delivered: Promise<unknown> = sleep(roundTripMs);
    await delivered;
    for await (const chunk of from.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      for (let at = 0; at < chunk.length && !to.destroyed; at += packetBytes) {
        const packet = chunk.subarray(at, at + packetBytes);
        const nowMs = performance.now();
        const startMs = Math.max(this.#freeAtMs, nowMs);
        this.#freeAtMs = startMs + packet.length / this.#bytesPerMs;
        this.bytes += packet.length;
        const arrived = sleep(this.#freeAtMs - nowMs + roundTripMs / 2);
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
): Promise<Disposable & { readonly bytesDown: () => number }> {
  const [down, up] = [new Direction(1_600_000), new Direction(750_000)];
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
