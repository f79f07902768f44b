/** What axe finds fault with on a page, which has no frames. */
import type { Page } from "@playwright/test";
import axe, { type RunOptions } from "axe-core";

export interface Look {
  /** A dialog hides the page from everybody, what it is to have as a whole included. */
  readonly isUnderDialog?: boolean;
  readonly onlyColours?: boolean;
  /** The id of the one rule to check, which may be off by default. */
  readonly only?: string;
  /** Selects what is passed over. */
  readonly except?: string;
}

interface Fault {
  readonly id: string;
  readonly nodes: readonly { readonly html: string; readonly failureSummary?: string }[];
}

const ofWholePages = ["landmark-one-main", "page-has-heading-one"];

export async function faultsOf(page: Page, look: Look = {}): Promise<readonly Fault[]> {
  const options: RunOptions = {
    // What holds is not written out, which takes longer than to find it.
    resultTypes: ["violations"],
    ...(look.onlyColours === true && { runOnly: ["color-contrast"] }),
    ...(look.only !== undefined && { runOnly: [look.only] }),
    ...(look.isUnderDialog === true && {
      rules: Object.fromEntries(ofWholePages.map((rule) => [rule, { enabled: false }])),
    }),
  };
  // Over a megabyte, so it stays until the page is loaded anew.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(axe.source);
  return page.evaluate(
    async ([except, own]) => {
      const { run } = (globalThis as unknown as { readonly axe: typeof axe }).axe;
      const { violations } = await run({ exclude: except }, own);
      return violations;
    },
    [look.except === undefined ? [] : [look.except], options] as const,
  );
}
