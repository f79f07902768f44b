/**
 * Makes the built app publish a snapshot of a small space within seconds, and order it pruned. Only
 * thresholds and delays change; by default this takes 10,000 entries.
 */
import { join } from "node:path";
import { type BrowserContext, expect, type Page } from "@playwright/test";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { readFiles } from "./fixture.ts";
import { query, type Store } from "./query.ts";

const policyInBundle = /(?=\{worthEntries:\d)/;

/** Needed before the app of `checkout` starts in a context that will change its policy. */
export async function exposeSnapshotPolicy(
  context: BrowserContext,
  checkout: string,
): Promise<void> {
  const found = Object.entries(readFiles(join(checkout, "client/dist/assets"), ["*.js"])).find(
    ([, bytes]) => policyInBundle.test(String(bytes)),
  );
  if (found === undefined) throw new Error(`The build of ${checkout} has no snapshot policy.`);
  const body = String(found[1]).replace(policyInBundle, "globalThis.snapshotPolicy=");
  await context.route(`**/assets/${found[0]}`, (route) =>
    route.fulfill({ contentType: "text/javascript", body }),
  );
}

const setPolicy = (page: Page, policy: Partial<SnapshotPolicy>): Promise<unknown> =>
  page.evaluate(`Object.assign(snapshotPolicy, ${JSON.stringify(policy)})`);

/** Resolves when the relay has the order to prune, which an owner gives only for a confirmed snapshot. */
export async function confirmSnapshot(store: Store, owner: Page, witness: Page): Promise<void> {
  const prompt = { idleAfterMs: 0, spreadMs: 0, againAfterMs: 200 };
  await setPolicy(witness, prompt);
  await setPolicy(owner, { ...prompt, publishEntries: 1, pruneEntries: 1 });
  await expect
    .poll(() => query(store, "SELECT number FROM orders WHERE NOT done"), { timeout: 90_000 })
    .toHaveLength(1);
  await setPolicy(owner, { publishEntries: 2_000, pruneEntries: 10_000 });
}
