/**
 * Records in a note what its writer had seen (docs/protocol/notes.md#crossed-edits), so that any
 * device can tell from the updates alone which edits were made apart.
 */
import * as Y from "yjs";
import { prefixOf, type ReplicaId } from "../id/id.ts";

/** It holds for the update that contains it, and for that client's later ones. */
export interface EditContext {
  /** For each replica's prefix, the last entry that the writer's document included. */
  readonly seen: ReadonlyMap<string, number>;
  /** The prefixes of the replicas whose cursors the writer had in view. */
  readonly inView: ReadonlySet<string>;
}

/** The first item of a stored context. An update that overwrites a map value omits the key. */
export const contextTag = "skein:context 1";
const keyPrefix = "context ";
/** The key in `meta` under which a device lists the lines that it has merged. */
export const settledKey = "settled";
/** Each context names every writer, so keeping all would take quadratic space. */
const contextsMax = 16;

const metaOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("meta");

/** Undefined if `value` is not a valid context. */
export function contextIn(value: unknown): EditContext | undefined {
  const [tag, seen, inView] = Array.isArray(value) ? (value as readonly unknown[]) : [];
  if (tag !== contextTag || typeof seen !== "object" || !seen || !Array.isArray(inView))
    return undefined;
  const positions = Object.entries(seen).filter(([, seq]) => typeof seq === "number");
  return { seen: new Map(positions), inView: new Set(inView.map(String)) };
}

/** The contexts that a document holds now, by the Yjs client that wrote each. */
export function contextsIn(doc: Y.Doc): ReadonlyMap<number, EditContext> {
  const meta = metaOf(doc);
  return new Map(
    [...meta._map].flatMap(([key, { id }]) => {
      const context = contextIn(meta.get(key));
      return context ? [[id.client, context]] : [];
    }),
  );
}

/** Adds the writer's context to each local edit before which it has changed. */
export class ContextRecorder {
  readonly #meta: Y.Map<unknown>;
  readonly #own: string;
  readonly #seen = new Map<string, number>();
  /** The replicas whose edits have arrived since the last record. */
  readonly #heard = new Set<string>();
  /** The last record, and the stored context that each replica in view had then. */
  #recorded: { readonly value: unknown; readonly inView: Map<string, unknown> } | undefined;

  constructor(doc: Y.Doc, own: ReplicaId, inView: () => readonly ReplicaId[] = () => []) {
    this.#meta = metaOf(doc);
    this.#own = prefixOf(own);
    doc.on("afterTransaction", ({ local, changed }) => {
      if (!local) return;
      // Nobody watches a merge being typed, so whatever crosses it is merged in turn.
      if (changed.get(this.#meta as never)?.has(settledKey)) this.#record([]);
      else if ([...changed.keys()].some(isContent)) this.#record(inView());
    });
  }

  /** Call it with everything that the document is given. */
  saw(positions: Iterable<readonly [ReplicaId, number]>): void {
    for (const [replica, seq] of positions) {
      const prefix = prefixOf(replica);
      if (prefix === this.#own || seq <= (this.#seen.get(prefix) ?? 0)) continue;
      this.#seen.set(prefix, seq);
      this.#heard.add(prefix);
    }
  }

  /** Writes nothing if the last record still holds. */
  #record(watchers: readonly ReplicaId[]): void {
    const inView = new Map<string, unknown>();
    for (const prefix of watchers.map(prefixOf))
      if (prefix !== this.#own) inView.set(prefix, this.#stored(prefix));
    if (this.#isRecorded(inView)) return;
    const value = [contextTag, Object.fromEntries(this.#seen), [...inView.keys()]];
    this.#recorded = { value, inView };
    this.#heard.clear();
    this.#meta.doc?.transact(() => {
      this.#meta.set(keyPrefix + this.#own, value);
      this.#pruneOldest();
    });
  }

  #stored(prefix: string): unknown {
    return this.#meta.get(keyPrefix + prefix);
  }

  /** People who have each other in view need no record for each key that they see typed. */
  #isRecorded(inView: ReadonlyMap<string, unknown>): boolean {
    const recorded = this.#recorded;
    const writer = this.#meta._map.get(keyPrefix + this.#own)?.id.client;
    return (
      recorded !== undefined &&
      recorded.value === this.#stored(this.#own) &&
      writer === this.#meta.doc?.clientID &&
      recorded.inView.size === inView.size &&
      [...inView].every(
        ([each, now]) => recorded.inView.has(each) && recorded.inView.get(each) === now,
      ) &&
      [...this.#heard].every((each) => contextIn(inView.get(each))?.inView.has(this.#own))
    );
  }

  #pruneOldest(): void {
    const keys = [...this.#meta.keys()].filter((key) => key.startsWith(keyPrefix));
    const progressOf = (key: string): number =>
      [...(contextIn(this.#meta.get(key))?.seen.values() ?? [])].reduce((a, b) => a + b, 0);
    const others = keys.filter((key) => key !== keyPrefix + this.#own);
    for (const key of others.toSorted((a, b) => progressOf(b) - progressOf(a)).slice(contextsMax))
      this.#meta.delete(key);
  }
}

const isContent = (type: unknown): boolean =>
  type instanceof Y.XmlText || type instanceof Y.XmlFragment;
