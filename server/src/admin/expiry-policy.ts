/** Records each change of `SKEIN_IDLE_SPACE_DAYS`, so that members get a full period of notice. */
import type { Registry } from "../store/registry.ts";

type State = Pick<Registry, "state" | "initState">;

interface ExpiryPolicy {
  /** Counts the changes. A state row can be written only once, so each change adds one. */
  readonly change: number;
  /** 0 if spaces do not expire. */
  readonly days: number;
  readonly sinceMs: number;
}

export async function currentPolicy(registry: State): Promise<ExpiryPolicy> {
  let policy: ExpiryPolicy = { change: 0, days: 0, sinceMs: 0 };
  for (;;) {
    const next = await registry.state(`idle-expiry/${policy.change + 1}`);
    if (next === undefined) return policy;
    policy = JSON.parse(next) as ExpiryPolicy;
  }
}

export async function recordPolicy(registry: State, days: number, nowMs: number): Promise<void> {
  const current = await currentPolicy(registry);
  if (current.days === days) return;
  const next: ExpiryPolicy = { change: current.change + 1, days, sinceMs: nowMs };
  await registry.initState(`idle-expiry/${next.change}`, JSON.stringify(next));
}
