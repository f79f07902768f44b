/**
 * One tab of a device, in which a user writes, reads and sends ephemeral messages. It runs the
 * production core, wired as in client/src/runtime: one timer for all waiting work, backoff per
 * relay, registers read back at startup, and a full shutdown when another tab becomes the leader.
 */
import { DeviceLog } from "@skein/shared/device/device-log.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import { commandDrops } from "@skein/shared/read-models/body-drops.ts";
import { type Kv, KvFailure } from "@skein/shared/device/kv.ts";
import { type Answer, RelayLink, type RelayRequest } from "@skein/shared/device/link.ts";
import type { PeerLink } from "@skein/shared/device/peer-link.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { RegisterPace } from "@skein/shared/device/register-pace.ts";
import type { RegisterTopic } from "@skein/shared/device/register-topics.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { verifyEphemeral, EphemeralWindow } from "@skein/shared/protocol/ephemeral-intake.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Retry } from "@skein/shared/sync/retry.ts";
import { decryptEphemeral, encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { Actor } from "@skein/shared/simulated/actor.ts";
import { type Books, channel, olderModelOf } from "./books.ts";
import type { Ground } from "./ground.ts";
import type { SimDevice } from "./sim-device.ts";
import type { SimRelay } from "./sim-relay.ts";
import { SimDocuments } from "./sim-documents.ts";
import { signedCommand, snapshotsOf } from "./sim-snapshots.ts";
import { SimWire } from "./wire.ts";
import { SimTicks } from "./sim-ticks.ts";
import { routesOf } from "./sim-inboxes.ts";
import type { RetirementDelivery } from "@skein/client/engine/members/retirement-delivery.ts";

const topics: readonly RegisterTopic[] = [{ kind: "clock" }, { kind: "read", document: channel }];

/**
 * Treats every space as large. No ephemeral receipts are sent, so delayed registers must arrive by
 * themselves.
 */
const largeSpacePace: RegisterPace = { smallSpaceLogs: 0, renewMs: 5_000 };

/** A browser timer's minimum delay. */
const alarmMsMin = 1;
const alarmMsMax = 30_000;
/** The retry delay after a storage failure while becoming the leader. */
const leadAgainMs = 3_000;
const writeAgainMs = 1_000;

interface LinkState {
  readonly relay: SimRelay;
  readonly retry: Retry;
  link: RelayLink | undefined;
}

export class SimTab {
  readonly actor: Actor;
  readonly device: SimDevice;
  readonly tab: Tab;
  readonly wires = new Set<SimWire>();
  /** Direct connections with other devices, while it leads. */
  readonly peers = new Set<PeerLink>();
  /** The open documents, in seeds with real ones. */
  readonly documents: SimDocuments | undefined;
  /** Where logs can fork. Snapshots bring entries without their hashes. */
  readonly ticks: SimTicks | undefined;
  /** Whether it runs the older app, which does not understand notes. */
  readonly isOlder: boolean;
  // State that books.ts records for this tab.
  readonly clocksShown = new Map<ReplicaId, VersionVector>();
  readonly marksShown = new Map<ReplicaId, VersionVector>();
  readonly heard = new Set<string>();
  alarms = { second: 0, count: 0 };

  readonly #ground: Ground;
  readonly #books: Books;
  readonly kv: Kv;
  readonly env: Env;
  readonly #links: LinkState[] = [];
  readonly #window = new EphemeralWindow();
  #ephemerals = 0;
  /** Counts leadership terms, so that work from an earlier term is ignored. */
  #turn = 0;
  #retirement: RetirementDelivery | undefined;
  #leading = false;
  #looking = false;
  #retrying = false;
  #alarmAtMs = Number.POSITIVE_INFINITY;

  constructor(ground: Ground, books: Books, device: SimDevice, isOlder: boolean) {
    this.isOlder = isOlder;
    this.#ground = ground;
    this.#books = books;
    this.device = device;
    this.actor = new Actor(ground.schedule);
    this.env = ground.env(ground.clockSkewMs());
    const disk = device.disk.open(this.actor);
    const kv = ground.mutant?.kv?.(disk, ground.dice) ?? disk;
    this.kv = kv;
    this.tab = new Tab({
      env: this.env,
      suite: ground.suiteFor(this.actor),
      kv,
      space: ground.space,
      pair: device.pair,
      lock: (body) =>
        device.logLock.for(this.actor)(() => {
          device.tookLock(this);
          return body();
        }),
      ...(ground.options.snapshots && { snapshots: snapshotsOf(ground, device.index) }),
      ...(isOlder && { known: olderModelOf }),
      ...(ground.options.largeSpace && { pace: largeSpacePace }),
      onBug: (error) => ground.bug(error),
    });
    ground.mutant?.tab?.(this.tab, kv);
    this.#listen();
    const { forks, snapshots } = ground.options;
    if (forks && !snapshots) this.ticks = new SimTicks(ground, device, this.tab);
    if (ground.options.documents) {
      const append: Tab["writer"]["append"] = (...what) => this.#append(...what);
      const { actor, tab } = this;
      this.documents = new SimDocuments(ground, books, device, {
        actor,
        env: this.env,
        tab,
        kv,
        append,
      });
      ground.mutant?.documents?.(this.documents);
    }
  }

  // User actions

  write(): void {
    const { documents } = this;
    const { dice, options } = this.#ground;
    if (!options.forks && !this.device.hasOwnLog) return;
    if (documents !== undefined && dice.chance(0.7)) {
      if (dice.chance(0.5)) documents.edit();
      else if (dice.chance(0.6)) documents.gesture();
      else documents.reopen();
      return;
    }
    const { write, build } = this.#books.write(this, this.env.clock.now());
    const { disappears } = write;
    this.#append(write.document, build, { disappears }).then(
      ({ head }) => this.#books.wrote(write, head.to),
      (error: unknown) => this.#ground.bug(error),
    );
  }

  /** Marks some applied messages as read. */
  read(): void {
    const { replica, registerStore } = this.tab;
    if (replica === undefined || registerStore === undefined) return;
    const { dice } = this.#ground;
    const mark = new Map<ReplicaId, number>();
    for (const [author, seq] of replica.applied.vector) mark.set(author, dice.between(1, seq));
    this.device.hasRead(mark);
    registerStore.markRead({ kind: "read", document: channel }, mark);
    replica.tick();
    this.look();
  }

  sendEphemeral(): void {
    const { replica, encryptor, writer } = this.tab;
    if (replica === undefined) return;
    const { devices } = this.device;
    const { dice } = this.#ground;
    const to = dice.chance(0.5) ? undefined : dice.pick(devices).replica;
    const counter = ++this.#ephemerals;
    const text = `w${counter} in ${this.#ground.nowMs}`;
    const plain = new TextEncoder().encode(text);
    this.#books.sendEphemeral(encryptor.replica, text);
    encryptEphemeral(encryptor, { to, nonce: writer.nonce, counter, plain }).then(
      (ephemeral) => {
        for (const session of replica.exchange.sessions) {
          session.sendEphemeral(encryptor.publicKey, ephemeral);
        }
      },
      (error: unknown) => this.#ground.bug(error),
    );
  }

  /** Tells the connected relays to drop the own entries that this device has erased. */
  commandDrops(): Promise<boolean> {
    const { suite, space } = this.#ground;
    const { kv, tab } = this;
    const send = async (command: Uint8Array): Promise<boolean> => {
      const links = this.#links.flatMap(({ link }) => link ?? []);
      const answers = await Promise.all(
        links.map((link) => link.request(space.tag, { type: "command", command })),
      );
      const isWhole = links.length === this.#links.length;
      return isWhole && answers.every(({ kind }) => kind === "done");
    };
    const keyOf = async () => ({ by: "author", secret: tab.encryptor.secret }) as const;
    const { clock } = this.env;
    return commandDrops({ kv, suite, space: space.tag, clock, keyOf, send });
  }

  // Events

  /** Called when another tab has appended. A tab that is not yet the leader reads the entry later. */
  hear(head: LogHead): void {
    this.tab.replica?.ownAppended(head);
  }

  lead(): void {
    this.follow();
    this.#leading = true;
    const turn = this.#turn;
    const shown = this.#books.shownBy(this.device);
    this.#lead(turn, shown).catch((error: unknown) => {
      if (!(error instanceof KvFailure)) return this.#ground.bug(error);
      // After a storage failure, keep the lock and retry.
      this.actor.after(leadAgainMs, () => {
        if (this.#leading && turn === this.#turn) this.lead();
      });
    });
  }

  /** Stops leading cleanly, after the lock was stolen or a transaction was fenced. */
  follow(): void {
    this.#turn++;
    this.#retirement?.close();
    this.#leading = false;
    for (const { link } of this.#links.splice(0)) link?.connection.end(codes.closed, "");
    for (const { connection } of [...this.peers]) connection.end(codes.closed, "");
    this.tab.close();
  }

  /** Closes the tab cleanly. */
  close(): void {
    this.documents?.close();
    this.tab.replica?.beforeLeaving();
    this.follow();
    this.actor.dead = true;
  }

  kill(): void {
    this.actor.dead = true;
    for (const wire of [...this.wires]) wire.cut();
  }

  /** Reschedules the timer after an event. */
  look(): void {
    if (this.#looking) return;
    this.#looking = true;
    // Wait for the current step, which may still change the wake time.
    queueMicrotask(() => {
      this.#looking = false;
      this.#arm();
    });
  }

  /** Lists the components' wake times, for a failure report. */
  wakes(): string {
    const now = this.env.clock.now();
    const links = this.#links.map(({ link }) => (link?.wakeAtMs() ?? Number.NaN) - now);
    return `replica in ${(this.tab.replica?.wakeAtMs() ?? Number.NaN) - now} ms, links ${links.join()}`;
  }

  #append(...what: Parameters<Tab["writer"]["append"]>): ReturnType<Tab["writer"]["append"]> {
    const written = this.tab.writer.append(...what);
    if (!this.#retrying) this.#retryLater();
    return written;
  }

  /** Retries until all of this tab's writes are committed. */
  #retryLater(): void {
    this.#retrying = true;
    this.actor.after(writeAgainMs, () => {
      this.tab.writer.retry();
      if (this.tab.writer.pending > 0) this.#retryLater();
      else this.#retrying = false;
    });
  }

  /**
   * Uses `Object.assign`, because V8 allocates a function that is assigned directly to a property
   * in the old generation. That would keep the whole batch alive after its seed.
   */
  #listen(): void {
    const { tab } = this;
    const { store } = tab;
    const apply = store.apply.bind(store);
    const appendAndApply = store.appendAndApply.bind(store);
    const appendOwn = store.appendOwn.bind(store);
    const repair = store.repair.bind(store);
    const readSpares = store.readSpares.bind(store);
    const isReceipt = tab.isReceipt.bind(tab);
    const onSplit = tab.onSplit.bind(tab);
    const watched: Partial<Tab["store"]> = {
      apply: (space, epoch, before, entries, after) => {
        this.#books.learn(entries);
        return apply(space, epoch, before, entries, after);
      },
      appendAndApply: (space, batches, step) => {
        this.#books.learn(step.entries);
        return appendAndApply(space, batches, step);
      },
      appendOwn: (space, base, batches, lamport, named, step) => {
        this.#books.expect(step?.entries ?? []);
        return appendOwn(space, base, batches, lamport, named, step);
      },
      repair: async (space, batch) => {
        const outcome = await repair(space, batch);
        if (outcome === "repaired") this.#ground.struck("mended in place");
        return outcome;
      },
      readSpares: async (...range) => {
        const batch = await readSpares(...range);
        if (batch !== undefined) this.#ground.fire("second copy read");
        return batch;
      },
    };
    const hearing: Partial<Tab> = {
      isReceipt: (register) => {
        if (isReceipt(register)) this.#books.deferred(this.device, register);
        return isReceipt(register);
      },
      onSplit: (...logs) => {
        this.#ground.struck("log taken apart");
        onSplit(...logs);
      },
      onListing: (session, listed) => this.#retirement?.onListed(session, listed),
      onHoles: () => {
        this.#ground.fire("damage noticed");
        this.tab.keeper?.onHoles();
      },
      onApply: (entries, before) => {
        this.#books.applied(this, entries, before);
        this.device.applied(this);
      },
      onStoredBy: (session, seq) => {
        this.#books.stored(this, session, seq);
        this.ticks?.stored(seq);
      },
      onOwnHead: (head) => this.device.broadcast(this, head),
      onChange: () => this.look(),
      onBoard: (replica) => {
        this.#books.receipts(this, replica);
        const [addressed] = tab.replica?.exchange.holdings.addressed ?? [];
        if (addressed !== undefined) this.#ground.fire("receipt addressed");
        this.ticks?.check();
        const verdicts = tab.board.notices.get(replica)?.verdicts ?? [];
        if (verdicts.some(({ agrees }) => agrees)) this.#ground.fire("snapshot confirmed");
        if (verdicts.some(({ agrees }) => !agrees)) {
          this.#ground.violated("an honest snapshot was refused");
        }
      },
      onEphemeralSent: (publicKey, ephemeral) => this.#hearEphemeral(publicKey, ephemeral),
      onFenced: () => this.device.fenced(this),
      onPruneCommand: async (...command) => {
        const bytes = await signedCommand(this.#ground, ...command);
        const { tag } = this.#ground.space;
        const answers = await Promise.all(
          this.#links.flatMap(
            ({ link }) => link?.request(tag, { type: "command", command: bytes }) ?? [],
          ),
        );
        return answers.some(({ kind }) => kind === "done");
      },
    };
    Object.assign(store, watched);
    Object.assign(tab, hearing);
  }

  async #lead(turn: number, shown: ReturnType<Books["shownBy"]>): Promise<void> {
    const { tab } = this;
    const { suite, space } = this.#ground;
    const stored = await new DeviceLog(this.device.disk.inspect(), suite).registers(space.tag);
    if (turn !== this.#turn) return;
    const replica = await tab.lead(topics);
    if (turn !== this.#turn) return;
    this.#books.leads(this, shown, stored);
    if (this.#ground.options.inboxes === true)
      replica.routeReceipts(routesOf(this.device, replica));
    // The previous leader may have died after applying entries, before it notified other tabs.
    this.device.applied(this);
    if (tab.registerStore !== undefined) this.#ground.mutant?.registerStore?.(tab.registerStore);
    if (tab.registerStore !== undefined) this.#watchNotices(tab.registerStore);
    // A tab may have appended while the database was read.
    const { head } = await tab.store.writerBase(this.#ground.space.tag, tab.replicaId);
    if (turn !== this.#turn) return;
    if (head !== undefined) replica.ownAppended(head);
    this.#retirement = this.#ground.formerMembers?.lead(this, replica, (request) =>
      this.#askFirstRelay(request),
    );
    for (const relay of this.device.relays) {
      const state = { relay, retry: new Retry(this.env), link: undefined };
      this.#ground.mutant?.retry?.(state.retry);
      this.#links.push(state);
      this.#connect(state);
    }
    this.look();
  }

  async #askFirstRelay(request: RelayRequest): Promise<Answer> {
    const answer = await this.#links[0]?.link?.request(this.#ground.space.tag, request);
    return answer ?? { kind: "refused", code: codes.unavailable, detail: "not connected" };
  }

  /** Checks that a snapshot is available when it is announced. Relays may lose it later. */
  #watchNotices(registerStore: OwnRegisterStore): void {
    const setNotice = registerStore.setNotice.bind(registerStore);
    const watched: Partial<OwnRegisterStore> = {
      setNotice: (notice) => {
        if (notice.published !== registerStore.notice.published) {
          this.#books.published(this.device, notice);
        }
        setNotice(notice);
      },
    };
    Object.assign(registerStore, watched);
  }

  #arm(): void {
    if (this.actor.dead || this.tab.replica === undefined) return;
    let wakeAtMs = Math.min(
      this.tab.replica.wakeAtMs(),
      this.tab.keeper?.wakeAtMs() ?? Number.POSITIVE_INFINITY,
    );
    for (const peer of this.peers) wakeAtMs = Math.min(wakeAtMs, peer.wakeAtMs());
    for (const { link, retry } of this.#links) {
      if (link !== undefined) wakeAtMs = Math.min(wakeAtMs, link.wakeAtMs());
      else if (retry.state.kind === "waiting") wakeAtMs = Math.min(wakeAtMs, retry.state.untilMs);
    }
    const delayMs = Math.ceil(wakeAtMs - this.env.clock.now());
    const inMs = Math.min(Math.max(alarmMsMin, delayMs), alarmMsMax);
    const { nowMs } = this.#ground;
    // An earlier timer recomputes all wake times when it fires.
    if (this.#alarmAtMs <= nowMs + inMs) return;
    const atMs = nowMs + inMs;
    this.#alarmAtMs = atMs;
    this.actor.after(inMs, () => {
      if (this.#alarmAtMs !== atMs) return;
      this.#alarmAtMs = Number.POSITIVE_INFINITY;
      this.#books.alarm(this);
      this.#ring();
      this.#arm();
    });
  }

  #ring(): void {
    const { replica } = this.tab;
    const now = this.env.clock.now();
    if (replica !== undefined) {
      this.#books.backlog(replica.exchange.sessions);
      this.#books.ahead(this.device, replica.applier.ahead);
      if (replica.wakeAtMs() <= now) replica.tick();
      this.tab.keeper?.tick();
    }
    for (const { link } of this.#links) link?.tick();
    for (const peer of [...this.peers]) peer.tick();
    this.#decide();
  }

  #decideSoon(): void {
    this.actor.after(alarmMsMin, () => this.#decide());
  }

  /** Opens the connections that are due. */
  #decide(): void {
    for (const state of this.#links) {
      if (state.link === undefined && state.retry.due) this.#connect(state);
    }
  }

  #connect(state: LinkState): void {
    const ground = this.#ground;
    const { relay, retry } = state;
    this.#books.attempt(this.device, relay);
    if (relay.relay === undefined || !this.device.canReach(relay)) {
      retry.ended({ code: codes.goingAway, retryAfterMs: 0, detail: "no answer" });
      this.#decideSoon();
      return;
    }
    const wire = new SimWire(ground, this.#books, this, relay);
    const link = new RelayLink({
      env: this.env,
      suite: ground.suiteFor(this.actor),
      origin: relay.name,
      durable: true,
      effects: new Effects((error) => ground.bug(error)),
      wire: { send: (frame) => wire.up(frame), close: () => wire.close() },
      host: {
        onGreeted: () => retry.connected(),
        onEnded: (ended, end) => {
          this.#books.ended(end);
          if (state.link !== ended) return;
          state.link = undefined;
          retry.ended(end);
          this.#decideSoon();
          this.look();
        },
        onSpaceState: () => this.look(),
        onPresent: () => this.#retirement?.connected(),
      },
    });
    state.link = link;
    wire.link = link;
    this.#books.connected(link.connection, relay);
    const wireOfRelay = {
      send: (frame: Uint8Array) => wire.down(frame),
      close: () => wire.close(),
    };
    wire.connection = relay.connect(wireOfRelay);
    link.add(this.tab.access(this.device.writeKey));
  }

  async #hearEphemeral(publicKey: Uint8Array, bytes: Uint8Array): Promise<void> {
    const { suite, space } = this.#ground;
    const ephemeral = await verifyEphemeral(suite, space.tag, publicKey, bytes);
    if (isRefusal(ephemeral))
      return this.#ground.violated(`an ephemeral message that is ${ephemeral.words}`);
    if (!this.#window.accept(ephemeral)) return;
    const plain = await decryptEphemeral(this.tab.keyring, ephemeral);
    if (!(plain instanceof Uint8Array))
      return this.#ground.violated(`an ephemeral message that is ${plain}`);
    this.#books.heard(this, ephemeral.from, new TextDecoder().decode(plain));
  }
}
