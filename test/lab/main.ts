/**
 * `pnpm lab` makes real browsers write in one space through real relays, while tabs reload, leader
 * tabs close, networks fail and relays are killed. Afterwards all devices must agree, both in the
 * app's own comparison and on every tab's screen. It prints a timeline and a result, and exits with
 * 1 on failure.
 *
 *   pnpm lab [--tabs 6] [--devices 3] [--minutes 5] [--seed 1] [--cluster]
 *            [--plant tampering | catching-up]
 *
 * The seed determines the actions. Their results also depend on the machine's speed.
 */
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Browser, chromium } from "@playwright/test";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { headlessLaunchOptions } from "../../scripts/chromium.ts";
import { type Device, devicesMax, gather, type Seat } from "./company.ts";
import { type Common, type Deed, nextDeed, nextTrouble, pause } from "./deeds.ts";
import { buildWith, plants, tampering, tamperWith } from "./planted.ts";
import { type Relays, startRelays } from "./relays.ts";
import { judge } from "./verdict.ts";

const pictures = join(import.meta.dirname, "../../build/lab");
const tabsMax = 64;

const { values } = parseArgs({
  options: {
    tabs: { type: "string", default: "6" },
    devices: { type: "string", default: "3" },
    minutes: { type: "string", default: "5" },
    seed: { type: "string", default: "1" },
    cluster: { type: "boolean", default: false },
    plant: { type: "string" },
  },
});

const startedAtMs = performance.now();
const say = (words: string): void => void process.stdout.write(`${words}\n`);
const tell = (who: string, words: string): void => {
  const seconds = (performance.now() - startedAtMs) / 1_000;
  const minutes = String(Math.floor(seconds / 60)).padStart(2, "0");
  say(`${minutes}:${(seconds % 60).toFixed(1).padStart(4, "0")}  ${who.padEnd(14)} ${words}`);
};

interface Settings {
  readonly devices: number;
  readonly tabs: number;
  readonly seed: number;
  readonly minutes: number;
  readonly plant: string | undefined;
}

process.exitCode = await main();

async function main(): Promise<number> {
  const settings = settingsIn();
  if (typeof settings === "string") {
    process.stderr.write(`${settings}\n`);
    return 2;
  }
  const { plant } = settings;
  const app = plant === undefined ? undefined : await buildWith(plant);
  let relays: Relays | undefined;
  let browser: Browser | undefined;
  try {
    relays = await startRelays(values.cluster, app?.folder);
    browser = await chromium.launch({ ...headlessLaunchOptions(), headless: true });
    const complaints = await run(settings, relays, browser);
    for (const complaint of complaints) say(complaint);
    const isGood = complaints.length === 0;
    say(isGood ? "CONVERGED: every tab shows the same, and nothing is lost" : "NOT CONVERGED");
    return isGood ? 0 : 1;
  } finally {
    await browser?.close();
    await relays?.remove();
    await app?.remove();
  }
}

/** Returns the settings, or an error message. */
function settingsIn(): Settings | string {
  const [devices, tabs, seed, minutes] = [
    values.devices,
    values.tabs,
    values.seed,
    values.minutes,
  ].map(Number) as [number, number, number, number];
  const isWhole = (value: number, least: number, most: number) =>
    Number.isInteger(value) && value >= least && value <= most;
  if (!isWhole(devices, 2, devicesMax)) return `--devices is from 2 to ${devicesMax}`;
  if (!isWhole(tabs, devices, tabsMax)) {
    return `--tabs is from ${devices}, one for each device, to ${tabsMax}`;
  }
  if (!isWhole(seed, 0, 0xffff_ffff)) return "--seed is a whole number";
  if (!(minutes > 0)) return "--minutes is more than 0";
  const { plant } = values;
  if (plant !== undefined && !plants.includes(plant)) return `--plant is ${plants.join(" or ")}`;
  return { devices, tabs, seed, minutes, plant };
}

/** Resolves with the failures. */
async function run(
  { seed, minutes, plant, ...counts }: Settings,
  relays: Relays,
  browser: Browser,
): Promise<readonly string[]> {
  const dice = new Prng(seed);
  const onlyRelays = dice.chance(0.5);
  const complaints: string[] = [];
  const devices = await gather({
    browser,
    origin: relays.origin,
    onlyRelays,
    ...counts,
    onPageError: ({ name }, error) => {
      tell(name, `ERROR ${error.message}`);
      complaints.push(`An error in a page of ${name}: ${error.stack ?? error.message}`);
    },
  });
  const seats = devices.flatMap((device) => device.seats);
  tell("all", `are there: ${seats.map(({ name }) => name).join(", ")}`);
  tell("all", onlyRelays ? "reach each other through relays" : "also reach each other directly");

  const common: Common = { notes: ["Welcome"], said: new Set() };
  const untilMs = performance.now() + minutes * 60_000;
  const done = { deeds: 0, troubles: 0 };
  const perform = async (who: string, deed: Deed, seat?: Seat): Promise<void> => {
    tell(who, deed.words);
    try {
      await deed.do();
    } catch (error) {
      tell(who, "could not do that");
      const path = join(pictures, `${seed} ${who}.png`);
      await seat?.tab.page.screenshot({ path }).catch(() => {});
      complaints.push(`${who} could not do this: ${deed.words} (${path})\n${String(error)}`);
    }
  };
  const write = async (seat: Seat, own: Prng): Promise<void> => {
    while (performance.now() < untilMs) {
      await pause(own.between(100, 2_000));
      await perform(seat.name, nextDeed(seat, own, common), seat);
      done.deeds++;
    }
  };
  const trouble = async (own: Prng): Promise<void> => {
    for (;;) {
      await pause(own.between(1_000, 6_000));
      if (performance.now() >= untilMs) return;
      await perform("trouble", nextTrouble(devices, relays, own));
      done.troubles++;
    }
  };
  const parts = seats.map((seat) => write(seat, new Prng(dice.u32())));
  await Promise.all([...parts, trouble(new Prng(dice.u32()))]);
  tell("all", "have stopped, and everything works again");

  if (plant === tampering) await tamper(devices.at(-1), common);
  const verdict = await judge(devices, common);
  const { said, notes } = common;
  say(
    `\nseed ${seed}: ${done.deeds} deeds, ${said.size} messages, ${notes.length} notes, ${done.troubles} troubles`,
  );
  if (verdict.equalAfterMs !== undefined) {
    say(`All hashes were equal ${(verdict.equalAfterMs / 1_000).toFixed(1)} s later.`);
  }
  return [...complaints, ...verdict.complaints];
}

async function tamper(device: Device | undefined, { said }: Common): Promise<void> {
  if (device === undefined) return;
  tell(
    device.name,
    `has another text than “${await tamperWith(device, said)}” in its database now`,
  );
}
