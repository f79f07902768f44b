/** The relay's Prometheus metrics. Values are read from `Meter` and components at scrape time. */
import { collectDefaultMetrics, Counter, Gauge, type Metric, Registry } from "prom-client";
import type { Bus } from "../bus/bus.ts";
import type { ClusterBalancer } from "../http/cluster-balancer.ts";
import type { BackupStatus } from "../http/readiness.ts";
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
  readonly cluster: Pick<ClusterBalancer, "size">;
  readonly storeTimes: StoreTimes;
  readonly yjs: Pick<YjsRooms, "roomCount" | "heldBytes" | "storedBytes"> | undefined;
  /** Metrics of optional components. */
  readonly others: readonly Metric[];
  readonly backupStatus?: (() => BackupStatus) | undefined;
  readonly isDraining: () => boolean;
}

export class Metrics {
  readonly #registry = new Registry();

  constructor(options: MetricsOptions) {
    const { meter, relay, sockets, sessionsMax, bus, cluster, yjs, isDraining } = options;
    const registers = [this.#registry];
    const gauge = (name: string, help: string, read: () => number): void => {
      new Gauge({
        name,
        help,
        registers,
        collect() {
          this.set(read());
        },
      });
    };
    const counter = (name: string, help: string, read: () => number): void => {
      new Counter({
        name,
        help,
        registers,
        collect() {
          this.reset();
          this.inc(read());
        },
      });
    };
    const tally = <Labels extends readonly string[]>(
      name: string,
      help: string,
      labelNames: { readonly [Index in keyof Labels]: string },
      counted: Tally<Labels>,
    ): void => {
      new Counter({
        name,
        help,
        registers,
        labelNames: [...labelNames],
        collect() {
          this.reset();
          for (const { words, count } of counted.rows()) this.labels(...words).inc(count);
        },
      });
    };

    gauge("skein_connections", "Open WebSocket connections.", () => sockets.size);
    gauge(
      "skein_connections_max",
      "Maximum WebSocket connections (SKEIN_SESSIONS).",
      () => sessionsMax,
    );
    gauge(
      "skein_connections_paused",
      "Connections currently paused by rate limits.",
      () => sockets.pausedCount,
    );
    gauge("skein_rooms", "Spaces with at least one connection.", () => relay.roomCount);
    gauge("skein_yjs_rooms", "Open Yjs rooms.", () => yjs?.roomCount ?? 0);
    gauge(
      "skein_yjs_held_bytes",
      "Memory held by open Yjs rooms, excluding caches.",
      () => yjs?.heldBytes ?? 0,
    );
    gauge(
      "skein_yjs_stored_bytes",
      "Storage used by Yjs rooms, limited by SKEIN_YJS_BYTES.",
      () => yjs?.storedBytes ?? 0,
    );
    gauge(
      "skein_out_waiting_bytes",
      "Outgoing bytes that clients have not read yet.",
      () => sockets.waitingBytes,
    );
    gauge("skein_draining", "1 while draining after SIGTERM.", () => Number(isDraining()));
    gauge("skein_bus_up", "1 while the bus is connected.", () => Number(bus.health.state === "up"));
    gauge("skein_relays", "Relays on the bus, including this one.", () => cluster.size);

    counter("skein_messages_in_total", "WebSocket messages received.", () => meter.messagesIn);
    counter(
      "skein_bytes_in_total",
      "Total bytes of these WebSocket messages.",
      () => meter.bytesIn,
    );
    counter("skein_messages_out_total", "WebSocket messages sent.", () => meter.messagesOut);
    counter(
      "skein_bytes_out_total",
      "Total bytes of these WebSocket messages.",
      () => meter.bytesOut,
    );
    counter(
      "skein_copies_out_total",
      "Sent messages that repeated the previous one to another client (fan-out).",
      () => meter.copiesOut,
    );
    counter(
      "skein_pauses_total",
      "Times a connection was paused by rate limits.",
      () => meter.pauses,
    );
    counter(
      "skein_dropped_connections_total",
      "Connections dropped at the per-process or per-address limit.",
      () => meter.dropped,
    );

    tally(
      "skein_upgrades_refused_total",
      "WebSockets that were refused.",
      ["reason"],
      meter.upgradesRefused,
    );
    tally("skein_whispers_lost_total", "Presence and cursors.", ["reason"], meter.ephemeralsLost);
    tally(
      "skein_ended_total",
      "Ended sync sessions, by closing side and close code.",
      ["by", "code"],
      meter.ended,
    );
    tally(
      "skein_closed_total",
      "WebSockets closed by this relay, for all protocols.",
      ["code"],
      meter.closed,
    );
    tally(
      "skein_yjs_refused_total",
      "Clients disconnected from Yjs rooms, by limit reached.",
      ["reason"],
      meter.yjsRefused,
    );
    tally(
      "skein_refused_total",
      "Spaces and requests refused without closing the session.",
      ["frame", "code"],
      meter.refused,
    );
    tally(
      "skein_broken_messages_total",
      "WebSocket messages that violated the protocol or a limit.",
      ["error"],
      meter.broken,
    );
    tally(
      "skein_scheduled_pushes_total",
      "Attempts to send a scheduled push.",
      ["outcome"],
      meter.scheduledPushes,
    );
    tally("skein_http_answers_total", "HTTP responses.", ["place", "status"], meter.answers);

    const { backupStatus } = options;
    if (backupStatus !== undefined) {
      gauge(
        "skein_backup_age_seconds",
        "Age of the newest automatic backup; +Inf if there is none.",
        () => backupStatus().ageSeconds ?? Number.POSITIVE_INFINITY,
      );
      gauge("skein_backup_failed", "1 if the last attempt to back up failed.", () =>
        Number(backupStatus().hasFailed),
      );
    }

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
