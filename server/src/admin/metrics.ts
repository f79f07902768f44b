/**
 * A relay in numbers, for Prometheus. Everything is read when it is asked for, from counters and from
 * the parts themselves.
 */
import { collectDefaultMetrics, Counter, Gauge, type Metric, Registry } from "prom-client";
import type { Bus } from "../bus/bus.ts";
import type { Fleet } from "../http/fleet.ts";
import type { Meter, Tally } from "../base/meter.ts";
import type { Relay } from "../sync/relay.ts";
import type { Sockets } from "../http/socket.ts";
import type { StoreTimes } from "../store/timed.ts";
import type { YjsRooms } from "../yjs/rooms.ts";

export interface MetricsOptions {
  readonly meter: Meter;
  readonly relay: Pick<Relay, "roomCount">;
  readonly sockets: Pick<Sockets, "size" | "pausedCount" | "waitingBytes">;
  readonly sessionsMax: number;
  readonly bus: Pick<Bus, "health">;
  readonly fleet: Pick<Fleet, "size">;
  readonly storeTimes: StoreTimes;
  readonly yjs: Pick<YjsRooms, "roomCount" | "heldBytes" | "storedBytes"> | undefined;
  /** Of parts that only some relays have. */
  readonly others: readonly Metric[];
  readonly isDraining: () => boolean;
}

export class Metrics {
  readonly #registry = new Registry();

  constructor(options: MetricsOptions) {
    const { meter, relay, sockets, sessionsMax, bus, fleet, yjs, isDraining } = options;
    const registers = [this.#registry];
    const gauge = (name: string, help: string, read: () => number): void => {
      new Gauge({
        ...{ name, help, registers },
        collect() {
          this.set(read());
        },
      });
    };
    const counter = (name: string, help: string, read: () => number): void => {
      new Counter({
        ...{ name, help, registers },
        collect() {
          this.reset();
          this.inc(read());
        },
      });
    };
    const tally = <Words extends readonly string[]>(
      name: string,
      help: string,
      labelNames: { readonly [Index in keyof Words]: string },
      counted: Tally<Words>,
    ): void => {
      new Counter({
        ...{ name, help, registers, labelNames: [...labelNames] },
        collect() {
          this.reset();
          for (const { words, count } of counted.rows()) this.labels(...words).inc(count);
        },
      });
    };

    gauge("skein_connections", "WebSockets that are open.", () => sockets.size);
    gauge("skein_connections_max", "WebSockets there may be: SKEIN_SESSIONS.", () => sessionsMax);
    gauge(
      "skein_connections_paused",
      "Those that sent too fast and are not read just now.",
      () => sockets.pausedCount,
    );
    gauge("skein_rooms", "Spaces that somebody is in.", () => relay.roomCount);
    gauge("skein_yjs_rooms", "Rooms of Yjs editors.", () => yjs?.roomCount ?? 0);
    gauge(
      "skein_yjs_held_bytes",
      "What open ones hold in memory, beside what they can read again.",
      () => yjs?.heldBytes ?? 0,
    );
    gauge(
      "skein_yjs_stored_bytes",
      "What all of them take up in the store: SKEIN_YJS_BYTES at most.",
      () => yjs?.storedBytes ?? 0,
    );
    gauge(
      "skein_out_waiting_bytes",
      "Sent, and not yet taken by those who read.",
      () => sockets.waitingBytes,
    );
    gauge("skein_draining", "1 from SIGTERM on.", () => Number(isDraining()));
    gauge("skein_bus_up", "1 while other relays are heard.", () =>
      Number(bus.health.state === "up"),
    );
    gauge("skein_relays", "Relays that hear each other, this one included.", () => fleet.size);

    counter("skein_messages_in_total", "WebSocket messages received.", () => meter.messagesIn);
    counter("skein_bytes_in_total", "Their bytes.", () => meter.bytesIn);
    counter("skein_messages_out_total", "WebSocket messages sent.", () => meter.messagesOut);
    counter("skein_bytes_out_total", "Their bytes.", () => meter.bytesOut);
    counter(
      "skein_copies_out_total",
      "Of those sent, the ones that went to somebody else just before: fan-out.",
      () => meter.copiesOut,
    );
    counter("skein_pauses_total", "How often a fast sender was not read.", () => meter.pauses);
    counter(
      "skein_dropped_connections_total",
      "Cut at once: more than the process, or one address, may have open.",
      () => meter.dropped,
    );

    tally(
      "skein_upgrades_refused_total",
      "WebSockets that were refused.",
      ["reason"],
      meter.upgradesRefused,
    );
    tally("skein_whispers_lost_total", "Presence and cursors.", ["reason"], meter.whispersLost);
    tally(
      "skein_ended_total",
      "Conversations by who ended them and the code (docs/protocol.md, section 8.2).",
      ["by", "code"],
      meter.ended,
    );
    tally(
      "skein_closed_total",
      "WebSockets that this relay closed, whatever was spoken on them.",
      ["code"],
      meter.closed,
    );
    tally(
      "skein_yjs_refused_total",
      "People sent away from Yjs rooms by the limit that was met.",
      ["reason"],
      meter.yjsRefused,
    );
    tally(
      "skein_refused_total",
      "Spaces and requests that were refused while the conversation went on.",
      ["frame", "code"],
      meter.refused,
    );
    tally(
      "skein_broken_messages_total",
      "WebSocket messages against the rules or beyond the limits.",
      ["error"],
      meter.broken,
    );
    tally("skein_http_answers_total", "HTTP answers.", ["place", "status"], meter.answers);

    for (const metric of [options.storeTimes, ...options.others]) {
      this.#registry.registerMetric(metric);
    }
    collectDefaultMetrics({ register: this.#registry });
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  /** In Prometheus's text format. */
  text(): Promise<string> {
    return this.#registry.metrics();
  }
}
