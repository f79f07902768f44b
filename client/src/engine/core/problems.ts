/**
 * The list of this tab's current problems, for display: one per kind and subject, newest last, each
 * removed when resolved. Storage failures from all services are merged here, because they share a
 * cause and a fix.
 */
import { KvFailure } from "@skein/shared/device/kv.ts";
import { NewerRecord } from "@skein/shared/device/records.ts";
import type { Clock } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Trouble } from "../api/trouble.ts";
import { isMissingCode } from "../../platform/missing-code.ts";
import { Cell, Events, type Observable, sameValue } from "../../platform/observable.ts";

/** A write was refused, because the user has no write access. */
export class ReadOnlyError extends Error {
  constructor() {
    super("Read-only members cannot write.");
  }
}

export class Troubles {
  /** Text that is not committed yet, by the note, draft or message that holds it. */
  readonly pendingText = new Map<object, () => string>();
  /**
   * Whether a change is being committed. Drafts do not count, since they have a copy outside the
   * database.
   */
  readonly saving = new Cell(false);
  /** Fires when this tab has recorded a lost write that it must show at once (interrupted-write.ts). */
  readonly onLostWrite = new Events<void>();
  readonly #saving = new Set<object>();
  readonly #clock: Clock;
  readonly #cell = new Cell<readonly Trouble[]>([]);
  /** Current storage failures, by source. The problem ends when the last source recovers. */
  readonly #failing = new Map<string, Trouble>();
  readonly #unwritten = new Set<string>();
  readonly #unsaved = new Cell(false);
  #hasDatabaseEnded = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get all(): Observable<readonly Trouble[]> {
    return this.#cell;
  }

  /** Whether this tab holds user text that could not be stored. */
  get unsaved(): Observable<boolean> {
    return this.#unsaved;
  }

  /**
   * Adds a problem. An existing one of the same kind and subject keeps its time, and is updated
   * only if its kind is in `updatableKinds`.
   */
  raise(trouble: Trouble): void {
    const before = this.#cell.get();
    const known = before.find((each) => subject(each) === subject(trouble));
    if (known === undefined) this.#cell.set([...before, trouble]);
    if (known === undefined || !updatableKinds.has(trouble.kind)) return;
    const now = { ...trouble, atMs: known.atMs };
    if (!sameValue(known, now)) {
      this.#cell.set(before.map((each) => (each === known ? now : each)));
    }
  }

  over(isOver: (trouble: Trouble) => boolean): void {
    const before = this.#cell.get();
    const after = before.filter((each) => !isOver(each));
    if (after.length !== before.length) this.#cell.set(after);
  }

  /** Raises the reason why this tab can store nothing more. It replaces all storage failures. */
  databaseEnded(reason: Trouble): void {
    this.#hasDatabaseEnded = true;
    this.#failing.clear();
    this.raise(reason);
    this.over(({ kind }) => storageKinds.has(kind));
  }

  startSaving(holder: object, text?: () => string): void {
    if (text !== undefined) this.pendingText.set(holder, text);
    this.#saving.add(holder);
    this.saving.set(true);
  }

  finishSaving(holder: object): void {
    this.pendingText.delete(holder);
    this.#saving.delete(holder);
    this.saving.set(this.#saving.size > 0);
  }

  /** Like `storage`, for a source that stores user content. It also sets `unsaved`. */
  writing(source: string, error: unknown): void {
    if (error === undefined) this.#unwritten.delete(source);
    else this.#unwritten.add(source);
    this.#unsaved.set(this.#unwritten.size > 0);
    this.storage(source, error);
  }

  /**
   * Reports a storage error from `source`, any name for the caller. Pass undefined once that source
   * works again. Background work can lose write access at any step, which is no storage failure.
   */
  storage(source: string, error: unknown): void {
    if (this.#hasDatabaseEnded) return;
    const isFailure = error !== undefined && !(error instanceof ReadOnlyError);
    const trouble = isFailure ? this.troubleOf(error) : undefined;
    if (trouble === undefined) this.#failing.delete(source);
    else this.#failing.set(source, trouble);
    const kinds = new Set([...this.#failing.values()].map(({ kind }) => kind));
    this.over(({ kind }) => storageKinds.has(kind) && !kinds.has(kind));
    for (const each of this.#failing.values()) this.raise(each);
  }

  /** Reports the outcome of `work` through `storage`. Resolves with whether it succeeded. */
  async attempt(source: string, work: Promise<unknown>): Promise<boolean> {
    try {
      await work;
      this.storage(source, undefined);
      return true;
    } catch (error) {
      this.storage(source, error);
      return false;
    }
  }

  /** Ends the problems of a removed space, including failures whose source ends with its tag. */
  forgetSpace(space: SpaceTag): void {
    this.over((trouble) => "space" in trouble && trouble.space === space);
    for (const source of this.#failing.keys()) {
      if (source.endsWith(space) && !this.#unwritten.has(source)) this.storage(source, undefined);
    }
  }

  /**
   * @param error why a conversation cannot be opened. Undefined once it opens or is removed from
   * this device.
   */
  opening(space: SpaceTag, error: unknown): void {
    const trouble = error === undefined ? undefined : this.troubleOf(error);
    const isItsOwn = trouble?.kind === "storage failed";
    this.storage(`opening ${space}`, isItsOwn ? undefined : error);
    if (isItsOwn) this.raise({ ...trouble, kind: "not opened", space });
    else this.over((each) => each.kind === "not opened" && each.space === space);
  }

  /**
   * Maps a database or import error to a problem for display. Undefined if the database was closed:
   * the code that closed it has reported the cause, which a follow-up error must not hide.
   */
  troubleOf(error: unknown): Trouble | undefined {
    const atMs = this.#clock.now();
    if (error instanceof NewerRecord) return { kind: "update needed", atMs };
    if (error instanceof KvFailure && error.kind === "closed") return undefined;
    if (error instanceof KvFailure && error.kind === "quota") return { kind: "storage full", atMs };
    if (isMissingCode(error)) return { kind: "not loaded", atMs };
    const detail = error instanceof Error ? error.message : String(error);
    return { kind: "storage failed", atMs, detail };
  }
}

const updatableKinds: ReadonlySet<Trouble["kind"]> = new Set([
  "update ready",
  "damaged",
  "fork",
  "access ended",
]);
/** The kinds that `storage` raises, and ends once their sources recover. */
const storageKinds: ReadonlySet<Trouble["kind"]> = new Set([
  "storage full",
  "storage failed",
  "not loaded",
]);

function subject(trouble: Trouble): string {
  if (
    trouble.kind === "access ended" ||
    trouble.kind === "token needed" ||
    trouble.kind === "relay moved" ||
    trouble.kind === "relay elsewhere" ||
    trouble.kind === "app outdated" ||
    trouble.kind === "relay outdated" ||
    trouble.kind === "snapshot failed" ||
    trouble.kind === "not opened"
  )
    return `${trouble.kind} ${trouble.space}`;
  if (trouble.kind === "fork" || trouble.kind === "damaged" || trouble.kind === "snapshot disputed")
    return `${trouble.kind} ${trouble.space} ${trouble.replica}`;
  return trouble.kind;
}
