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
  on(event: "heads-changed", listener: () => void): unknown;
  off(event: "heads-changed", listener: () => void): unknown;
}

export type SharedDocument = Doc | AutomergeHandle;

export interface ConnectOptions {
  /** With false, nothing is loaded or saved until `provider.connect()`. */
  readonly connect?: boolean | undefined;
  /** Default: a new one, which `destroy` also destroys. */
  readonly awareness?: Awareness | undefined;
}

export interface DocumentSpace {
  /** Syncs `doc` with every member's document of this name. Its existing content is merged in. */
  connect<Shared extends SharedDocument>(
    name: string,
    doc: Shared,
    options?: ConnectOptions,
  ): Provider<Shared>;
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
}

interface Listen {
  <Name extends keyof ProviderEvents>(
    name: Name,
    listener: (event: ProviderEvents[Name]) => void,
  ): void;
  /** Editor bindings also listen for other providers' events, which never fire here. */
  (name: string, listener: (event: never) => void): void;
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
  /** Resolves when `synced` first becomes true. */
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
