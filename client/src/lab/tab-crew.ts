/**
 * Drives real tabs of the app from the lab (the sync demo) and collects their reports (serve-commands.ts).
 * They write, reload and go offline, and the leader tab, which owns the network, is closed.
 */
import type { Random } from "@skein/shared/env.ts";
import { Cell } from "../platform/observable.ts";
import { randomWord, between } from "./edit-input.ts";
import {
  labDevice,
  type LabTabCommand,
  type LabTabMessage,
  type LabTabReport,
  labChannelName,
} from "./tab-commands.ts";

export const crewTabs = 4;
const commandEveryMs = 700;
const offlineMs = 3_000;
/** The run starts when all tabs are open, or after this timeout. */
const openWithinMs = 90_000;
/** The duration of the run. The leader tab is closed halfway through. */
const workMs = 30_000;
/** A tab that has not reported for this long is considered loading, and after `goneMs` closed. */
const silentMs = 3_000;
const goneMs = 15_000;

export interface CrewTab extends LabTabReport {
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

const commandsShown = 6;
const idle: CrewState = { tabs: [], isWorking: false, deeds: [], opened: 0, closed: undefined };

export class TabCrew {
  readonly state = new Cell<CrewState>(idle);
  readonly #ports: CrewPorts;
  readonly #channel = new BroadcastChannel(labChannelName);
  readonly #reports = new Map<number, { readonly word: LabTabReport; readonly atMs: number }>();
  /** Until when to repeat "close" to a tab. It expires, as another lab reuses the numbers. */
  readonly #closingUntilMs = new Map<number, number>();
  #openedAtMs = 0;
  /** Undefined while the tabs are opening. */
  #beganAtMs: number | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;

  constructor(ports: CrewPorts) {
    this.#ports = ports;
    this.#channel.addEventListener("message", ({ data }: MessageEvent<LabTabMessage>) => {
      if (data.kind !== "shows") return;
      // The tab was loading and missed the command to close.
      if (ports.now() < (this.#closingUntilMs.get(data.tab) ?? 0))
        return this.#send(data.tab, "close", "");
      this.#reports.set(data.tab, { word: data, atMs: ports.now() });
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
    this.#reports.clear();
    this.#closingUntilMs.clear();
    clearInterval(this.#timer);
    this.#timer = setInterval(() => this.#tick(), commandEveryMs);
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

  #tick(): void {
    const { dice, now } = this.#ports;
    const responsive = this.state.get().tabs.filter(({ isSilent }) => !isSilent);
    const one = responsive[between(dice, 0, responsive.length - 1)];
    this.#show({});
    if (one === undefined) return;
    const { opened, closed } = this.state.get();
    const isLate = now() - this.#openedAtMs > openWithinMs;
    if (this.#beganAtMs === undefined && responsive.length < opened && !isLate) return;
    this.#beganAtMs ??= now();
    const workedMs = now() - this.#beganAtMs;
    if (workedMs > workMs) {
      // Bring back any tab that is still offline at the end.
      for (const { tab, isOffline } of responsive)
        if (isOffline) this.#send(tab, "come online", "");
      this.#show({ isWorking: false });
      return;
    }
    if (closed === undefined && workedMs > workMs / 2) {
      const leader = responsive.find(({ leads }) => leads);
      if (leader !== undefined && responsive.length > 2) {
        this.#show({ closed: leader.tab });
        return this.#do(leader.tab, "close", "(the leader) closes");
      }
    }
    const roll = dice.fraction();
    if (roll < 0.08) return this.#do(one.tab, "reload", "reloads");
    if (roll < 0.16 && !one.isOffline) {
      setTimeout(() => this.#send(one.tab, "come online", ""), offlineMs);
      return this.#do(one.tab, "go offline", "takes the device offline for 3 s");
    }
    const word = randomWord(dice);
    if (roll < 0.4) return this.#do(one.tab, "say", `says “${word}”`, word);
    this.#do(one.tab, "write", `writes “${word}”`, word);
  }

  #do(tab: number, deed: LabTabCommand, words: string, word = ""): void {
    if (deed === "close") this.#closeTab(tab);
    else this.#send(tab, deed, word);
    const deeds = [`Tab ${tab} ${words}`, ...this.state.get().deeds].slice(0, commandsShown);
    this.#show({ deeds });
  }

  #closeTab(tab: number): void {
    this.#send(tab, "close", "");
    this.#reports.delete(tab);
    this.#closingUntilMs.set(tab, this.#ports.now() + 2 * goneMs);
  }

  #send(tab: number, deed: LabTabCommand, word: string): void {
    this.#channel.postMessage({ kind: "do", tab, deed, word } satisfies LabTabMessage);
  }

  #show(part: Partial<CrewState>): void {
    const now = this.#ports.now();
    for (const [tab, { atMs }] of this.#reports) if (now - atMs > goneMs) this.#reports.delete(tab);
    const tabs = [...this.#reports]
      .sort(([one], [two]) => one - two)
      .map(([, { word, atMs }]) => ({ ...word, isSilent: now - atMs > silentMs }));
    this.state.set({ ...this.state.get(), ...part, tabs });
  }
}
