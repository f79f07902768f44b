/** Implements the `Space` interface by forwarding each member to the service that provides it. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { ChannelDescription, Place, TagChange } from "@skein/shared/catalog/catalog.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { NoteSort } from "../../model/note/note-sort.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import type { ChannelNews, ChannelRow, ConversationRow, OpenThread } from "../chat/api.ts";
import type { NoteComments } from "../comments/api.ts";
import type { SpaceEvents } from "../events/api.ts";
import type { SpaceTasks } from "../tasks/api.ts";
import type { SpaceFiles } from "../files/api.ts";
import type { LiveAuthors, NoteHistory } from "../history/api.ts";
import type { AskerRow, InviteRow } from "../../engine/api/invites.ts";
import type {
  DeviceTrace,
  FurtherDevice,
  MemberHistory,
  RemovedMember,
} from "../../engine/api/members.ts";
import type { NoteRow, OpenNote, NoteActivity, NoteMentions } from "../notes/api.ts";
import type { SpaceRelay } from "../../engine/api/relay.ts";
import type { Space } from "../api/space.ts";
import type { SpaceRename } from "../profiles/api.ts";
import type { FoundTexts } from "../search/api.ts";
import type {
  Comparison,
  DeviceConnections,
  HandAnswer,
  SyncState,
} from "../../engine/api/sync.ts";
import type { OutboxItem, TakenBack } from "../outbox/api.ts";
import type {
  ImportOptions,
  ImportReport,
  MessageImport,
  Exported,
  ExportOptions,
  ExportTarget,
} from "../api/transfer.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { LiveChannel } from "../chat/channel.ts";
import { openChannel } from "../chat/open-channel.ts";
import type { Removals } from "../chat/removals.ts";
import { recordAssignment, recordedAssignments } from "../comments/assignment-records.ts";
import type { Conversations, ListedConversation } from "../conversations/conversations.ts";
import type { AttentionReporter } from "../../engine/core/attention-reporter.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { askerRows, inviteRows } from "../../engine/invites/invite-rows.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { furtherDevices, hasRevokedDevices } from "../people/further-devices.ts";
import { acknowledgeDevices } from "../../engine/members/known-devices.ts";
import { removedMembers, removers } from "../../engine/members/members.ts";
import { verifiedKey, verifiedValue } from "../../engine/members/safety.ts";
import { noteTimes } from "../notes/note-times.ts";
import type { PublishedNotes } from "../notes/published-notes.ts";
import { syncStateOf } from "../../engine/peers/sync-state.ts";
import { setSpaceEnding } from "../../engine/spaces/ending.ts";
import { summaryOf } from "../conversations/space-summary.ts";
import type { Settings } from "../unread/unread-flags.ts";
import { SpaceServices } from "./space-services.ts";
import type { Moderation } from "../moderation/api.ts";
import type { ConversationRequests } from "../conversations/api.ts";
import { conversationRequests } from "../conversations/requests.ts";
import type { KindOfSpace, SpaceDescription } from "../../engine/api/space-kind.ts";
import { descriptionOf } from "../../engine/members/describe-space.ts";
import { innerSpacesOf } from "../conversations/inner-spaces.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { NoteAudience } from "../audiences/api.ts";
import type { Crossings } from "../notes/crossings.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { audiencesOf, guestNoteOf } from "../conversations/note-audiences.ts";
import type { NoteGuestLink } from "../audiences/sharing-api.ts";
import type { FindSpace } from "../export/guest-comments.ts";
import { SpaceGuestLinks } from "../audiences/space-guest-links.ts";
import { renamesOf } from "../profiles/renames.ts";
import { BaseSpace } from "../../engine/spaces/base-space.ts";

export class LiveSpace extends BaseSpace<SpaceCore> implements Space {
  readonly notes: Observable<readonly NoteRow[]>;
  readonly tree: Observable<NoteTree>;
  readonly favourites: Observable<readonly DocumentId[]>;
  readonly noteSort: Observable<NoteSort>;
  readonly noteTimes: Observable<ReadonlyMap<DocumentId, number>>;
  readonly channels: Observable<readonly ChannelRow[]>;
  readonly news: Observable<readonly ChannelNews[]>;
  readonly conversations: Observable<readonly ConversationRow[]>;
  readonly conversation: Observable<ConversationRow | undefined>;
  /** `conversation` without the number that distinguishes equal names. */
  readonly conversationAlone: Observable<ConversationRow | undefined>;
  /** Set by the enclosing space while another conversation has the same name. */
  readonly numberedName: Cell<string | undefined>;
  readonly merged: Cell<Partial<ConversationRow> | undefined>;
  readonly kind: Observable<KindOfSpace>;
  readonly description: Observable<SpaceDescription>;
  readonly guestLinks: SpaceGuestLinks;
  readonly innerSpaces: Observable<readonly SpaceDescription[]>;
  readonly inner: Conversations;
  readonly audiences: Observable<readonly NoteAudience[]>;
  readonly allAudiences: Observable<readonly NoteAudience[]>;
  readonly guestNote: Observable<DocumentId | undefined>;
  readonly openNotes: OpenNotes;
  readonly crossings: Crossings;
  readonly requests: ConversationRequests;
  readonly removals: Removals;
  readonly isLoaded: Cell<boolean> = new Cell(false);
  readonly removedMembers: Observable<readonly RemovedMember[]>;
  readonly removers: Observable<readonly string[] | undefined>;
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  readonly hasRevokedDevices: Observable<boolean>;
  readonly isRemoved: Observable<boolean>;
  readonly isLeftElsewhere: Observable<boolean>;
  readonly sync: Observable<SyncState>;
  readonly outbox: Observable<readonly OutboxItem[]>;
  readonly connections: Observable<readonly DeviceConnections[]>;
  readonly comparison: Observable<Comparison | undefined>;
  readonly invites: Observable<readonly InviteRow[]>;
  readonly askers: Observable<readonly AskerRow[]>;
  readonly renames: Observable<readonly SpaceRename[]>;
  readonly summary: Observable<SpaceSummary>;
  readonly sharesReads: Observable<boolean>;
  readonly catalog: SpaceCatalog;
  readonly publishing: PublishedNotes;
  readonly #services: SpaceServices;
  readonly #findSpace: FindSpace | undefined;

  /**
   * @param settingsByKey the same settings as one map.
   * @param listed the stored summary from which a conversation was listed before it was loaded. It
   * is shown until the database has been read.
   */
  constructor(
    core: SpaceCore,
    link: LeaderLink,
    attention: AttentionReporter,
    settings: Settings,
    settingsByKey: Observable<ReadonlyMap<string, string> | undefined>,
    listed?: ListedConversation,
    personal?: Observable<PersonalSettings | undefined>,
    findSpace?: FindSpace,
  ) {
    super(core, link, settingsByKey, personal);
    this.#findSpace = findSpace;
    const { tag, device } = core;
    this.kind = derived([core.record, core.membership], () => kindOf(core));
    const services = new SpaceServices({
      core,
      link,
      attention,
      settings,
      settingsByKey,
      listed,
      openChannel: (channel) => this.openChannel(channel),
    });
    this.#services = services;
    this.catalog = services.catalog;
    this.publishing = services.publishing;
    this.inner = services.inner;
    this.removals = services.removals;
    this.renames = renamesOf(core);
    this.notes = services.catalog.notes;
    this.tree = services.catalog.tree;
    this.favourites = services.preferences.favourites;
    this.noteSort = services.preferences.noteSort;
    this.channels = services.channels.channels;
    this.conversations = services.inner.rows;
    this.conversation = services.channels.conversation;
    this.conversationAlone = services.channels.conversationAlone;
    this.numberedName = services.channels.numberedName;
    this.merged = services.channels.merged;
    this.connections = this.network.connections;
    this.comparison = this.network.comparison;
    this.description = derived(
      [descriptionOf(core, settingsByKey), this.numberedName],
      (description, name) => (name === undefined ? description : { ...description, name }),
    );
    this.guestLinks = new SpaceGuestLinks(core);
    this.innerSpaces = innerSpacesOf(this, this.inner.all);
    this.allAudiences = audiencesOf(this, this.inner.all);
    this.audiences = derived([this.allAudiences], (all) => all.filter((one) => !one.isBlocked));
    this.guestNote = guestNoteOf(this);
    this.openNotes = services.notes;
    this.crossings = services.crossings;
    this.requests = conversationRequests(core);
    this.noteTimes = noteTimes(core);
    this.news = this.inner.news(services.channels.news);
    this.sync = this.inner.sync(syncStateOf(core, link.status, services.outbox.waiting));
    this.outbox = this.inner.outbox(services.outbox.items);
    void core.ready.then(() => this.isLoaded.set(true));
    this.removedMembers = removedMembers(core);
    this.removers = removers(core);
    this.furtherDevices = furtherDevices(core);
    this.hasRevokedDevices = hasRevokedDevices(core);
    this.isRemoved = derived([core.record], ({ removed }) => removed !== undefined);
    this.isLeftElsewhere = derived([core.record], (record) => record.isLeftElsewhere === true);
    this.invites = inviteRows(core, link.status);
    this.askers = askerRows(core, link.status);
    this.sharesReads = derived([device.privacy.sharing(tag)], (sharing) => sharing?.shares ?? true);
    this.summary = summaryOf(this, this.inner);
    // After a failure they stay recorded, so the next page load tries again.
    this.#postLeftAssignments().catch(() => {});
  }

  /**
   * Called when this tab becomes the leader, or with undefined when it stops. The leader maintains
   * the read models.
   */
  lead(leading: { readonly epoch: number; readonly onFenced: () => void } | undefined): void {
    this.publishing.lead(leading !== undefined);
    this.#services.documents.lead(leading);
    this.#services.restrictions.lead(leading !== undefined);
    this.#services.deletion.lead(leading !== undefined);
  }

  override close(): void {
    super.close();
    this.guestLinks.close();
    this.#services.close();
  }

  readGuestLinks(): Promise<readonly NoteGuestLink[]> {
    return this.guestLinks.read();
  }

  // Notes

  createNote(title: string, parent?: DocumentId): Promise<DocumentId> {
    return this.catalog.createNote(title, { parent });
  }

  createFolder(name: string, parent?: DocumentId): Promise<DocumentId> {
    return this.catalog.createNote(name, { kind: "folder", parent });
  }

  setNoteIcon(note: DocumentId, icon: string | undefined): Promise<void> {
    return this.catalog.setNoteIcon(note, icon);
  }

  tagNote(note: DocumentId, tags: TagChange): Promise<void> {
    return this.catalog.tagNote(note, tags);
  }

  makeTemplate(note: DocumentId, template: boolean): Promise<void> {
    return this.catalog.makeTemplate(note, template);
  }

  noteActivity(countMax: number): Promise<readonly NoteActivity[]> {
    return this.catalog.activity(countMax);
  }

  takeBackActivity(hash: string): Promise<boolean> {
    return this.catalog.takeBack(hash);
  }

  moveNote(note: DocumentId, parent: DocumentId | undefined, place: Place): Promise<void> {
    return this.catalog.moveNote(note, parent, place);
  }

  async renameNote(note: DocumentId, title: string): Promise<void> {
    await this.catalog.renameNote(note, title);
    this.#services.notes.renamed(note);
  }

  archiveNote(note: DocumentId, archived: boolean): Promise<void> {
    return this.catalog.archiveNote(note, archived);
  }

  trashNote(note: DocumentId, trashed: boolean): Promise<void> {
    return this.catalog.trashNote(note, trashed);
  }

  async trashAndAnnounce(note: DocumentId, trashed: boolean): Promise<boolean> {
    const before = this.tree.get();
    await this.trashNote(note, trashed);
    const after = this.tree.get();
    const changed = after.notes
      .map(({ id }) => id)
      .filter(
        (id) => before.is("trashed", id) !== after.is("trashed", id) && after.isWithin(id, note),
      );
    // The note has moved even if the code for events cannot be loaded.
    return import("../events/announce-edits.ts")
      .then(({ announceTrash }) => announceTrash(this, changed, trashed))
      .catch(() => false);
  }

  deleteNotes(
    notes: readonly DocumentId[],
    options?: { readonly recursive?: boolean },
  ): Promise<void> {
    return this.#services.deletion.request(notes, options);
  }

  get mayDeleteNotes(): Observable<boolean> {
    return this.#services.deletion.isAllowed;
  }

  get originalsToDelete(): Observable<readonly DocumentId[]> {
    return this.#services.deletion.awaitingOwner;
  }

  get deletedNotes(): Observable<ReadonlySet<DocumentId>> {
    return this.catalog.deleted;
  }

  setFavourite(note: DocumentId, isOne: boolean): Promise<void> {
    return this.#services.preferences.setFavourite(note, isOne);
  }

  sortNotes(sort: NoteSort): Promise<void> {
    return this.#services.preferences.sortNotes(sort);
  }

  duplicateNote(note: DocumentId, title: string): Promise<DocumentId | undefined> {
    return this.#services.copies.duplicateNote(note, title);
  }

  newFromTemplate(template: DocumentId): Promise<DocumentId | undefined> {
    return this.#services.copies.newFromTemplate(template);
  }

  async openNote(note: DocumentId): Promise<OpenNote> {
    const open = await this.#services.notes.open(note);
    void this.crossings.settle(note);
    return open;
  }

  get rewinds(): Observable<number> {
    return this.#services.notes.rewinds;
  }

  async openHistory(note: DocumentId): Promise<NoteHistory> {
    const { NoteHistory: History } = await import("../history/note-history.ts");
    return History.open({
      core: this.core,
      notes: this.#services.notes,
      note,
      seen: this.#services.notes.seenBefore(note),
    });
  }

  async openAuthors(note: OpenNote): Promise<LiveAuthors> {
    const { LiveAuthors: Opened } = await import("../history/live-authors.ts");
    return Opened.open(this.core, note);
  }

  async openMentions(note: DocumentId): Promise<NoteMentions> {
    const { NoteMentions: Opened } = await import("../mentions/note-mentions.ts");
    const { core } = this;
    return new Opened({
      core,
      link: this.#services.link,
      notes: this.#services.notes,
      rows: this.notes,
      note,
    });
  }

  tasks(): Promise<SpaceTasks> {
    return this.#services.tasks();
  }

  async events(): Promise<SpaceEvents> {
    const [{ spaceEvents }, index] = await Promise.all([
      import("../events/space-events.ts"),
      this.#services.tasks(),
    ]);
    return spaceEvents(this, index);
  }

  async openComments(note: DocumentId): Promise<NoteComments> {
    const [{ NoteComments: Opened }, open, channel] = await Promise.all([
      import("../comments/note-comments.ts"),
      this.#services.notes.carry(note),
      this.openChannel(this.#services.commented.channelOf(note)),
    ]);
    return new Opened({ ...open, id: note }, channel);
  }

  async postAssignment(note: DocumentId, comment: string): Promise<void> {
    const record = recordAssignment(this.core, note, comment);
    const { postAssignment } = await import("../comments/post-assignment.ts");
    return postAssignment(this, note, comment, record);
  }

  async #postLeftAssignments(): Promise<void> {
    const { core } = this;
    await Promise.all([core.ready, core.device.shown]);
    if (core.isClosed || recordedAssignments(core).length === 0) return;
    await (await import("../comments/post-assignment.ts")).postLeftAssignments(this);
  }

  newComments(note: DocumentId): Observable<number> {
    const channel = this.#services.commented.channelOf(note);
    return derived([this.#services.marks.news], (news) => news.get(channel)?.count ?? 0);
  }

  noteCommentedIn(channel: DocumentId): NoteRow | undefined {
    return this.#services.commented.noteOf(channel);
  }

  // Channels

  createChannel(name: string, topic?: string): Promise<DocumentId> {
    return this.catalog.createChannel(name, topic);
  }

  setStays(channel: DocumentId, days: number): Promise<void> {
    return this.catalog.setStays(channel, days);
  }

  describeChannel(channel: DocumentId, description: ChannelDescription): Promise<void> {
    return this.#services.channelSettings.describeChannel(channel, description);
  }

  archiveChannel(channel: DocumentId, archived: boolean): Promise<void> {
    return this.#services.channelSettings.archiveChannel(channel, archived);
  }

  pinChannel(channel: DocumentId, pinned: boolean): Promise<void> {
    return this.#services.channelSettings.pinChannel(channel, pinned);
  }

  moveChannel(channel: DocumentId, place: Place): Promise<void> {
    return this.catalog.moveChannel(channel, place);
  }

  openChannel(channel: DocumentId, isSparse = false): Promise<LiveChannel> {
    return openChannel(this, this.#services, channel, isSparse);
  }

  async openThread(channel: DocumentId, message: string): Promise<OpenThread | undefined> {
    const { LiveThread } = await import("../chat/thread.ts");
    return LiveThread.open(this.core, channel, message, this.removals.hidden, this.#services);
  }

  async moderation(): Promise<Moderation> {
    const { moderationOf } = await import("../moderation/space-moderation.ts");
    return moderationOf(this.core, this.catalog, this.#services.settings);
  }

  get blocked(): Observable<ReadonlyMap<MemberId, unknown>> {
    return this.core.device.privacy.blocks;
  }

  // Reading and searching

  get isCounted(): boolean {
    return this.#services.marks.isCounted;
  }

  /** The user's read position in a document. */
  readMark(document: DocumentId): VersionVector {
    return this.#services.marks.mark(document);
  }

  watchNews(): () => void {
    return this.inner.watchNews(this.#services.marks.watch());
  }

  setSharesReads(shares: boolean): Promise<void> {
    return this.core.device.privacy.set(this.tag, shares);
  }

  setFocus(document: DocumentId | undefined): void {
    this.#services.attention.setFocus(this.tag, document);
  }

  search(query: TextQuery): Promise<FoundTexts | undefined> {
    const without = this.#services.commented.trashed(this.catalog.deleted.get());
    const own = this.#services.link.search(this.tag, { ...query, without });
    return this.inner.search(
      own,
      (space, open) => open?.search(query) ?? this.#services.link.search(space, query),
    );
  }

  // Files, import and export

  files(): Promise<SpaceFiles> {
    return this.#services.files();
  }

  async exportTo(target: ExportTarget, options: ExportOptions): Promise<Exported> {
    const { exportSpace } = await import("../export/export-space.ts");
    return exportSpace(this, target, options, this.#findSpace);
  }

  get link(): LeaderLink {
    return this.#services.link;
  }

  get notePeers(): SpaceServices["peers"] {
    return this.#services.peers;
  }

  async importNotes(vault: Vault, options: ImportOptions): Promise<ImportReport> {
    const { importVault } = await import("../import/import-vault.ts");
    const { core, catalog, openNotes: notes } = this;
    const place = { core, catalog, notes, files: await this.files(), peers: this.#services.peers };
    return importVault(place, vault, options);
  }

  async importMessages(job: MessageImport): Promise<void> {
    const { importMessages } = await import("../import/import-messages.ts");
    return importMessages(this.core, await this.files(), job);
  }

  // Members and invites

  async admit(members: readonly MemberId[]): Promise<void> {
    const { admit } = await import("../../engine/keys/member-changes.ts");
    return admit(this.core, members);
  }

  async namePrimary(member: MemberId, secret?: string): Promise<void> {
    const { namePrimary } = await import("../../engine/keys/ownership-changes.ts");
    return namePrimary(this.core, member, secret);
  }

  async restrictInvites(ownersOnly: boolean): Promise<void> {
    const { restrictInvites } = await import("../../engine/keys/ownership-changes.ts");
    return restrictInvites(this.core, ownersOnly);
  }

  authors(): ReturnType<Space["authors"]> {
    const { core } = this;
    const ids = [...core.membership.get().members.keys()];
    return ids.map((id) => ({ id, name: core.nameOf(id), isMe: id === core.me }));
  }

  async memberHistory(): Promise<MemberHistory> {
    const { memberHistory } = await import("../moderation/member-history.ts");
    return memberHistory(this.core);
  }

  async deviceTrace(replica: ReplicaId): Promise<DeviceTrace> {
    const { deviceTrace } = await import("../moderation/device-trace.ts");
    return deviceTrace(this.core, replica);
  }

  knowDevices(): Promise<void> {
    return acknowledgeDevices(this.core);
  }

  async safetyNumber(member: MemberId | undefined): Promise<string | undefined> {
    const [{ safetyNumberOf }] = await Promise.all([
      import("../../engine/members/safety-numbers.ts"),
      this.core.ready,
    ]);
    return safetyNumberOf(this.core, member);
  }

  setVerified(member: MemberId, verified: boolean): Promise<void> {
    return this.#services.settings.setSetting(verifiedKey(member), verified ? verifiedValue : "");
  }

  async revokeInvite(
    invite: string,
  ): Promise<{ readonly kind: "done" } | { readonly kind: "failed"; readonly detail: string }> {
    const { revokeInvite } = await import("../../engine/invites/revoke-invite.ts");
    return revokeInvite(this.core, this.#services.link, invite);
  }

  async inviteByHand(): Promise<HandAnswer> {
    const { inviteByHand } = await import("../../engine/invites/invites.ts");
    return inviteByHand(this.core, this.#services.link);
  }

  answerAsker(asker: ReplicaId, letsIn: boolean): Promise<boolean> {
    return this.#services.link.answerAsker(this.tag, asker, letsIn);
  }

  setEnding(ends: boolean): Promise<void> {
    return setSpaceEnding(this.core, ends);
  }

  // Sync

  giveUpUnsent(): void {
    this.core.givesUp.set(true);
  }

  takeBack(item: string): Promise<TakenBack> {
    return this.#services.outbox.takeBack(item);
  }

  syncNow(): void {
    this.network.syncNow();
  }

  watchConnections(): () => void {
    return this.network.watchConnections();
  }

  compareStates(isNew = true): () => void {
    return this.network.compareStates(isNew);
  }

  async relay(): Promise<SpaceRelay> {
    const { spaceRelay } = await import("../../engine/relays/space-relay.ts");
    return spaceRelay(this.core.outer?.() ?? this.core);
  }

  makeHandCode(): Promise<HandAnswer> {
    return this.#services.link.askByHand(this.tag, undefined);
  }

  takeHandCode(text: string): Promise<HandAnswer> {
    return this.#services.link.askByHand(this.tag, text);
  }
}
