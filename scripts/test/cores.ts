/** The processor cores that suites size their workers by, and how busy they are. */
import { availableParallelism, cpus } from "node:os";

/** Capped, because each worker can run several browsers and servers. */
export const cores: number = Math.min(availableParallelism(), 8);

/** Returns a function that gives the share of the whole machine that was busy since this call. */
export function watchCores(): () => number {
  const [startMs, busyBeforeMs] = [performance.now(), meanBusyMs()];
  return () => Math.min(1, (meanBusyMs() - busyBeforeMs) / (performance.now() - startMs));
}

function meanBusyMs(): number {
  const all = cpus();
  return all.reduce(
    (sum, { times }) => sum + (times.user + times.nice + times.sys + times.irq) / all.length,
    0,
  );
}
