/**
 * Plays a batch of merging stories in one world, each in a note of its own. They share the order in
 * which devices connect, because starting a world costs more than a story.
 */
import { isDeepStrictEqual } from "node:util";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { type Person, together } from "../app-people.ts";
import type { AppWorld } from "../app-world.ts";
import { alsoOn } from "../second-device.ts";
import { type Edit, type Fault, faultsIn, type Outcome } from "./checker.ts";
import { createNote, idle, readNote, setOffline, visitBriefly } from "./devices.ts";
import { OpenEditor } from "./open-editor.ts";
import { shuffled, Story } from "./story.ts";

export const storiesPerBatch = 20;

export interface Played {
  readonly story: Story;
  readonly outcome: Outcome;
  readonly faults: readonly Fault[];
}

interface Device extends Person {
  readonly name: string;
  /** The editors that stay open while edits arrive. */
  readonly editors: Map<Story, OpenEditor>;
}

/** Batch 0 has the seeds from 0, batch 1 those from `storiesPerBatch`, and so on. */
export async function playBatch(world: AppWorld, batch: number): Promise<readonly Played[]> {
  const random = new Prng(~batch);
  const devices = await startDevices(world, random);
  const names = devices.map(({ name }) => name);
  const notes = new Map<Story, DocumentId>();
  for (let at = 0; at < storiesPerBatch; at++) {
    const story = new Story(batch * storiesPerBatch + at, names);
    notes.set(story, await createNote(devices[0], story.base));
  }
  await idle(...devices);
  await setOffline(true, ...devices);

  const stage = new Stage(notes);
  for (const device of devices) await stage.write(device, 1);
  for (let visits = random.between(0, 5); visits > 0; visits--) {
    const [device, other] = shuffled(random, devices);
    const kind = random.pick(["short", "short", "long", "long", "writing", "together"] as const);
    const visitors = kind === "together" ? [device, other] : [device];
    for (const visitor of visitors) stage.tell(visitor, `visits (${kind})`);
    if (kind === "short") await visitBriefly(device);
    else {
      await setOffline(false, ...visitors);
      await idle(...visitors);
      if (kind === "writing") await stage.write(device, 0.4);
      await setOffline(true, ...visitors);
    }
    await idle(device);
    if (kind !== "writing") await stage.write(device, 0.4);
  }

  const order = shuffled(random, devices);
  const isAtOnce = random.chance(0.3);
  for (const [at, device] of order.entries()) {
    stage.tell(device, isAtOnce ? "reconnects with the others" : "reconnects");
    await setOffline(false, device);
    if (!isAtOnce) await idle(...order.slice(0, at + 1));
  }
  await idle(...devices);
  return stage.judge(order);
}

async function startDevices(world: AppWorld, random: Prng): Promise<readonly Device[]> {
  world.relay();
  const hasPhone = random.chance(0.5);
  const names = ["Ana", "Ben", "Cy", hasPhone ? "Ana's phone" : "Dee"];
  const people: Person[] = [...(await together(world, ...names.slice(0, hasPhone ? 3 : 4)))];
  if (hasPhone) people.push(await alsoOn(world, people[0]));
  return people.map((person, at) => ({ ...person, name: names[at], editors: new Map() }));
}

class Stage {
  readonly #notes: ReadonlyMap<Story, DocumentId>;
  /** The end of the writer's log once each edit was stored. */
  readonly #stored = new Map<Edit, { readonly device: Device; readonly head: number }>();

  constructor(notes: ReadonlyMap<Story, DocumentId>) {
    this.#notes = notes;
  }

  tell({ name, editors }: Device, event: string): void {
    for (const story of this.#notes.keys()) {
      const role = story.writers.includes(name) ? "" : ", not a writer";
      story.tell(`-- ${name} ${event}${editors.has(story) ? ", editor open" : role}`);
    }
  }

  /** The device edits each note of which it is a writer, with this chance. */
  async write(device: Device, chance: number): Promise<void> {
    const { name, space, editors } = device;
    const sittings = [...this.#notes].map(async ([story, note]) => {
      const { random, edits } = story;
      if (!story.writers.includes(name) || !random.chance(chance)) return;
      const editor = editors.get(story) ?? (await OpenEditor.open(space, note));
      // Opening starts to settle the note, which takes less time than reaching for a key.
      if (!editors.delete(story)) await space.notes.crossings.settle(note);
      for (let count = random.pick([1, 1, 1, 2, 2, 3]); count > 0; count--) {
        await story.edit(name, editor, new Set(edits.filter((edit) => this.#has(device, edit))));
      }
      if (random.chance(0.5)) editors.set(story, editor);
      else await editor.close();
    });
    await Promise.all(sittings);
    await idle(device);
    const head = space.core.head.get();
    for (const { edits } of this.#notes.keys()) {
      for (const edit of edits) this.#stored.getOrInsert(edit, { device, head });
    }
  }

  /** All devices must be online and idle. */
  async judge(devices: readonly Device[]): Promise<readonly Played[]> {
    const notes = [...this.#notes];
    const [first, ...others] = devices;
    // The first reader may still have something to settle or repair.
    for (const [story, id] of notes) {
      if (!first.editors.has(story))
        first.editors.set(story, await OpenEditor.open(first.space, id));
    }
    await idle(...devices);
    const shown = notes.map(([story]) => devices.map(({ editors }) => editors.get(story)?.outcome));
    for (const { editors } of others) for (const editor of editors.values()) await editor.close();
    const again = await Promise.all(
      others.map((device) => Promise.all(notes.map(([, id]) => readNote(device, id)))),
    );
    for (const [, id] of notes) await first.space.notes.crossings.settle(id);
    await idle(...devices);
    const last = notes.map(([story]) => first.editors.get(story)?.outcome);
    for (const editor of first.editors.values()) await editor.close();

    return notes.map(([story], at) => {
      const outcome = shown[at][0] as Outcome;
      const differing = (rule: string, found: readonly (Outcome | undefined)[]): Fault[] => {
        const other = found.find((each) => each && !isDeepStrictEqual(each, outcome));
        return other ? [{ rule, detail: JSON.stringify(other) }] : [];
      };
      const faults = [
        ...faultsIn(story.base, story.edits, outcome),
        ...differing("an open editor shows something else", shown[at]),
        ...differing(
          "another device reads something else",
          again.map((each) => each[at]),
        ),
        ...differing("settling again changed the note", [last[at]]),
      ];
      return { story, outcome, faults };
    });
  }

  #has(device: Device, edit: Edit): boolean {
    const stored = this.#stored.get(edit);
    if (stored === undefined || stored.device === device) return true;
    return (device.space.core.vector.get().get(stored.device.space.core.log) ?? 0) >= stored.head;
  }
}
