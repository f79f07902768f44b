import { describe, expect, it } from "vitest";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Navigation, type Steps } from "./navigation.ts";

const space = `/s/${"a".repeat(32)}`;
const [chats, notes, members] = [`${space}/channels`, `${space}/notes`, `${space}/members`];
const chat = (number: number): string => `${space}/c/${String(number).padStart(16, "0")}`;

interface Entry {
  readonly path: string;
  readonly steps?: Steps;
}

/** A tab with the app in it. As in a browser, a traversal ends in a later task. */
class Tab {
  entries: Entry[];
  index = 0;
  navigation: Navigation;
  /** The names of the overlays on screen, and the functions that unmount them. */
  readonly overlays = new Map<string, () => void>();
  readonly #isPhone: boolean;
  #target: number | undefined;

  constructor(path: string, isPhone = true) {
    this.#isPhone = isPhone;
    this.entries = [{ path }];
    this.navigation = this.#load();
  }

  get address(): string {
    return this.entries[this.index]!.path;
  }

  get shown(): string[] {
    return [this.navigation.screens.get().at(-1)!, ...this.overlays.keys()];
  }

  openOverlay(name: string): void {
    const remove = this.navigation.addOverlay(() => this.closeOverlay(name));
    this.overlays.set(name, remove);
  }

  closeOverlay(name: string): void {
    this.overlays.get(name)?.();
    this.overlays.delete(name);
  }

  /** Lets the app's microtasks and all traversals finish. */
  async settle(): Promise<void> {
    await Promise.resolve();
    while (this.#target !== undefined) {
      const target = this.#target;
      this.#target = undefined;
      if (target < 0) this.navigation.onTraversalLost();
      else this.#arrive(target);
      await Promise.resolve();
    }
  }

  /** Presses the browser's Back (-1) or Forward (1). */
  async press(direction: -1 | 1): Promise<void> {
    await this.settle();
    this.#arrive(this.index + direction);
    await this.settle();
  }

  typeAddress(path: string): void {
    if (path === this.address) this.entries[this.index] = { path };
    else this.#push({ path });
    this.navigation.onAddressChanged(path.startsWith("/join") ? undefined : path);
  }

  reload(): void {
    this.navigation.stop();
    this.#target = undefined;
    this.overlays.clear();
    this.navigation = this.#load();
  }

  #arrive(index: number): void {
    this.index = index;
    const { path, steps } = this.entries[index]!;
    if (steps === undefined) this.navigation.onAddressChanged(path);
    else this.navigation.onTraversed(steps);
  }

  #push(entry: Entry): void {
    this.entries = [...this.entries.slice(0, this.index + 1), entry].slice(-50);
    this.index = this.entries.length - 1;
  }

  #load(): Navigation {
    return new Navigation(
      {
        write: (method, steps, path = this.address) => {
          if (method === "pushState") this.#push({ path, steps });
          else this.entries[this.index] = { path, steps };
        },
        goBack: (count) => {
          if (this.#target !== undefined) throw new Error("Two traversals overlap.");
          this.#target = this.index - count;
        },
        isPhone: () => this.#isPhone,
      },
      this.address,
      this.entries[this.index]!.steps,
    );
  }
}

/** Takes random steps, and compares the tab with the stack that a user would expect. */
async function expectWalk(seed: number, isPhone: boolean): Promise<void> {
  const random = new Prng(seed);
  const roll = (below: number): number => random.between(0, below - 1);
  const tab = new Tab(chats, isPhone);
  const tabs = [chats, notes, members];
  let screens = [chats];
  let overlays: string[] = [];
  const expectOpened = (path: string): void => {
    if (isPhone && tabs.includes(path)) screens = screens.filter((each) => tabs.includes(each));
    if (isPhone && tabs.includes(path) && screens.includes(path))
      screens = screens.slice(0, screens.indexOf(path));
    if (screens.at(-1) !== path) screens.push(path);
    overlays = [];
  };
  const anyPath = (): string => (roll(3) === 0 ? tabs[roll(3)]! : chat(roll(4)));
  const openOverlay = (name: string): void => {
    tab.openOverlay(name);
    overlays.push(name);
  };
  const closeOrArrow = (): void => {
    if (overlays.length > 0) return tab.closeOverlay(overlays.pop()!);
    if (screens.length === 1) return;
    tab.navigation.back(chats);
    screens.pop();
  };
  const back = async (): Promise<void> => {
    if (screens.length + overlays.length === 1) return;
    await tab.press(-1);
    (overlays.length > 0 ? overlays : screens).pop();
  };
  const actions: Record<string, (name: string) => void | Promise<void>> = {
    link() {
      const path = anyPath();
      tab.navigation.open(path);
      expectOpened(path);
    },
    overlay: openOverlay,
    "another overlay": openOverlay,
    "replace an overlay"(name) {
      if (overlays.length > 0) closeOrArrow();
      openOverlay(name);
    },
    "button or arrow": closeOrArrow,
    back,
    "back again": back,
    async "type an address"() {
      await tab.settle();
      if (tab.index === 0) return;
      const path = anyPath();
      tab.typeAddress(path);
      expectOpened(path);
    },
    async reload() {
      await tab.settle();
      tab.reload();
      overlays = [];
    },
  };
  const names = Object.keys(actions);
  for (let step = 0; step < 200; step++) {
    // The test of a long session covers the limit on steps.
    const name = screens.length + overlays.length > 30 ? "back" : names[roll(names.length)]!;
    await actions[name]!(`overlay ${step}`);
    const context = `seed ${seed}, step ${step}: ${name}`;
    expect([context, ...tab.shown]).toEqual([context, screens.at(-1), ...overlays]);
    // The next tap comes in the same task, during a traversal, or after it.
    const delay = roll(3);
    if (delay === 1) await Promise.resolve();
    if (delay < 2) continue;
    await tab.settle();
    const depth = screens.length + overlays.length;
    expect([context, tab.address, tab.index + 1]).toEqual([context, screens.at(-1), depth]);
  }
}

describe("a seeded walk of 200 taps and Back presses", () => {
  it.each([
    ["a phone", true],
    ["a wide screen", false],
  ])("has no dead step and no double step on %s", async (_, isPhone) => {
    for (let seed = 1; seed <= 100; seed++) await expectWalk(seed, isPhone);
  });
});

it("the arrow replaces the screen on which the app started with its list", async () => {
  const tab = new Tab(chat(1));
  tab.navigation.back(chats);
  await tab.settle();
  expect(tab.entries.map(({ path }) => path)).toEqual([chats]);
});

it("the Chats tab returns to the space's own route, which shows the same list", async () => {
  const tab = new Tab(space);
  tab.navigation.open(chat(1));
  await tab.settle();
  tab.navigation.open(chats);
  await tab.settle();
  expect([tab.address, tab.index]).toEqual([chats, 0]);
});

it("a redirect keeps a dialog open, and adds no step", async () => {
  const tab = new Tab("/");
  tab.openOverlay("invite");
  await tab.settle();
  tab.navigation.go(chats, true);
  await tab.settle();
  expect(tab.shown).toEqual([chats, "invite"]);
  await tab.press(-1);
  expect([tab.shown, tab.address, tab.index]).toEqual([[chats], chats, 0]);
});

it("a link to a message in the open chat adds no step", async () => {
  const tab = new Tab(chat(1));
  tab.navigation.open(`${chat(1)}/m/1`);
  await tab.settle();
  tab.navigation.go(chat(1), true);
  await tab.settle();
  expect([tab.address, tab.index]).toEqual([chat(1), 0]);
});

it("Forward reopens a screen, but does not stay on a closed overlay's entry", async () => {
  const tab = new Tab(chats);
  tab.navigation.open(chat(1));
  tab.openOverlay("menu");
  await tab.press(-1);
  await tab.press(-1);
  await tab.press(1);
  expect(tab.shown).toEqual([chat(1)]);
  await tab.press(1);
  expect([tab.shown, tab.index]).toEqual([[chat(1)], 1]);
});

it("a pasted invite leaves neither its address nor a step", async () => {
  const tab = new Tab(chats);
  tab.typeAddress("/join/secret");
  expect(tab.entries.map(({ path }) => path)).toEqual([chats, chats]);
  await tab.settle();
  expect(tab.index).toBe(0);
});

it("an address that is typed while an overlay closes is shown", async () => {
  const tab = new Tab(chats);
  tab.openOverlay("settings");
  await tab.settle();
  tab.closeOverlay("settings");
  await Promise.resolve();
  tab.typeAddress(chat(1));
  await tab.settle();
  expect([tab.shown, tab.address, tab.index]).toEqual([[chat(1)], chat(1), 1]);
});

it("Back takes one step at a time through entries that an earlier release wrote", async () => {
  const tab = new Tab(chat(2));
  tab.entries.unshift({ path: chat(1) }, { path: chats });
  tab.index = 2;
  await tab.press(-1);
  expect([tab.shown, tab.index]).toEqual([[chats], 1]);
});

it("a long session stores a bounded number of steps, and Back passes through each screen", async () => {
  const tab = new Tab(chat(0), false);
  for (let number = 1; number <= 100; number++) {
    tab.navigation.open(chat(number));
    await tab.settle();
  }
  expect(Math.max(...tab.entries.map(({ steps }) => steps!.length))).toBeLessThanOrEqual(40);
  for (let number = 99; number > 50; number--) {
    await tab.press(-1);
    expect(tab.shown).toEqual([chat(number)]);
  }
});

it("the address is corrected if the browser has dropped the entry to return to", async () => {
  const tab = new Tab(chats);
  tab.navigation.open(chat(1));
  await tab.settle();
  tab.entries.shift();
  tab.index = 0;
  tab.navigation.back(chats);
  await tab.settle();
  expect([tab.shown, tab.address]).toEqual([[chats], chats]);
});

it("closing an overlay starts no traversal once a reload is due", async () => {
  const tab = new Tab(chats);
  tab.openOverlay("settings");
  await tab.settle();
  tab.closeOverlay("settings");
  expect(tab.navigation.stop()).toBe(true);
  await tab.settle();
  expect(tab.index).toBe(1);
});
