/** Runs the code block of "Add a feature" in docs/architecture.md, unchanged. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Feature } from "@skein/client/engine/feature.ts";
import { appFeatures } from "@skein/client/runtime/features.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { expect, it, onTestFinished, vi } from "vitest";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type Tab } from "../../support/app-world.ts";

interface Stars {
  add(document: DocumentId): Promise<unknown>;
  count(document: DocumentId): Promise<number | undefined>;
}

const starsIn = (tab: Tab, tag: SpaceTag): Stars =>
  (spaceOf(tab, tag) as unknown as { stars: Stars }).stars;

async function loadExample(): Promise<Feature> {
  const page = readFileSync(join(import.meta.dirname, "../../../docs/architecture.md"), "utf8");
  const [, code = ""] = /^## Add a feature$.*?^```ts\n(.*?)^```$/ms.exec(page) ?? [];
  // Packages resolve only inside the repository. The example's relative imports are only types.
  const folder = mkdtempSync(join(import.meta.dirname, "../../.dist-example-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "feature.ts");
  writeFileSync(file, code);
  return ((await import(file)) as { starsFeature: Feature }).starsFeature;
}

it("the documented feature counts the stars of two devices, in leader and follower tabs", async () => {
  const features = [...appFeatures, await loadExample()];
  const world = new AppWorld();
  onTestFinished(() => world.end());
  world.relay();
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { tag } = ana.space;
  const { general, settings } = ana.space.core.documents;

  ana.tab.close();
  const leader = await ana.browser.tab({ features });
  await vi.waitFor(() => expect(leader.app.role.isLeading).toBe(true), eventually);
  const follower = await ana.browser.tab({ features });
  await starsIn(follower, tag).add(general);
  await starsIn(follower, tag).add(general);
  await vi.waitFor(async () => {
    expect(await starsIn(follower, tag).count(general)).toBe(1);
    // Ben does not have the feature yet, so his device parks both operations.
    expect(ben.space.core.vector.get().get(ana.space.core.log)).toBe(
      spaceOf(follower, tag).core.head.get(),
    );
  }, eventually);

  ben.tab.close();
  const remote = await ben.browser.tab({ features });
  await starsIn(remote, tag).add(general);
  for (const tab of [leader, follower, remote]) {
    const stars = starsIn(tab, tag);
    await vi.waitFor(async () => expect(await stars.count(general)).toBe(2), eventually);
    expect(await stars.count(settings)).toBe(0);
  }
  expect(follower.app.role.isLeading).toBe(false);
});
