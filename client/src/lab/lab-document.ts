/** The interface of each document kind that a device can open in the lab (the sync simulator). */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Random } from "@skein/shared/env.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import type { Actor } from "@skein/shared/simulated/actor.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";
import type { Env } from "@skein/shared/env.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";

/** A piece of displayed text. Equal keys identify the same piece on every replica. */
export interface Unit {
  readonly key: string;
  readonly text: string;
  readonly isBold?: boolean;
}

export interface TextLine {
  /** Identifies the line for as long as it exists. */
  readonly key: string;
  readonly units: readonly Unit[];
  /** The author's replica id, if authors are shown. */
  readonly by?: string;
  /** The indentation level. */
  readonly depth?: number;
}

export interface LabDocument {
  /** Loads the updates that the device has applied since the last call. */
  pull(): Promise<void>;
  /** Reloads from scratch. Called after the device has reapplied all entries. */
  reopen(): Promise<void>;
  /** Makes an edit with `text`, or a random edit if it is undefined. */
  write(text: string | undefined): void;
  readonly lines: readonly TextLine[];
  /** Equal on two replicas exactly when they hold and show the same state. */
  readonly digest: string;
  /** The version held of each device's state, for documents that use no log (lab-states.ts). */
  readonly versions?: VersionVector;
  close(): void;
}

export interface DocumentPorts {
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly space: NewSpace;
  readonly actor: Actor;
  readonly index: number;
  readonly tab: Tab;
  readonly kv: Kv;
  /** The random source for edits, separate so that network settings do not change them. */
  readonly dice: Random;
  /** Called after a local change that bypasses the log, with its size in bytes. */
  readonly onChanged: (bytes: number) => void;
  readonly onBug: (error: unknown) => void;
}
