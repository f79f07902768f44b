/**
 * Presence in the leader tab. It publishes the state of this device's tabs as signed presence
 * updates (presence updates), receives other devices' ephemeral messages (ephemeral messages), and forwards cursors in
 * both directions. `Gossiper` (shared/presence) decides what to send to whom, and which devices
 * have stopped responding. This class signs, verifies and routes its messages.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  type PresenceUpdate,
  type PresenceUpdateContent,
  signPresenceUpdate,
  verifyPresenceUpdate,
} from "@skein/shared/gossip/presence-update.ts";
import {
  type ConnectionsContent,
  decodeEphemeralContent,
  encodeEphemeralContent,
  type KeyContent,
  type KeyRequest,
  type ShownContent,
  type EphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { Addressee } from "@skein/shared/device/receipt-messages.ts";
import type { ReceiptPart } from "@skein/shared/gossip/receipt-part.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { Gossiper, type Outgoing } from "@skein/shared/presence/gossiper.ts";
import type { OwnPresence } from "@skein/shared/presence/voice.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Signal } from "@skein/shared/protocol/signal.ts";
import { verifyEphemeral, EphemeralWindow } from "@skein/shared/protocol/ephemeral-intake.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { MessageForwarder } from "@skein/shared/sync/message-forwarder.ts";
import { decryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import { forgottenAfterMs } from "../core/attention-reporter.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { IgnoredBecause } from "../core/status.ts";
import type { DevicePresence } from "@skein/shared/presence/presence.ts";
import type { Attention } from "../core/tabs.ts";
import type { AwarenessNews } from "../core/leader-link.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import { sharesLocation } from "./location-privacy.ts";
import { kindOf } from "../core/space-kind.ts";

const unknownSendersMax = 64;
/** A direct connection counts as silent after this long without a reply. */
const silentAfterMs = 1_000;

export interface LeaderPresenceOptions {
  readonly core: SpaceCore;
  readonly replica: () => Replica;
  readonly passingOn: MessageForwarder;
  readonly onChanged: () => void;
  /** `wakeAtMs` may be earlier. */
  readonly onDue: () => void;
  readonly onAwareness: (news: AwarenessNews) => void;
  /** A member's device reports how far it has received and read this device's entries. */
  readonly onReceipts: (from: ReplicaId, parts: readonly ReceiptPart[]) => void;
  /** A member's device sent a signal to set up a direct connection. */
  readonly onSignal: (from: ReplicaId, signal: Signal) => void;
  /** Like `onSignal`, for one of the space's conversations. */
  readonly onCarried: (from: ReplicaId, code: Uint8Array) => void;
  /** A member's device sent a signal of a voice or video call. */
  readonly onCall: (from: ReplicaId, code: Uint8Array) => void;
  /** A device requests the space's newest keys. It may be unknown here. */
  readonly onKeyRequest: (from: ReplicaId, keyRequest: KeyRequest) => void;
  readonly onKeys: (from: ReplicaId, content: KeyContent) => void;
  /** A member's device requests this one's connections, or reports its own. */
  readonly onConnections: (from: ReplicaId, content: ConnectionsContent) => void;
  /** A member's device requests this one's state digests, or reports its own. */
  readonly onShown: (from: ReplicaId, content: ShownContent) => void;
}

/** An outgoing ephemeral message, from the gossiper or another service. */
interface OutgoingMessage {
  readonly to: Outgoing["to"];
  readonly content: Parameters<typeof encodeEphemeralContent>[0];
}

interface ReceivedMessage {
  readonly source: Session;
  readonly publicKey: Uint8Array;
  readonly bytes: Uint8Array;
}

interface DecryptedMessage {
  readonly from: ReplicaId;
  readonly nonce: Uint8Array;
  readonly content: EphemeralContent;
  readonly isForAll: boolean;
}

interface TabAttention {
  readonly attention: Attention;
  readonly atMs: number;
}

export class LeaderPresence {
  readonly #options: LeaderPresenceOptions;
  readonly #effects: Effects;
  readonly #gossiper: Gossiper;
  readonly #window = new EphemeralWindow();
  readonly #tabs = new Map<string, TabAttention>();
  /** The last message from each device whose log has not identified it yet. */
  readonly #unknownSenders = new Map<ReplicaId, ReceivedMessage>();
  /**
   * For each direct connection, the time of the first message sent since anything was last
   * received.
   */
  readonly #unanswered = new WeakMap<Session, number>();
  readonly #sharesLocation: Observable<boolean>;
  readonly #cleanups: readonly (() => void)[];
  #ignored: ReadonlyMap<IgnoredBecause, number> = new Map();
  #farewell: Uint8Array | undefined;

  constructor(options: LeaderPresenceOptions) {
    const { device, replica, membership } = options.core;
    this.#options = options;
    this.#effects = new Effects(device.onBug);
    this.#gossiper = new Gossiper({
      self: replica,
      incarnation: device.env.clock.now(),
      replicasMax: limits.logsMax,
      random: device.env.random,
    });
    const { version, blocks } = device.privacy;
    this.#sharesLocation = derived([version, blocks, membership], () =>
      sharesLocation(options.core),
    );
    this.#cleanups = [
      membership.subscribe(() => this.#retryUnknownSenders()),
      this.#sharesLocation.subscribe(() => this.#update()),
      options.core.onReliedOn.on((other) => {
        this.#gossiper.probe(other, this.#now());
        this.#update();
      }),
    ];
  }

  /** The presence of all other devices. */
  facts(): readonly DevicePresence[] {
    const { core } = this.#options;
    return this.#gossiper.presence.devices(this.#now()).flatMap((device) => {
      if (device.replica === core.replica || isRevokedLog(core.membership.get(), device.replica))
        return [];
      const { replica, presence, where, typing, via, heardAtMs } = device;
      return [{ replica, presence, where, typing, via, heardAtMs }];
    });
  }

  /** For diagnostics. Changes are not announced. */
  get ignored(): ReadonlyMap<IgnoredBecause, number> {
    return this.#ignored;
  }

  /** The other devices that are online. */
  here(): readonly Addressee[] {
    const { presence } = this.#gossiper;
    return [...presence.here()].flatMap((replica) => {
      const presenceUpdate = presence.presenceUpdateOf(replica);
      return presenceUpdate === undefined
        ? []
        : [{ replica, incarnation: presenceUpdate.incarnation }];
    });
  }

  tellReceipts(to: ReplicaId | undefined, parts: readonly ReceiptPart[]): void {
    this.#send([{ to, content: { kind: "receipts", parts } }]);
  }

  attend(tab: string, attention: Attention): void {
    this.#tabs.set(tab, { attention, atMs: this.#now() });
    this.#update();
  }

  /** Called when a session starts. `present` lists the replicas reachable through it. */
  met(present: readonly ReplicaId[]): void {
    this.#gossiper.meet(present, this.#now());
    this.#update();
  }

  hear(source: Session, publicKey: Uint8Array, bytes: Uint8Array): void {
    this.#unanswered.delete(source);
    // Messages from another process that runs with this device's key are ignored, so their
    // signatures need no check.
    if (equalBytes(publicKey, this.#options.core.encryptor.publicKey)) return;
    // Copy the bytes, because the transport owns the frame's buffer.
    const received = { source, publicKey: publicKey.slice(), bytes: bytes.slice() };
    this.#effects.start(this.#open(received), (message) => {
      if (message === undefined) return;
      if (typeof message === "string") return this.#ignore(message);
      const { from, nonce, content, isForAll } = message;
      if (isForAll) {
        const { hereCount } = this.#gossiper.presence;
        this.#options.passingOn.takeForAll(
          this.#sessions(),
          source,
          { from, ...received },
          hereCount,
        );
      }
      switch (content.kind) {
        case "awareness": {
          const { document, update } = content;
          return this.#options.onAwareness({ document, from, nonce, update });
        }
        case "signal":
          // A single broadcast must not make everyone connect to an address of its author's choice.
          if (isForAll) return this.#ignore("a signal for everybody");
          return this.#options.onSignal(from, content.signal);
        case "carried":
          if (isForAll) return this.#ignore("a signal for everybody");
          return this.#options.onCarried(from, content.code);
        case "call":
          return this.#options.onCall(from, content.code);
        case "inquiry":
        case "connections":
          return this.#options.onConnections(from, content);
        case "comparison":
        case "shown":
          return this.#options.onShown(from, content);
        case "receipts":
          return this.#options.onReceipts(from, content.parts);
        case "keyRequest":
          return this.#options.onKeyRequest(from, content);
        case "lack":
        case "keys":
          return this.#options.onKeys(from, content);
        case "unknown":
          return;
        default:
          this.#effects.start(
            this.#verifiedUpdates(from, publicKey, content),
            (presenceUpdates) => {
              const now = this.#now();
              if (this.#gossiper.hear(from, content, presenceUpdates, isForAll, now)) {
                this.#options.onChanged();
              }
              this.#update();
            },
          );
      }
    });
  }

  tell(to: ReplicaId, content: ConnectionsContent | ShownContent): void {
    this.#send([{ to, content }]);
  }

  /**
   * Sends a conversation's signal over the direct connection only, so that nobody else learns of
   * the conversation.
   */
  carry(to: ReplicaId, code: Uint8Array): void {
    const { core } = this.#options;
    const encrypting = core.encryptEphemeral(encodeEphemeralContent({ kind: "carried", code }), to);
    this.#effects.start(encrypting, (encrypted) => {
      const direct = this.#sessions().find(({ withRelay, proven }) => !withRelay && proven.has(to));
      direct?.sendEphemeral(core.encryptor.publicKey, encrypted);
    });
  }

  /** Sends a message that another tab of this device has encrypted. */
  forward(encrypted: Uint8Array): void {
    const { publicKey } = this.#options.core.encryptor;
    for (const session of this.#sessions()) session.sendEphemeral(publicKey, encrypted);
  }

  wakeAtMs(): number {
    // Without a session, the only work is expiring known presence.
    if (this.#sessions().length === 0) return this.#gossiper.presence.wakeAtMs;
    return this.#gossiper.wakeAtMs;
  }

  tick(): void {
    const now = this.#now();
    for (const [tab, { atMs }] of this.#tabs) {
      if (now >= atMs + forgottenAfterMs) this.#tabs.delete(tab);
    }
    this.#update();
  }

  /**
   * Called when a tab closes. After the last one, only the departure message remains to be sent.
   */
  forget(tab: string): void {
    if (this.#tabs.delete(tab) && this.#tabs.size > 0) this.#update();
  }

  /**
   * Announces that this device goes offline, unless another tab remains to lead. The page may close
   * before a promise settles, so the message was encrypted in advance. If another update has used
   * the same version since, "left" wins (gossip/presence-update.ts).
   */
  leave(self: string): void {
    const isAlone = [...this.#tabs.keys()].every((tab) => tab === self);
    if (isAlone && this.#farewell !== undefined) this.forward(this.#farewell);
    this.#farewell = undefined;
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
    this.#effects.close();
  }

  /**
   * Retries messages from newly identified devices. An ephemeral message can overtake the first
   * entry of its author's log.
   */
  #retryUnknownSenders(): void {
    const { core } = this.#options;
    for (const [replica, { source, publicKey, bytes }] of [...this.#unknownSenders]) {
      if (core.memberOf(replica) === undefined) continue;
      this.#unknownSenders.delete(replica);
      this.hear(source, publicKey, bytes);
    }
  }

  #update(): void {
    const now = this.#now();
    this.#gossiper.set(this.#own());
    if (this.#sessions().length === 0) {
      this.#gossiper.cutOff(now);
      if (this.#gossiper.presence.expire(now)) this.#options.onChanged();
      return;
    }
    const due = this.#gossiper.due(now);
    if (due !== undefined) this.#publishPresence(due);
    if (this.#gossiper.tick(now)) this.#options.onChanged();
    this.#send(this.#gossiper.take());
    this.#options.onDue();
  }

  /** Combines the tabs' states. The most engaged tab wins, such as typing over merely active. */
  #own(): OwnPresence {
    const all = [...this.#tabs.values()]
      .map(({ attention }) => attention)
      .sort((a, b) => rankOf(b) - rankOf(a));
    const best = all[0];
    const status = all.some(({ active }) => active) ? "online" : "away";
    const { core } = this.#options;
    if (this.#sharesLocation.get())
      return { status, where: best?.where, typing: best?.typing ?? false };
    // A placeholder tells the user's other devices not to notify. In a conversation or a guest copy,
    // it would identify the document.
    const hasPlaceholder = best?.where !== undefined && kindOf(core) === "workspace";
    return { status, where: hasPlaceholder ? core.documents.settings : undefined, typing: false };
  }

  #publishPresence(content: PresenceUpdateContent): void {
    const { device, tag, encryptor } = this.#options.core;
    this.#effects.start(
      signPresenceUpdate(device.suite, encryptor.secret, tag, content),
      (presenceUpdate) => {
        this.#gossiper.said(presenceUpdate);
        this.#send(this.#gossiper.take());
        this.#effects.start(this.#encryptFarewell(content), (farewell) => {
          this.#farewell = farewell;
        });
      },
    );
  }

  /** Prepares the "left" update that follows `said`, in case that is the last one. */
  async #encryptFarewell(said: PresenceUpdateContent): Promise<Uint8Array> {
    const { core } = this.#options;
    const { suite } = core.device;
    const version = said.version + 1;
    const left = { ...said, version, status: "left", where: undefined, typing: false } as const;
    const presenceUpdate = await signPresenceUpdate(suite, core.encryptor.secret, core.tag, left);
    const plain = encodeEphemeralContent({ kind: "presence", presenceUpdates: [presenceUpdate] });
    return core.encryptEphemeral(plain, undefined);
  }

  #send(all: readonly OutgoingMessage[]): void {
    const { core } = this.#options;
    for (const { to, content } of all) {
      this.#effects.start(
        core.encryptEphemeral(encodeEphemeralContent(content), to),
        (encrypted) => {
          for (const session of this.#routesTo(to, content.kind !== "gossip")) {
            session.sendEphemeral(core.encryptor.publicKey, encrypted);
          }
        },
      );
    }
  }

  /**
   * Routes a message over a direct connection, or else through relays, or without those through all
   * neighbours. The fallback is also used if the direct connection is silent, since browsers take
   * up to 30 seconds to notice a broken one.
   */
  #routesTo(to: ReplicaId | undefined, expectsReply: boolean): readonly Session[] {
    const sessions = this.#sessions();
    if (to === undefined) return sessions;
    const direct = sessions.find(({ proven }) => proven.has(to));
    if (direct !== undefined) {
      const now = this.#now();
      const sinceMs = this.#unanswered.get(direct) ?? now;
      if (expectsReply) this.#unanswered.set(direct, sinceMs);
      if (now < sinceMs + silentAfterMs) return [direct];
    }
    const relays = sessions.filter(({ withRelay }) => withRelay);
    if (relays.length === 0) return sessions;
    return direct === undefined ? relays : [direct, ...relays];
  }

  #ignore(because: IgnoredBecause): void {
    const count = this.#ignored.get(because) ?? 0;
    this.#ignored = new Map(this.#ignored).set(because, count + 1);
  }

  async #open(received: ReceivedMessage): Promise<DecryptedMessage | IgnoredBecause | undefined> {
    const { core } = this.#options;
    const { publicKey, bytes } = received;
    const ephemeral = await verifyEphemeral(core.device.suite, core.tag, publicKey, bytes);
    // The forwarder cannot inspect the message, so it is not penalized.
    if (isRefusal(ephemeral)) return ephemeral.fault;
    if (isRevokedLog(core.membership.get(), ephemeral.from)) return "of no member";
    if (core.memberOf(ephemeral.from) === undefined) {
      const said = await this.#read(ephemeral);
      // A key that was asked for may be the one that decrypts its sender's introduction.
      const isAllowed =
        typeof said === "object" &&
        (said.content.kind === "keyRequest" || (said.content.kind === "keys" && !said.isForAll));
      if (isAllowed && this.#window.accept(ephemeral)) return said;
      const strangers = this.#unknownSenders;
      strangers.delete(ephemeral.from);
      strangers.set(ephemeral.from, received);
      // Some senders never become members, so evict the oldest.
      const [oldest] = strangers.keys();
      if (strangers.size > unknownSendersMax && oldest !== undefined) strangers.delete(oldest);
      return "of no member";
    }
    return this.#window.accept(ephemeral) ? this.#read(ephemeral) : "heard before";
  }

  async #read(
    ephemeral: Parameters<typeof decryptEphemeral>[1],
  ): Promise<DecryptedMessage | IgnoredBecause> {
    const { core } = this.#options;
    const plain = await decryptEphemeral(core.keyring, ephemeral);
    if (plain === "unknown epoch") return "under an unknown key";
    if (plain === "void") return "not to be opened";
    const content = decodeEphemeralContent(plain);
    if (isMalformed(content)) return content.fault;
    const isForAll = ephemeral.to === undefined;
    return { from: ephemeral.from, nonce: ephemeral.nonce, content, isForAll };
  }

  /**
   * Returns the message's potentially new presence updates that have a valid signature. It stops at
   * the first forged one, since no honest device forwards those.
   */
  async #verifiedUpdates(
    from: ReplicaId,
    fromKey: Uint8Array,
    content: Outgoing["content"],
  ): Promise<readonly PresenceUpdate[]> {
    const { core, replica } = this.#options;
    const { suite } = core.device;
    const genuine: PresenceUpdate[] = [];
    for (const presenceUpdate of this.#gossiper.toCheck(from, content)) {
      if (core.memberOf(presenceUpdate.replica) === undefined) continue;
      const key =
        presenceUpdate.replica === from
          ? fromKey
          : (replica().exchange.holdings.head(presenceUpdate.replica)?.publicKey ??
            core.board.introductions.get(presenceUpdate.replica)?.publicKey);
      if (key === undefined) continue;
      if (!(await verifyPresenceUpdate(suite, key, core.tag, presenceUpdate))) {
        this.#ignore("with a forged presence update");
        break;
      }
      genuine.push(presenceUpdate);
    }
    return genuine;
  }

  #sessions(): Session[] {
    return [...this.#options.replica().exchange.sessions];
  }

  #now(): number {
    return this.#options.core.device.env.clock.now();
  }
}

const rankOf = ({ where, typing, active, visible }: Attention): number =>
  (typing ? 8 : 0) + (active ? 4 : 0) + (where === undefined ? 0 : 2) + (visible ? 1 : 0);
