/** What all parts of one tab share: the database, the cipher suite, the other tabs, the page. */
import type { KvDeviceStore } from "@skein/shared/device/device-store.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import type { ReadModels } from "@skein/shared/device/read-models.ts";
import type { Env } from "@skein/shared/env.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { ReadPrivacy } from "./read-privacy.ts";
import type { TabChannel } from "./tabs.ts";
import type { Troubles } from "./troubles.ts";
import type { TypingTurns } from "./typing-turns.ts";
import type { WebSuite } from "../crypto/web-suite.ts";
import type { RegisterPace } from "@skein/shared/device/register-pace.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { Opening, OpeningOptions } from "../../storage/idb-kv.ts";
import type { NewPeerSocket } from "../../transport/peer-socket.ts";
import type { Marks, Page, StoragePort, NotificationPort } from "../../platform/ports.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { CopyCoordinator } from "./copy-coordinator.ts";
import type { SpaceCore } from "./space-core.ts";
import type { PersonalSettings } from "./settings.ts";
import type { SpaceRecord } from "./space-records.ts";
import type { Trait } from "./programs.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface Device {
  /** Of the database; locks and the tabs' channel are named after it. */
  readonly name: string;
  readonly platform: Platform;
  readonly env: Env;
  readonly suite: WebSuite;
  readonly kv: Kv;
  readonly store: KvDeviceStore;
  readonly models: ReadModels;
  readonly tabs: TabChannel;
  readonly troubles: Troubles;
  readonly privacy: ReadPrivacy;
  /** The relay of the page, which new spaces use. */
  readonly relay: RelayOrigin;
  /** Resolves once the person sees what the page was opened for: what can wait waits for it. */
  readonly shown: Promise<void>;
  /** The space whose channel the page was opened for. */
  readonly previewed?: SpaceTag | undefined;
  readonly typing: TypingTurns;
  /** A bug: reported, never shown as the person's fault. */
  readonly onBug: (error: unknown) => void;
}

export interface Platform {
  readonly newCopyCoordinator?: (core: SpaceCore, replica: Replica) => CopyCoordinator;
  /** Set for a copy of a device that starts from the same old state on every run. */
  readonly staleCopy?: {
    /** Gives the space time to catch up, so that a write does not fork its log. */
    untilCurrent(core: SpaceCore): Promise<void>;
    /** False while the first entry of the log has to wait. */
    mayIntroduce?(core: SpaceCore): boolean;
    /** Lets all copies continue one log in a conversation. Returns the record to store. */
    shareReplica(
      personal: PersonalSettings,
      tag: SpaceTag,
      record: SpaceRecord,
    ): Promise<SpaceRecord>;
  };
  /** The page's origin: its relay, unless a space names others. */
  readonly origin: string;
  /** `?replica=b` in the page's address: a whole device of its own in this browser. */
  readonly replica: string | undefined;
  readonly env: Env;
  readonly crypto: Crypto;
  readonly locks: LockManager;
  readonly page: Page;
  openKv(options: OpeningOptions): Promise<Opening>;
  newChannel(name: string): BroadcastChannel;
  newSocket(address: string): WebSocket;
  /**
   * To other devices, past all relays; undefined where there is no WebRTC. "browser" is its own, which
   * only the tab that leads loads.
   */
  readonly newPeerSocket: NewPeerSocket | "browser" | undefined;
  fetch(address: string, init: RequestInit): Promise<Response>;
  /** Fetches the catalog's engine; once is enough. */
  loadAutomerge(): Promise<void>;
  /** Files are fetched before anybody looks: this device is there to have everything. */
  readonly keepsFiles?: boolean;
  /** What a device without a screen tells other members about itself. */
  readonly traits?: readonly Trait[];
  readonly storage: StoragePort;
  /** Undefined where nobody looks at a screen. */
  readonly loadNotifications: (() => Promise<NotificationPort>) | undefined;
  /** How long news are gathered before anybody is told of them, if not as usual: tests wait less. */
  readonly notifyAfterMs?: number;
  /** Small marks that survive apart from the database; undefined where the browser has none. */
  readonly marks: Marks | undefined;
  /** When snapshots are taken and made, if not as usual: tests have smaller numbers. */
  readonly snapshots?: SnapshotPolicy;
  /** From when on a space is large for clocks and read marks; likewise. */
  readonly registers?: RegisterPace;
  /** Name and version of browser and app, for reports. */
  describe(): string;
}
