import type { Page } from "@playwright/test";

/** Until the result is called, the page cannot read files whose content starts with "slow". */
export async function holdReads(page: Page): Promise<() => Promise<void>> {
  const gate = await page.evaluateHandle(() => {
    const held = Promise.withResolvers<void>();
    Blob.prototype.arrayBuffer = async function read(this: Blob) {
      const bytes = await new Response(this).arrayBuffer();
      if (new TextDecoder().decode(bytes.slice(0, 4)) === "slow") await held.promise;
      return bytes;
    };
    return held;
  });
  return () => gate.evaluate((held) => held.resolve());
}
