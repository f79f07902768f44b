/**
 * One device's view of who is online, in the lab (the sync simulator). It wires up the app's gossip
 * protocol as client/src/engine/peers/leader-presence.ts does, without typing or read indicators.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import {
  type PresenceUpdate,
  signPresenceUpdate,
  verifyPresenceUpdate,
} from "@skein/shared/gossip/presence-update.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { verifyEphemeral, EphemeralWindow } from "@skein/shared/protocol/ephemeral-intake.ts";
import { Gossiper, type Outgoing } from "@skein/shared/presence/gossiper.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";
import { MessageForwarder } from "@skein/shared/sync/message-forwarder.ts";
import { decryptEphemeral, encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { replicasMax } from "./scenario.ts";

export interface LabPresencePorts {
  readonly env: Env;
  readonly suite: Suite;
  readonly tab: Tab;
  readonly keyOf: (replica: ReplicaId) => Uint8Array | undefined;
  /** Called when `wakeAtMs` may have changed. */
  readonly onChanged: () => void;
  readonly onBug: (error: unknown) => void;
}

export class LabPresence {
  readonly #ports: LabPresencePorts;
  readonly #gossiper: Gossiper;
  readonly #passingOn: MessageForwarder;
  readonly #window = new EphemeralWindow();
  #ephemerals = 0;

  constructor(ports: LabPresencePorts) {
    const { env, tab } = ports;
    this.#ports = ports;
    this.#passingOn = new MessageForwarder(env, tab.replicaId);
    this.#gossiper = new Gossiper({
      self: tab.replicaId,
      incarnation: env.clock.now(),
      replicasMax: 2 * replicasMax,
      random: env.random,
    });
    tab.onEphemeralSent = (publicKey, ephemeral, session) =>
      this.#receive(session, publicKey, ephemeral);
  }

  believesIn(replica: ReplicaId): boolean {
    const all = this.#gossiper.presence.devices(this.#now());
    return all.some((each) => each.replica === replica && each.presence !== "offline");
  }

  meet(present: readonly ReplicaId[]): void {
    this.#gossiper.meet(present, this.#now());
    this.#ports.onChanged();
  }

  get wakeAtMs(): number {
    return this.#sessions.length === 0 ? this.#gossiper.presence.wakeAtMs : this.#gossiper.wakeAtMs;
  }

  tick(): void {
    const now = this.#now();
    if (this.#sessions.length === 0) {
      this.#gossiper.cutOff(now);
      this.#gossiper.presence.expire(now);
      return;
    }
    const { suite, tab, onBug } = this.#ports;
    const due = this.#gossiper.due(now);
    if (due !== undefined) {
      signPresenceUpdate(suite, tab.encryptor.secret, tab.encryptor.space, due).then(
        (presenceUpdate) => {
          this.#gossiper.said(presenceUpdate);
          this.#sendPending();
        },
        onBug,
      );
    }
    this.#gossiper.tick(now);
    this.#sendPending();
  }

  async #receive(session: Session, publicKey: Uint8Array, bytes: Uint8Array): Promise<void> {
    const { suite, tab } = this.#ports;
    if (this.#passingOn.take(this.#sessions, session, publicKey, bytes)) return;
    const ephemeral = await verifyEphemeral(suite, tab.encryptor.space, publicKey, bytes);
    if (isRefusal(ephemeral) || ephemeral.from === tab.replicaId || !this.#window.accept(ephemeral))
      return;
    const { from } = ephemeral;
    const isForAll = ephemeral.to === undefined;
    if (isForAll) {
      const { hereCount } = this.#gossiper.presence;
      this.#passingOn.takeForAll(this.#sessions, session, { from, publicKey, bytes }, hereCount);
    }
    const plain = await decryptEphemeral(tab.keyring, ephemeral);
    const content = typeof plain === "string" ? undefined : decodeEphemeralContent(plain);
    if (content === undefined || isMalformed(content) || !isGossip(content)) return;
    const verified: PresenceUpdate[] = [];
    for (const presenceUpdate of this.#gossiper.toCheck(from, content)) {
      const key = this.#ports.keyOf(presenceUpdate.replica);
      if (key === undefined) continue;
      if (await verifyPresenceUpdate(suite, key, tab.encryptor.space, presenceUpdate))
        verified.push(presenceUpdate);
    }
    this.#gossiper.hear(from, content, verified, isForAll, this.#now());
    this.#sendPending();
    this.#ports.onChanged();
  }

  #sendPending(): void {
    for (const { to, content } of this.#gossiper.take()) {
      const { tab, onBug } = this.#ports;
      const plain = encodeEphemeralContent(content);
      const draft = { to, nonce: tab.writer.nonce, counter: ++this.#ephemerals, plain };
      encryptEphemeral(tab.encryptor, draft).then((encrypted) => {
        for (const session of this.#sessionsFor(to)) {
          session.sendEphemeral(tab.encryptor.publicKey, encrypted);
        }
      }, onBug);
    }
  }

  #sessionsFor(to: ReplicaId | undefined): readonly Session[] {
    const direct = this.#sessions.filter(({ proven }) => to !== undefined && proven.has(to));
    return direct.length > 0 ? direct : this.#sessions;
  }

  get #sessions(): readonly Session[] {
    return [...(this.#ports.tab.replica?.exchange.sessions ?? [])];
  }

  #now(): number {
    return this.#ports.env.clock.now();
  }
}

const gossip: ReadonlySet<string> = new Set(["presence", "probe", "answer", "errand", "gossip"]);

const isGossip = (content: { readonly kind: string }): content is Outgoing["content"] =>
  gossip.has(content.kind);
