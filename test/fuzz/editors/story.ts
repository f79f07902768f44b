/**
 * Three users edit one note concurrently, each with the app's editor and note session. Updates are
 * delivered late and in any causal order. A story is a list of steps, each with its own random
 * seed, so that the shrinker can remove any step and check whether it still fails.
 */
import { Awareness } from "y-protocols/awareness";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { canonicalState } from "@skein/shared/crdt/engine/yjs-canonical.ts";
import type { AuthoredUpdate } from "@skein/shared/crdt/engine/yjs-document.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { followCuts } from "../../../client/src/views/notes/aids/cut-lines.ts";
import { addWritingKeys } from "../../../client/src/views/notes/aids/writing-keys.ts";
import { noteEditor, type NoteEditor } from "../../../client/src/views/notes/editor/note-editor.ts";
import type { OpenNote } from "../../../client/src/runtime/notes/api.ts";
import { Cell } from "../../../client/src/platform/observable.ts";
import type { Input } from "../target.ts";
import { editAtRandom } from "./random-edits.ts";

export const people = ["Ana", "Ben", "Cleo"] as const;

/** Each piece is one step: the user, whether they receive updates or edit, and a seed. */
export function storyOf(seed: number): Input {
  const dice = new Prng(seed);
  const steps = dice.between(20, 140);
  /** Vary the sync frequency from rare to frequent. */
  const hearing = dice.pick([0.02, 0.1, 0.3]);
  return Array.from({ length: steps }, () =>
    Uint8Array.of(
      dice.between(0, people.length - 1),
      Number(dice.chance(hearing)),
      ...dice.bytes(2),
    ),
  );
}

/** A user's updates, and how many entries they had received from each author by then. */
interface Written {
  readonly updates: readonly AuthoredUpdate[];
  readonly after: readonly number[];
}

interface Peer {
  readonly client: number;
  readonly clock: number;
}

/** A failure. The first one ends the story. */
class Trouble extends Error {}

const noteOf = (session: NoteSession<Peer>, awareness: Awareness): OpenNote => ({
  ...{ id: "00" as DocumentId, doc: session.doc, fragment: "content", awareness },
  level: new Cell({ level: "none", otherDevices: 0, seenBy: [] }),
  ...{ readOnly: new Cell(false), trouble: new Cell(undefined) },
  ...{ files: undefined as never, close: () => Promise.resolve() },
  cover: () => () => {},
  hold: () => {},
});

interface Opened {
  readonly session: NoteSession<Peer>;
  readonly editor: NoteEditor;
  readonly awareness: Awareness;
  readonly close: () => void;
}

export class Person {
  readonly written: Written[] = [];
  readonly heard = people.map(() => 0);
  readonly #number: number;
  readonly #onTrouble: (what: string) => void;
  /** Updates received while the note was closed. */
  readonly #missed: AuthoredUpdate[] = [];
  #open: Opened;
  #isOpen = true;
  /** The snapshot saved when the note was closed. */
  #kept: Uint8Array | undefined;
  /** How often it was opened. */
  #count = 0;
  #nowMs = 0;
  #wakesAtMs = Number.POSITIVE_INFINITY;

  constructor(number: number, onTrouble: (what: string) => void, snapshot?: Uint8Array) {
    this.#number = number;
    this.#onTrouble = onTrouble;
    this.#open = this.#opened(
      snapshot === undefined ? this.#freshPeer() : { client: 7, clock: 0 },
      {
        snapshot,
      },
    );
  }

  get session(): NoteSession<Peer> {
    return this.#open.session;
  }

  get editor(): NoteEditor {
    return this.#open.editor;
  }

  get awareness(): Awareness {
    return this.#open.awareness;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  #freshPeer(): Peer {
    return { client: 2 ** 52 + 0x1234_5678 * (this.#number + 1) + this.#count++, clock: 0 };
  }

  #opened(
    first: Peer,
    kept: { readonly snapshot?: Uint8Array | undefined; readonly tail?: readonly AuthoredUpdate[] },
  ): Opened {
    const name = people[this.#number] ?? "";
    const onTrouble = this.#onTrouble;
    let next: Peer | undefined = first;
    const session: NoteSession<Peer> = new NoteSession<Peer>({
      clock: { now: () => this.#nowMs },
      nextPeer: () => {
        const peer = next ?? this.#freshPeer();
        next = undefined;
        return peer;
      },
      emit: (effect) => {
        if (effect.kind === "wake") this.#wakesAtMs = effect.at;
        else if (effect.kind === "persist") {
          const updates = effect.operations.map(({ peer: { client }, update }) => {
            return { client, update };
          });
          this.written.push({ updates, after: [...this.heard] });
          this.heard[this.#number] = this.written.length;
          session.persisted();
        } else if (effect.kind === "observer failed") {
          const { error } = effect;
          onTrouble(`${name}’s editor threw: ${error instanceof Error ? error.stack : "nonsense"}`);
        } else onTrouble(`${name}: ${JSON.stringify(effect)}`);
      },
      ...kept,
    });
    const awareness = new Awareness(session.doc);
    const element = document.body.appendChild(document.createElement("div"));
    const note = noteOf(session, awareness);
    const editor = noteEditor({
      element,
      note,
      user: { member: `0${this.#number}`, name },
      editable: true,
      onStranger: () => onTrouble(`${name} is told of a newer version`),
      onUnbindable: () => onTrouble(`${name}’s editor cannot hold the note`),
      ...{ onPaste: () => {}, onFiles: () => {}, onLink: () => {}, onEdit: () => {} },
    });
    if (editor === undefined) throw new Trouble("a note that no editor can hold");
    const endCuts = followCuts(editor.editor, note);
    const endKeys = addWritingKeys(editor.editor, () => {});
    const close = () => {
      endKeys();
      endCuts();
      editor.destroy();
      awareness.destroy();
      element.remove();
    };
    return { session, editor, awareness, close };
  }

  /** Closes the note. */
  leave(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#open.close();
    this.session.flush();
    this.#kept = this.session.snapshot();
    this.session.close();
  }

  /** Reopens the note and applies the updates received in the meantime. */
  comeBack(): void {
    if (this.#isOpen) return;
    this.#isOpen = true;
    const known = this.session.resumable();
    // The app reuses the client id if nothing else on the device has opened the note since.
    const isSame = known !== undefined && this.#count % 2 === 1;
    const first = isSame ? { ...known.peer, clock: known.clock } : this.#freshPeer();
    this.#open = this.#opened(first, {
      snapshot: this.#kept,
      tail: this.#missed.splice(0),
    });
  }

  /** Sets which other users appear present in the note. */
  meet(others: readonly Person[]): void {
    const { states } = this.#open.awareness;
    for (const client of [...states.keys()]) {
      if (client !== this.session.doc.clientID) states.delete(client);
    }
    for (const { isOpen, session } of others) {
      if (isOpen && session !== this.session) states.set(session.doc.clientID, { mends: true });
    }
  }

  wait(ms: number): void {
    this.#nowMs += ms;
    if (this.#nowMs < this.#wakesAtMs) return;
    this.#wakesAtMs = Number.POSITIVE_INFINITY;
    this.session.woke();
  }

  /** Applies the author's next entry, if its dependencies have arrived. */
  hear(author: number, { written }: Person): boolean {
    const next = written[this.heard[author] ?? 0];
    if (
      next === undefined ||
      next.after.some((seq, of) => of !== author && seq > (this.heard[of] ?? 0))
    )
      return false;
    // Receiving an update may make the editor write.
    this.heard[author] = (this.heard[author] ?? 0) + 1;
    const outcomes = this.#isOpen ? this.session.receive(next.updates) : [];
    if (!this.#isOpen) this.#missed.push(...next.updates);
    const bad = outcomes.find(({ kind }) => kind !== "applied");
    if (bad !== undefined) throw new Trouble(`an update was ${JSON.stringify(bad)}`);
    return true;
  }

  get shown(): string {
    const { doc } = this.editor.editor.state;
    doc.check();
    return JSON.stringify(doc.toJSON(), null, 1);
  }

  end(): void {
    this.leave();
  }
}

/** Yields to the event loop, as a page does between two events. */
export const settle = () => new Promise<void>((done) => void setTimeout(done));

/**
 * Runs a story. Returns the failure, or undefined.
 * @param onStep Receives a description of each step.
 */
export async function tell(
  story: Input,
  onStep: (words: string) => void = () => {},
): Promise<string | undefined> {
  let trouble: string | undefined;
  const onTrouble = (what: string) => (trouble ??= what);
  const onError = (event: ErrorEvent) => {
    onTrouble(`thrown: ${event.error instanceof Error ? event.error.stack : event.message}`);
    event.preventDefault();
  };
  addEventListener("error", onError);
  const all = people.map((_, number) => new Person(number, onTrouble));
  const open = [...all];
  try {
    for (const [who = 0, hears = 0, low = 0, high = 0] of story) {
      const dice = new Prng(low + high * 256);
      const person = all[who];
      if (person === undefined) continue;
      if (hears === 1) hearSome(person, all, dice, onStep);
      else {
        person.wait(dice.between(0, 500));
        editAtRandom(person.editor.editor, dice, (words) => onStep(`${people[who]}: ${words}`));
      }
      // Let errors from microtasks be reported.
      await Promise.resolve();
      if (trouble !== undefined) return trouble;
    }
    await settle();
    for (let round = 0; shareAll(all); round++) {
      await settle();
      if (trouble !== undefined) return trouble;
      if (round > 8) return "they never come to rest: hearing of something makes them write";
    }
    trouble ??= differences(all, open);
    await settle();
    return trouble;
  } catch (error) {
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  } finally {
    removeEventListener("error", onError);
    for (const person of open) person.end();
  }
}

function hearSome(
  person: Person,
  all: readonly Person[],
  dice: Prng,
  onStep: (words: string) => void,
): void {
  const others = all.flatMap((other, author) => (other === person ? [] : [author]));
  for (let left = dice.between(1, 12); left > 0; left--) {
    const author = dice.pick(others);
    const other = all[author];
    if (other === undefined || !person.hear(author, other)) continue;
    onStep(`${people[all.indexOf(person)]}: hears of ${people[author]}`);
  }
}

/** True if there was anything to share. */
export function shareAll(all: readonly Person[]): boolean {
  for (const { session } of all) session.flush();
  let isNews = false;
  for (let progress = true; progress;) {
    progress = false;
    for (const person of all) {
      for (const [author, other] of all.entries()) {
        while (other !== person && person.hear(author, other)) progress = true;
      }
    }
    isNews ||= progress;
  }
  return isNews;
}

function differences(all: readonly Person[], open: Person[]): string | undefined {
  const [first, ...others] = all;
  if (first === undefined) return undefined;
  const state = toHex(canonicalState(first.session.doc));
  const { shown } = first;
  for (const [at, other] of others.entries()) {
    const names = `${people[0]} and ${people[at + 1]}`;
    if (toHex(canonicalState(other.session.doc)) !== state) return `${names} hold different notes`;
    if (other.shown !== shown) return `${names} see different notes:\n${shown}\n${other.shown}`;
  }
  const snapshot = first.session.snapshot();
  if (snapshot === undefined) return "a note that is not saved";
  const later = new Person(0, () => {}, snapshot);
  open.push(later);
  if (later.shown !== shown)
    return `who opens it later sees another note:\n${shown}\n${later.shown}`;
  return undefined;
}
