/**
 * Drives real tabs of the app from the lab. They write, reload and go offline, and the leader tab
 * is closed. Each tab reports its content (hand.ts), and this class collects the reports for
 * comparison.
 */
import type { Random } from "@skein/shared/env.ts";
import { Cell } from "../platform/observable.ts";
import { aWord, between } from "./idea.ts";
import { labDevice, type TabDeed, type TabTalk, type TabWord, talkName } from "./tab-talk.ts";

export const crewTabs = 4;
const deedEveryMs = 700;
const offlineMs = 3_000;
/** The run starts when all tabs are open, or after this timeout. */
const openWithinMs = 90_000;
/** The duration of the run. The leader tab is closed halfway through. */
const workMs = 30_000;
/** A tab that has not reported for this long is considered loading, and after `goneMs` closed. */
const silentMs = 3_000;
const goneMs = 15_000;

export interface CrewTab extends TabWord {
  readonly isSilent: boolean;
}

export interface CrewState {
  readonly tabs: readonly CrewTab[];
  readonly isWorking: boolean;
  /** The most recent commands, newest first. */
  readonly deeds: readonly string[];
  /** The number of tabs that the browser allowed to open. */
  readonly opened: number;
  /** The former leader tab, once it has been closed. */
  readonly closed: number | undefined;
}

export interface CrewPorts {
  readonly dice: Random;
  readonly now: () => number;
  /** Returns false if the browser blocked the pop-up. */
  readonly open: (address: string, name: string) => boolean;
}

const deedsShown = 6;
const idle: CrewState = { tabs: [], isWorking: false, deeds: [], opened: 0, closed: undefined };

export class TabCrew {
  readonly state = new Cell<CrewState>(idle);
  readonly #ports: CrewPorts;
  readonly #channel = new BroadcastChannel(talkName);
  readonly #heard = new Map<number, { readonly word: TabWord; readonly atMs: number }>();
  /**
   * Until when to repeat "close" to a tab. It expires, because a lab in another page uses the same
   * tab numbers.
   */
  readonly #closingUntilMs = new Map<number, number>();
  #openedAtMs = 0;
  /** Undefined while the tabs are opening. */
  #beganAtMs: number | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(ports: CrewPorts) {
    this.#ports = ports;
    this.#channel.addEventListener("message", ({ data }: MessageEvent<TabTalk>) => {
      if (data.kind !== "shows") return;
      // The tab was loading and missed the command to close.
      if (ports.now() < (this.#closingUntilMs.get(data.tab) ?? 0))
        return this.#tell(data.tab, "close", "");
      this.#heard.set(data.tab, { word: data, atMs: ports.now() });
      this.#show({});
    });
  }

  begin(): void {
    let opened = 0;
    for (let tab = 1; tab <= crewTabs; tab++) {
      const address = `/?replica=${labDevice}&hand=${tab}`;
      if (this.#ports.open(address, `skein-lab-${tab}`)) opened++;
    }
    this.#openedAtMs = this.#ports.now();
    this.#beganAtMs = undefined;
    this.#heard.clear();
    this.#closingUntilMs.clear();
    clearInterval(this.#timer);
    this.#timer = setInterval(() => this.#turn(), deedEveryMs);
    this.#show({ opened, isWorking: opened > 0, deeds: [], closed: undefined });
  }

  end(): void {
    for (let tab = 1; tab <= crewTabs; tab++) this.#closeTab(tab);
    clearInterval(this.#timer);
    this.state.set(idle);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#closingUntilMs.clear();
  }

  #turn(): void {
    const { dice, now } = this.#ports;
    const here = this.state.get().tabs.filter(({ isSilent }) => !isSilent);
    const one = here[between(dice, 0, here.length - 1)];
    this.#show({});
    if (one === undefined) return;
    const { opened, closed } = this.state.get();
    const isLate = now() - this.#openedAtMs > openWithinMs;
    if (this.#beganAtMs === undefined && here.length < opened && !isLate) return;
    this.#beganAtMs ??= now();
    const workedMs = now() - this.#beganAtMs;
    if (workedMs > workMs) {
      // Bring back any tab that is still offline at the end.
      for (const { tab, isOffline } of here) if (isOffline) this.#tell(tab, "come online", "");
      this.#show({ isWorking: false });
      return;
    }
    if (closed === undefined && workedMs > workMs / 2) {
      const leader = here.find(({ leads }) => leads);
      if (leader !== undefined && here.length > 2) {
        this.#show({ closed: leader.tab });
        return this.#do(leader.tab, "close", "(the leader) closes");
      }
    }
    const luck = dice.fraction();
    if (luck < 0.08) return this.#do(one.tab, "reload", "reloads");
    if (luck < 0.16 && !one.isOffline) {
      setTimeout(() => this.#tell(one.tab, "come online", ""), offlineMs);
      return this.#do(one.tab, "go offline", "takes the device offline for 3 s");
    }
    const word = aWord(dice);
    if (luck < 0.4) return this.#do(one.tab, "say", `says “${word}”`, word);
    this.#do(one.tab, "write", `writes “${word}”`, word);
  }

  #do(tab: number, deed: TabDeed, words: string, word = ""): void {
    if (deed === "close") this.#closeTab(tab);
    else this.#tell(tab, deed, word);
    const deeds = [`Tab ${tab} ${words}`, ...this.state.get().deeds].slice(0, deedsShown);
    this.#show({ deeds });
  }

  #closeTab(tab: number): void {
    this.#tell(tab, "close", "");
    this.#heard.delete(tab);
    this.#closingUntilMs.set(tab, this.#ports.now() + 2 * goneMs);
  }

  #tell(tab: number, deed: TabDeed, word: string): void {
    this.#channel.postMessage({ kind: "do", tab, deed, word } satisfies TabTalk);
  }

  #show(part: Partial<CrewState>): void {
    const now = this.#ports.now();
    for (const [tab, { atMs }] of this.#heard) if (now - atMs > goneMs) this.#heard.delete(tab);
    const tabs = [...this.#heard]
      .sort(([one], [two]) => one - two)
      .map(([, { word, atMs }]) => ({ ...word, isSilent: now - atMs > silentMs }));
    this.state.set({ ...this.state.get(), ...part, tabs });
  }
}
