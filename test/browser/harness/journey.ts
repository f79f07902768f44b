/** The shortest complete use of Skein, against a relay however it was started. */
import { type Browser, expect } from "@playwright/test";
import { type Pair, pairUp } from "./people.ts";

/** Two browser profiles share a chat and a note, which both have open at the end. */
export async function shareChatAndNote(browser: Browser, origin: string): Promise<Pair> {
  // Like a real user, this journey continues while background work is still running.
  const pair = await pairUp(browser, { origin }, { waitsForIdle: false });
  const [ana, ben] = [pair.ana.tab, pair.ben.tab];
  await ana.openChannel();
  await ben.openChannel();
  await ana.say("Hello Ben");
  await ben.say("Hello Ana");
  await expect(ben.message("Hello Ben")).toBeVisible();
  await expect(ana.message("Hello Ana")).toBeVisible();
  await ana.newNote("Seeds");
  await ana.type("Beans\nPeas");
  await ben.openNote("Seeds");
  await expect.poll(() => ben.lines()).toEqual(["Beans", "Peas"]);
  return pair;
}
