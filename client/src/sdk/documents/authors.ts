/** Finds the member whose device signed a remote change or a cursor. */
import * as Y from "yjs";
import type { TailUpdate } from "@skein/shared/device/tail-rows.ts";
import { NoteAuthors } from "@skein/shared/device/update-authors.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { SkeinError } from "../errors.ts";
import type { Author, Authors, SharedDocument } from "../provider-types.ts";
import type { DocumentHost } from "./binding.ts";
import type { DocumentSession } from "./document-session.ts";
import { DocumentProvider } from "./provider.ts";

export function authorsOf({ core }: DocumentHost, provider: unknown): Authors {
  if (!(provider instanceof DocumentProvider) || provider.host.core !== core)
    throw new SkeinError("invalid-input", "`provider` must come from this space's `connect`.");
  return (provider.authors ??= new DocumentAuthors(provider as DocumentProvider<SharedDocument>));
}

export class DocumentAuthors implements Authors {
  readonly #provider: DocumentProvider<SharedDocument>;
  /** Keyed by a Yjs transaction, or by the Automerge document that a change produced. */
  readonly #signers = new WeakMap<object, ReplicaId>();

  constructor(provider: DocumentProvider<SharedDocument>) {
    this.#provider = provider;
  }

  readonly ofChange: Authors["ofChange"] = (change) => {
    if (typeof change?.doc !== "object")
      throw new SkeinError(
        "invalid-input",
        "`change` must be a Y.Transaction or a handle's event.",
      );
    return this.#authorOf(this.#signers.get(change) ?? this.#signers.get(change.doc as object));
  };

  readonly ofCursor: Authors["ofCursor"] = (clientId) => {
    const { awareness, awarenessSync, host } = this.#provider;
    const isOwn = clientId === awareness.clientID;
    return this.#authorOf(isOwn ? host.core.replica : awarenessSync?.devices.get(clientId));
  };

  /** Runs `apply`, which passes the updates that `operation` has completed to the document. */
  attribute(session: DocumentSession, operation: TailUpdate | undefined, apply: () => void): void {
    const { doc } = this.#provider;
    if (operation === undefined || !this.#isSoleSource(session, operation)) return apply();
    // Only the first change counts. Later ones come from the program's listeners.
    let signer: ReplicaId | undefined = operation.id.replica;
    const record = (change: object): void => {
      if (signer !== undefined) this.#signers.set(change, signer);
      signer = undefined;
    };
    if (doc instanceof Y.Doc) {
      // Content that waits for a dependency could join the transaction, whoever wrote it.
      if (doc.store.pendingStructs ?? doc.store.pendingDs) return apply();
      doc.on("beforeTransaction", record);
      apply();
      doc.off("beforeTransaction", record);
    } else {
      const onChanged = (): void => record(doc.doc() as object);
      doc.on("heads-changed", onChanged);
      apply();
      doc.off("heads-changed", onChanged);
    }
  }

  /** Any editor can insert a chunk into another's update, so each one is checked. */
  #isSoleSource({ stored, unapplied }: DocumentSession, operation: TailUpdate): boolean {
    const written = new Set<unknown>(
      new NoteAuthors(this.#provider.host.core.device.suite, stored.id)
        .authored([operation])
        .flatMap(({ client }) => stored.carrier.doc.store.clients.get(client) ?? [])
        .flatMap((struct): unknown[] =>
          struct instanceof Y.Item ? struct.content.getContent() : [],
        ),
    );
    return unapplied.every(({ chunks }) => chunks.every((chunk) => written.has(chunk)));
  }

  #authorOf(replica: ReplicaId | undefined): Author | undefined {
    const { core } = this.#provider.host;
    const id = replica && core.memberOf(replica);
    return id && { id, name: core.nameOf(id), isMe: id === core.me };
  }
}
