/**
 * Messages between the tabs of one device, over a BroadcastChannel named after its database. A tab
 * receives from all other tabs, never from itself. Messages of another version are ignored, and the
 * older tab asks the user to reload.
 */
import type { Rebased } from "@skein/shared/device/snapshot/unsent.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { LogHead, StoredRegister } from "@skein/shared/log/store.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import { databaseVersion } from "../../storage/schema.ts";
import type { Question } from "./leader-requests.ts";
import type { ErasedEntry } from "./space-core.ts";
import type { LeaderStatus } from "./status.ts";

/**
 * To change a message format, add a migration, even an empty one. Upgrading the database closes it in
 * older tabs, so two versions never work on it together.
 */
export const tabsVersion = databaseVersion;

/** A feature adds its messages to this interface: the fields of each, by its kind. */
export interface FeatureMessages {}

export type TabMessage =
  | {
      [Kind in keyof FeatureMessages]: Readonly<{ kind: Kind } & FeatureMessages[Kind]>;
    }[keyof FeatureMessages]
  /** Asks whether the leader, the one tab that syncs and applies entries, is alive. */
  | { readonly kind: "ping" }
  | { readonly kind: "pong" }
  /** A new tab asks the leader for its status. */
  | { readonly kind: "here" }
  /** The leader's view of the network, spaces and presence. */
  | { readonly kind: "status"; readonly status: LeaderStatus }
  /** The identity or a space record was written, and must be reloaded. */
  | { readonly kind: "records" }
  /** A backup has finished. Everything written so far can no longer be cancelled. */
  | { readonly kind: "backed up" }
  /** This device's next entry revokes an owner's keys. */
  | { readonly kind: "new keys"; readonly space: SpaceTag }
  /** An entry of this device was committed. */
  | { readonly kind: "appended"; readonly space: SpaceTag; readonly head: LogHead }
  /** An incoming message is being stored, and can already be displayed. */
  | { readonly kind: "arriving"; readonly space: SpaceTag; readonly entry: ReadyEntry }
  /**
   * These entries were applied to the read models, in this order. Updates of notes and the catalog
   * omit their payload.
   */
  | {
      readonly kind: "applied";
      readonly space: SpaceTag;
      readonly entries: readonly ReadyEntry[];
      readonly state: AppliedState;
    }
  /** Registers were stored that no message announced. */
  | { readonly kind: "registers" }
  /** A register was stored. */
  | { readonly kind: "register"; readonly space: SpaceTag; readonly register: StoredRegister }
  /** Another device sent parts of its clock and read marks in an ephemeral message. */
  | {
      readonly kind: "receipts";
      readonly space: SpaceTag;
      readonly from: ReplicaId;
      readonly parts: readonly ReceiptPart[];
    }
  /** An entry's content was erased, and it no longer has any effect. */
  | { readonly kind: "hollow"; readonly space: SpaceTag; readonly entry: ErasedEntry }
  /**
   * A snapshot part has arrived, or earlier replies were indexed. Views of the document must reload
   * it.
   */
  | { readonly kind: "filled"; readonly space: SpaceTag; readonly document: DocumentId }
  /** Messages were stored that no applied entry announced. */
  | { readonly kind: "missed"; readonly space: SpaceTag }
  | { readonly kind: "rebased"; readonly space: SpaceTag; readonly rebased: Rebased }
  /** Messages that a newcomer posted before the history arrived were posted again after it. */
  | { readonly kind: "copied"; readonly space: SpaceTag; readonly moves: Rebased["moves"] }
  /** More of a note's version history has arrived. */
  | { readonly kind: "past"; readonly space: SpaceTag; readonly note: DocumentId }
  /**
   * `in`: a file was fully downloaded. `out`: a file that only this device had was fully uploaded.
   */
  | {
      readonly kind: "file moved";
      readonly space: SpaceTag;
      readonly file: BlobId;
      readonly way: "in" | "out";
    }
  /** These files were deleted from this device. */
  | { readonly kind: "files freed"; readonly space: SpaceTag; readonly files: readonly BlobId[] }
  /** A command from a follower to the leader. */
  | { readonly kind: "wish"; readonly wish: LeaderCommand }
  /** A request to the leader, and its reply. */
  | { readonly kind: "ask"; readonly id: string; readonly question: Question }
  | { readonly kind: "answer"; readonly id: string; readonly answer: unknown }
  /** An awareness update of an editor in another tab, or (from the leader) of another device. */
  | {
      readonly kind: "awareness";
      readonly space: SpaceTag;
      readonly document: DocumentId;
      /** This device's replica, if the sender is another of its tabs. */
      readonly from: ReplicaId;
      /** The nonce of the sending writer session, from which its client ids are derived. */
      readonly nonce: Uint8Array;
      /** In the y-protocols encoding. */
      readonly update: Uint8Array;
    };

export type LeaderCommand =
  | {
      readonly kind: "read";
      readonly space: SpaceTag;
      readonly document: DocumentId;
      readonly vector: ReadonlyMap<ReplicaId, number>;
    }
  | {
      readonly kind: "attention";
      readonly space: SpaceTag;
      readonly attention: Attention;
    }
  /** Prioritize a document that the user is waiting for. */
  | { readonly kind: "want"; readonly space: SpaceTag; readonly document: DocumentId }
  /** Repair this entry, which the tab could not read. */
  | {
      readonly kind: "mend";
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly seq: number;
    }
  /** Upload these files, which are stored locally. */
  | {
      readonly kind: "send files";
      readonly space: SpaceTag;
      readonly files: readonly BlobId[];
    }
  /** Start or cancel the download of a file. */
  | {
      readonly kind: "fetch file" | "leave file";
      readonly space: SpaceTag;
      readonly object: ObjectRef;
    }
  /** The tab is closing. */
  | { readonly kind: "gone" }
  /** Send an ephemeral message, which the tab encrypted with its own writer session. */
  | { readonly kind: "whisper"; readonly space: SpaceTag; readonly sealed: Uint8Array }
  /** Update the user's name in the profile of every space. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "connect now" }
  /** The user has returned to a tab. The system may have cut the connection silently. */
  | { readonly kind: "check connection" }
  | { readonly kind: "compare"; readonly space: SpaceTag }
  /** The tab displays the connections between devices. It repeats this for as long as it does. */
  | { readonly kind: "watch connections"; readonly space: SpaceTag }
  /** Start comparing device states, or keep a running comparison alive. */
  | { readonly kind: "compare states"; readonly space: SpaceTag; readonly isNew: boolean }
  | { readonly kind: "offline"; readonly offline: boolean }
  | { readonly kind: "relay only"; readonly relayOnly: boolean };

/** The user's focus and activity in one tab. */
export interface Attention {
  readonly where: DocumentId | undefined;
  readonly typing: boolean;
  /** The user is actively using the tab. */
  readonly active: boolean;
  /** The tab is visible, whether or not the user is active. */
  readonly visible: boolean;
}

type Kind = TabMessage["kind"];
type Of<K extends Kind> = Extract<TabMessage, { kind: K }>;
type Listener<K extends Kind> = (message: Of<K>, from: string) => void;

interface Envelope {
  readonly skein: number;
  readonly from: string;
  readonly message: TabMessage;
}

export interface TabChannelOptions {
  readonly channel: BroadcastChannel;
  /** This tab's unique id. */
  readonly id: string;
  /**
   * Called when another tab runs a newer version of the app. An older tab detects the mismatch
   * itself.
   */
  readonly onNewerVersion: () => void;
}

export class TabChannel {
  readonly id: string;
  /** Set by the leader while it is the only tab (lone-tab.ts). Frequent messages are then dropped. */
  isAlone = false;
  /** Called for each message, before its listeners. */
  onHeard: (() => void) | undefined;
  readonly #channel: BroadcastChannel;
  readonly #listeners = new Map<Kind, Set<Listener<Kind>>>();
  #closed = false;

  constructor({ channel, id, onNewerVersion }: TabChannelOptions) {
    this.id = id;
    this.#channel = channel;
    channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (this.#closed || !isEnvelope(data)) return;
      if (data.skein > tabsVersion) return onNewerVersion();
      if (data.skein < tabsVersion) return;
      this.onHeard?.();
      for (const listener of [...(this.#listeners.get(data.message.kind) ?? [])]) {
        listener(data.message, data.from);
      }
    };
  }

  post(message: TabMessage): void {
    if (this.#closed || (this.isAlone && isFrequent(message))) return;
    const envelope: Envelope = { skein: tabsVersion, from: this.id, message };
    this.#channel.postMessage(envelope);
  }

  on<K extends Kind>(kind: K, listener: Listener<K>): () => void {
    const listeners = this.#listeners.get(kind) ?? new Set();
    this.#listeners.set(kind, listeners);
    const own: Listener<Kind> = (message, from) => {
      if (message.kind === kind) listener(message as Of<K>, from);
    };
    listeners.add(own);
    return () => listeners.delete(own);
  }

  close(): void {
    this.#closed = true;
    this.#channel.close();
  }
}

const frequent: readonly Kind[] = [
  "appended",
  "arriving",
  "applied",
  "register",
  "status",
  "awareness",
];

const isFrequent = (message: TabMessage): boolean =>
  message.kind === "wish" ? message.wish.kind === "whisper" : frequent.includes(message.kind);

/**
 * Other code on this origin may use the same channel name. The version field alone determines the
 * format.
 */
const isEnvelope = (data: unknown): data is Envelope =>
  typeof data === "object" && data !== null && "skein" in data && typeof data.skein === "number";
