/** Decodes stored Yjs updates, and derives each author's client id. */
import { equalBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { getOrInsert } from "../bytes/maps.ts";
import { RecentMap } from "../bytes/recent-map.ts";
import { decodeNoteUpdate } from "../crdt/engine/note-operation.ts";
import { peerSeed, yjsClientId } from "../crdt/engine/peer.ts";
import type { AuthoredUpdate } from "../crdt/engine/yjs-document.ts";
import type { DocumentId, ReplicaId } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { updateKind } from "./placement.ts";
import type { TailUpdate } from "./tail-rows.ts";

/** The cache size per note. An editing session writes many updates under few client ids. */
const clientsMax = 1_024;

interface Writer {
  readonly replica: ReplicaId;
  readonly nonce: Uint8Array;
  readonly counter: number;
  readonly client: number;
}

export class NoteAuthors {
  readonly #suite: VerifyingSuite;
  readonly #document: DocumentId;
  readonly #clients = new RecentMap<string, number>(clientsMax);
  /** Consecutive updates mostly have one writer, whose name is slow to build. */
  #last: Writer | undefined;

  constructor(suite: VerifyingSuite, document: DocumentId) {
    this.#suite = suite;
    this.#document = document;
  }

  /** Skips updates that cannot be decoded, as every device does. */
  authored(updates: readonly TailUpdate[]): AuthoredUpdate[] {
    return updates.flatMap(({ kind, payload, id, nonce }) => {
      if (kind !== updateKind) return [];
      const decoded = decodeNoteUpdate(payload);
      if (isMalformed(decoded)) return [];
      const client = this.client(id.replica, nonce, decoded.peer.counter);
      return [{ client, update: decoded.update }];
    });
  }

  client(replica: ReplicaId, nonce: Uint8Array, counter: number): number {
    const last = this.#last;
    if (last?.replica === replica && last.counter === counter && equalBytes(last.nonce, nonce))
      return last.client;
    const name = `${replica}/${toHex(nonce)}/${counter}`;
    const client = getOrInsert(this.#clients, name, () =>
      yjsClientId(peerSeed(this.#suite, replica, this.#document, nonce, counter)),
    );
    this.#last = { replica, nonce, counter, client };
    return client;
  }
}
