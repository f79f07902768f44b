/** Random user actions and faults for the lab, performed in real pages. */
import { expect } from "@playwright/test";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import type { DeviceTab } from "../browser/harness/device.ts";
import { openTab } from "../browser/harness/device.ts";
import type { Device, Seat } from "./company.ts";
import type { Relays } from "./relays.ts";

/** The available notes, and all messages sent so far. */
export interface Common {
  readonly notes: string[];
  readonly said: Set<string>;
}

export interface Deed {
  /** For the timeline. */
  readonly words: string;
  readonly do: () => Promise<void>;
}

const patient = { timeout: 60_000 };
const notesMax = 4;
const vocabulary =
  "tide lamp north salt rope harbour light fog bell wind gull stone boat map star oar wave sand".split(
    " ",
  );

/** Chooses a user's next action in their tab. */
export function nextDeed(seat: Seat, dice: Prng, common: Common): Deed {
  const word = dice.pick(vocabulary);
  const kind = dice.between(0, 99);
  const inTab = (words: string, body: (tab: DeviceTab) => Promise<void>): Deed => ({
    words,
    do: () => seat.take(body),
  });
  if (kind < 6 && common.notes.length < notesMax) {
    const title = `${seat.device.name}’s ${word} ${common.notes.length + 1}`;
    return inTab(`makes the note “${title}”`, async (tab) => {
      await tab.newNote(title);
      common.notes.push(title);
      await saved(tab);
    });
  }
  if (kind < 45) {
    const text = `${word} ${dice.between(100, 999)}, says ${seat.name}`;
    return inTab(`says “${text}”`, async (tab) => {
      if (!(await tab.composer.isVisible())) await tab.openChannel();
      await tab.say(text);
      await expect(tab.tick(text).last()).not.toHaveText(/Saving/, patient);
      common.said.add(text);
    });
  }
  const note = dice.pick(common.notes);
  const how = dice.between(0, 9);
  const words = how === 0 ? `makes a word of “${note}” bold` : `writes “${word}” in “${note}”`;
  return inTab(words, async (tab) => {
    const title = tab.page.getByRole("textbox", { name: "Title of the note" });
    const isOpen = (await title.isVisible()) && (await title.inputValue()) === note;
    // A device that was offline may not have the note yet, so fall back to one that all have.
    const isThere = await tab.page.getByRole("link", { name: note }).first().isVisible();
    if (!isOpen) await tab.openNote(isThere ? note : "Welcome");
    const { keyboard } = tab.page;
    if (how < 4) {
      await tab.editor.click();
      await keyboard.press("Control+End");
    } else await tab.editor.locator("p, li").last().click();
    if (how === 0) {
      await keyboard.press("Control+Shift+ArrowLeft");
      await keyboard.press("Control+b");
      await keyboard.press("ArrowRight");
    } else {
      await keyboard.type(` ${word}`, { delay: dice.between(5, 60) });
      if (how === 9) await keyboard.press("Enter");
    }
    await saved(tab);
  });
}

const saved = (tab: DeviceTab): Promise<void> =>
  expect(tab.noteLevel).not.toHaveText(/Saving/, patient);

/** Chooses the next fault, which is reverted by the time its action finishes. */
export function nextTrouble(devices: readonly Device[], relays: Relays, dice: Prng): Deed {
  const device = dice.pick(devices);
  const seat = dice.pick(device.seats);
  const forMs = dice.between(1_000, 8_000);
  const forWords = `for ${(forMs / 1_000).toFixed(1)} s`;
  const kind = dice.between(0, 9);
  if (kind < 3) {
    return {
      words: `${seat.name} reloads`,
      do: () => seat.take(async ({ page }) => void (await page.reload())),
    };
  }
  if (kind < 5) {
    return {
      words: `${device.name} closes the tab that leads, and opens another`,
      do: () => {
        const leader = device.leader ?? seat;
        return leader.take(async ({ page }) => {
          const address = page.url();
          await page.close();
          await pause(forMs / 4);
          leader.tab = await openTab(device.context, address);
        });
      },
    };
  }
  if (kind < 8) {
    return {
      words: `${device.name} has no network ${forWords}`,
      do: async () => {
        await device.context.setOffline(true);
        await pause(forMs);
        await device.context.setOffline(false);
      },
    };
  }
  return {
    words: `a relay is killed, and started again after ${(forMs / 1_000).toFixed(1)} s`,
    do: async () => {
      const start = await relays.kill();
      await pause(forMs);
      await start();
    },
  };
}

export const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, ms));
