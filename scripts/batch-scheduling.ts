import { spawnSync } from "node:child_process";

/**
 * Gives this thread and all that it starts Linux's batch policy, under which a thread that wakes up
 * does not interrupt a running one. Chromium's threads otherwise interrupt each other for every
 * message. The priority stays the same. Does nothing where `chrt` is missing.
 */
export function scheduleAsBatch(): void {
  spawnSync("chrt", ["--batch", "--pid", "0", String(process.pid)]);
}
