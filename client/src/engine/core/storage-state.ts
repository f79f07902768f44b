/**
 * Tracks the browser's storage quota and persistence, and detects eviction. A flag outside the
 * database records that a database existed, so a missing one means that the browser erased it.
 */
import type { StorageState } from "../api/app.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import type { Platform } from "./device.ts";

const unknown: StorageState = {
  usedBytes: undefined,
  quotaBytes: undefined,
  persistent: false,
  isPrivate: false,
};

export class StorageWatch {
  readonly state = new Cell<StorageState>(unknown);
  readonly #platform: Pick<Platform, "storage" | "marks">;
  readonly #mark: string;

  constructor(platform: Pick<Platform, "storage" | "marks">, database: string) {
    this.#platform = platform;
    this.#mark = `${database}/kept`;
  }

  /** Whether a database of this name once held an identity. */
  get wasKept(): boolean {
    try {
      return this.#platform.marks?.getItem(this.#mark) === "1";
    } catch {
      return false;
    }
  }

  rememberKept(): void {
    try {
      this.#platform.marks?.setItem(this.#mark, "1");
    } catch {
      // Without the flag, an eviction just looks like a first visit.
    }
  }

  async look(): Promise<StorageState> {
    const { storage } = this.#platform;
    const [estimate, persistent, isPrivate] = await Promise.all([
      orElse(storage.estimate(), { usedBytes: undefined, quotaBytes: undefined }),
      orElse(storage.persisted(), false),
      orElse(storage.isPrivate(), false),
    ]);
    const state: StorageState = { ...estimate, persistent, isPrivate };
    if (!sameValue(state, this.state.get())) this.state.set(state);
    return state;
  }

  async askToPersist(): Promise<boolean> {
    const granted = await orElse(this.#platform.storage.persist(), false);
    await this.look();
    return granted;
  }
}

async function orElse<T>(answer: Promise<T>, otherwise: T): Promise<T> {
  try {
    return await answer;
  } catch {
    return otherwise;
  }
}
