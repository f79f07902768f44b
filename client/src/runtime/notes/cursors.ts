/**
 * Syncs the cursors in one open note through the editor's y-protocols awareness. A remote state is
 * accepted only under a client id that is derived from the sending replica, so nobody can move
 * another's cursor. A state's content is still unchecked input for the views.
 */
import { isMalformed, type Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { applyAwarenessUpdate, Awareness, encodeAwarenessUpdate } from "y-protocols/awareness";
import type * as Y from "yjs";
import { Scheduler, type Timer } from "../../platform/scheduler.ts";

/** At most 20 updates a second. */
const sendEveryMs = 50;
/**
 * The limit on clients per update. A tab has one cursor in a note, but an update may also remove
 * its previous client id.
 */
const clientsMax = 4;
const stateBytesMax = 8_192;

interface Changes {
  readonly added: readonly number[];
  readonly updated: readonly number[];
  readonly removed: readonly number[];
}

const remoteOrigin = Symbol("from outside");

export class Cursors {
  readonly awareness: Awareness;
  readonly #send: (update: Uint8Array) => void;
  readonly #isSaved: () => boolean;
  readonly #timer: Timer;
  readonly #senders = new Map<number, ReplicaId>();
  /** The cursor is held back because it points into text that others do not have yet. */
  #isWaiting = false;

  /** @param isSaved whether everything typed so far is committed to the log. */
  constructor(
    doc: Y.Doc,
    send: (update: Uint8Array) => void,
    isSaved: () => boolean,
    scheduler = new Scheduler(),
  ) {
    this.awareness = new Awareness(doc);
    this.#send = send;
    this.#isSaved = isSaved;
    this.#timer = scheduler.timer();
    this.awareness.on("update", ({ added, updated, removed }: Changes, origin: unknown) => {
      if (origin === remoteOrigin) return;
      const { clientID } = this.awareness;
      if (removed.includes(clientID)) this.#sendNow();
      else if (added.includes(clientID) || updated.includes(clientID)) this.#sendSoon();
    });
  }

  /** Whether another tab or device shows the note. A program that only syncs it names no user. */
  get isWatched(): boolean {
    const { states, clientID } = this.awareness;
    return [...states].some(([client, state]) => client !== clientID && state["user"]);
  }

  /** The devices that show the note to a user. */
  get watchers(): readonly ReplicaId[] {
    const { states } = this.awareness;
    return [...this.#senders].flatMap(([client, replica]) =>
      states.get(client)?.["user"] ? [replica] : [],
    );
  }

  /** Moves the local cursor to the document's new client id. */
  follow(client: number): void {
    const { awareness } = this;
    if (client === awareness.clientID) return;
    const state = awareness.getLocalState();
    awareness.setLocalState(null);
    awareness.clientID = client;
    awareness.setLocalState(state);
  }

  /**
   * Applies a remote update.
   * @param isTheirs whether a client id is derived from the sender.
   */
  hear(update: Uint8Array, sender: ReplicaId, isTheirs: (client: number) => boolean): void {
    const clients = clientsOf(update);
    if (isMalformed(clients) || !clients.every(isTheirs)) return;
    const { awareness } = this;
    if (clients.includes(awareness.clientID)) return;
    const isNew = clients.some((client) => !awareness.states.has(client));
    try {
      applyAwarenessUpdate(awareness, update, remoteOrigin);
    } catch {
      // The state is not valid JSON, so it is ignored.
      return;
    }
    for (const client of clients) this.#senders.set(client, sender);
    for (const client of this.#senders.keys())
      if (!awareness.states.has(client)) this.#senders.delete(client);
    // The sender opened the note after this tab, and has not seen its cursor.
    if (isNew) this.#sendSoon();
  }

  tell(): void {
    if (this.awareness.getLocalState() !== null) this.#sendSoon();
  }

  /** Called when more edits are committed. */
  saved(): void {
    if (this.#isWaiting) this.#sendNow();
  }

  close(): void {
    this.awareness.destroy();
    this.#timer.cancel();
  }

  #sendSoon(): void {
    if (this.#isWaiting || this.#timer.isSet) return;
    this.#timer.start(sendEveryMs, () => {
      if (this.#isSaved()) this.#sendNow();
      else this.#isWaiting = true;
    });
  }

  #sendNow(): void {
    this.#timer.cancel();
    this.#isWaiting = false;
    const { awareness } = this;
    this.#send(encodeAwarenessUpdate(awareness, [awareness.clientID]));
  }
}

/**
 * The client ids in an update, whose layout is `list(client varint ‖ clock varint ‖ state text)`.
 */
function clientsOf(update: Uint8Array): number[] | Malformed {
  return decode(update, (reader) =>
    reader.list(clientsMax, (from) => {
      const client = from.varint();
      from.varint();
      from.bytes(stateBytesMax);
      return client;
    }),
  );
}
