/**
 * Keeps a note and a room of any Yjs editor equal by content. They are two documents: what one says in Yjs'
 * own terms never enters the other, so that the note's updates stay its members' own.
 *
 *      note ──────────┐                        ┌────────── content   ┐
 *                     ├── merge ── hold ───────┤                     ├ one Yjs document, the room
 *      (this member) ─┘     ▲                  └────────── common    ┘
 *                           └───────────────────────────────┘
 *
 * What both had in common last stands in the room itself, beside the content and changed in one transaction
 * with it. So it is never newer or older than the room, whoever carries on from there: this tab after a
 * reload, another device, or anybody after the relay has lost a day.
 *
 * 1. Nobody's change is undone by what the other side has not heard yet.
 * 2. What a member wrote stays until somebody who has read it takes it away.
 * 3. Nothing in the note goes because a note could not hold it, or an editor did not know it.
 */
import type * as Y from "yjs";
import type { Loss } from "../api/notes.ts";
import { type Content, sizeOf } from "../../model/content/content.ts";
import { isGreatLoss } from "../../model/content/great-loss.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { merge } from "../../model/content/merge.ts";
import { NoteForm } from "../../model/content/note-form.ts";
import { bridgesOf, commonOf, contentOf, lossKey } from "./room.ts";
import { Unread } from "../../model/content/unread.ts";

/** More than a note takes at once by pasting, and far less than a room may hold. */
const sizeMax = 4_000_000;

/** The origin of what the bridge writes: in no editor's history of undoing. */
export const bridgeOrigin = "skein/bridge";

export class Bridge {
  readonly #doc: Y.Doc;
  readonly #note: LiveContent;
  readonly #room: LiveContent;
  readonly #common: LiveContent;
  readonly #form = new NoteForm();
  readonly #unread: Unread;

  constructor(note: Y.XmlFragment, room: Y.Doc) {
    this.#doc = room;
    this.#note = new LiveContent(note);
    this.#room = new LiveContent(contentOf(room));
    this.#common = new LiveContent(commonOf(room));
    this.#unread = new Unread(room);
  }

  /** The room's document is about to take this in. */
  hear(update: Uint8Array): void {
    this.#unread.hear(update);
  }

  /**
   * Makes both what they have become together. The room's document must be what the relay has. Or does
   * nothing: so much is gone from the room that a person must say what is meant, or so much was put there
   * that it would be a burden to everybody who has the note.
   */
  join(): "joined" | "great loss" | "too large" {
    const common = this.#common.content;
    if (sizeOf(this.#room.content) > sizeMax + sizeOf(this.#note.content)) return "too large";
    const room = this.#unread.restored(common, this.#room.content);
    const bridges = bridgesOf(this.#doc);
    if (!bridges.has(lossKey) && !isGreatLoss(common, room)) {
      this.#become(merge(common, this.#note.content, room));
      return "joined";
    }
    // Stays so for whoever carries on.
    if (!bridges.has(lossKey)) bridges.set(lossKey, true);
    return "great loss";
  }

  /** What is gone from the room is put back there, or taken out of the note as well. */
  settle(loss: Loss): void {
    const [common, room] = [this.#common.content, this.#room.content];
    const meant = loss === "take out" ? room : united(common, room);
    this.#become(merge(common, this.#note.content, meant));
    bridgesOf(this.#doc).delete(lossKey);
  }

  close(): void {
    this.#unread.close();
    for (const each of [this.#note, this.#room, this.#common]) each.close();
  }

  #become(content: Content): void {
    const [note, room] = [this.#note.content, this.#room.content];
    const allowed = this.#form.allow(content, note, room);
    const held = this.#form.hold(allowed, note);
    this.#note.put(held, bridgeOrigin);
    this.#doc.transact(() => {
      this.#room.put(allowed, bridgeOrigin);
      this.#common.put(held, bridgeOrigin);
    }, bridgeOrigin);
  }
}

/** All that either has. Of lines of which only the frame was left, nothing. */
function united(common: Content, room: Content): Content {
  const [known, there] = [common, room].map((content) => new Set(content.map(({ key }) => key)));
  const both = common.filter(({ key }) => there?.has(key));
  const added = room.filter(({ key, isBlank }) => !isBlank || known?.has(key));
  return merge(both, common, added);
}
