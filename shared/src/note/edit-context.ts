/**
 * Records in a note what its writer had seen (docs/protocol/notes.md#crossed-edits), so that any
 * device can tell from the updates alone which edits were made apart.
 */
import * as Y from "yjs";
import { prefixOf, type ReplicaId } from "../id/id.ts";
import { contextTag } from "./context-tag.ts";

/** It holds for the update that contains it, and for that client's later ones. */
export interface EditContext {
  /** The prefix of the writer's replica. */
  readonly writer: string;
  /** For each other replica's prefix, the last entry that the writer's document included. */
  readonly seen: ReadonlyMap<string, number>;
  /** The prefixes of the replicas whose cursors the writer had in view. */
  readonly inView: ReadonlySet<string>;
  /** The writer's Yjs clock when `inView` last changed. */
  readonly inViewSince: number;
}

/** The key in `meta` under which a device lists the lines that it has merged. */
export const settledKey = "settled";
const keyPrefix = "context ";
/** Each context names every writer, so keeping all would take quadratic space. */
const contextsMax = 16;

const metaOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("meta");

/** Undefined if `value` is not a valid context. */
export function contextIn(value: unknown): EditContext | undefined {
  const [tag, writer, seen, inView, since] = Array.isArray(value)
    ? (value as readonly unknown[])
    : [];
  if (tag !== contextTag || typeof seen !== "object" || !seen || !Array.isArray(inView))
    return undefined;
  return {
    writer: String(writer),
    seen: new Map(Object.entries(seen).filter(([, seq]) => typeof seq === "number")),
    inView: new Set(inView.map(String)),
    inViewSince: Number(since),
  };
}

/** The latest context of a Yjs client. Undefined if it has recorded none, or long ago. */
function contextOf(doc: Y.Doc, client: number): EditContext | undefined {
  const [meta, key] = [metaOf(doc), keyPrefix + client];
  return meta._map.get(key)?.id.client === client ? contextIn(meta.get(key)) : undefined;
}

/** The latest contexts, by Yjs client. */
export function contextsIn(doc: Y.Doc): ReadonlyMap<number, EditContext> {
  const clients = [...metaOf(doc).keys()]
    .filter((key) => key.startsWith(keyPrefix))
    .map((key) => Number(key.slice(keyPrefix.length)));
  return new Map(
    clients.flatMap((client) => {
      const context = contextOf(doc, client);
      return context ? [[client, context]] : [];
    }),
  );
}

/** Whether two writers had each other's cursors in view. Their edits count as made in turn. */
export const areLive = (a: EditContext | undefined, b: EditContext | undefined): boolean =>
  a !== undefined && b !== undefined && a.inView.has(b.writer) && b.inView.has(a.writer);

type CharId = Pick<Y.ID, "client" | "clock">;

/** Whether two characters were written apart, as far as their writers' latest contexts can tell. */
export function wroteApart(doc: Y.Doc, a: CharId, b: CharId): boolean {
  const [one, other] = [contextOf(doc, a.client), contextOf(doc, b.client)];
  if (one === undefined || other === undefined || one.writer === other.writer) return false;
  return !areLive(one, other) || a.clock < one.inViewSince || b.clock < other.inViewSince;
}

/** Adds the writer's context to each local edit before which it has changed. */
export class ContextRecorder {
  readonly #doc: Y.Doc;
  readonly #writer: string;
  readonly #seen = new Map<string, number>();
  /** The clients whose edits have arrived since the last record. -1 stands for a snapshot. */
  readonly #heard = new Set<number>();
  /** The contexts in the note at the time of the last record. */
  #known: ReadonlyMap<number, EditContext> | undefined;

  constructor(doc: Y.Doc, own: ReplicaId, watchers: () => readonly ReplicaId[] = () => []) {
    this.#doc = doc;
    this.#writer = prefixOf(own);
    doc.on("afterTransaction", ({ local, changed, beforeState }) => {
      if (!local) return;
      const clock = beforeState.get(doc.clientID) ?? 0;
      // Nobody watches a merge being typed, so whatever crosses it is merged in turn.
      if (changed.get(metaOf(doc) as never)?.has(settledKey)) this.#record([], clock);
      else if ([...changed.keys()].some(isContent)) this.#record(watchers(), clock);
    });
  }

  /** Call it with the log positions of everything that the document is given, and their writers. */
  saw(positions: Iterable<readonly [ReplicaId, number]>, clients: readonly number[] = [-1]): void {
    for (const [replica, seq] of positions) {
      const prefix = prefixOf(replica);
      if (prefix === this.#writer || seq <= (this.#seen.get(prefix) ?? 0)) continue;
      this.#seen.set(prefix, seq);
      for (const client of clients) if (client !== this.#doc.clientID) this.#heard.add(client);
    }
  }

  /** @param clock the writer's Yjs clock before the edit. */
  #record(watchers: readonly ReplicaId[], clock: number): void {
    const doc = this.#doc;
    const last = contextOf(doc, doc.clientID);
    const inView = new Set(watchers.map(prefixOf).filter((each) => each !== this.#writer));
    const isSameView =
      last?.inView.size === inView.size && [...inView].every((each) => last.inView.has(each));
    const isHeardLive = (client: number): boolean => {
      const now = contextOf(doc, client);
      return areLive(last, now) && now?.inViewSince === this.#known?.get(client)?.inViewSince;
    };
    // People who have each other in view need no record for each key that they see typed.
    const isRecorded =
      this.#known !== undefined && isSameView && [...this.#heard].every(isHeardLive);
    this.#heard.clear();
    if (isRecorded) return;
    const known = (this.#known = contextsIn(doc));
    const since = isSameView ? last.inViewSince : clock;
    const value = [contextTag, this.#writer, Object.fromEntries(this.#seen), [...inView], since];
    doc.transact(() => {
      // The map keeps its keys in the order in which this device first had them.
      for (const client of [...known.keys()].slice(0, -contextsMax))
        metaOf(doc).delete(keyPrefix + client);
      metaOf(doc).set(keyPrefix + doc.clientID, value);
    });
  }
}

const isContent = (type: unknown): boolean =>
  type instanceof Y.XmlText || type instanceof Y.XmlFragment;
