/** Merges a note's edits by words in the lab (the sync simulator), with the app's own merge. */
import type * as Y from "yjs";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { ContextRecorder } from "@skein/shared/note/edit-context.ts";
import { suggestedText, suggestionsIn } from "@skein/shared/note/suggestions.ts";
import type { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { findCrossings } from "../model/crossings/find-crossings.ts";
import type { UpdateStep } from "../model/crossings/merge-input.ts";
import { Replay } from "../model/crossings/replay.ts";
import { writeMerge } from "../model/crossings/write-merge.ts";
import type { DocumentPorts, TextLine } from "./lab-document.ts";

/** Devices take turns. The first waits too, so that a viewer can read what Yjs alone produces. */
const turnMs = 3_000;

export class LabMerge {
  readonly #ports: DocumentPorts;
  readonly #doc: Y.Doc;
  readonly #authors: NoteAuthors;
  readonly #context: ContextRecorder;
  readonly #steps: UpdateStep[] = [];
  #isDue = false;

  constructor(ports: DocumentPorts, doc: Y.Doc, authors: NoteAuthors) {
    this.#ports = ports;
    this.#doc = doc;
    this.#authors = authors;
    this.#context = new ContextRecorder(doc, ports.tab.replicaId);
  }

  get suggestions(): readonly TextLine[] {
    return suggestionsIn(this.#doc)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((suggestion) => {
        const { name, replaced, by } = suggestion;
        const text = `suggests ${wordingOf(replaced, suggestedText(suggestion))}`;
        return { key: name, units: [{ key: name, text }], depth: 1, ...(by && { by }) };
      });
  }

  /** Call it with all updates that the document is given. */
  receive(updates: readonly TailUpdate[]): void {
    this.#context.saw(updates.map(({ id }) => [id.replica, id.seq]));
    for (const update of updates) {
      const { id, lamport } = update;
      for (const authored of this.#authors.authored([update]))
        this.#steps.push({ ...authored, id, lamport });
    }
    if (this.#isDue || updates.length === 0) return;
    this.#isDue = true;
    this.#ports.actor.after(turnMs * (this.#ports.index + 1), () => this.#settle());
  }

  /** If the note has an unsaved edit there, this writes nothing, and runs again once it is stored. */
  #settle(): void {
    this.#isDue = false;
    if (this.#doc.isDestroyed) return;
    const steps = this.#steps;
    const input = { snapshot: undefined, vector: new Map(), steps, upTo: steps.length };
    // The lab has no members, so each device stands for one.
    const memberOf = (replica: ReplicaId) => replica as string as MemberId;
    const nowMs = this.#ports.env.clock.now();
    writeMerge(this.#doc, findCrossings(new Replay(input), input), { memberOf, nowMs });
  }
}

function wordingOf(replaced: string, text: string): string {
  if (text === "") return `deleting “${replaced.trim()}”`;
  if (replaced === "") return `adding “${text.trim()}”`;
  return `“${text.trim()}” instead of “${replaced.trim()}”`;
}
