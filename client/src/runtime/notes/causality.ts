/** Tells from the dependencies in the logs whether the author of one entry had another. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { prefixOf, type ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

interface Position {
  readonly replica: ReplicaId;
  readonly seq: number;
}

type Order = Pick<NonNullable<DecryptedEntry["plain"]>, "lamport" | "deps">;
type Page = ReadonlyMap<number, Order | undefined>;

interface Logs extends Pick<SpaceCore, "vector" | "keyring"> {
  readonly device: Pick<SpaceCore["device"], "store">;
}

const entriesReadMax = 2_000;
const pageEntries = 16;
const pageBytes = 4_096;

/** Caches the entries that it reads, so keep one only for a short time. */
export class Causality {
  readonly #core: Logs;
  readonly #pages = new Map<string, Promise<Page>>();

  constructor(core: Logs) {
    this.#core = core;
  }

  /** Whether entry `start` causally follows `edit`. Undefined if entries are gone or too many. */
  async follows(start: Position, edit: Position): Promise<boolean | undefined> {
    const logs = Map.groupBy(this.#core.vector.get().keys(), prefixOf);
    const lamportMin = (await this.#read(edit))?.lamport ?? 0;
    const queue = new Map([[keyOf(start), start]]);
    let isCertain = true;
    for (const { replica, seq } of queue.values()) {
      if (replica === edit.replica && seq >= edit.seq) return true;
      if (replica === edit.replica || seq === 0) continue;
      if (queue.size > entriesReadMax) return undefined;
      const plain = await this.#read({ replica, seq });
      if (plain === undefined) isCertain = false;
      if (plain === undefined || plain.lamport <= lamportMin) continue;
      const named = plain.deps.flatMap((each) =>
        (logs.get(each.replica) ?? []).map((log) => ({ replica: log, seq: each.seq })),
      );
      for (const each of [...named, { replica, seq: seq - 1 }]) queue.set(keyOf(each), each);
    }
    return isCertain ? false : undefined;
  }

  async #read({ replica, seq }: Position): Promise<Order | undefined> {
    const { keyring, device } = this.#core;
    const orderOf = ({ seq: at, plain }: DecryptedEntry): [number, Order | undefined] => [
      at,
      plain && { lamport: plain.lamport, deps: plain.deps },
    ];
    const read = (first: number, bytesMax: number): Promise<Page> =>
      getOrInsert(this.#pages, `${replica} ${first} ${bytesMax}`, async () => {
        const entries = await decryptHeld(
          { keyring, store: device.store },
          replica,
          first,
          bytesMax,
        );
        return new Map(entries.map(orderOf));
      });
    const page = await read(seq - ((seq - 1) % pageEntries), pageBytes);
    // The page may begin in a pruned part of the log, or end early.
    return (page.has(seq) ? page : await read(seq, 1)).get(seq);
  }
}

const keyOf = ({ replica, seq }: Position): string => `${replica} ${seq}`;
