/** The problems that a tab reports to its user. The views choose the wording. */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";

export type Trouble =
  | { readonly kind: "storage full"; readonly atMs: number }
  | { readonly kind: "storage failed"; readonly atMs: number; readonly detail: string }
  /** Code that loads on demand could not be downloaded. */
  | { readonly kind: "not loaded"; readonly atMs: number }
  /** A single change to a note was too large to sync and was reverted. */
  | { readonly kind: "left out"; readonly atMs: number; readonly detail: string }
  /** The local copy of a note cannot be read or edited. Its log entries are not affected. */
  | { readonly kind: "note damaged"; readonly atMs: number; readonly detail: string }
  /** A stored conversation failed to open. Everything else still works. */
  | {
      readonly kind: "not opened";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly detail: string;
    }
  /** The browser erased some or all of this device's data. */
  | { readonly kind: "storage evicted"; readonly atMs: number }
  /** Another of the user's devices signed this one out, and its data was erased. */
  | { readonly kind: "signed out"; readonly atMs: number }
  /** A newer version of the app wrote the database, or is waiting to activate. */
  | { readonly kind: "update needed"; readonly atMs: number }
  /** A space's relay speaks a newer or an older protocol version. The space is offline meanwhile. */
  | {
      readonly kind: "app outdated" | "relay outdated";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly relay: string;
    }
  | { readonly kind: "update ready"; readonly atMs: number; readonly reload: () => void }
  | {
      readonly kind: "access ended";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly code: number;
      readonly detail: string;
      /**
       * `removed`: an owner removed the user (`by`, if known). `new keys`: this device lacks the
       * current keys. `revoked`: this device was revoked.
       */
      readonly why?: "removed" | "new keys" | "revoked";
      readonly by?: string;
    }
  /** `token needed`: the relay accepts this new space only with its operator's token. */
  | {
      /**
       * `relay moved`: an owner has moved the space to `relay`, which this device cannot reach.
       * `relay elsewhere`: the space came with the address `relay`, which this device cannot reach. If it has
       * moved, `SpaceRelay.adopt` ends this.
       */
      readonly kind: "token needed" | "relay moved" | "relay elsewhere";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly relay: string;
    }
  | {
      readonly kind: "fork";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      /** A fork: copies of a device wrote conflicting entries. Undefined if it is this device. */
      readonly author: string | undefined;
      /** This device stores both branches, and both sync to everyone. */
      readonly healed: boolean;
      /** The relay has pruned the entries needed to heal this device's own fork. */
      readonly isStranded?: boolean;
      /** The fork is in the hidden space that holds the user's settings. */
      readonly isPersonal?: boolean;
    }
  /** Another device published a snapshot that does not match the entries stored here. */
  | {
      readonly kind: "snapshot disputed";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly author: string;
    }
  /** An owner's device could not build a snapshot, and no other device has published one since. */
  | { readonly kind: "snapshot failed"; readonly atMs: number; readonly space: SpaceTag }
  /** Stored entries are corrupted, and no reachable peer has supplied replacements. */
  | {
      readonly kind: "damaged";
      readonly atMs: number;
      readonly space: SpaceTag;
      readonly replica: ReplicaId;
      readonly changes: number;
      /** Undefined if this device wrote them. */
      readonly author: string | undefined;
      /** Their content is still displayed. */
      readonly shown: boolean;
      /** A relay or device with durable storage is known to have received them. */
      readonly sent: boolean;
    };
