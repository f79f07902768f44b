/** The Prometheus histogram of Redis publish latency. */
import { Histogram } from "prom-client";

export const newPublishTimes = (): Histogram =>
  new Histogram({
    name: "skein_bus_seconds",
    help: "Time for Redis to acknowledge a publication.",
    buckets: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1],
    registers: [],
  });
