import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { limits } from "@skein/shared/protocol/limits.ts";
import { HeartbeatSender } from "./beats.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function newListener() {
  const beatsAtMs: number[] = [];
  const listener = {
    spokenAtMs: performance.now(),
    send() {
      beatsAtMs.push(performance.now());
      listener.spokenAtMs = performance.now();
    },
  };
  return { listener, beatsAtMs };
}

describe("heartbeats", () => {
  it("are sent after a log entry, and stop after a period without entries", () => {
    const beats = new HeartbeatSender();
    const { listener, beatsAtMs } = newListener();
    const startMs = performance.now();
    beats.stir(listener);
    vi.advanceTimersByTime(60_000);
    const gapsMs = beatsAtMs.map((atMs, index) => atMs - (beatsAtMs[index - 1] ?? startMs));
    expect(Math.max(...gapsMs)).toBeLessThanOrEqual(limits.beatAfterMs);
    const lastMs = (beatsAtMs.at(-1) ?? 0) - startMs;
    expect(lastMs).toBeGreaterThan(limits.beatsForMs - limits.beatAfterMs);
    expect(lastMs).toBeLessThanOrEqual(limits.beatsForMs);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("go to at most 1,000 connections at once, and the 1,001st gets them only after the others fall idle", () => {
    const beats = new HeartbeatSender();
    const crowd = Array.from({ length: 1_001 }, newListener);
    const last = crowd.at(-1);
    for (let entry = 0; entry < 2; entry++) {
      for (const { listener } of crowd) beats.stir(listener);
      vi.advanceTimersByTime(limits.beatsForMs / 2);
    }
    expect(crowd.filter(({ beatsAtMs }) => beatsAtMs.length > 0)).toHaveLength(1_000);
    expect(last?.beatsAtMs).toEqual([]);
    vi.advanceTimersByTime(limits.beatsForMs);
    if (last !== undefined) beats.stir(last.listener);
    vi.advanceTimersByTime(limits.beatAfterMs);
    expect(last?.beatsAtMs).not.toEqual([]);
  });

  it("are sent when an active connection has been silent for the heartbeat interval, and are not repeated sooner", () => {
    const beats = new HeartbeatSender();
    const startMs = performance.now();
    const lines = [10, 40, 70, 230].map((entryEveryMs) => {
      const line = {
        entryEveryMs,
        spokenAtMs: startMs,
        filledGapsMs: [] as number[],
        send() {
          line.filledGapsMs.push(performance.now() - line.spokenAtMs);
          line.spokenAtMs = performance.now();
        },
      };
      return line;
    });
    let longestGapMs = 0;
    for (let ms = 0; ms < 2_000; ms++) {
      for (const line of lines) {
        longestGapMs = Math.max(longestGapMs, performance.now() - line.spokenAtMs);
        if (ms % line.entryEveryMs > 0) continue;
        beats.stir(line);
        line.spokenAtMs = performance.now();
      }
      vi.advanceTimersByTime(1);
    }
    expect(longestGapMs).toBeLessThanOrEqual(limits.beatAfterMs);
    expect(lines.slice(0, 2).map(({ filledGapsMs }) => filledGapsMs.length)).toEqual([0, 1]);
    const laterGapsMs = lines.flatMap(({ filledGapsMs }) => filledGapsMs.slice(1));
    expect(Math.min(...laterGapsMs)).toBeGreaterThan(0.9 * limits.beatAfterMs);
    vi.advanceTimersByTime(limits.beatsForMs);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("are skipped while other messages are being sent", () => {
    const beats = new HeartbeatSender();
    const [busy, quiet] = [newListener(), newListener()];
    for (let entry = 0; entry < 100; entry++) {
      for (const { listener } of [busy, quiet]) beats.stir(listener);
      busy.listener.spokenAtMs = performance.now();
      vi.advanceTimersByTime(limits.beatAfterMs / 4);
    }
    expect(busy.beatsAtMs).toEqual([]);
    expect(quiet.beatsAtMs.length).toBeGreaterThan(10);
  });
});
