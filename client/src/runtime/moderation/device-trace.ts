/**
 * Summarizes where and how much a device has written in a space, for the space's administrators. It
 * omits the text, because some of it may have been deleted since.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { DeviceTrace, PlaceTrace } from "../../engine/api/members.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The number of recent entries to read. This many are decrypted quickly, even on a phone. */
const entriesMax = 2_000;

/**
 * The last sequence number of a log that takes effect. Later entries were written after their
 * author's membership ended.
 */
export function countingTo({ membership, vector }: SpaceCore, log: ReplicaId, to: number): number {
  const reach = membership.get().reach.get(log) ?? to;
  return Math.max(vector.get().get(log) ?? 0, Math.min(to, reach));
}

export async function deviceTrace(core: SpaceCore, log: ReplicaId): Promise<DeviceTrace> {
  const { device, tag, keyring } = core;
  const head = (await device.store.heads(tag)).find(({ replica }) => replica === log);
  if (head === undefined) return { places: [], looked: 0 };
  const place = { keyring, store: device.store };
  const to = countingTo(core, log, head.to);
  const first = Math.max(head.from, to - entriesMax + 1);
  const traces = new Traces(core);
  for (let seq = first; seq <= to;) {
    try {
      const opened = await decryptHeld(place, log, seq, limits.batchBytesMax);
      for (const entry of opened) if (entry.seq <= to) traces.note(entry);
      seq = (opened.at(-1)?.seq ?? to) + 1;
    } catch (error) {
      if (!(error instanceof DamagedEntries)) throw error;
      seq = Math.max(seq, error.last) + 1;
    }
  }
  return { places: traces.all, looked: Math.max(0, to - first + 1) };
}

class Traces {
  readonly #byPlace = new Map<DocumentId, PlaceTrace>();
  readonly #core: SpaceCore;
  /** The latest timestamp seen. Only some entries have one. */
  #clockMs: number | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** The most recently written document comes first. */
  get all(): readonly PlaceTrace[] {
    return [...this.#byPlace.values()].toReversed();
  }

  note({ plain }: DecryptedEntry): void {
    if (plain === undefined) return;
    for (const { kind, payload } of plain.operations) {
      if (kind !== clockKind) continue;
      const timeMs = decode(payload, (reader) => reader.varint());
      if (!isMalformed(timeMs)) this.#clockMs = shownMs(timeMs);
    }
    if (plain.operations.every(({ kind }) => kind === clockKind)) return;
    const { catalog, catalogFields, firstCatalog, membership, settings } = this.#core.documents;
    // The change that refers to them is counted instead.
    if (plain.document === catalogFields) return;
    // Membership, settings and catalog changes are shown together, as changes to the space.
    const isSpace = [membership, settings, firstCatalog].includes(plain.document);
    const document = isSpace ? catalog : plain.document;
    const known = this.#byPlace.get(document);
    const posts = plain.operations.filter(({ kind }) => kind === postKind).length;
    this.#byPlace.delete(document);
    this.#byPlace.set(document, {
      document,
      messages: (known?.messages ?? 0) + posts,
      changes: (known?.changes ?? 0) + Number(posts === 0),
      lastMs: this.#clockMs ?? known?.lastMs,
    });
  }
}
