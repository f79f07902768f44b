/**
 * Plays voice messages through one audio element that belongs to no screen, so a message plays on
 * when its row is gone. It remembers where each message stopped.
 */
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { mediaHeadBytes, mediaType } from "../../model/files/media-kind.ts";
import { Cell, derived } from "../../platform/observable.ts";
import { playAlone } from "./playback.ts";
import { type VoiceSource, watchSource } from "./voice-source.ts";

export interface Voice extends VoiceSource {
  readonly object: ObjectRef;
  /** The length that its sender gave. */
  readonly seconds: number;
}

interface CurrentVoice {
  readonly name: BlobId;
  readonly seconds: number;
  readonly status: "loading" | "playing" | "paused" | "unsupported";
}

const positionsMax = 100;

export class VoicePlayback {
  readonly current = new Cell<CurrentVoice | undefined>(undefined);
  /** How much of each unfinished message has played, from 0 to 1. */
  readonly positions = new Cell<ReadonlyMap<BlobId, number>>(new Map());
  /** The messages that have a player on the page, once for each player. */
  readonly shown = new Cell<readonly BlobId[]>([]);
  #audio: HTMLAudioElement | undefined;
  /** Ends the current message's download and listeners. */
  #quit = new AbortController();

  /** Call this during a user gesture. */
  play(voice: Voice): void {
    const name = nameOfObject(voice.object);
    const current = this.current.get();
    if (current?.name === name && current.status !== "unsupported") {
      if (current.status === "paused") this.#resume();
      return;
    }
    this.stop();
    this.current.set({ name, seconds: voice.seconds, status: "loading" });
    const audio = (this.#audio ??= document.body.appendChild(document.createElement("audio")));
    // WebKit permits sound once an element has been loaded during a gesture, which a download can
    // outlast.
    audio.load();
    const { signal } = this.#quit;
    this.#load(audio, voice, signal).catch(() => signal.aborted || this.#setStatus("unsupported"));
  }

  pause(): void {
    if (this.current.get()?.status === "loading") this.stop();
    else this.#audio?.pause();
  }

  /** Sets where a message plays from, whether or not it is playing. */
  seek(name: BlobId, share: number): void {
    this.#setPosition(name, share);
    if (this.current.get()?.name === name) this.#moveToPosition();
  }

  /** Unloads the current message, and keeps its position. */
  stop(): void {
    this.#quit.abort();
    this.#quit = new AbortController();
    this.#audio?.removeAttribute("src");
    this.#audio?.load();
    this.current.set(undefined);
  }

  /** Registers a message's player. Returns a function that unregisters it. */
  show(name: BlobId): () => void {
    this.shown.set([...this.shown.get(), name]);
    return () => this.shown.set(this.shown.get().toSpliced(this.shown.get().indexOf(name), 1));
  }

  async #load(audio: HTMLAudioElement, voice: Voice, signal: AbortSignal): Promise<void> {
    const name = nameOfObject(voice.object);
    const unwatch = voice.files.onLeft.on((left) => left === name && this.stop());
    signal.addEventListener("abort", unwatch);
    const isShown = derived([this.shown], (names) => names.includes(name));
    const unwatchSource = watchSource(voice, name, isShown, () => this.stop());
    signal.addEventListener("abort", unwatchSource);
    await untilHere(voice, signal);
    const blob = await playableBlob(voice);
    if (signal.aborted) return;
    if (blob === undefined) return this.#setStatus("unsupported");
    const src = URL.createObjectURL(blob);
    signal.addEventListener("abort", () => URL.revokeObjectURL(src));
    const on = (event: keyof HTMLMediaElementEventMap, listener: () => void): void =>
      audio.addEventListener(event, listener, { signal });
    on("loadedmetadata", () => this.#moveToPosition());
    on("play", () => {
      this.#setStatus("playing");
      playAlone(audio);
    });
    on("pause", () => this.#setStatus(audio.error ? "unsupported" : "paused"));
    on("timeupdate", () => {
      if (audio.readyState === audio.HAVE_NOTHING) return;
      this.#setPosition(name, audio.ended ? 0 : audio.currentTime / this.#seconds());
    });
    on("error", () => this.#setStatus("unsupported"));
    audio.src = src;
    this.#setStatus("paused");
    this.#resume();
  }

  #resume(): void {
    // If playback is denied, the message stays paused. A decoding failure fires `error`.
    this.#audio?.play().catch(() => undefined);
  }

  #moveToPosition(): void {
    const [audio, current] = [this.#audio, this.current.get()];
    if (!audio || !current || audio.readyState === audio.HAVE_NOTHING) return;
    const seconds = (this.positions.get().get(current.name) ?? 0) * this.#seconds();
    if (seconds !== audio.currentTime) audio.currentTime = seconds;
  }

  /** A recording without an index does not know its own length. */
  #seconds(): number {
    const duration = this.#audio?.duration ?? NaN;
    return Number.isFinite(duration) && duration > 0
      ? duration
      : (this.current.get()?.seconds ?? 1);
  }

  #setStatus(status: CurrentVoice["status"]): void {
    const current = this.current.get();
    this.current.set(current && { ...current, status });
  }

  #setPosition(name: BlobId, share: number): void {
    const others = [...this.positions.get()].filter(([other]) => other !== name);
    const own = share > 0 ? [[name, Math.min(1, share)] as const] : [];
    this.positions.set(new Map([...others, ...own].slice(-positionsMax)));
  }
}

/** Downloads the file if it is not on this device. Never resolves if `signal` aborts first. */
function untilHere({ files, object }: Voice, signal: AbortSignal): Promise<void> {
  const place = files.place(object);
  let release: (() => void) | undefined;
  return new Promise((resolve) => {
    const check = (): void => {
      if (place.get().kind === "here") resolve();
      if (place.get().kind !== "away" || release !== undefined) return;
      // Starting the download can call this listener again.
      release = () => undefined;
      release = files.fetch(object);
    };
    signal.addEventListener("abort", place.subscribe(check));
    signal.addEventListener("abort", () => release?.());
    check();
  });
}

/** Undefined if the bytes are not audio or video. */
async function playableBlob({ files, object }: Voice): Promise<Blob | undefined> {
  const blob = await files.open(object, "");
  const type = blob && mediaType(new Uint8Array(await blob.slice(0, mediaHeadBytes).arrayBuffer()));
  return type === undefined ? undefined : blob?.slice(0, blob.size, type);
}

export const voicePlayback = new VoicePlayback();
