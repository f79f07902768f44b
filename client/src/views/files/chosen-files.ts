/**
 * The attachments of a message that has not been sent yet. Each file is encrypted and stored
 * locally while the user types, so that sending is instant. Nothing is uploaded before sending. A
 * stored file is part of the draft and is restored with its text.
 *
 * A file is listed as soon as it is chosen, so a message that is sent next always includes it.
 */
import { type AttachedFile, fileNameOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { Cell } from "../../platform/observable.ts";
import { formatBytes, formatBytesOverLimit, formatNames } from "../../language/formatting.ts";
import { plainName } from "../../model/files/file-label.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { readMarks } from "../../model/files/preview-marks.ts";
import { type FileWarning, leftOutText } from "../../model/files/warning-text.ts";
import { largestChoices } from "./sizes.ts";
import { pictureAt } from "./use-picture.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import type { PostResult } from "../../runtime/chat/api.ts";
import { albumsOf } from "./albums.ts";
import { deviceFailureText } from "./failure-text.ts";
import { prepareFile } from "./prepare/prepare-file.ts";
import { Recording } from "./record-voice.ts";
import { saveBlob } from "./save-blob.ts";

export interface ChosenFile {
  readonly id: number;
  readonly name: string;
  readonly size: number;
  /** The object URL of the preview image. */
  readonly picture: string | undefined;
  readonly state:
    | { readonly kind: "keeping"; readonly bytes: number }
    | { readonly kind: "ready"; readonly file: AttachedFile };
  readonly warnings?: readonly FileWarning[];
  /** The photo as it was chosen, if it can be sent as a smaller copy. It is gone after a reload. */
  readonly original?: Source | undefined;
}

interface Source {
  readonly file: File;
  /** A sort key that places the file after those from before a reload, and before later ones. */
  readonly place: number;
}

interface Work {
  readonly source: Source;
  readonly quit: AbortController;
  readonly isKept: Promise<boolean>;
}

const chosenMax = 50;

const nameOf = ({ object }: AttachedFile) => nameOfObject(object);

const readyIn = (chosen: readonly ChosenFile[]): readonly AttachedFile[] =>
  chosen.flatMap(({ state }) => (state.kind === "ready" ? state.file : []));

const greatest = Math.max(...largestChoices) * 1e6;

/** The file would share a location against the user's setting. */
class LocationStays extends Error {}

export class ChosenFiles {
  readonly all = new Cell<readonly ChosenFile[]>([]);
  /** The reason that a file could not be attached. */
  readonly problem = new Cell<string | undefined>(undefined);
  /** Whether this draft's photos are sent in full size. */
  readonly sendsOriginals = new Cell(false);
  readonly #files: () => Promise<SpaceFiles>;
  readonly #channel: DocumentId;
  readonly #work = new Map<number, Work>();
  /** Work that may still add files. Each resolves with whether it succeeded. */
  readonly #expected = new Set<Promise<boolean>>();
  /** Files are prepared one at a time, because a decoded photo takes up to 270 MB. */
  #queue: Promise<unknown> = Promise.resolve();
  #next = 0;
  #refusal: string | undefined;
  /** Whether photos and videos added from now on keep their GPS coordinates. */
  keepsLocation = false;

  constructor(files: () => Promise<SpaceFiles>, channel: DocumentId) {
    this.#files = files;
    this.#channel = channel;
  }

  /** The ids of the files of a message that is sent now, or undefined if more are expected. */
  get listed(): readonly number[] | undefined {
    return this.#expected.size > 0 ? undefined : this.all.get().map(({ id }) => id);
  }

  /** Clears `problem`, and returns it if it says that a file was refused. */
  takeRefusal(): string | undefined {
    const problem = this.problem.get();
    this.problem.set(undefined);
    return problem === this.#refusal ? problem : undefined;
  }

  /**
   * Makes `say` wait for files that cannot be listed yet, such as those of a stored draft.
   * @param listing resolves once they are listed. The caller reports a failure.
   */
  expect(listing: Promise<unknown>): void {
    const expected = listing.then(
      () => true,
      () => false,
    );
    this.#expected.add(expected);
    void expected.then(() => this.#expected.delete(expected));
  }

  /** Syncs the list with the stored draft, after a reload or a change in another tab. */
  async bringBack(): Promise<void> {
    const files = await this.#files();
    const before = readyIn(this.all.get());
    const drafted = await files.draft(this.#channel);
    const names = new Set(drafted.map(nameOf));
    this.sent(before.filter((file) => !names.has(nameOf(file))));
    const known = new Set([...before, ...readyIn(this.all.get())].map(nameOf));
    const added = drafted
      .filter((file) => !known.has(nameOf(file)))
      .map((file) => {
        const state = { kind: "ready", file } as const;
        return {
          id: this.#next++,
          name: file.name,
          size: file.object.size,
          picture: undefined,
          state,
        };
      });
    this.all.set([...this.all.get(), ...added]);
    for (const { state } of added) void files.claim(this.#channel, state.file);
    for (const { id, state } of added) {
      const { preview } = state.file;
      if (preview === undefined) continue;
      const picture = await pictureAt(files, preview.object, previewPixelsMax);
      // It may have been sent meanwhile.
      if (this.all.get().some((each) => each.id === id)) this.#change(id, { picture });
      else if (picture !== undefined) URL.revokeObjectURL(picture);
    }
  }

  /** @param onSettled called once for each file, when it is in the draft, removed or refused. */
  add(
    chosen: readonly File[],
    bytesMax: number,
    onSettled?: (file: File, problem?: string) => void,
  ): void {
    // Files are rejected at once or while being read. Show the first reason of each kind.
    const reasons: { atOnce?: string; later?: string } = {};
    const refused: string[] = [];
    const refuse = (when: keyof typeof reasons, file: File, why: string) => {
      const { name } = file;
      const isOnlyCopy = file instanceof Recording;
      if (isOnlyCopy) saveBlob(file, name);
      const reason = isOnlyCopy ? `${why} ${t("The recording is in your downloads.")}` : why;
      reasons[when] ??= reason;
      refused.push(t("“{name}”", { name: plainName(name) }));
      const all =
        refused.length > 1
          ? ` ${t("Not attached: {files}.", { files: formatNames(refused) })}`
          : "";
      this.#refusal = Object.values(reasons).join(" ") + all;
      this.problem.set(this.#refusal);
      onSettled?.(file, reason);
    };
    this.problem.set(undefined);
    for (const file of chosen) {
      const problem = this.#problemWith(file, bytesMax);
      if (problem === undefined) {
        const keeping = this.#begin(file, (why) => refuse("later", file, why));
        void keeping.then((isKept) => isKept && onSettled?.(file));
      } else refuse("atOnce", file, problem);
    }
  }

  /** Prepares the photos again, in full size or as smaller copies. */
  setSendsOriginals(sendsOriginals: boolean): void {
    this.sendsOriginals.set(sendsOriginals);
    for (const { id, original } of this.all.get()) {
      const source = original ?? this.#work.get(id)?.source;
      if (source === undefined) continue;
      this.#discard(id);
      this.#change(id, { state: { kind: "keeping", bytes: 0 } });
      void this.#enqueue(id, source, (why) => this.problem.set(why));
    }
  }

  remove(id: number): void {
    this.problem.set(undefined);
    this.#discard(id);
    this.#forget(id);
  }

  #discard(id: number): void {
    const chosen = this.all.get().find((each) => each.id === id);
    this.#work.get(id)?.quit.abort();
    if (chosen?.state.kind !== "ready") return;
    const { file } = chosen.state;
    // If this fails, the leftover data is deleted a day later.
    this.#files()
      .then((files) => files.detach(this.#channel, file))
      .catch(() => {});
  }

  /**
   * Waits until all files are stored, releases them for upload, and returns them. Returns undefined
   * if one failed: `problem` then gives the reason, and the message must not be sent. It also returns
   * undefined if all were removed, which cancels the message.
   * @param listed the value of `listed` when the message was sent.
   */
  async say(listed = this.listed): Promise<readonly AttachedFile[] | undefined> {
    if (listed === undefined) {
      const hasFailed = (await Promise.all(this.#expected)).includes(false);
      if (hasFailed || this.problem.get() !== undefined) return undefined;
    }
    // Ignore files that another tab adds while waiting. They belong to a later message.
    const meant = new Set(listed ?? this.all.get().map(({ id }) => id));
    if (meant.size === 0) return [];
    const running = (): Promise<boolean>[] =>
      [...meant].flatMap((id) => this.#work.get(id)?.isKept ?? []);
    // `setSendsOriginals` can start a file again.
    while (running().length > 0) {
      if ((await Promise.all(running())).includes(false)) return undefined;
    }
    const files = readyIn(this.all.get().filter(({ id }) => meant.has(id)));
    if (files.length === 0) return undefined;
    const lost = await (await this.#files()).say(files);
    this.sent(lost);
    for (const { name } of lost) {
      this.problem.set(
        t("“{name}” is not on this device any more. Please choose it again.", { name }),
      );
    }
    return lost.length > 0 ? undefined : files;
  }

  /**
   * Posts the files that `say` returned, in as many messages as they need. Resolves with the result
   * of the first, which has the text. Files that were not posted stay in the draft.
   */
  async post(
    files: readonly AttachedFile[],
    text: string,
    write: (text: string, album: readonly AttachedFile[]) => Promise<PostResult>,
  ): Promise<PostResult> {
    const [first = [], ...others] = albumsOf(files);
    const result = await write(text, first);
    if (result.kind !== "posted") return result;
    this.sent(first);
    for (const album of others) {
      if ((await write("", album).catch(() => undefined))?.kind !== "posted") {
        this.problem.set(t("These files were not sent. Please try again."));
        break;
      }
      this.sent(album);
    }
    return result;
  }

  /** Removes files from the list because they were sent or no longer exist. */
  sent(files: readonly AttachedFile[]): void {
    for (const { id, state } of this.all.get()) {
      if (state.kind === "ready" && files.includes(state.file)) this.#forget(id);
    }
  }

  /** Checks the size and count limits before the file is read. */
  #problemWith({ name, size }: File, bytesMax: number): string | undefined {
    if (size > bytesMax) {
      const more =
        bytesMax < greatest
          ? ` ${t("You can raise the limit in Settings, under Devices and recovery, Advanced.")}`
          : "";
      return (
        t("“{name}” is {size}; the maximum file size is {limit}.", {
          name,
          size: formatBytesOverLimit(size, bytesMax),
          limit: formatBytes(bytesMax),
        }) + more
      );
    }
    return this.all.get().length < chosenMax
      ? undefined
      : t(
          "You can attach up to {count, plural, one {# file} other {# files}} to a message. Send these first.",
          { count: chosenMax },
        );
  }

  #begin(file: File, onFailed: (why: string) => void): Promise<boolean> {
    const id = this.#next++;
    const name = fileNameOf(file.name);
    const { size } = file;
    const state = { kind: "keeping", bytes: 0 } as const;
    this.all.set([...this.all.get(), { id, name, size, picture: undefined, state }]);
    return this.#enqueue(id, { file, place: Date.now() + id }, onFailed);
  }

  #enqueue(id: number, source: Source, onFailed: (why: string) => void): Promise<boolean> {
    const name = fileNameOf(source.file.name);
    const quit = new AbortController();
    const fail = (error: unknown): boolean => {
      // A file that the user removed does not count as a failure.
      if (quit.signal.aborted) return true;
      this.#forget(id);
      onFailed(
        error instanceof LocationStays
          ? leftOutText(name)
          : (deviceFailureText(error, name) ??
              t(
                "“{name}” could not be read. Folders cannot be sent, and a file that has changed must be chosen again.",
                { name },
              )),
      );
      return false;
    };
    const isKept = this.#queue
      .then(() => this.#store(id, source, quit.signal))
      .then(() => true, fail);
    this.#queue = isKept;
    // A message does not wait for the preparation of a removed file to stop.
    const removed = new Promise<boolean>((resolve) => {
      quit.signal.addEventListener("abort", () => resolve(true));
    });
    this.#work.set(id, { source, quit, isKept: Promise.race([isKept, removed]) });
    return isKept;
  }

  async #store(id: number, source: Source, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { keepsLocation } = this;
    const prepared = await prepareFile(source.file, {
      keepsLocation,
      photoSize: this.sendsOriginals.get() ? "original" : "smaller",
      hasStill: true,
    });
    const { name, content, preview: drawn, warnings } = prepared;
    if (!keepsLocation && warnings.includes("location stays")) throw new LocationStays();
    const image =
      drawn && !(source.file instanceof Recording) && (await readMarks(drawn.bytes)).image;
    signal.throwIfAborted();
    const original = prepared.isReducible ? source : undefined;
    this.#change(id, { name, size: content.size, warnings, original });
    const isShown = this.all.get().some((each) => each.id === id && each.picture !== undefined);
    if (image && image.size > 0 && !isShown)
      this.#change(id, { picture: URL.createObjectURL(image) });
    const { width, height } = drawn ?? { width: 0, height: 0 };
    const files = await this.#files();
    const small = drawn && (await files.keep(drawn.bytes, () => {}, signal));
    const preview = small && { width, height, object: small };
    const onBytes = (bytes: number) => this.#change(id, { state: { kind: "keeping", bytes } });
    const object = await files.keep(content, onBytes, signal);
    const kept = { name, object, preview };
    await files.intoDraft(this.#channel, kept, source.place);
    if (signal.aborted) return files.discard(this.#channel, kept);
    this.#change(id, { state: { kind: "ready", file: kept } });
    this.#work.delete(id);
  }

  #change(id: number, change: Partial<ChosenFile>): void {
    this.all.set(this.all.get().map((each) => (each.id === id ? { ...each, ...change } : each)));
  }

  #forget(id: number): void {
    const chosen = this.all.get().find((each) => each.id === id);
    if (chosen?.picture !== undefined) URL.revokeObjectURL(chosen.picture);
    this.#work.delete(id);
    this.all.set(this.all.get().filter((each) => each.id !== id));
    if (this.all.get().length === 0) this.sendsOriginals.set(false);
  }
}
