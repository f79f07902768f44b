/** Creates and registers the services that run for one space in every tab. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceFiles } from "../files/api.ts";
import { guestNameOf } from "../audiences/guest-name.ts";
import { SpaceCatalog } from "../catalog/catalog.ts";
import type { LiveChannel } from "../chat/channel.ts";
import { RemovalFinisher } from "../chat/removal-finisher.ts";
import { Removals } from "../chat/removals.ts";
import { ChannelList } from "../conversations/channel-list.ts";
import { ChannelSettings } from "../conversations/channel-settings.ts";
import { Conversations, type ListedConversation } from "../conversations/conversations.ts";
import type { AttentionReporter } from "../../engine/core/attention-reporter.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { SpaceDeletion } from "../erasure/space-deletion.ts";
import { lazyFiles } from "../files/lazy-files.ts";
import { CommentedNotes } from "../notes/commented-notes.ts";
import { Crossings } from "../notes/crossings.ts";
import { LeaderRestrictions } from "../moderation/leader-restrictions.ts";
import { LeaderDocuments } from "../notes/leader-documents.ts";
import { NoteCopies } from "../notes/note-copies.ts";
import { NotePeers } from "../../engine/core/note-peers.ts";
import { NotePreferences } from "../notes/note-preferences.ts";
import { OpenNotes } from "../notes/open-notes.ts";
import { PublishedNotes } from "../notes/published-notes.ts";
import { type SendingFaults, sendingFaultsOf } from "../outbox/sending-faults.ts";
import { SpaceOutbox } from "../outbox/space-outbox.ts";
import { storeName } from "../../engine/spaces/space-summary.ts";
import { lazyTasks } from "../tasks/lazy-tasks.ts";
import { ReadMarks } from "../unread/read-marks.ts";
import { ReadReporter } from "../unread/read-reporter.ts";
import type { Settings } from "../unread/unread-flags.ts";

interface SpaceServicesOptions {
  readonly core: SpaceCore;
  readonly link: LeaderLink;
  readonly attention: AttentionReporter;
  readonly settings: Settings;
  readonly settingsByKey: Observable<ReadonlyMap<string, string> | undefined>;
  readonly listed: ListedConversation | undefined;
  readonly openChannel: (channel: DocumentId) => Promise<LiveChannel>;
}

export class SpaceServices {
  readonly core: SpaceCore;
  readonly link: LeaderLink;
  readonly attention: AttentionReporter;
  readonly settings: Settings;
  readonly marks: ReadMarks;
  readonly catalog: SpaceCatalog;
  readonly reads: ReadReporter;
  readonly peers: NotePeers;
  readonly notes: OpenNotes;
  readonly crossings: Crossings;
  readonly publishing: PublishedNotes;
  readonly inner: Conversations;
  readonly deletion: SpaceDeletion;
  readonly documents: LeaderDocuments;
  readonly restrictions: LeaderRestrictions;
  readonly preferences: NotePreferences;
  readonly copies: NoteCopies;
  readonly commented: CommentedNotes;
  readonly channels: ChannelList;
  readonly channelSettings: ChannelSettings;
  readonly outbox: SpaceOutbox;
  readonly faults: Observable<SendingFaults>;
  readonly files: () => Promise<SpaceFiles>;
  readonly tasks: ReturnType<typeof lazyTasks>;
  readonly removals: Removals;
  /** Asks the leader to fetch a document's snapshot parts first. */
  readonly want: (document: DocumentId) => void;
  readonly #registered: { close(): void }[] = [];

  constructor(options: SpaceServicesOptions) {
    const { core, link, attention, settings, settingsByKey, listed } = options;
    const { tag, device } = core;
    const readMark = (document: DocumentId): VersionVector => this.marks.mark(document);
    this.core = this.#register(core);
    this.removals = new Removals(device.scheduler);
    this.link = link;
    this.attention = attention;
    this.settings = settings;
    this.want = (document) => link.wish({ kind: "want", space: tag, document });
    this.marks = this.#register(new ReadMarks(core, settings));
    this.catalog = this.#register(new SpaceCatalog(core));
    const { catalog, marks } = this;
    this.#register({ close: storeName(core, guestNameOf(core, catalog)) });
    this.outbox = this.#register(new SpaceOutbox(core, link, catalog.tree));
    this.faults = sendingFaultsOf(core, link.status);
    this.files = lazyFiles(core, link, this.removals.hidden);
    this.#register(new RemovalFinisher(core, options.openChannel, this.removals));
    this.reads = this.#register(new ReadReporter(tag, link, marks));

    this.peers = new NotePeers(device.suite, core.replica, core.nonce);
    this.notes = this.#register(
      new OpenNotes({
        core,
        link,
        peers: this.peers,
        readMark,
        onSeen: (document, vector) => this.reads.read(document, vector),
        onWanted: this.want,
      }),
    );
    this.crossings = this.#register(
      new Crossings(core, this.notes, (id) => catalog.tree.get().get(id) !== undefined),
    );
    this.tasks = lazyTasks(core, catalog, this.notes);
    this.publishing = this.#register(
      new PublishedNotes({ core, link, catalog, notes: this.notes }),
    );
    this.documents = this.#register(new LeaderDocuments(core, catalog, readMark, this.crossings));
    this.restrictions = this.#register(new LeaderRestrictions(core, catalog));
    this.deletion = this.#register(new SpaceDeletion(core, catalog, this.publishing, this.notes));
    this.preferences = new NotePreferences(tag, settings, settingsByKey);
    this.copies = new NoteCopies(catalog, this.notes);
    this.commented = new CommentedNotes(device.suite, catalog.notes);

    this.inner = this.#register(new Conversations());
    this.channels = new ChannelList({
      core,
      catalog,
      marks,
      commented: this.commented,
      settingsByKey,
      listed,
    });
    this.channelSettings = new ChannelSettings(core, catalog, settings, this.channels.conversation);
    this.#register({ close: this.inner.followNames(core) });
  }

  /** Closes the services in reverse order of registration. */
  close(): void {
    // Pending deletions need the other services.
    this.removals.finish();
    for (const service of this.#registered.toReversed()) service.close();
  }

  #register<Service extends { close(): void }>(service: Service): Service {
    this.#registered.push(service);
    return service;
  }
}
