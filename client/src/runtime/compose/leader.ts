/**
 * What the leading tab does for its device: keeps the network, and applies entries for all tabs. Made when
 * this tab becomes the leader, closed for good when it no longer is.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { parseWhisper } from "@skein/shared/protocol/whisper.ts";
import { decodeHandCode } from "@skein/shared/sync/hand-code.ts";
import { type Answer as LinkAnswer } from "@skein/shared/device/link.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Alarm } from "../../transport/alarm.ts";
import { type RelayOrigin, relayName } from "../../transport/address.ts";
import { peerSockets } from "../../transport/peer-socket.ts";
import { PeerTransport } from "../../transport/peer-transport.ts";
import { RelayTransport } from "../../transport/relay-transport.ts";
import type { HandAnswer, Network } from "../api/sync.ts";
import type { Device } from "../core/device.ts";
import { HandingOver, type HandingOverHost } from "../conversations/handing-over.ts";
import { Asking } from "../invites/asked.ts";
import { FrontDesk } from "../invites/front-desk.ts";
import { makeCode, takeCode } from "../peers/hand-codes.ts";
import { shownKeys } from "../core/key-record.ts";
import { readEnding } from "../spaces/ending.ts";
import { LeaderSpace, type LeaderSpaceHost } from "./leader-space.ts";
import { DeviceSettingsRecord } from "../core/device-settings.ts";
import { Cell, Events, type Observable, sameValue, Soon } from "../../platform/observable.ts";
import { Onlookers } from "../core/onlookers.ts";
import { OwnSpaces, type OwnSpacesHost } from "../devices/own-spaces.ts";
import { Searches } from "../search/searches.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { SpaceTokens } from "../core/space-tokens.ts";
import type { LeaderStatus, SpaceStatus } from "../core/status.ts";
import { StunServers } from "../peers/stun-servers.ts";
import type { Answer, Attention, Question, Wish } from "../core/tabs.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import { LeaderRelays } from "../relays/leader-relays.ts";
import type { IdleConversation, IdleConversations } from "../conversations/idle-conversations.ts";
import { IdleWatches } from "../conversations/idle-watches.ts";
import { maintainSummary } from "./idle-summary.ts";
import type { LiveSpace } from "./space.ts";
import { trackTask } from "../core/pending-work.ts";

/** @public */
export type { SpaceAwareness } from "../core/leader-link.ts";

/** Other tabs and views hear of changes at most so often. */
const tellEveryMs = 50;

// Loaded together with the leader, so that it sees the first message that is sent.
export { LeaderPush } from "../push/leader-push.ts";
// Every tab loads this file after the first paint.
export { IdleConversations } from "../conversations/idle-conversations.ts";

export interface LeaderOptions {
  readonly device: Device;
  readonly epoch: number;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly offline: boolean;
  readonly relayOnly: boolean;
  /** Whether what is stored here survives the browser. */
  readonly durable: boolean;
  readonly onDeposed: () => void;
  /** Another member wants this device in a conversation. */
  readonly onHandedOver: HandingOverHost["enter"];
  /** Of this person's other devices. */
  readonly ownSpaces: OwnSpacesHost;
  /** Conversations that are not among `cores` yet. */
  readonly idle?: IdleConversations | undefined;
  /** If given, summaries of its conversations are stored for the next page. */
  readonly summarized?: Observable<readonly LiveSpace[]> | undefined;
}

interface SaidAttention {
  readonly tab: string;
  readonly space: SpaceTag;
  readonly attention: Attention;
}

export class Leader {
  readonly status: Cell<LeaderStatus>;
  /** Cursors from other devices, for this tab; the others are told too. */
  readonly onAwareness = new Events<SpaceAwareness>();
  readonly onlookers: Onlookers;
  readonly #options: LeaderOptions;
  readonly #alarm: Alarm;
  readonly #transport: RelayTransport;
  readonly #peers: PeerTransport;
  readonly #stun: StunServers;
  readonly #tokens: SpaceTokens;
  readonly #relays: LeaderRelays;
  readonly #watches: IdleWatches | undefined;
  readonly #effects: Effects;
  readonly #spaces = new Map<SpaceTag, LeaderSpace>();
  readonly #beginning = new Set<SpaceTag>();
  /** Stops the timers of each. */
  readonly #asleep = new Map<SpaceTag, () => void>();
  /** What tabs said of their person, also about spaces that were not open yet. By tab and space. */
  readonly #attention = new Map<string, SaidAttention>();
  readonly #searches = new Searches();
  readonly #handing: HandingOver;
  readonly #ownSpaces: OwnSpaces;
  readonly #frontDesk: FrontDesk;
  readonly #asking: Asking;
  readonly #undo: (() => void)[] = [];
  readonly #tell: Soon;
  #offline: boolean;
  #relayOnly: boolean;
  #closed = false;

  constructor(options: LeaderOptions) {
    const { device, cores, offline, relayOnly, durable, idle } = options;
    this.#options = options;
    this.onlookers = new Onlookers(device.env.clock, device.platform.page, device.tabs);
    this.#offline = offline;
    this.#relayOnly = relayOnly;
    this.#effects = new Effects(device.onBug);
    this.#alarm = new Alarm(device.env.clock);
    this.#tell = new Soon(
      () => this.#tellAll(),
      (run) => setTimeout(() => void device.typing.shortPause().then(run), tellEveryMs),
    );
    trackTask(device, "publishing status", this.#tell);
    this.#transport = new RelayTransport({
      env: device.env,
      suite: device.suite,
      newSocket: (address) => device.platform.newSocket(address),
      fetch: (address, init) => device.platform.fetch(address, init),
      durable,
      on: !offline,
      sharedAt: (relay) => [
        ...sharedAt(cores.get(), relay),
        ...this.#idle.flatMap(({ tag, record }) => (record.relays.includes(relay) ? tag : [])),
      ],
      host: {
        onChanged: () => this.#changed(),
        onPresent: (session, present) => this.#spaces.get(session.tag)?.metAtRelay(present),
        onRotation: (tag, rotation) => this.#spaces.get(tag)?.keys.take(rotation),
      },
      onBug: device.onBug,
    });
    this.#watches = idle && new IdleWatches(idle, this.#transport);
    this.#stun = new StunServers(device);
    const { newPeerSocket } = device.platform;
    this.#peers = new PeerTransport({
      env: device.env,
      suite: device.suite,
      newSocket: newPeerSocket === "browser" ? peerSockets() : newPeerSocket,
      servers: () => this.#stun.servers,
      durable,
      on: !offline && !relayOnly,
      onChanged: () => this.#changed(),
      onBug: device.onBug,
    });
    this.#tokens = new SpaceTokens({
      ...{ device, cores, transport: this.#transport },
      settings: new DeviceSettingsRecord(device.kv),
      onChanged: () => this.#changed(),
    });
    this.#relays = new LeaderRelays({
      ...{ cores, transport: this.#transport, onChanged: () => this.#changed() },
      isInSync: (relay) => this.#spaces.get(relay.tag)?.hasAllOf(relay) === true,
    });
    this.#handing = new HandingOver({
      ...{ device, cores, enter: options.onHandedOver },
      ofIdle: (tag) =>
        this.#idle.flatMap(({ parent, summary }) =>
          parent.tag === tag ? (summary.handover ?? []) : [],
        ),
      give: (tag, handovers) => {
        const space = this.#spaces.get(tag);
        space?.handOver(handovers);
        return space !== undefined;
      },
    });
    this.#ownSpaces = new OwnSpaces(device, cores, options.ownSpaces);
    this.#frontDesk = new FrontDesk({
      ...{ device, cores, transport: this.#transport, onChanged: () => this.#changed() },
    });
    const { ownSpaces } = options;
    this.#asking = new Asking({
      ...{ device, transport: this.#transport, personal: ownSpaces.personal },
      me: () => ownSpaces.me(),
      enter: ({ tag, record }) => ownSpaces.enter(tag, record),
    });
    this.status = new Cell(this.#status());
    this.#undo.push(
      this.#alarm.add(this.#transport),
      this.#alarm.add(this.#peers),
      cores.subscribe(() => {
        this.#shut();
        this.#open();
      }),
      device.tabs.on("here", () => this.#tellTabs()),
      // A tab that somebody looks at asks every second; a hidden leader's own timers may sleep.
      device.tabs.on("ping", () => {
        this.#alarm.look();
        this.#tellAll();
      }),
      device.tabs.on("wish", ({ wish }, tab) => this.wish(wish, tab)),
      device.tabs.on("new keys", ({ space }) => this.#spaces.get(space)?.keys.expectKeys()),
      device.tabs.on("appended", ({ space, head }) => {
        this.#spaces.get(space)?.replica.ownAppended(head);
      }),
      device.tabs.on("ask", ({ id, question }) => {
        void this.ask(question).then((answer) => device.tabs.post({ kind: "answer", id, answer }));
      }),
      device.platform.page.onLeave(() => this.#leave()),
      device.platform.page.onNetwork((online) => {
        if (online) this.#connectNow();
        else this.#transport.networkLost();
        this.#peers.renew();
      }),
    );
    this.#open();
    this.#tellTabs();
    this.#stun.look(this.status.get().network);
  }

  /** @param tab whose person wishes it. */
  wish(wish: Wish, tab: string): void {
    switch (wish.kind) {
      case "read":
        return this.#spaces.get(wish.space)?.markRead(wish.document, wish.vector);
      case "connect now":
        return this.#connectNow();
      case "compare":
        return this.#spaces.get(wish.space)?.compare();
      case "watch connections":
        return this.#spaces.get(wish.space)?.connections.watch();
      case "compare states":
        return this.#spaces.get(wish.space)?.compareStates(wish.isNew);
      case "want":
        return this.#spaces.get(wish.space)?.want(wish.document);
      case "mend":
        return this.#spaces.get(wish.space)?.mend(wish.replica, wish.seq);
      case "send files":
      case "fetch file":
      case "leave file":
        return this.#spaces.get(wish.space)?.moveFiles(wish);
      case "offline":
        if (wish.offline) for (const space of this.#spaces.values()) space.beforeLeaving();
        this.#offline = wish.offline;
        this.#transport.setOn(!wish.offline);
        return this.#peers.setOn(!this.#offline && !this.#relayOnly);
      case "relay only":
        this.#relayOnly = wish.relayOnly;
        return this.#peers.setOn(!this.#offline && !this.#relayOnly);
      case "name":
        for (const space of this.#spaces.values()) space.setName(wish.name);
        return;
      case "attention":
        this.#attention.set(`${tab}/${wish.space}`, { tab, ...wish });
        return this.#spaces.get(wish.space)?.presence.attend(tab, wish.attention);
      case "gone":
        for (const [key, said] of this.#attention) {
          if (said.tab === tab) this.#attention.delete(key);
        }
        for (const { presence } of this.#spaces.values()) presence.forget(tab);
        return;
      case "whisper":
        return this.#spaces.get(wish.space)?.presence.forward(wish.sealed);
    }
  }

  async ask(question: Question): Promise<Answer> {
    // Searching takes the disk alone, and is asked for before a space is led.
    const coreOf = (space: SpaceTag) =>
      this.#options.cores.get().find(({ tag }) => tag === space) ??
      this.#options.idle?.all.get(space)?.core();
    if (question.kind === "search") {
      const core = coreOf(question.space);
      return { kind: "found", found: core && (await this.#searches.find(core, question.query)) };
    }
    if (question.kind === "mentions") {
      const { space, note, title } = question;
      const core = coreOf(space);
      const found = core && (await this.#searches.mentions(core, note, title));
      return { kind: "mentioned", found };
    }
    if (question.kind === "free files") {
      await this.#arrived(question.space);
      return { kind: "freed", files: await this.#spaces.get(question.space)?.freeFiles(question) };
    }
    if (question.kind === "answer asker") {
      const { space, asker, letsIn } = question;
      const isTold = await this.#frontDesk.answer(space, asker, letsIn).catch(() => false);
      return { kind: "answered asker", isTold };
    }
    if (question.kind === "token") return this.#tokens.enter(question.space, question.token);
    if (question.kind === "hand") {
      return { kind: "hand", answer: await this.#hand(question.space, question.code) };
    }
    await this.#arrived(question.space);
    const relay = this.#transport.relayOf(question.space) ?? this.#options.device.relay;
    const answer: LinkAnswer = await this.#transport.request(
      question.space,
      question.kind === "invite"
        ? {
            type: "invite",
            codeHash: question.codeHash,
            expiresMs: question.expiresMs,
            uses: question.uses,
            preview: question.preview,
            keys: question.keys,
          }
        : { type: "uninvite", codeHash: question.codeHash },
    );
    if (answer.kind === "refused") return answer;
    return { kind: "done", relay };
  }

  /**
   * Whether the time has come for a space that an owner deletes, by all that its relay has: it may have been stopped
   * while this device was away. What views were told is a moment behind, and nobody can take a leaving back.
   */
  async isToEnd(tag: SpaceTag): Promise<boolean> {
    const [space, relay] = [this.#spaces.get(tag), this.#transport.session(tag)];
    if (space === undefined || relay === undefined || !space.hasAllOf(relay)) return false;
    const { device } = space.core;
    const { settings, membership } = space.core.documents;
    const coming = (await device.models.pending(tag)).filter(
      ({ document }) => document === settings || document === membership,
    );
    const ending = await readEnding(space.core);
    return coming.length === 0 && ending !== undefined && device.env.clock.now() >= ending.atMs;
  }

  /** False if the space's relay could not be told: it is tried again. */
  async end(space: SpaceTag): Promise<boolean> {
    await this.#arrived(space);
    const core = this.#spaces.get(space)?.core;
    if (core === undefined || this.#transport.session(space) === undefined) return false;
    const { letGoAtRelay } = await import("../spaces/ending-at-relay.ts");
    return letGoAtRelay(core, (request) => this.#transport.request(space, request));
  }

  async #hand(space: SpaceTag, code: string | undefined): Promise<HandAnswer> {
    const { clock } = this.#options.device.env;
    const untilMs = clock.now() + arrivesWithinMs;
    // Somebody who joins by a code answers it at once, and the space is just being opened.
    while (!this.#closed && !this.#spaces.has(space) && clock.now() < untilMs) {
      await new Promise((done) => setTimeout(done, tellEveryMs));
    }
    const core = this.#spaces.get(space)?.core;
    if (core === undefined) return { kind: "refused", reason: "failed" };
    const mesh = this.#peers.mesh(space);
    try {
      return await (code === undefined ? makeCode(core, mesh) : takeCode(core, mesh, code));
    } catch {
      // The browser refused to connect, or another code was made meanwhile.
      return { kind: "refused", reason: "failed" };
    }
  }

  /** A space that is on its way to its relay gets a moment. */
  async #arrived(space: SpaceTag): Promise<void> {
    const { clock } = this.#options.device.env;
    const untilMs = clock.now() + arrivesWithinMs;
    while (!this.#closed && clock.now() < untilMs) {
      const isComing = this.#beginning.has(space) && !this.#spaces.has(space);
      if (!isComing && this.#transport.stateOf(space).kind !== "connecting") return;
      await new Promise((done) => setTimeout(done, tellEveryMs));
    }
  }

  setPush(space: SpaceTag, preferences: Uint8Array): void {
    this.#spaces.get(space)?.setPush(preferences);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const undo of [...this.#undo, ...this.#asleep.values()]) undo();
    this.#effects.close();
    this.#searches.close();
    this.#tokens.close();
    this.#relays.close();
    this.#watches?.close();
    this.#handing.close();
    this.#ownSpaces.close();
    this.#frontDesk.close();
    this.#asking.close();
    this.onlookers.close();
    this.#leave();
    this.#peers.close();
    this.#transport.close();
    for (const space of this.#spaces.values()) space.close();
    this.#alarm.close();
  }

  #leave(): void {
    for (const space of this.#spaces.values()) {
      space.beforeLeaving();
      space.presence.leave(this.#options.device.tabs.id);
    }
  }

  /** Lets go of spaces that this device is in no longer. */
  #shut(): void {
    const tags = new Set(this.#options.cores.get().map(({ tag }) => tag));
    this.#searches.keepOnly(new Set([...tags, ...this.#idle.map(({ tag }) => tag)]));
    for (const [tag, space] of this.#spaces) {
      if (tags.has(tag)) continue;
      this.#spaces.delete(tag);
      // The person may come in again.
      this.#beginning.delete(tag);
      this.#asleep.get(tag)?.();
      this.#transport.remove(tag);
      this.#peers.remove(tag);
      space.close();
    }
  }

  /** Begins to lead every space that it does not lead yet, conversations after the one they belong to. */
  #open(): void {
    const { cores, epoch, device, onDeposed } = this.#options;
    for (const core of cores.get()) {
      const { tag } = core;
      const { within, left } = core.record.get();
      // One that is left with its space may still have something to send when that is gone.
      const isLater = within !== undefined && left === undefined && !this.#spaces.has(within);
      if (this.#beginning.has(tag) || isLater) continue;
      this.#beginning.add(tag);
      const host: LeaderSpaceHost = {
        onChanged: () => this.#changed(),
        onDue: () => this.#alarm.look(),
        onDeposed,
        request: (request) => this.#transport.request(tag, request),
        keepMark: (document, vector) => this.#keepMark(document, vector),
        onSignal: (from, signal) => this.#peers.hear(tag, from, signal),
        onCarried: (from, code) => this.#carried(tag, from, code),
        outer: () => within && this.#spaces.get(within),
        onAccess: (space) => this.#renew(space),
        onFilesLost: () => this.#options.idle?.wakeWithin(within ?? tag),
        personal: () => cores.get().find(({ record }) => record.get().kind === "personal"),
        parentOf: ({ record }) => cores.get().find(({ tag: of }) => of === record.get().within),
        onAwareness: (space, news) => {
          device.tabs.post({ kind: "awareness", space, ...news });
          this.onAwareness.emit({ space, ...news });
        },
      };
      const begun = LeaderSpace.begin(core, epoch, host).then(async (space) => {
        if (this.#closed) space.close();
        try {
          // What nobody is to know is taken back before anybody can ask.
          await space.marks.begin();
        } catch (error) {
          space.close();
          throw error;
        }
        return { space, access: await space.access(), peerSpace: await space.peerSpace() };
      });
      this.#effects.start(
        begun,
        ({ space, access, peerSpace }) => {
          if (!cores.get().includes(core)) return space.close();
          this.#spaces.set(tag, space);
          for (const said of this.#attention.values()) {
            if (said.space === tag) space.presence.attend(said.tab, said.attention);
          }
          const stops = [this.#alarm.add(space), this.#maintainSummary(space)];
          this.#asleep.set(tag, () => stops.forEach((stop) => stop?.()));
          this.#handing.look();
          // The last leader may have died between applying and telling.
          const { applied } = space.replica;
          device.tabs.post({ kind: "applied", space: tag, entries: [], state: applied });
          this.#effects.start(core.applied([], applied), () => this.#changed());
          // A tab may have appended, or said files, while the database was read.
          space.moveFiles({ kind: "send files", space: tag, files: [] });
          this.#effects.start(device.store.writerBase(tag, core.log), ({ head }) => {
            if (head !== undefined) space.replica.ownAppended(head);
          });
          this.#transport.add(access, core.record.get().relays);
          // Keys may have changed while the database was read.
          const shown = shownKeys(core.record.get()).certificates;
          if (shown.length !== access.certificates.length) this.#renew(space);
          this.#peers.add(peerSpace);
          device.troubles.storage(`leading ${tag}`, undefined);
          this.#changed();
          this.#open();
        },
        (error) => {
          device.troubles.storage(`leading ${tag}`, error);
          setTimeout(() => {
            this.#beginning.delete(tag);
            if (!this.#closed) this.#open();
          }, beginAgainMs);
        },
      );
    }
  }

  get #idle(): readonly IdleConversation[] {
    return [...(this.#options.idle?.all.values() ?? [])];
  }

  #maintainSummary(led: LeaderSpace): (() => void) | undefined {
    const { summarized, ownSpaces, epoch } = this.#options;
    const space = summarized?.get().find(({ core }) => core === led.core);
    const parent = summarized?.get().find(({ tag }) => tag === space?.within);
    const settings = ownSpaces.personal.get();
    if (space === undefined || parent === undefined || settings === undefined) return undefined;
    return maintainSummary({ space, parent, led, settings, epoch, handing: this.#handing });
  }

  #carried(outer: SpaceTag, from: ReplicaId, bytes: Uint8Array): void {
    const code = decodeHandCode(bytes);
    if (typeof code === "string") return;
    const whisper = parseWhisper(code.whisper);
    if (isMalformed(whisper)) return;
    // The caller repeats its signal.
    this.#options.idle?.wake(whisper.space);
    const conversation = this.#spaces.get(whisper.space);
    if (conversation?.core.record.get().within === outer) conversation.carried.hear(from, code);
  }

  /** Direct connections that stand go on: who is a member is known there. */
  #renew(space: LeaderSpace): void {
    if (this.#spaces.get(space.core.tag) !== space) return;
    this.#effects.start(space.access(), (access) => this.#transport.renew(access));
    this.#effects.start(space.access(true), (access) => this.#peers.renewAccess(access));
  }

  async #keepMark(document: DocumentId, vector: VersionVector): Promise<void> {
    const isPersonal = ({ core }: LeaderSpace) => core.record.get().kind === "personal";
    for (;;) {
      const personal = [...this.#spaces.values()].find(isPersonal);
      if (personal !== undefined) return personal.keepMark(document, vector);
      if (this.#closed) return;
      await new Promise((done) => setTimeout(done, tellEveryMs));
    }
  }

  #connectNow(): void {
    this.#peers.renew();
    this.#tokens.tryAgain();
    for (const space of this.#spaces.values()) {
      space.keys.tryAgain();
      space.tryFilesAgain();
    }
    this.#transport.connectNow();
  }

  #changed(): void {
    if (this.#closed) return;
    this.#alarm.look();
    this.#tell.ask();
  }

  #tellAll(): void {
    if (this.#closed) return;
    this.#peers.look();
    this.#relays.look();
    const status = this.#status();
    this.#stun.look(status.network);
    this.#watches?.look(status);
    if (sameValue(status, this.status.get())) return;
    this.status.set(status);
    this.#tellTabs();
  }

  #tellTabs(): void {
    this.#options.device.tabs.post({ kind: "status", status: this.status.get() });
  }

  #status(): LeaderStatus {
    const spaces = new Map<SpaceTag, SpaceStatus>();
    for (const [tag, space] of this.#spaces) {
      const mesh = this.#peers.mesh(tag);
      const direct = [...(mesh?.links() ?? [])].map(([replica]) => replica);
      const network = space.keys.seen(this.#tokens.seen(tag, this.#transport.stateOf(tag)));
      if (network.kind !== "connected" && network.kind !== "connecting") space.handing.look();
      const status = space.status(this.#tokens.needsToken(tag) ?? network, {
        direct,
        dropped: mesh?.dropped ?? [],
      });
      spaces.set(tag, {
        ...status,
        movedTo: this.#relays.movedTo(tag),
        elsewhere: this.#relays.elsewhere(tag),
      });
    }
    const desks = new Map([...this.#spaces.keys()].map((tag) => [tag, this.#frontDesk.facts(tag)]));
    return { network: this.#network(spaces), spaces, desks };
  }

  /** Of the device: the best that any of its spaces has. */
  #network(spaces: ReadonlyMap<SpaceTag, SpaceStatus>): Network {
    if (this.#offline) return { kind: "off" };
    const networks = [...spaces.values()].map(({ network }) => network);
    for (const kind of ["connected", "connecting", "waiting", "refused"] as const) {
      const found = networks.find((network) => network.kind === kind);
      if (found !== undefined) return found;
    }
    return { kind: "connecting", relay: relayName(this.#options.device.relay) };
  }
}

const sharedAt = (cores: readonly SpaceCore[], relay: RelayOrigin): SpaceTag[] =>
  cores.flatMap(({ tag, record }) => {
    const { kind, relays } = record.get();
    return kind !== "personal" && relays.includes(relay) ? [tag] : [];
  });

const arrivesWithinMs = 5_000;
/** After the database failed while a space was opened. */
const beginAgainMs = 3_000;
