/** The public types for syncing a program's own documents (docs/editors.md). */
import type { Awareness } from "y-protocols/awareness";
import type { Doc } from "yjs";
import type { ProviderError } from "./errors.ts";
import type { WaitOptions } from "./types.ts";

/** The members of automerge-repo's `DocHandle` that a provider uses. */
export interface AutomergeHandle {
  doc(): unknown;
  update(change: (doc: unknown) => never): void;
  whenReady(): Promise<unknown>;
  on(event: "heads-changed" | "ephemeral-message-outbound", listener: () => void): unknown;
  off(event: "heads-changed" | "ephemeral-message-outbound", listener: () => void): unknown;
}

export type SharedDocument = Doc | AutomergeHandle;

export interface ConnectOptions {
  /** With false, nothing is loaded or saved until `provider.connect()`. */
  readonly connect?: boolean | undefined;
  /** Default: a new one, which `destroy` also destroys. */
  readonly awareness?: Awareness | undefined;
}

export interface DocumentInfo {
  readonly id: string;
  /** Undefined if version 0.4.0 wrote the document, until an editor connects it with a later one. */
  readonly name: string | undefined;
}

/** A current or former member. The id is verified, whereas members choose their own names. */
export interface Author {
  readonly id: string;
  readonly name: string;
  readonly isMe: boolean;
}

export interface Authors {
  /**
   * The member who signed the update behind a `Y.Transaction` or a handle's `change` event.
   * Undefined for local changes, and for history that is applied in bulk.
   */
  ofChange(change: { readonly doc: unknown }): Author | undefined;
  /** The member who signed the awareness state of this client id. */
  ofCursor(clientId: number): Author | undefined;
}

/** A document as this device had it before a deletion or demotion. It is stored only here. */
export interface LateEdits {
  readonly name: string | undefined;
  readonly format: "yjs" | "automerge";
  /** Pass each to `Y.applyUpdate` or `Automerge.loadIncremental`. */
  readonly updates: readonly Uint8Array[];
  /** Deletes this copy. */
  readonly discard: () => Promise<void>;
}

export interface SpaceDocuments {
  /** Syncs `doc` with every member's document of this name. Its existing content is merged in. */
  connect<Shared extends SharedDocument>(
    name: string,
    doc: Shared,
    options?: ConnectOptions,
  ): Provider<Shared>;
  /** The documents that have content on this device, sorted by name. It reads each of them. */
  documents(options?: WaitOptions): Promise<readonly DocumentInfo[]>;
  /** Calls `listener` with the list, and whenever it changes. Returns a function that stops it. */
  onDocuments(listener: (documents: readonly DocumentInfo[]) => void): () => void;
  /** Deletes a document, by name or id, for all members. An owner's device then erases it. */
  deleteDocument(name: string, options?: WaitOptions): Promise<void>;
  /** The documents in which this device had edits that crossed their deletion, or a demotion. */
  lateEdits(): Promise<readonly LateEdits[]>;
  /** From now on, the provider applies each remote update separately and records its author. */
  authors(provider: Provider<SharedDocument>): Promise<Authors>;
}

export type ProviderStatus = "connecting" | "connected" | "disconnected";

/** How far this device's latest change to a document has got. */
export type Delivery =
  /** The stored document has not been compared with the program's yet. */
  | "loading"
  /** This device has made no change. */
  | "none"
  /** Only in memory. */
  | "unsaved"
  /** Other members will not get it. An `error` event gives the reason. */
  | "refused"
  /** Only on this device's disk. */
  | "waiting"
  /** Stored by a relay, or by a peer with durable storage. */
  | "sent"
  /** Stored by at least one other device. */
  | "delivered";

export interface ProviderEvents {
  status: { readonly status: ProviderStatus };
  sync: boolean;
  synced: boolean;
  delivery: Delivery;
  "read-only": boolean;
  /** Without a listener, errors go to `onError`. */
  error: ProviderError;
  /** A member has deleted the document, and the provider ends. Without a listener, it is an error. */
  deleted: undefined;
}

interface Listen {
  <Name extends keyof ProviderEvents>(
    name: Name,
    listener: (event: ProviderEvents[Name]) => void,
  ): void;
  /** For wrappers, which pass on a listener of unknown type. */
  <Listener extends (event: never) => void>(
    name: ((event: never) => void) extends Listener ? string : never,
    listener: Listener,
  ): void;
  /** For other providers' events that editor bindings listen for. */
  <Name extends string>(
    name: Name,
    listener: (event: [Name] extends [keyof ProviderEvents] ? ProviderEvents[Name] : never) => void,
  ): void;
}

/** Follows y-websocket's conventions. It is the origin of the Yjs transactions that it applies. */
export interface Provider<Shared extends SharedDocument = Doc> {
  readonly doc: Shared;
  readonly awareness: Awareness;
  readonly status: ProviderStatus;
  /** True once the history from a relay or peer is applied to `doc`, until the connection ends. */
  readonly synced: boolean;
  readonly delivery: Delivery;
  /** True for readers and removed members. */
  readonly readOnly: boolean;
  /** Resolves once this device's stored copy is applied to `doc`. It needs no connection. */
  readonly whenLoaded: Promise<void>;
  /** Resolves when `synced` first becomes true. Rejects after a refusal or `destroy`. */
  readonly whenSynced: Promise<void>;
  readonly on: Listen;
  readonly once: Listen;
  readonly off: Listen;
  /** Waits until the changes so far have reached `level`. Rejects if they are refused. */
  waitFor(level: "saved" | "sent" | "delivered", options?: WaitOptions): Promise<void>;
  connect(): void;
  /** Pauses this document. Later edits stay unsaved until `connect` or `destroy`. */
  disconnect(): void;
  /** Saves the last edits and releases `doc`. */
  destroy(): void;
}
