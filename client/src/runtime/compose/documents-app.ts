/** Wires the engine for `skein/browser`: spaces with connected documents, and no chat or notes. */
import { documentsOnly, type Projection } from "@skein/shared/device/applying.ts";
import { DocumentReads } from "@skein/shared/device/document-reads.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { ProjectingStore } from "@skein/shared/device/projecting-store.ts";
import { chatStores, stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { Scheduler } from "../../platform/scheduler.ts";
import type { App } from "../api/app.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import type { SyncState } from "../../engine/api/sync.ts";
import { holdsReplicas } from "../../engine/core/database-watch.ts";
import type { EngineDevice } from "../../engine/core/engine-device.ts";
import { EngineLink } from "../../engine/core/engine-link.ts";
import { newDeviceWith } from "../../engine/core/new-device.ts";
import { noTyping } from "../../engine/core/typing-scheduler.ts";
import { NotePeers } from "../../engine/core/note-peers.ts";
import { trackTransactions } from "../../engine/core/pending-work.ts";
import { EngineCore } from "../../engine/core/engine-core.ts";
import { Troubles } from "../../engine/core/problems.ts";
import { webSuite } from "../../engine/crypto/web-suite.ts";
import { EngineApp } from "../../engine/leader/engine-app.ts";
import { EngineTab } from "../../engine/leader/engine-tab.ts";
import { syncStateOf } from "../../engine/peers/sync-state.ts";
import { BaseSpace } from "../../engine/spaces/base-space.ts";
import { OpenSpaces } from "../../engine/spaces/open-spaces.ts";
import { DocumentsRole } from "./documents-leader.ts";
import type { EngineDirectory } from "../../engine/core/space-directory.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";

/**
 * A snapshot replaces the rows that documents-erasure.ts derives. Its messages are not stored, but
 * their counts show that the space has chat.
 */
const ofSnapshots: Projection = {
  ...documentsOnly,
  stores: [...chatStores, stores.words, stores.expiries],
  restoreCounts: (tx, space, channel, counts) => tx.put(stores.channels, [space, channel], counts),
};

/** It starts no worker for cryptography, because a worker's URL would need the bundler's help. */
export async function documentsDevice(
  parts: Pick<EngineDevice, "name" | "platform" | "kv" | "relay" | "onBug">,
): Promise<EngineDevice> {
  const { timers, crypto, env } = parts.platform;
  const scheduler = new Scheduler(timers);
  const suite = await webSuite(crypto);
  const kv = trackTransactions(parts.kv, scheduler);
  const store = new ProjectingStore(kv, suite, documentsOnly, ofSnapshots);
  const models = new DocumentReads(kv);
  const troubles = new Troubles(env.clock);
  return newDeviceWith({ ...parts, kv, suite, store, models, troubles, scheduler }, noTyping);
}

export class DocumentsSpace extends BaseSpace {
  readonly link: EngineLink;
  readonly peers: NotePeers;
  readonly sync: Observable<SyncState>;
  readonly summary: Observable<SpaceSummary>;

  constructor(core: EngineCore, link: EngineLink, personal: EngineDirectory["personal"]) {
    super(core, link, new Cell(undefined), personal);
    this.link = link;
    this.peers = new NotePeers(core.device.suite, core.replica, core.nonce);
    this.sync = syncStateOf(core, link.status, new Cell({ silent: 0 }));
    this.summary = derived([this.name], (name) => ({ tag: core.tag, name, unread: 0 }));
  }

  override close(): void {
    super.close();
    this.core.close();
  }
}

class DocumentsTab extends EngineTab<OpenSpaces<DocumentsSpace>> {
  onSignedOut: (() => Promise<void>) | undefined;
  readonly role: DocumentsRole = new DocumentsRole(this.roleOptions, this, async () =>
    this.onSignedOut?.(),
  );
}

export class DocumentsApp extends EngineApp<DocumentsSpace> {
  readonly me: App["me"];
  readonly spaces: App["spaces"];
  readonly troubles: App["troubles"];
  readonly unsaved: App["unsaved"];
  protected readonly tab: DocumentsTab;

  /** @param onSignedOut erases the database. */
  constructor(device: EngineDevice, onSignedOut?: () => Promise<void>) {
    super();
    this.tab = new DocumentsTab(
      device,
      EngineLink,
      (options, tab) =>
        new OpenSpaces(
          {
            ...options,
            newSpace: (core) => new DocumentsSpace(core, tab.link, this.tab.held.personal),
          },
          async (tag, record) => {
            const secret = await device.suite.restoreSigningKey(record.replica.secret);
            return new EngineCore(device, tag, record, options.me, secret, () => undefined);
          },
        ),
    );
    this.tab.onSignedOut = onSignedOut;
    this.me = this.tab.account.me;
    this.spaces = this.tab.held.summaries;
    this.troubles = device.troubles.all;
    this.unsaved = device.troubles.unsaved;
  }

  /** Opens the spaces, then joins the leader election. */
  begin(): Promise<void> {
    return this.tab.lifecycle.begin(() => true);
  }

  /** Runs `task` in one tab at a time, after opening the spaces that other tabs have joined. */
  async whileJoining<Result>(task: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    const { name, platform } = this.tab.device;
    return platform.locks.request(`${name}/joining`, { signal }, async () => {
      await this.tab.account.readRecords();
      return task();
    });
  }

  override async rename(name: string): Promise<void> {
    const { held, account } = this.tab;
    await held.personal.get()?.ready;
    const tellsOtherDevices = usesRecovery(held) && held.personal.get()?.core.mayWrite;
    return tellsOtherDevices ? super.rename(name) : account.called(name);
  }

  async leave(space: SpaceTag): Promise<void> {
    await this.space(space)?.prepareToLeave();
    return this.tab.held.part(space, "leave");
  }

  ownsDatabase(kv: Kv): Promise<boolean> {
    return holdsReplicas(kv, this.tab.held.cores.get());
  }

  override close(): void {
    this.tab.link.wish({ kind: "gone" });
    super.close();
  }
}
