/**
 * Checks convergence: first with the app's own hash comparison, then on the screen of every tab,
 * where each sent message must appear exactly once.
 */
import { expect, type Page } from "@playwright/test";
import type { DeviceTab } from "../browser/harness/device.ts";
import { readWholeChannel, scrollToNewest } from "./channel-reader.ts";
import type { Device, Seat } from "./company.ts";
import { type Common, pause } from "./deeds.ts";

const everybodyWithinMs = 180_000;
const shownWithin = { timeout: 60_000 };

export interface Verdict {
  /** How long it took until all hashes were equal; undefined if they never were. */
  readonly equalAfterMs: number | undefined;
  /** Empty if all is well. */
  readonly complaints: readonly string[];
}

export async function judge(devices: readonly Device[], common: Common): Promise<Verdict> {
  const beganAtMs = performance.now();
  const differences = await compareHashes(devices);
  if (differences.length > 0) return { equalAfterMs: undefined, complaints: differences };
  const equalAfterMs = performance.now() - beganAtMs;
  const seats = devices.flatMap((device) => device.seats);
  return {
    equalAfterMs,
    complaints: [...(await compareScreens(seats, common)), ...(await findLost(seats, common))],
  };
}

/** Starts the comparison on the first device, with the button in the sync panel. */
async function compareHashes(devices: readonly Device[]): Promise<readonly string[]> {
  const asking = devices[0]?.seats[0];
  if (asking === undefined || devices.length < 2) return [];
  const { page } = asking.tab;
  const panel = page.getByRole("region", { name: "Convergence" });
  if (!(await panel.isVisible())) {
    await asking.tab.syncPill.click();
    await asking.tab.openDiagnostics();
  }
  const untilMs = performance.now() + everybodyWithinMs;
  for (;;) {
    const button = panel.getByRole("button", { name: "Verify convergence" });
    await button.click();
    await expect(panel.getByRole("status")).not.toHaveText(/^Comparing/, shownWithin);
    const devicesWords = await panel.getByRole("listitem").allInnerTexts();
    const found = devicesWords.map((words) => words.replaceAll("\n", ": "));
    const isSame = (words: string) => words.includes("Matches this device");
    if (found.length === devices.length - 1 && found.every(isSame)) return [];
    const different = found.filter((words) => words.includes("Differs in"));
    if (different.length > 0) return [...different, await report(page)];
    if (performance.now() > untilMs) {
      const who = found.filter((words) => !isSame(words));
      return [
        `${asking.name} cannot compare with all others: ${who.join("; ") || "nobody is here"}`,
      ];
    }
    await pause(1_000);
  }
}

/** The app's report, with the ids and hashes of the documents that differ. */
async function report(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Copy report" }).click();
  await expect(page.getByText("Report copied")).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function compareScreens(seats: readonly Seat[], { notes }: Common): Promise<string[]> {
  const complaints: string[] = [];
  for (const note of notes) {
    await Promise.all(seats.map(({ tab }) => tab.openNote(note)));
    complaints.push(...(await disagreeing(seats, `“${note}”`, linesOf)));
  }
  await Promise.all(seats.map(({ tab }) => tab.openChannel()));
  const newest = async (tab: DeviceTab) => {
    await scrollToNewest(tab.page);
    return (await tab.messages()).slice(-5);
  };
  return [...complaints, ...(await disagreeing(seats, "#general", newest))];
}

const linesOf = async (tab: DeviceTab): Promise<string[]> => [
  await tab.page.getByRole("textbox", { name: "Title of the note" }).inputValue(),
  ...(await tab.editor.locator("strong").allInnerTexts()),
  ...(await tab.lines()),
];

/** Gives tabs time to render, and reports the differences that remain. */
async function disagreeing(
  seats: readonly Seat[],
  where: string,
  read: (tab: DeviceTab) => Promise<string[]>,
): Promise<string[]> {
  const untilMs = performance.now() + shownWithin.timeout;
  for (;;) {
    const texts = await Promise.all(seats.map(({ tab }) => read(tab)));
    const [first = []] = texts;
    const others = seats.filter((_, at) => !equal(texts[at] ?? [], first));
    if (others.length === 0) return [];
    if (performance.now() > untilMs) {
      return others.map(({ name }) => {
        const theirs = texts[seats.findIndex((seat) => seat.name === name)] ?? [];
        const at = first.findIndex((line, index) => line !== theirs[index]);
        const line = at < 0 ? first.length : at;
        return `${where} in the tab of ${name} has ${quoted(theirs[line])} where that of ${seats[0]?.name} has ${quoted(first[line])}`;
      });
    }
    await pause(500);
  }
}

const equal = (one: readonly string[], two: readonly string[]): boolean =>
  one.length === two.length && one.every((text, at) => text === two[at]);

const quoted = (text: string | undefined): string => (text === undefined ? "nothing" : `“${text}”`);

/** Every message that was sent must appear exactly once in every tab. */
async function findLost(seats: readonly Seat[], { said }: Common): Promise<string[]> {
  const complaints: string[] = [];
  for (const { name, tab } of seats) {
    const shown = await readWholeChannel(tab.page);
    for (const text of said) {
      const times = shown.filter((each) => each === text).length;
      if (times !== 1) complaints.push(`“${text}” is there ${times} times in the tab of ${name}`);
    }
  }
  return complaints;
}
