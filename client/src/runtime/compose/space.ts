/** One space in one tab, as the views know it (api/space.ts): the parts below put together, and nothing else. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";
import type { DocumentId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { ChannelDescription, Place, TagChange } from "@skein/shared/space/catalog.ts";
import type { NoteTree } from "@skein/shared/space/note-tree.ts";
import type { SpaceSummary } from "../api/app.ts";
import type { ChannelNews, ChannelRow, ConversationRow, OpenThread } from "../api/chat.ts";
import type { AskerRow, InviteLink, InviteOptions, InviteRow } from "../api/invites.ts";
import type {
  DeviceTrace,
  FurtherDevice,
  MemberHistory,
  MemberRow,
  RemovedMember,
  Role,
} from "../api/members.ts";
import type { NoteRow, OpenNote, NoteActivity, NoteMentions } from "../api/notes.ts";
import type { FoundTexts, Space, SpaceEnding } from "../api/space.ts";
import type {
  Comparison,
  DeviceConnections,
  HandAnswer,
  OutboxItem,
  SyncState,
  TakenBack,
} from "../api/sync.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { TextQuery } from "../../model/search/text-query.ts";
import { type NoteSort, noteSorts } from "../../model/note/note-sort.ts";
import type { AttentionDesk } from "../core/attention-desk.ts";
import { Ending, sayEnding } from "../spaces/ending.ts";
import { favouriteKey, favouritesIn, favouriteValue } from "../notes/favourites.ts";
import { SpaceCatalog } from "../catalog/catalog.ts";
import { LiveChannel } from "../chat/channel.ts";
import { driveComparison } from "../peers/comparison-drive.ts";
import { watchEveryMs } from "../peers/watch-interval.ts";
import { CommentedNotes } from "../notes/commented-notes.ts";
import { compactWhileLeading } from "../notes/compaction.ts";
import { furtherDevices, knowDevices } from "../members/further-devices.ts";
import { askerRows, inviteRows } from "../invites/invite-rows.ts";
import type { LeaderLink } from "../core/leader-link.ts";
import { memberRows, removedMembers, removers } from "../members/members.ts";
import { noteTimes } from "../notes/note-times.ts";
import { NotePeers } from "../notes/note-peers.ts";
import { OpenNotes } from "../notes/open-notes.ts";
import { levelKey, levelOf } from "../../model/settings/notify-settings.ts";
import { Cell, derived, nested, type Observable, sameValue } from "../../platform/observable.ts";
import {
  type ConversationPlace,
  placeIn,
  placeKey,
  placeValue,
} from "../conversations/conversation-place.ts";
import {
  Conversations,
  conversationOf,
  type ListedConversation,
} from "../conversations/conversations.ts";
import type { Waiting } from "../outbox/outbox.ts";
import { PublishedNotes } from "../notes/published-notes.ts";
import { ReadMarks } from "../unread/read-marks.ts";
import { type LeftRemoval, watchLeftRemovals } from "../chat/left-removals.ts";
import { Removals } from "../chat/removals.ts";
import { verifiedKey, verifiedValue } from "../members/safety.ts";
import { type SendingFaults, sendingFaultsOf } from "../outbox/sending-faults.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { Settings } from "../unread/unread-flags.ts";
import { syncStateOf } from "../peers/sync-state.ts";
import type { NoteComments } from "../api/comments.ts";
import type { SpaceFiles } from "../api/files.ts";
import type {
  ImportOptions,
  ImportReport,
  MessageImport,
  Exported,
  ExportOptions,
  ExportTarget,
} from "../api/transfer.ts";
import type { LiveAuthors, NoteHistory } from "../api/history.ts";
import type { SpaceRelay } from "../api/relay.ts";

export class LiveSpace implements Space {
  readonly tag: SpaceTag;
  readonly name: Observable<string>;
  readonly notes: Observable<readonly NoteRow[]>;
  readonly tree: Observable<NoteTree>;
  readonly favourites: Observable<readonly DocumentId[]>;
  readonly noteSort: Observable<NoteSort>;
  readonly noteTimes: Observable<ReadonlyMap<DocumentId, number>>;
  readonly channels: Observable<readonly ChannelRow[]>;
  readonly news: Observable<readonly ChannelNews[]>;
  readonly conversations: Observable<readonly ConversationRow[]>;
  readonly conversation: Observable<ConversationRow | undefined>;
  /** The same, as if no other had its name. */
  readonly conversationAlone: Observable<ConversationRow | undefined>;
  /** Set by the space that it belongs to, while another one has. */
  readonly numberedName = new Cell<string | undefined>(undefined);
  readonly within: SpaceTag | undefined;
  readonly inner = new Conversations();
  readonly removals = new Removals();
  readonly members: Observable<readonly MemberRow[]>;
  readonly removedMembers: Observable<readonly RemovedMember[]>;
  readonly removers: Observable<readonly string[] | undefined>;
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  readonly myRole: Observable<Role>;
  readonly isRemoved: Observable<boolean>;
  readonly waitingForFirst: Observable<boolean>;
  readonly sync: Observable<SyncState>;
  readonly outbox: Observable<readonly OutboxItem[]>;
  readonly connections: Observable<readonly DeviceConnections[]>;
  readonly comparison: Observable<Comparison | undefined>;
  readonly invites: Observable<readonly InviteRow[]>;
  readonly askers: Observable<readonly AskerRow[]>;
  readonly ending: Observable<SpaceEnding | undefined>;
  readonly summary: Observable<SpaceSummary>;
  readonly sharesReads: Observable<boolean>;
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly publishing: PublishedNotes;
  readonly #link: LeaderLink;
  readonly #marks: ReadMarks;
  readonly #commented: CommentedNotes;
  readonly #notes: OpenNotes;
  readonly #peers: NotePeers;
  readonly #waiting = new Cell<Waiting>({ items: [], silent: 0 });
  readonly #attention: AttentionDesk;
  readonly #settings: Settings;
  readonly #faults: Observable<SendingFaults>;
  readonly #undo: (() => void)[] = [];
  #stopCompacting: () => void = () => {};
  #files: Promise<SpaceFiles> | undefined;
  #closed = false;

  /**
   * @param settingsByKey the same settings, all at once.
   * @param listed of a conversation that was idle: shown until the database has been read.
   */
  constructor(
    core: SpaceCore,
    link: LeaderLink,
    attention: AttentionDesk,
    settings: Settings,
    settingsByKey: Observable<ReadonlyMap<string, string> | undefined>,
    listed?: ListedConversation,
  ) {
    const { tag, device } = core;
    this.core = core;
    this.tag = tag;
    this.#link = link;
    this.#attention = attention;
    this.#settings = settings;
    this.#marks = new ReadMarks(core, settings);
    core.isAlone = () => {
      const { network, peers } = link.status.get().spaces.get(tag) ?? {};
      return network !== undefined && network.kind !== "connected" && peers?.direct.length === 0;
    };
    const begun = Promise.all([core.ready, device.shown]);
    void begun.then(() => this.#watchOutbox());
    const readOutgoing = () => {
      core.readOutgoing().then(
        () => device.troubles.storage(`files ${tag}`, undefined),
        (error: unknown) => device.troubles.storage(`files ${tag}`, error),
      );
    };
    this.#undo.push(
      link.onLed(tag, readOutgoing),
      watchLeftRemovals(core, this.removals, (left) => begun.then(() => this.#removeLeft(left))),
      device.platform.page.onHide(() => this.removals.finish()),
      core.record.subscribe(() => {
        if (core.record.get().left !== undefined) this.removals.finish();
      }),
      link.onLed(tag, () => this.#marks.unkept.forEach((document) => this.#tellMark(document))),
    );
    this.catalog = new SpaceCatalog(core);
    this.#peers = new NotePeers(device.suite, core.replica, core.nonce);
    this.#notes = new OpenNotes({
      core,
      link,
      peers: this.#peers,
      readMark: (document) => this.#marks.mark(document),
      onSeen: (document, vector) => this.#read(document, vector),
      onWanted: (document) => this.#want(document),
    });

    this.publishing = new PublishedNotes({ core, link, catalog: this.catalog, notes: this.#notes });

    this.name = derived(
      [core.membership, core.record],
      ({ spaceName }, { name }) => spaceName ?? name,
    );
    this.notes = this.catalog.notes;
    this.tree = this.catalog.tree;
    this.favourites = derived([settingsByKey], (set) => favouritesIn(set, tag), sameValue);
    this.noteSort = derived([settingsByKey], (set) => sortIn(set?.get(sortKey(tag))));
    this.noteTimes = noteTimes(core);
    this.within = core.record.get().within;
    // A conversation has one channel: nobody would find what a modified app puts into another.
    const channelRows = derived([this.catalog.channels], (channels) =>
      this.within === undefined ? channels : channels.filter(({ general }) => general),
    );
    this.conversations = this.inner.rows;
    const general = derived([channelRows], (channels) =>
      channels.find((channel) => channel.general),
    );
    const loadedRow = conversationOf(
      core,
      derived([general], (its) => ({ topic: its?.topic, stays: its?.stays }), sameValue),
      derived(
        [this.#marks.news, settingsByKey],
        (news, set) => {
          const { unread, wanted } = callsOf(news, set, tag, core.documents.general);
          return { unread, wanted, ...placeIn(set?.get(placeKey(tag))) };
        },
        sameValue,
      ),
      this.#marks.hasMessages,
      settingsByKey,
    );
    const listedRow = new Cell(listed?.row);
    if (listed !== undefined) {
      this.#marks.news.set(new Map(listed.news.map((news) => [news.channel, news])));
      const loading = [core.ready, this.catalog.painted, this.#marks.lookForMessages()];
      void Promise.allSettled(loading).then(() => listedRow.set(undefined));
    }
    this.conversationAlone = derived([listedRow, loadedRow], (early, row) => early ?? row);
    this.conversation = derived([this.conversationAlone, this.numberedName], (row, name) =>
      row === undefined || name === undefined ? row : { ...row, name },
    );
    this.channels = derived(
      [channelRows, this.#marks.news, settingsByKey, this.conversation],
      (channels, news, set, conversation) =>
        channels.map((channel) => {
          // A conversation is called as its people see it, and stands where they have put it.
          const { name, topic, pinned, archived } = conversation ?? channel;
          return {
            ...channel,
            name,
            topic,
            pinned,
            archived,
            ...callsOf(news, set, tag, channel.id),
          };
        }),
      sameValue,
    );
    this.#commented = new CommentedNotes(device.suite, this.notes);
    const comments = derived([channelRows, this.#marks.news], (channels, news) =>
      [...news.values()].filter((each) => !channels.some(({ id }) => id === each.channel)),
    );
    // The tree of thousands of notes is not built for nothing.
    const commented = nested(comments, ({ length }) => (length > 0 ? this.notes : undefined));
    this.news = this.inner.news(
      derived([this.channels, this.#marks.news, comments, commented], (channels, news, others) => [
        ...channels.flatMap(({ id, notify }) => (notify === "left" ? [] : (news.get(id) ?? []))),
        ...this.#commented.newsOf(others),
      ]),
    );
    this.members = memberRows(core, link.status, device.platform.page.active, settingsByKey);
    this.removedMembers = removedMembers(core);
    this.removers = removers(core);
    this.furtherDevices = furtherDevices(core);
    this.isRemoved = derived([core.record], ({ removed }) => removed !== undefined);
    this.myRole = derived([core.membership, core.record], ({ members }, { seeds, removed }) => {
      if (removed !== undefined) return "reader";
      const role = members.get(core.me)?.role ?? seeds.role;
      // Who was given another role has its keys a little later.
      return numberOfRole[role] < numberOfRole[seeds.role] ? role : seeds.role;
    });
    this.waitingForFirst = derived(
      [core.record, core.vector],
      ({ admission }, vector) =>
        admission.kind === "joiner" && [...vector.keys()].every((each) => each === core.replica),
    );
    this.sync = this.inner.sync(syncStateOf(core, link.status, this.#waiting));
    this.#faults = sendingFaultsOf(core, link.status);
    this.connections = derived(
      [link.status],
      ({ spaces }) => spaces.get(tag)?.connections ?? [],
      sameValue,
    );
    this.comparison = derived(
      [link.status],
      ({ spaces }) => spaces.get(tag)?.comparison,
      sameValue,
    );
    this.outbox = this.inner.outbox(
      derived([this.#waiting, this.tree], ({ items }, tree) =>
        items.map((item) =>
          item.kind === "note"
            ? { ...item, label: tree.get(item.document)?.title ?? "" }
            : { ...item, ...(this.within !== undefined && { conversation: tag }) },
        ),
      ),
    );
    this.invites = inviteRows(core, link.status);
    this.askers = askerRows(core, link.status);
    const ending = new Ending(core);
    this.ending = ending.state;
    this.#undo.push(() => ending.close());
    this.sharesReads = derived([device.privacy.sharing(tag)], (sharing) => sharing?.shares ?? true);
    this.summary = derived(
      [this.name, this.channels, this.inner.unread, this.news],
      (name, channels, inner, news) => ({
        tag,
        name,
        unread:
          channels.reduce((sum, { wanted }) => sum + wanted, inner) +
          news.reduce((sum, { note, mentions }) => sum + (note ? mentions.length : 0), 0),
      }),
      sameValue,
    );
    this.#undo.push(
      this.name.subscribe(() => this.#rememberName()),
      this.inner.followNames(core),
    );
  }

  get isCounted(): boolean {
    return this.#marks.isCounted;
  }

  /** This tab leads, or (undefined) leads no longer: who leads keeps the read models up. */
  lead(leading: { readonly epoch: number; readonly onFenced: () => void } | undefined): void {
    this.#stopCompacting();
    this.publishing.lead(leading !== undefined);
    if (leading === undefined) {
      this.#stopCompacting = () => {};
      return this.catalog.lead(undefined);
    }
    const { epoch, onFenced } = leading;
    const { core, catalog, tag } = this;
    catalog.lead(async (upTo, model) => {
      const outcome = await core.device.store.putCatalog(tag, epoch, upTo, model);
      if (outcome === "fenced") onFenced();
      return outcome !== "fenced";
    });
    const readMark = (note: DocumentId) => this.#marks.mark(note);
    this.#stopCompacting = compactWhileLeading({
      ...{ core, catalog, readMark, onFenced },
      leaderEpoch: epoch,
    });
  }

  createNote(title: string, parent?: DocumentId): Promise<DocumentId> {
    return this.catalog.createNote(title, { parent });
  }

  createFolder(name: string, parent?: DocumentId): Promise<DocumentId> {
    return this.catalog.createNote(name, { kind: "folder", parent });
  }

  setNoteIcon(note: DocumentId, icon: string | undefined): Promise<void> {
    return this.catalog.setNoteIcon(note, icon);
  }

  setFavourite(note: DocumentId, isOne: boolean): Promise<void> {
    return this.#settings.setSetting(favouriteKey(this.tag, note), isOne ? favouriteValue : "");
  }

  async duplicateNote(note: DocumentId, title: string): Promise<DocumentId | undefined> {
    const { duplicateNote } = await import("../notes/duplicate-note.ts");
    const tree = this.tree.get();
    const { icon, tags } = tree.get(note) ?? {};
    const place = { parent: tree.parentOf(note), place: { after: note } };
    return duplicateNote(this.#notes, note, () =>
      this.catalog.createNote(title, { ...place, icon, ...(tags && { tags }) }),
    );
  }

  tagNote(note: DocumentId, tags: TagChange): Promise<void> {
    return this.catalog.tagNote(note, tags);
  }

  makeTemplate(note: DocumentId, template: boolean): Promise<void> {
    return this.catalog.makeTemplate(note, template);
  }

  async newFromTemplate(template: DocumentId): Promise<DocumentId | undefined> {
    const { duplicateNote } = await import("../notes/duplicate-note.ts");
    const { title = "", icon, tags } = this.tree.get().get(template) ?? {};
    const more = { icon, ...(tags && { tags }) };
    return duplicateNote(this.#notes, template, () => this.catalog.createNote(title, more));
  }

  noteActivity(countMax: number): Promise<readonly NoteActivity[]> {
    return this.catalog.activity(countMax);
  }

  takeBackActivity(hash: string): Promise<boolean> {
    return this.catalog.takeBack(hash);
  }

  sortNotes(sort: NoteSort): Promise<void> {
    return this.#settings.setSetting(sortKey(this.tag), sort === "hand" ? "" : `1 ${sort}`);
  }

  moveNote(note: DocumentId, parent: DocumentId | undefined, place: Place): Promise<void> {
    return this.catalog.moveNote(note, parent, place);
  }

  async renameNote(note: DocumentId, title: string): Promise<void> {
    await this.catalog.renameNote(note, title);
    this.#notes.renamed(note);
  }

  archiveNote(note: DocumentId, archived: boolean): Promise<void> {
    return this.catalog.archiveNote(note, archived);
  }

  trashNote(note: DocumentId, trashed: boolean): Promise<void> {
    return this.catalog.trashNote(note, trashed);
  }

  createChannel(name: string, topic?: string): Promise<DocumentId> {
    return this.catalog.createChannel(name, topic);
  }

  async describeChannel(channel: DocumentId, description: ChannelDescription): Promise<void> {
    const { name: spaceName, ...rest } = description;
    if (this.within === undefined) return this.catalog.describeChannel(channel, description);
    // A private channel is called as its space is: who is handed the keys knows it at once.
    if (spaceName !== undefined) await this.core.appendMembership({ kind: "name", spaceName });
    if (rest.topic !== undefined) await this.catalog.describeChannel(channel, rest);
  }

  async admit(members: readonly MemberId[]): Promise<void> {
    await this.core.ready;
    for (const member of members) {
      // Their devices are in it already, and need the keys that were made without them.
      const wasRemoved = this.core.membership.get().members.get(member)?.removedBy !== undefined;
      await (wasRemoved
        ? this.setRole(member, "owner")
        : this.core.appendMembership({ kind: "role", member, role: "owner" }));
    }
  }

  archiveChannel(channel: DocumentId, archived: boolean): Promise<void> {
    return this.within === undefined
      ? this.catalog.archiveChannel(channel, archived)
      : this.#put({ archived });
  }

  pinChannel(channel: DocumentId, pinned: boolean): Promise<void> {
    return this.within === undefined
      ? this.catalog.pinChannel(channel, pinned)
      : this.#put({ pinned });
  }

  /** The others have lists of their own. */
  #put(change: Partial<ConversationPlace>): Promise<void> {
    const key = placeKey(this.tag);
    const before = placeIn(this.#settings.setting(key).get());
    return this.#settings.setSetting(key, placeValue({ ...before, ...change }));
  }

  setStays(channel: DocumentId, days: number): Promise<void> {
    return this.catalog.setStays(channel, days);
  }

  openNote(note: DocumentId): Promise<OpenNote> {
    return this.#notes.open(note);
  }

  async openHistory(note: DocumentId): Promise<NoteHistory> {
    const { NoteHistory: History } = await import("../history/note-history.ts");
    return History.open({
      ...{ core: this.core, notes: this.#notes, note },
      seen: this.#notes.seenBefore(note),
    });
  }

  async openAuthors(note: OpenNote): Promise<LiveAuthors> {
    const { LiveAuthors: Opened } = await import("../history/live-authors.ts");
    return Opened.open(this.core, note);
  }

  async openMentions(note: DocumentId): Promise<NoteMentions> {
    const { NoteMentions: Opened } = await import("../mentions/note-mentions.ts");
    const { core } = this;
    return new Opened({ core, link: this.#link, notes: this.#notes, rows: this.notes, note });
  }

  async openChannel(channel: DocumentId): Promise<LiveChannel> {
    const { core } = this;
    await Promise.all([
      core.device.privacy.know(this.tag, [channel]),
      core.ready.then(() => core.know([{ kind: "read", document: channel }])),
      // How long a message stays is known before the first is written.
      this.catalog.painted,
      // Until then a direct conversation would pass for the channel that everybody reads.
      this.within && this.#marks.lookForMessages(),
    ]);
    return LiveChannel.open({
      core: this.core,
      channel,
      faults: this.#faults,
      removals: this.removals,
      staysDays: () =>
        this.catalog.channels.get().find(({ id }) => id === channel)?.stays?.days ?? 0,
      reading: {
        mark: () => this.#marks.mark(channel),
        flag: () => this.#marks.flag(channel),
        setFlag: (from) => this.#marks.setFlag(channel, from),
      },
      onRead: (vector) => this.#read(channel, vector),
      onTyping: (typing) => this.#attention.setTyping(this.tag, channel, typing),
      onWanted: () => this.#want(channel),
      onFilesSent: (sent) => {
        const { troubles } = this.core.device;
        const leaving = this.files().then((files) => files.sent(channel, sent));
        leaving.catch((error: unknown) => troubles.storage("drafts", error));
      },
      takeBack: async ({ replica, seq }) => {
        const taken = await this.takeBack(`${replica}:${seq}`);
        if (taken.kind === "too late") return false;
        // It was to be gone, and nobody can undo that any more.
        for (const file of taken.files) await (await this.files()).discard(channel, file);
        return true;
      },
    });
  }

  async openComments(note: DocumentId): Promise<NoteComments> {
    const [{ NoteComments: Opened }, open, channel] = await Promise.all([
      import("../comments/note-comments.ts"),
      this.#notes.carry(note),
      this.openChannel(this.#commented.channelOf(note)),
    ]);
    return new Opened({ ...open, id: note }, channel);
  }

  newComments(note: DocumentId): Observable<number> {
    const channel = this.#commented.channelOf(note);
    return derived([this.#marks.news], (news) => news.get(channel)?.count ?? 0);
  }

  noteCommentedIn(channel: DocumentId): NoteRow | undefined {
    return this.#commented.noteOf(channel);
  }

  async openThread(channel: DocumentId, message: string): Promise<OpenThread | undefined> {
    const { LiveThread } = await import("../chat/thread.ts");
    return LiveThread.open(this.core, channel, message, this.removals.hidden);
  }

  files(): Promise<SpaceFiles> {
    this.#files ??= import("../files/files.ts").then(({ SpaceFiles: Opened }) => {
      return new Opened(this.core, this.#link);
    });
    // What could not be loaded is asked for again.
    this.#files.catch(() => {
      this.#files = undefined;
    });
    return this.#files;
  }

  async exportTo(target: ExportTarget, options: ExportOptions): Promise<Exported> {
    const { exportSpace } = await import("../export/export-space.ts");
    return exportSpace(this, target, options);
  }

  async importNotes(vault: Vault, options: ImportOptions): Promise<ImportReport> {
    const { importVault } = await import("../import/import-vault.ts");
    const { core, catalog } = this;
    const place = { core, catalog, files: await this.files(), peers: this.#peers };
    return importVault(place, vault, options);
  }

  async importMessages(job: MessageImport): Promise<void> {
    const { importMessages } = await import("../import/import-messages.ts");
    return importMessages(this.core, await this.files(), job);
  }

  giveUpUnsent(): void {
    this.core.givesUp.set(true);
  }

  async takeBack(item: string): Promise<TakenBack> {
    const [replica, seq] = item.split(":");
    if (replica !== this.core.log) return { kind: "too late" };
    const { takeBack } = await import("../outbox/taking-back.ts");
    return takeBack(this.core, Number(seq));
  }

  async #removeLeft({ channel, message }: LeftRemoval): Promise<void> {
    if (this.#closed || this.core.record.get().left !== undefined) return;
    let open: LiveChannel | undefined;
    try {
      open = await this.openChannel(channel);
      await open.removeLeft(message);
    } catch (error) {
      // It stays noted, for the next page.
      this.core.device.troubles.storage(`channel ${channel}`, error);
    } finally {
      open?.close();
    }
  }

  async #watchOutbox(): Promise<void> {
    const { troubles } = this.core.device;
    try {
      const { Outbox } = await import("../outbox/outbox.ts");
      if (this.#closed) return;
      const outbox = new Outbox(this.core, this.#waiting);
      this.#undo.push(() => outbox.close());
      troubles.storage("outbox", undefined);
    } catch (error) {
      troubles.storage("outbox", error);
    }
  }

  #want(document: DocumentId): void {
    this.#link.wish({ kind: "want", space: this.tag, document });
  }

  async removeMember(member: MemberId): Promise<void> {
    const { changeMember } = await import("../keys/key-change.ts");
    if (!(await changeMember(this.core, { kind: "remove", member, cut: [] }))) throw noKeys();
  }

  async setRole(member: MemberId, role: Role): Promise<void> {
    const { changeMember } = await import("../keys/key-change.ts");
    if (!(await changeMember(this.core, { kind: "role", member, role }))) throw noKeys();
  }

  async memberHistory(): Promise<MemberHistory> {
    const { memberHistory } = await import("../members/member-history.ts");
    return memberHistory(this.core);
  }

  async deviceTrace(replica: ReplicaId): Promise<DeviceTrace> {
    const { deviceTrace } = await import("../members/device-trace.ts");
    return deviceTrace(this.core, replica);
  }

  async createInvite(
    options: InviteOptions,
  ): Promise<InviteLink | { readonly kind: "failed"; readonly detail: string }> {
    const { createInvite } = await import("../invites/invites.ts");
    return createInvite(this.core, this.#link, options);
  }

  async revokeInvite(
    invite: string,
  ): Promise<{ readonly kind: "done" } | { readonly kind: "failed"; readonly detail: string }> {
    const { revokeInvite } = await import("../invites/invites.ts");
    return revokeInvite(this.core, this.#link, invite);
  }

  async relay(): Promise<SpaceRelay> {
    const { spaceRelay } = await import("../relays/space-relay.ts");
    return spaceRelay(this.core.outer?.() ?? this.core);
  }

  knowDevices(): Promise<void> {
    return knowDevices(this.core);
  }

  setEnding(ends: boolean): Promise<void> {
    return sayEnding(this.core, ends);
  }

  answerAsker(asker: ReplicaId, letsIn: boolean): Promise<boolean> {
    return this.#link.answerAsker(this.tag, asker, letsIn);
  }

  makeHandCode(): Promise<HandAnswer> {
    return this.#link.askByHand(this.tag, undefined);
  }

  async inviteByHand(): Promise<HandAnswer> {
    const { inviteByHand } = await import("../invites/invites.ts");
    return inviteByHand(this.core, this.#link);
  }

  async safetyNumber(member: MemberId | undefined): Promise<string | undefined> {
    const [{ safetyNumberOf }] = await Promise.all([
      import("../members/safety-numbers.ts"),
      this.core.ready,
    ]);
    return safetyNumberOf(this.core, member);
  }

  setVerified(member: MemberId, verified: boolean): Promise<void> {
    return this.#settings.setSetting(verifiedKey(member), verified ? verifiedValue : "");
  }

  takeHandCode(text: string): Promise<HandAnswer> {
    return this.#link.askByHand(this.tag, text);
  }

  setSharesReads(shares: boolean): Promise<void> {
    return this.core.device.privacy.set(this.tag, shares);
  }

  search(query: TextQuery): Promise<FoundTexts | undefined> {
    const without = this.#commented.trashed();
    const own = this.#link.search(this.tag, { ...query, without });
    return this.inner.search(own, (space) => this.#link.search(space, query));
  }

  watchNews(): () => void {
    return this.inner.watchNews(this.#marks.watch());
  }

  syncNow(): void {
    this.#link.wish({ kind: "connect now" });
    this.#link.wish({ kind: "compare", space: this.tag });
  }

  watchConnections(): () => void {
    const { visible } = this.core.device.platform.page;
    const say = () => {
      if (visible.get()) this.#link.wish({ kind: "watch connections", space: this.tag });
    };
    say();
    const again = setInterval(say, watchEveryMs);
    const undo = visible.subscribe(say);
    return () => {
      clearInterval(again);
      undo();
    };
  }

  compareStates(isNew = true): () => void {
    return driveComparison(this.comparison, isNew, (anew) =>
      this.#link.wish({ kind: "compare states", space: this.tag, isNew: anew }),
    );
  }

  /** How far this person has read in a document. */
  readMark(document: DocumentId): VersionVector {
    return this.#marks.mark(document);
  }

  authors(): ReturnType<Space["authors"]> {
    const { core } = this;
    const ids = [...core.membership.get().members.keys()];
    return ids.map((id) => ({ id, name: core.nameOf(id), isMe: id === core.me }));
  }

  setFocus(document: DocumentId | undefined): void {
    this.#attention.setFocus(this.tag, document);
  }

  close(): void {
    this.removals.finish();
    this.#closed = true;
    for (const undo of this.#undo) undo();
    this.#stopCompacting();
    this.inner.close();
    this.publishing.close();
    this.#notes.close();
    this.#marks.close();
    this.catalog.close();
    this.core.close();
  }

  #read(document: DocumentId, vector: ReadonlyMap<ReplicaId, number>): void {
    if (this.#marks.saw(document, vector)) this.#tellMark(document);
  }

  #tellMark(document: DocumentId): void {
    const vector = this.#marks.mark(document);
    this.#link.wish({ kind: "read", space: this.tag, document, vector });
  }

  /** For the list of spaces at the next start, before the members are read. */
  #rememberName(): void {
    const name = this.name.get();
    if (name === this.core.record.get().name) return;
    this.core
      .changeRecord((record) => ({ ...record, name }))
      .catch((error: unknown) => this.core.device.troubles.storage("name", error));
  }
}

const sortKey = (space: SpaceTag): string => `sort/${space}`;

/** What this version does not know counts as not set. */
const sortIn = (value: string | undefined): NoteSort =>
  noteSorts.find((sort) => value === `1 ${sort}`) ?? "hand";

/** How much is new in a channel, and how much of it this person wants to be called for. */
function callsOf(
  news: ReadonlyMap<DocumentId, ChannelNews>,
  settings: ReadonlyMap<string, string> | undefined,
  space: SpaceTag,
  channel: DocumentId,
): Pick<ChannelRow, "unread" | "wanted" | "notify"> {
  const { count: unread = 0, mentions = [] } = news.get(channel) ?? {};
  const notify = levelOf(settings?.get(levelKey(space, channel)));
  return {
    unread,
    wanted: { all: unread, mentions: mentions.length, none: 0, left: 0 }[notify],
    notify,
  };
}

/** Whoever has just become an owner is given them in a moment. */
const noKeys = (): Error => new Error("this device has no owner's keys yet");
