/**
 * A space that is open in this tab: its name, members and sync state. Features add their APIs,
 * such as `chat` and `notes`.
 */
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, derived, type Observable } from "../platform/observable.ts";
import type { SpaceSummary } from "./api/app.ts";
import type { InviteLink, InviteOptions } from "./api/invites.ts";
import type { MemberRow, Ownership, RemovalOptions, Role } from "./api/members.ts";
import type { KindOfSpace, SpaceEnding } from "./api/space-kind.ts";
import type { SyncState } from "./api/sync.ts";
import type { LeaderLink } from "./core/leader-link.ts";
import { NotePeers } from "./core/note-peers.ts";
import type { SpaceCore } from "./core/space-core.ts";
import { kindOf } from "./core/space-kind.ts";
import type { Engine } from "./engine.ts";
import { isWithdrawing } from "./invites/invite-rows.ts";
import { memberRows } from "./members/members.ts";
import { ownRole, waitingForFirst } from "./members/own-role.ts";
import { ownership } from "./members/ownership.ts";
import { SpaceConnections } from "./peers/space-connections.ts";
import { syncStateOf } from "./peers/sync-state.ts";
import { Ending } from "./spaces/ending.ts";
import { spaceNameOf, storeName } from "./spaces/space-summary.ts";
import { loadMemberActions, loadRecoveryActions } from "./tab/load-actions.ts";

export interface Leading {
  readonly epoch: number;
  /** Call it when a write shows that another tab has become the leader. */
  readonly onFenced: () => void;
}

/** A feature's service for one space, in every tab. */
export interface SpaceService {
  /** Called when this tab starts or stops being the leader. */
  lead?(isLeading: boolean): void;
  /** Starts the writes that it has delayed. It is called before any service closes. */
  finish?(): void;
  close?(): void;
}

export class Space {
  readonly engine: Engine;
  readonly core: SpaceCore;
  readonly link: LeaderLink;
  readonly tag: SpaceTag;
  /** If this space is a conversation, the space that it belongs to. */
  readonly within: SpaceTag | undefined;
  readonly kind: Observable<KindOfSpace>;
  readonly name: Observable<string>;
  /** False until the membership stored on this device has been read. */
  readonly isLoaded: Cell<boolean> = new Cell(false);
  /** Empty until `isLoaded`, and after joining until the first sync. */
  readonly members: Observable<readonly MemberRow[]>;
  readonly myRole: Observable<Role>;
  readonly ownership: Observable<Ownership>;
  /** The user was removed, and has read-only access to the data on this device. */
  readonly isRemoved: Observable<boolean>;
  /** The user left on another device. This one keeps its unsent changes until `Engine.leave`. */
  readonly isLeftElsewhere: Observable<boolean>;
  /** True until the first data from another member arrives. */
  readonly waitingForFirst: Observable<boolean>;
  /** Set once an owner has scheduled the space's deletion for all members and devices. */
  readonly ending: Observable<SpaceEnding | undefined>;
  readonly network: SpaceConnections;
  readonly peers: NotePeers;
  /** Set while this tab is the leader. */
  leading: Leading | undefined;

  // A feature can replace these.
  readonly sync: Observable<SyncState>;
  readonly summary: Observable<SpaceSummary>;
  /** The first paint waits for it. */
  readonly painted: Promise<unknown> = Promise.resolve();
  /** Is told about the spaces that are nested in this one. */
  readonly nested: { add(space: Space): void; remove(space: Space): void } | undefined;

  readonly #services: SpaceService[] = [];

  /** @param known members that a feature has before the space opens. */
  constructor(engine: Engine, core: SpaceCore, known?: Partial<Space>) {
    const { tag, device, record } = core;
    const { link } = engine;
    this.engine = engine;
    this.core = this.register(core);
    this.link = link;
    this.tag = tag;
    this.within = record.get().within;
    this.kind = derived([record, core.membership], () => kindOf(core));
    this.name = spaceNameOf(core);
    this.members = memberRows(core, link.status, device.platform.page.active, engine.settings);
    this.myRole = ownRole(core);
    this.ownership = ownership(core, this.myRole);
    this.isRemoved = derived([record], ({ removed }) => removed !== undefined);
    this.isLeftElsewhere = derived([record], ({ isLeftElsewhere }) => isLeftElsewhere === true);
    this.waitingForFirst = waitingForFirst(core);
    this.network = new SpaceConnections(core, link);
    this.peers = new NotePeers(device.suite, core.replica, core.nonce);
    this.sync = syncStateOf(core, link.status, new Cell({ silent: 0 }));
    this.summary = derived([this.name], (name) => ({ tag, name, unread: 0 }));
    core.isAlone = () => this.network.isAlone;
    this.ending = this.register(new Ending(core)).state;
    this.register({ close: core.catchUp.follow(link.status) });
    this.register({ close: storeName(core, this.name) });
    Object.assign(this, known);
    for (const feature of engine.features) Object.assign(this, feature.space?.(this));
    void core.ready.then(() => this.isLoaded.set(true));
  }

  register<Service extends SpaceService>(service: Service): Service {
    this.#services.push(service);
    return service;
  }

  lead(leading: Leading | undefined): void {
    this.leading = leading;
    for (const service of this.#services) service.lead?.(leading !== undefined);
  }

  finish(): void {
    for (const service of this.#services) service.finish?.();
  }

  /** Closes the services in reverse order of registration. */
  close(): void {
    this.finish();
    for (const service of this.#services.toReversed()) service.close?.();
  }

  /** Asks the leader to fetch a document's snapshot parts first. */
  want(document: DocumentId): void {
    this.link.wish({ kind: "want", space: this.tag, document });
  }

  /** Sets the document shown in the user's presence. Undefined for a hidden tab or other space. */
  setFocus(document: DocumentId | undefined): void {
    this.engine.attention.setFocus(this.tag, document);
  }

  /** Owners only. The member can read nothing newer. Resolves once committed locally. */
  async removeMember(member: MemberId, options?: RemovalOptions): Promise<void> {
    const { removeMember } = await loadMemberActions();
    return removeMember(this.core, member, options);
  }

  /** Whether the relay may still serve links that a removal on this device has ended. */
  get isEndingLinks(): Observable<boolean> {
    return derived([this.core.record], () => isWithdrawing(this.core));
  }

  /** Owners only. */
  async setRole(member: MemberId, role: Role): Promise<void> {
    const { setRole } = await loadMemberActions();
    return setRole(this.core, member, role);
  }

  async prepareToLeave(): Promise<void> {
    await this.core.ready;
    if (this.ownership.get().primary !== this.core.me) return;
    const { handOverToSenior } = await loadRecoveryActions();
    return handOverToSenior(this.core);
  }

  /** Owners and editors only. Needs the relay, which stores the encrypted invite bundle. */
  async createInvite(
    options: InviteOptions,
  ): Promise<InviteLink | { readonly kind: "failed"; readonly detail: string }> {
    const { createInvite, awaitRevocations, revocationPending } = await loadMemberActions();
    if (!(await awaitRevocations(this.core, this.engine.held.personal.get())))
      return { kind: "failed", detail: revocationPending };
    return createInvite(this.core, this.link, options);
  }
}
