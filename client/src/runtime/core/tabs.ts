/**
 * What tabs of one device say to each other, over a BroadcastChannel named after its database. A tab
 * hears all others and never itself. Tabs may run different versions of the app for a while: a
 * message of another version is not read, and asks the person to reload the older tab.
 */
import type { Rebased } from "@skein/shared/device/snapshot/unsent.ts";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { BlobId, DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { LogHead, StoredRegister } from "@skein/shared/log/store.ts";
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import type { CarrierState, FoundMentions, Loss } from "../api/notes.ts";
import type { FoundTexts } from "../api/space.ts";
import type { HandAnswer } from "../api/sync.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { HollowEntry } from "./space-core.ts";
import type { LeaderStatus } from "./status.ts";

/** Raised with every change of a message's form. */
export const tabsVersion = 14;

export type TabMessage =
  /** Is the leader alive? */
  | { readonly kind: "ping" }
  | { readonly kind: "pong" }
  /** A new tab asks the leader for its status. */
  | { readonly kind: "here" }
  /** The leader's picture of the network, spaces and presence. */
  | { readonly kind: "status"; readonly status: LeaderStatus }
  /** The identity, or the record of a space, was written: read it again. */
  | { readonly kind: "records" }
  /** What is written by now is in a backup, and cannot be taken back. */
  | { readonly kind: "backed up" }
  /** The next own entry takes an owner's keys away. */
  | { readonly kind: "new keys"; readonly space: SpaceTag }
  /** An own entry is committed. */
  | { readonly kind: "appended"; readonly space: SpaceTag; readonly head: LogHead }
  /** A message is on its way to the disk, and shown already. */
  | { readonly kind: "arriving"; readonly space: SpaceTag; readonly entry: ReadyEntry }
  /** Entries are in the read models, in this order. Updates of notes and of the catalog come without payload. */
  | {
      readonly kind: "applied";
      readonly space: SpaceTag;
      readonly entries: readonly ReadyEntry[];
      readonly state: AppliedState;
    }
  /** A register was kept. */
  | { readonly kind: "register"; readonly space: SpaceTag; readonly register: StoredRegister }
  /** Another device has whispered parts of its clock and read marks. */
  | {
      readonly kind: "receipts";
      readonly space: SpaceTag;
      readonly from: ReplicaId;
      readonly parts: readonly ReceiptPart[];
    }
  /** What an own entry said was taken back: it does nothing any more. */
  | { readonly kind: "hollow"; readonly space: SpaceTag; readonly entry: HollowEntry }
  /** A part of a snapshot has come, or earlier answers have got their rows: what shows the document reads it again. */
  | { readonly kind: "filled"; readonly space: SpaceTag; readonly document: DocumentId }
  | { readonly kind: "rebased"; readonly space: SpaceTag; readonly rebased: Rebased }
  /** A newcomer's early posts were written again below the history. */
  | { readonly kind: "copied"; readonly space: SpaceTag; readonly moves: Rebased["moves"] }
  /** More is known of what a note said earlier. */
  | { readonly kind: "past"; readonly space: SpaceTag; readonly note: DocumentId }
  /** A file, by its name, has come in whole; or another party has all of one that only this device had. */
  | {
      readonly kind: "file moved";
      readonly space: SpaceTag;
      readonly file: BlobId;
      readonly way: "in" | "out";
    }
  /** Files, by their names, are on this device no more. */
  | { readonly kind: "files freed"; readonly space: SpaceTag; readonly files: readonly BlobId[] }
  /** A draft has other files, or its words were sent: read it again. */
  | { readonly kind: "draft"; readonly space: SpaceTag; readonly channel: DocumentId }
  /** A deletion is noted beside the database, by a page that may not live to write it. */
  | { readonly kind: "removing"; readonly space: SpaceTag }
  /** The catalog's read model was written anew. */
  | { readonly kind: "catalog"; readonly space: SpaceTag }
  /** How it goes with the published notes that this device carries. */
  | {
      readonly kind: "carriers";
      readonly space: SpaceTag;
      readonly carriers: ReadonlyMap<DocumentId, CarrierState>;
    }
  /** What a person said of what is gone from a published note's room: for the tab that carries it. */
  | {
      readonly kind: "settle";
      readonly space: SpaceTag;
      readonly note: DocumentId;
      readonly loss: Loss;
    }
  /** What a follower wants the leader to do. */
  | { readonly kind: "wish"; readonly wish: Wish }
  /** A question to the leader, and its answer. */
  | { readonly kind: "ask"; readonly id: string; readonly question: Question }
  | { readonly kind: "answer"; readonly id: string; readonly answer: Answer }
  /** An awareness update of an editor in another tab, or (from the leader) of another device. */
  | {
      readonly kind: "awareness";
      readonly space: SpaceTag;
      readonly document: DocumentId;
      /** This device's, if another tab of it sends it. */
      readonly from: ReplicaId;
      /** Of the writer session that sent it: its client ids derive from it. */
      readonly nonce: Uint8Array;
      /** As y-protocols encodes it. */
      readonly update: Uint8Array;
    };

export type Wish =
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
  /** Somebody waits for a document that is still to come. */
  | { readonly kind: "want"; readonly space: SpaceTag; readonly document: DocumentId }
  /** The tab has found that this entry cannot be read. */
  | {
      readonly kind: "mend";
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly seq: number;
    }
  /** Files of a message, by name, lie on the disk to go out. */
  | {
      readonly kind: "send files";
      readonly space: SpaceTag;
      readonly files: readonly BlobId[];
    }
  /** Somebody looks at a file, or has given up waiting for it. */
  | {
      readonly kind: "fetch file" | "leave file";
      readonly space: SpaceTag;
      readonly object: ObjectRef;
    }
  /** The tab is closed. */
  | { readonly kind: "gone" }
  /** Sealed by the tab itself, under its own writer session. */
  | { readonly kind: "whisper"; readonly space: SpaceTag; readonly sealed: Uint8Array }
  /** The person has another name: for the profile in every space. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "connect now" }
  /** The user has returned to a tab. The system may have cut the connection silently. */
  | { readonly kind: "check connection" }
  | { readonly kind: "compare"; readonly space: SpaceTag }
  /** The tab shows who is connected with whom; said again as long as it does. */
  | { readonly kind: "watch connections"; readonly space: SpaceTag }
  /** Somebody wants to know whether all show the same, or still waits for that. */
  | { readonly kind: "compare states"; readonly space: SpaceTag; readonly isNew: boolean }
  | { readonly kind: "offline"; readonly offline: boolean }
  | { readonly kind: "relay only"; readonly relayOnly: boolean };

/** Where the person in one tab is. */
export interface Attention {
  readonly where: DocumentId | undefined;
  readonly typing: boolean;
  /** Somebody is at it. */
  readonly active: boolean;
  /** It is in view, whoever looks. */
  readonly visible: boolean;
}

export type Question =
  | RelayQuestion
  /** Of a direct connection that people set up: a new code, or one to take. */
  | { readonly kind: "hand"; readonly space: SpaceTag; readonly code: string | undefined }
  /** Which texts have these words? Only the leader has an index. */
  | { readonly kind: "search"; readonly space: SpaceTag; readonly query: TextQuery }
  /** Which notes link to this one, or say its title? */
  | {
      readonly kind: "mentions";
      readonly space: SpaceTag;
      readonly note: DocumentId;
      readonly title: string;
    }
  /** Somebody who asks to come in is answered. */
  | {
      readonly kind: "answer asker";
      readonly space: SpaceTag;
      readonly asker: ReplicaId;
      readonly letsIn: boolean;
    }
  /** Which of these files does a relay have? They go from this device. */
  | {
      readonly kind: "free files";
      readonly space: SpaceTag;
      readonly objects: readonly ObjectRef[];
    };

export type RelayQuestion =
  | {
      readonly kind: "invite";
      readonly space: SpaceTag;
      readonly codeHash: Uint8Array;
      readonly expiresMs: number;
      readonly uses: number;
      readonly preview: Uint8Array;
      readonly keys: Uint8Array;
    }
  | { readonly kind: "uninvite"; readonly space: SpaceTag; readonly codeHash: Uint8Array }
  /** Will the relay take the space, now that somebody has its operator's token? */
  | { readonly kind: "token"; readonly space: SpaceTag; readonly token: string };

export type Answer =
  | RelayAnswer
  | { readonly kind: "hand"; readonly answer: HandAnswer }
  | { readonly kind: "answered asker"; readonly isTold: boolean }
  /** Undefined if they cannot be searched. */
  | { readonly kind: "found"; readonly found: FoundTexts | undefined }
  | { readonly kind: "mentioned"; readonly found: FoundMentions | undefined }
  /** Undefined if no relay has answered. */
  | { readonly kind: "freed"; readonly files: readonly BlobId[] | undefined };

export type RelayAnswer =
  /** @property relay where it was done. */
  | { readonly kind: "done"; readonly relay: RelayOrigin }
  | { readonly kind: "refused"; readonly code: number; readonly detail: string };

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
  /** Of this tab, unlike any other's. */
  readonly id: string;
  /** Another tab runs a newer version of the app. An older one sees ours. */
  readonly onNewerVersion: () => void;
}

export class TabChannel {
  readonly id: string;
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
      for (const listener of [...(this.#listeners.get(data.message.kind) ?? [])]) {
        listener(data.message, data.from);
      }
    };
  }

  post(message: TabMessage): void {
    if (this.#closed) return;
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

/** Other code of this origin may use the name too; only the version is trusted to tell the form. */
const isEnvelope = (data: unknown): data is Envelope =>
  typeof data === "object" && data !== null && "skein" in data && typeof data.skein === "number";
