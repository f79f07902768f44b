/**
 * The types of all frames in docs/protocol.md section 8. `codec.ts` encodes and decodes them, and
 * `decodeFrame(encodeFrame(frame))` equals `frame`. Space and log numbers are chosen by the sender
 * and announced in `hello`, `welcome` and `alias`.
 */
import type { BlobId, EpochId, RegisterName, ReplicaId, SpaceTag } from "../id/id.ts";
import type { Entry } from "../log/entry.ts";
import type { Code } from "./codes.ts";

export type Party = "relay" | "device";
export type Mode = "read" | "write";

export type Frame =
  | {
      readonly type: "greet";
      readonly version: number;
      readonly party: Party;
      readonly durable: boolean;
      readonly nonce: Uint8Array;
      readonly capabilities: number;
    }
  | Hello
  | {
      readonly type: "welcome";
      readonly yourSpace: number;
      readonly mySpace: number;
      readonly certificate: number;
      readonly present: readonly ReplicaId[];
    }
  | {
      readonly type: "leave";
      readonly yourSpace: number;
      readonly code: Code;
      readonly retryAfterMs: number;
      readonly detail: string;
    }
  | {
      readonly type: "bye";
      readonly code: Code;
      readonly retryAfterMs: number;
      readonly detail: string;
    }
  | { readonly type: "ping"; readonly token: number }
  | { readonly type: "pong"; readonly token: number }
  | {
      readonly type: "digest";
      readonly space: number;
      readonly logs: Uint8Array;
      readonly registers: Uint8Array;
    }
  | {
      readonly type: "heads";
      readonly space: number;
      readonly since: Uint8Array;
      readonly heads: readonly HeadRow[];
    }
  | {
      readonly type: "alias";
      readonly log: number;
      readonly space: number;
      readonly replica: ReplicaId;
      readonly epoch: EpochId;
      readonly publicKey: Uint8Array;
    }
  | {
      readonly type: "entry";
      readonly log: number;
      readonly seq: number;
      readonly distance: number;
      readonly encrypted: Uint8Array;
      readonly signature: Uint8Array;
    }
  | {
      readonly type: "entries";
      readonly log: number;
      readonly first: number;
      readonly items: readonly Item[];
      readonly signature: Uint8Array;
    }
  | {
      readonly type: "want";
      readonly space: number;
      readonly replica: ReplicaId;
      readonly first: number;
      readonly last: number;
      readonly form: "entries" | "hashes";
    }
  | {
      readonly type: "stored";
      readonly logs: readonly { readonly yourLog: number; readonly seq: number }[];
    }
  | { readonly type: "versions"; readonly space: number; readonly rows: readonly VersionRow[] }
  | {
      /** Between devices: the rows that changed since the sender's last list. */
      readonly type: "news";
      readonly space: number;
      readonly heads: readonly HeadRow[];
      readonly versions: readonly VersionRow[];
    }
  | {
      /** Subscribes to the receipts addressed to a member, and lists those the device holds. */
      readonly type: "inbox";
      readonly space: number;
      readonly name: RegisterName;
      readonly senders: readonly ReplicaId[];
      readonly hashes: readonly Uint8Array[];
    }
  | {
      /** Answers `inbox` with the listed hashes that the relay lacks. */
      readonly type: "missing";
      readonly space: number;
      readonly hashes: readonly Uint8Array[];
      readonly listAgain: boolean;
    }
  | {
      readonly type: "register";
      readonly space: number;
      readonly publicKey: Uint8Array;
      readonly register: Uint8Array;
    }
  | {
      readonly type: "ephemeral";
      readonly space: number;
      readonly publicKey: Uint8Array;
      readonly ephemeral: Uint8Array;
    }
  | {
      readonly type: "hashes";
      readonly space: number;
      readonly replica: ReplicaId;
      readonly first: number;
      readonly hashes: readonly Uint8Array[];
    }
  | {
      readonly type: "fork";
      readonly space: number;
      readonly replica: ReplicaId;
      readonly seq: number;
      readonly hash: Uint8Array;
    }
  | {
      /**
       * The key signed conflicting entries, and the sender holds the losing side (a branch) from
       * `from` on. It precedes all other frames about the branch.
       */
      readonly type: "branch";
      readonly space: number;
      readonly publicKey: Uint8Array;
      /** The branch's fork point: the first entry that is its own. */
      readonly seq: number;
      readonly hash: Uint8Array;
      readonly from: number;
      /** Hash of the entry before `from`; zeros before seq 1. */
      readonly base: Uint8Array;
    }
  | {
      readonly type: "invite";
      readonly space: number;
      readonly request: number;
      readonly codeHash: Uint8Array;
      readonly expiresMs: number;
      readonly uses: number;
      readonly preview: Uint8Array;
      readonly keys: Uint8Array;
    }
  | {
      readonly type: "uninvite";
      readonly space: number;
      readonly request: number;
      readonly codeHash: Uint8Array;
    }
  | {
      /** Renews the leases of the space's blobs. The reply lists those that are missing. */
      readonly type: "keep";
      readonly space: number;
      readonly request: number;
      readonly blobs: readonly BlobId[];
    }
  | {
      /** The reply to `keep`, and to a `get` for a missing blob. */
      readonly type: "lacking";
      readonly space: number;
      readonly request: number;
      readonly blobs: readonly BlobId[];
    }
  | {
      readonly type: "get";
      readonly space: number;
      readonly request: number;
      readonly blob: BlobId;
    }
  | {
      /** An upload, or with `isAnswer` the reply to the peer's `get`. */
      readonly type: "blob";
      readonly space: number;
      readonly request: number;
      readonly isAnswer: boolean;
      readonly bytes: Uint8Array;
    }
  | {
      /** The reply to an upload. */
      readonly type: "kept";
      readonly space: number;
      readonly request: number;
      readonly code: Code | 0;
    }
  | {
      /** Answered by `done`. */
      readonly type: "command";
      readonly space: number;
      readonly request: number;
      readonly command: Uint8Array;
    }
  | {
      /** A key rotation that the peer missed. A relay sends it before refusing the old keys. */
      readonly type: "rotation";
      readonly yourSpace: number;
      readonly rotation: Uint8Array;
    }
  | {
      readonly type: "done";
      readonly request: number;
      readonly code: Code | 0;
      readonly detail: string;
    };

/** Bits of `greet.capabilities`. */
export const capabilities = {
  /** Wants a relay's heartbeats (8.1). Other peers get none. */
  beats: 8,
} as const;

export interface Hello {
  readonly type: "hello";
  readonly space: number;
  readonly tag: SpaceTag;
  readonly mode: Mode;
  /** Access certificates, oldest first, the newest the sender knows at the end; 214 bytes each. */
  readonly certificates: readonly Uint8Array[];
  readonly proof: Uint8Array;
  readonly replicas: readonly ReplicaProof[];
}

export interface ReplicaProof {
  readonly publicKey: Uint8Array;
  readonly proof: Uint8Array;
}

/** The stored range of a log: entries `from` to `to`, and the hash of entry `to`. */
export interface HeadRow {
  readonly replica: ReplicaId;
  readonly from: number;
  readonly to: number;
  readonly hash: Uint8Array;
}

/** An entry on the wire. Without `epoch`, it has that of the previous item or the `alias`. */
export type Item = Omit<Entry, "epoch"> & { readonly epoch: EpochId | undefined };

export interface VersionRow {
  readonly replica: ReplicaId;
  readonly name: RegisterName;
  readonly number: number;
  /** First 8 bytes of the body's hash. */
  readonly hash8: Uint8Array;
}
