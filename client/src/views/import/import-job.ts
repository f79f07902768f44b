/**
 * The state of an import into one space. The import continues if its dialog closes, and a reopened
 * dialog shows its progress.
 */
import { t } from "../../language/t.ts";
import { detectSource } from "../../model/import/detect-source.ts";
import type { DateOrder } from "../../model/import/chats/chat-export.ts";
import { commentsText } from "../../model/import/hidden-comments.ts";
import { memoryFile } from "../../model/import/note-source.ts";
import { previewSheets } from "../../model/import/preview-sheets.ts";
import type { Sheet } from "../../model/import/sheet-files.ts";
import { notesOfSpace } from "../../model/import/space-export.ts";
import { keepNoteOf } from "../../model/import/sources/keep.ts";
import { Unreadable, type Vault } from "../../model/import/vault-file.ts";
import { formatBytes } from "../../language/formatting.ts";
import { Cell } from "../../platform/observable.ts";
import { photoLocationSetting } from "../../model/settings/photo-location.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { rosterOf } from "../../runtime/api/roster.ts";
import type { ImportOptions, ImportProgress, ImportReport } from "../../runtime/api/transfer.ts";
import { showNotice } from "../../ui/notices.tsx";
import { beginWork } from "../common/work.ts";
import { largestOf, largestSetting } from "../files/sizes.ts";
import { setOpen } from "../notes/tree/open-folders.ts";
import {
  type ChosenDestinations,
  type Destination,
  destinationsIn,
  suggestedDestinations,
} from "./chat-destinations.ts";
import { type ChatReport, findChats, type FoundChats, importChats } from "./import-chats.ts";
import { NoArchive, readChosen } from "./read-archive.ts";

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "reading"; readonly progress: ImportProgress | undefined }
  | {
      readonly kind: "chats";
      readonly found: FoundChats;
      readonly offered: readonly Destination[];
      readonly suggested: ChosenDestinations;
    }
  | { readonly kind: "sheets"; readonly vault: Vault; readonly sheets: readonly Sheet[] }
  | { readonly kind: "chats done"; readonly report: ChatReport; readonly found: FoundChats }
  | { readonly kind: "done"; readonly report: ImportReport; readonly privateNotes?: number };

const notesStopped = t("The notes imported so far are in the trash.");

const nothing: ImportReport = {
  top: undefined,
  notes: 0,
  files: 0,
  remarks: [],
  remarksNote: undefined,
};

const jobs = new WeakMap<Space, ImportJob>();

export class ImportJob {
  readonly state = new Cell<State>({ kind: "asking" });
  readonly space: Space;
  readonly #app: Engine;
  #abort: AbortController | undefined;
  #isShown = false;

  static of(app: Engine, space: Space): ImportJob {
    const job = jobs.get(space) ?? new ImportJob(app, space);
    jobs.set(space, job);
    return job;
  }

  private constructor(app: Engine, space: Space) {
    this.#app = app;
    this.space = space;
  }

  /** Records that a dialog is showing the job. Call the returned function when it closes. */
  show(): () => void {
    this.#isShown = true;
    return () => {
      this.#isShown = false;
      if (this.state.get().kind === "reading")
        showNotice(t("The import continues. Keep this tab open."));
      else this.state.set({ kind: "asking" });
    };
  }

  stop(): void {
    this.#abort?.abort();
  }

  /** Imports notes at once. Chats and lists wait for the user's choice. */
  read(chosen: readonly File[]): Promise<void> {
    return this.#step(notesStopped, async (options) => {
      const vault = await readChosen(chosen);
      const bytes = [vault, ...(vault.privateParts ?? [])]
        .flatMap(({ files }) => files)
        .reduce((sum, { size }) => sum + size, 0);
      const { usedBytes = 0, quotaBytes = Number.POSITIVE_INFINITY } = this.#app.storage.get();
      if (bytes > quotaBytes - usedBytes) {
        const free = formatBytes(Math.max(0, quotaBytes - usedBytes));
        const problem = t("It needs {size}, and there is room for {free} on this device.", {
          size: formatBytes(bytes),
          free,
        });
        return { kind: "asking", problem };
      }
      const found = await findChats(vault, options.signal);
      if (found.chats.length > 0 || found.warnings.length > 0) {
        const offered = destinationsIn(this.#app, this.space).filter(({ isOffered }) => isOffered);
        const suggested = suggestedDestinations(this.#app, this.space, found.chats);
        return { kind: "chats", found, offered, suggested };
      }
      const source = detectSource(vault);
      if (source.kind !== "refused" || (await hasKeepNotes(vault, options.signal)))
        return this.#importNotes(vault, options);
      return vault.privateParts?.length
        ? this.#importNotes({ ...vault, files: [] }, options)
        : { kind: "asking", problem: source.message };
    });
  }

  /** Imports the files that belong to no chat. */
  importAsNotes({ vault, notes = vault }: FoundChats): Promise<void> {
    return this.#step(notesStopped, (options) =>
      this.#importNotes({ ...vault, ...notes }, options),
    );
  }

  importWithSheets(vault: Vault, sheets: readonly Sheet[]): Promise<void> {
    return this.#step(notesStopped, (options) => this.#importNotes(vault, options, sheets));
  }

  chooseAgain(): void {
    this.state.set({ kind: "asking" });
  }

  importAsChats(found: FoundChats, order: DateOrder, into: ChosenDestinations): Promise<void> {
    return this.#step(t("The messages imported so far stay."), async (options) => ({
      kind: "chats done",
      found,
      report: await importChats(this.#app, this.space, found, { ...options, order, into }),
    }));
  }

  async #importNotes(
    vault: Vault,
    options: ImportOptions,
    sheets?: readonly Sheet[],
  ): Promise<State> {
    const guessed = sheets ? [] : await previewSheets(vault, rosterOf(this.space), options.signal);
    if (guessed.length > 0) return { kind: "sheets", vault, sheets: guessed };
    let privateNotes = await this.#importPrivate(vault.privateParts ?? [], options);
    const isAllPrivate = privateNotes !== undefined && vault.files.length === 0;
    const report = isAllPrivate
      ? nothing
      : await this.space.importNotes(vault, { ...options, sheets });
    if (report.hidden !== undefined) {
      const file = memoryFile(
        `${t("Hidden comments")}.txt`,
        new Blob([commentsText(report.hidden)]),
      );
      const added = await this.#importPrivate(
        [{ name: vault.name, files: [file], leftOut: [] }],
        options,
      );
      privateNotes = (privateNotes ?? 0) + (added ?? 0);
    }
    if (report.top !== undefined) setOpen(this.space.tag, report.top, true);
    return { kind: "done", report, ...(privateNotes !== undefined && { privateNotes }) };
  }

  /** Notes of conversations also go to "Only me", because their members may not be the same here. */
  async #importPrivate(
    parts: readonly Vault[],
    options: ImportOptions,
  ): Promise<number | undefined> {
    if (parts.length === 0) return undefined;
    const tag = await this.#app.conversations.onlyMe(this.space.within ?? this.space.tag);
    const mine = this.#app.space(tag);
    if (mine === undefined) return undefined;
    let count = 0;
    options.signal.addEventListener("abort", () => {
      if (count > 0)
        showNotice(t("Private notes that were imported completely stay under “Only me”."));
    });
    for (const part of parts)
      count += (await mine.importNotes(await notesOfSpace(part), options)).notes;
    return count;
  }

  async #step(stopped: string, run: (options: ImportOptions) => Promise<State>): Promise<void> {
    const { signal } = (this.#abort = new AbortController());
    const space = this.space.name.get();
    const work = beginWork(
      this.#app,
      this.space,
      t(
        "The import into “{space}” was interrupted. What was imported so far stays. Import the same files again to add the rest.",
        { space },
      ),
    );
    let isRunning = true;
    const onProgress = (progress?: ImportProgress): void => {
      if (isRunning) this.state.set({ kind: "reading", progress });
    };
    const fileBytesMax = largestOf(this.#app.setting(largestSetting).get()) * 1e6;
    const keepsLocation = this.#app.setting(photoLocationSetting).get() === "keep";
    const options = { signal, onProgress, fileBytesMax, keepsLocation };
    onProgress();
    const state = await run(options).catch((error: unknown): State => {
      if (signal.aborted) showNotice(`${t("The import was stopped.")} ${stopped}`);
      return { kind: "asking", ...(!signal.aborted && { problem: errorText(error) }) };
    });
    isRunning = false;
    this.state.set(state);
    if (this.#isShown || signal.aborted) return work.end();
    const missing = missingAfter(state);
    work.end(missing && `${t("The import into “{space}” is incomplete.", { space })} ${missing}`);
    if (missing === undefined) showNotice(t("The import into “{space}” is finished.", { space }));
  }
}

/** Detects Google Keep notes by content, because their file names are not distinctive. */
async function hasKeepNotes({ files }: Vault, signal: AbortSignal): Promise<boolean> {
  for (const file of files) if (await keepNoteOf(file, signal)) return true;
  return false;
}

/** Describes what the import left out, if anything, for a user whose dialog was closed. */
function missingAfter(state: State): string | undefined {
  switch (state.kind) {
    case "asking":
      return state.problem;
    case "chats":
      return t("Chats need your confirmation. Open “Import notes” again.");
    case "sheets":
      return t("Lists need your confirmation. Open “Import notes” again.");
    case "chats done": {
      const [first, ...others] = state.report.warnings;
      return others.length > 0
        ? `${t("{count, plural, one {# file was} other {# files were}} left out.", { count: others.length + 1 })} ${first}`
        : first;
    }
    case "done":
      return state.report.remarks.some(({ kind }) => kind === "left out")
        ? t("The note “Import report” lists the files that were left out.")
        : undefined;
    case "reading":
      return undefined;
  }
}

function errorText(error: unknown): string {
  if (error instanceof NoArchive || error instanceof Unreadable) return error.message;
  const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
  return isFull
    ? t("There is no more room on this device. What was imported so far stays.")
    : t("It could not be read to the end. What was imported so far stays.");
}
