/**
 * A device's connections to relays. It opens one socket per relay in use, and more when a socket is
 * full. Each space uses one of its relays and fails over to the next. All reconnection happens
 * here, on the schedule of sync/retry.ts.
 *
 *   per relay:  idle ──due──▶ opening ──open──▶ linked ──ended──▶ idle
 *
 * One address may serve a cluster. If the connected relay goes silent while entries are being
 * written (pulse.ts), failover connections are opened in parallel, and the first relay to respond
 * is used.
 *
 * Invariants:
 * 1. A relay has a socket only while the transport is on and the relay has a space that it has not
 *    refused.
 * 2. A space uses one relay at a time. It moves only when that relay fails or refuses it.
 * 3. After `close`, nothing is opened or reported.
 */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import {
  type Answer,
  type RelayRequest,
  type LinkHost,
  RelayLink,
  type SpaceAccess,
} from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { type Code, codes, isCode } from "@skein/shared/protocol/codes.ts";
import type { OutdatedSide } from "@skein/shared/protocol/version.ts";
import type { Ending, Wire } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Retry, type RetryState } from "@skein/shared/sync/retry.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { failoverAddress, type RelayOrigin, relayName, socketAddress } from "./address.ts";
import type { Sleeper } from "./alarm.ts";
import { blobsOverHttp, type Fetch } from "./blobs-over-http.ts";
import { isHeartbeat, Pulse } from "./pulse.ts";
import { openRelaySocket, type RelaySocket } from "./relay-socket.ts";

/** The state of a space's relay connection, which the leader tab holds for all tabs. */
export type RelayState =
  /** The user turned on "Work offline". */
  | { readonly kind: "off" }
  | { readonly kind: "connecting"; readonly relay: string }
  | { readonly kind: "connected"; readonly relay: string }
  | {
      readonly kind: "waiting";
      readonly relay: string;
      readonly retryAtMs: number;
      readonly reason: string;
      /** Set if the relay speaks another protocol version. It stays set during a retry. */
      readonly outdated?: OutdatedSide;
    }
  /** A permanent refusal. There is no retry until something changes. */
  | {
      readonly kind: "refused";
      readonly relay: string;
      readonly code: Code;
      readonly reason: string;
    };

export interface RelayTransportHost {
  /** Called when the state of a socket or space changes. */
  onChanged(): void;
  /** Called with the replicas that were already at the relay when the session opened. */
  onPresent(session: Session, present: readonly ReplicaId[]): void;
  /** Called with the relay's rotation record when the space's access keys have been rotated. */
  onRotation?(tag: SpaceTag, rotation: Uint8Array): void;
}

export interface RelayTransportOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly newSocket: (address: string) => WebSocket;
  readonly fetch: Fetch;
  /** Whether this device's storage is persistent. It is not in a private window. */
  readonly durable: boolean;
  readonly on: boolean;
  /** The spaces at that relay that other devices also use, for the load balancer hint. */
  readonly sharedAt?: (relay: RelayOrigin) => readonly SpaceTag[];
  readonly host: RelayTransportHost;
  readonly onBug: (error: unknown) => void;
}

type Phase =
  | { readonly kind: "idle" }
  | { readonly kind: "opening"; readonly socket: RelaySocket }
  | {
      readonly kind: "linked";
      readonly link: RelayLink;
      /** The failover connections that are being opened in parallel. */
      readonly beside: RelaySocket[];
    };

/**
 * How long losing failover connections stay open. If they closed at once, a least-connections
 * balancer would send the next clients to the unresponsive relay.
 */
const failoverLingerMs = 2_000;

/** How long `check` waits without any frame. The time that connecting took is added. */
const checkMs = 3_000;

/** Sockets per relay, with 512 spaces each. It stops a relay from causing endless sockets. */
const socketsMax = 16;

interface Relay {
  readonly origin: RelayOrigin;
  readonly retry: Retry;
  readonly pulse: Pulse;
  phase: Phase;
  openingMs: number;
  /** The deadline of a `check` that started in this phase. */
  check?: { readonly phase: Phase; untilMs: number } | undefined;
  /** The state to report since the last attempt found another protocol version. */
  mismatch?: RelayState | undefined;
}

type Refusal = Extract<RetryState, { kind: "refused" }>;

interface PlacedSpace {
  access: SpaceAccess;
  readonly relays: readonly RelayOrigin[];
  /** The index of its current relay in `relays`. */
  at: number;
  /** The index of its socket at that relay. */
  socket: number;
  /** The relays that refused it permanently. */
  readonly refusedBy: Map<RelayOrigin, Refusal>;
  /** The number of its last refusal among all, until a relay admits it. */
  refusal?: number | undefined;
}

export class RelayTransport implements Sleeper {
  readonly #options: RelayTransportOptions;
  readonly #effects: Effects;
  readonly #relays = new Map<string, Relay>();
  readonly #spaces = new Map<SpaceTag, PlacedSpace>();
  #on: boolean;
  #closed = false;
  #refusals = 0;

  constructor(options: RelayTransportOptions) {
    this.#options = options;
    this.#effects = new Effects(options.onBug);
    this.#on = options.on;
  }

  /** @param relays in the order of preference. */
  add(access: SpaceAccess, relays: readonly RelayOrigin[]): void {
    if (relays.length === 0) throw new Error("a space needs at least one relay");
    if (this.#spaces.has(access.tag) || this.#closed) return;
    const space: PlacedSpace = { access, relays, at: 0, socket: 0, refusedBy: new Map() };
    this.#spaces.set(access.tag, space);
    this.#place(space);
  }

  remove(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space === undefined) return;
    this.#spaces.delete(tag);
    linkOf(this.#relayOf(space))?.remove(tag);
    this.#reconcile();
  }

  /** Changes the relays of a space. No effect if they are the same. */
  move(tag: SpaceTag, relays: readonly RelayOrigin[]): void {
    const space = this.#spaces.get(tag);
    if (space === undefined || space.relays.join() === relays.join()) return;
    this.remove(tag);
    this.add(space.access, relays);
  }

  /** Retries a space that was refused. */
  retry(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space === undefined || this.session(tag) !== undefined) return;
    space.refusedBy.clear();
    linkOf(this.#relayOf(space))?.remove(tag);
    this.#place(space);
  }

  /** Sets new access keys, and retries the relays that refused the old ones. */
  renew(access: SpaceAccess): void {
    const space = this.#spaces.get(access.tag);
    if (space === undefined) return;
    space.access = access;
    // This side closed the socket after the refusal, which is no reason to back off.
    const { origin, retry } = this.#relayOf(space);
    const wasClosed = retry.state.kind === "waiting" && retry.state.code === codes.closed;
    if (wasClosed && space.refusedBy.get(origin)?.code === codes.unproven) retry.reset();
    for (const [relay, { code }] of space.refusedBy) {
      if (code === codes.unproven) space.refusedBy.delete(relay);
    }
    linkOf(this.#relayOf(space))?.renew(access);
    this.#reconcile();
    this.#options.host.onChanged();
  }

  /** Backs the user's "Work offline" switch. */
  setOn(on: boolean): void {
    if (this.#on === on || this.#closed) return;
    this.#on = on;
    for (const relay of this.#relays.values()) {
      if (on) relay.retry.reset();
      else this.#drop(relay, codes.closed, "working offline");
    }
    this.#reconcile();
    this.#options.host.onChanged();
  }

  /** Immediately retries all waiting and refused relays and spaces. */
  connectNow(): void {
    if (this.#closed) return;
    for (const relay of this.#relays.values()) relay.retry.reset();
    for (const space of this.#spaces.values()) {
      space.refusedBy.clear();
      const link = linkOf(this.#relayOf(space));
      const state = link?.stateOf(space.access.tag)?.kind;
      if (state === "refused" || state === "waiting") {
        link?.remove(space.access.tag);
        link?.add(space.access);
      }
    }
    this.#reconcile();
    this.#options.host.onChanged();
  }

  /** Ends retry waits, and replaces connections that do not answer: iOS cuts them without a `close` event. */
  check(): void {
    if (this.#closed) return;
    const untilMs = this.#options.env.clock.now() + checkMs;
    for (const relay of this.#relays.values()) {
      const { phase, retry } = relay;
      if (phase.kind !== "idle") relay.check = { phase, untilMs };
      else if (retry.state.kind === "waiting") retry.reset();
      linkOf(relay)?.connection.whenRead(() => (relay.check = undefined));
    }
    this.#reconcile();
    this.#options.host.onChanged();
  }

  /**
   * Drops all sockets when the system goes offline, since they would hang for a minute. Relays on
   * this machine reconnect at the first retry.
   */
  networkLost(): void {
    for (const relay of this.#relays.values()) this.#drop(relay, codes.goingAway, "network lost");
    this.#reconcile();
  }

  /** The relay that the space currently uses. */
  relayOf(tag: SpaceTag): RelayOrigin | undefined {
    const space = this.#spaces.get(tag);
    return space && this.#relayOf(space).origin;
  }

  session(tag: SpaceTag): Session | undefined {
    const space = this.#spaces.get(tag);
    return space && linkOf(this.#relayOf(space))?.session(tag);
  }

  /** The link on which the space has a session. */
  admittedAt(tag: SpaceTag): RelayLink | undefined {
    const space = this.#spaces.get(tag);
    return space && this.session(tag) && linkOf(this.#relayOf(space));
  }

  /** Sends a request to the space's relay, such as storing or revoking an invite. */
  request(tag: SpaceTag, request: RelayRequest): Promise<Answer> {
    const space = this.#spaces.get(tag);
    const link = space && linkOf(this.#relayOf(space));
    if (link !== undefined) {
      this.#options.host.onChanged();
      return link.request(tag, request);
    }
    return Promise.resolve({ kind: "refused", code: codes.unavailable, detail: "not connected" });
  }

  stateOf(tag: SpaceTag): RelayState {
    const space = this.#spaces.get(tag);
    if (space === undefined || !this.#on) return { kind: "off" };
    const relay = this.#relayOf(space);
    const name = relayName(relay.origin);
    if (relay.mismatch !== undefined) return relay.mismatch;
    const refusal = space.refusedBy.get(relay.origin);
    // Keep reporting the refusal while a retry is in progress.
    if (refusal !== undefined) return stateOfRetry(refusal, name);
    if (relay.phase.kind === "opening") return { kind: "connecting", relay: name };
    if (relay.phase.kind === "idle") return stateOfRetry(relay.retry.state, name);
    const { link } = relay.phase;
    if (link.session(tag) !== undefined) return { kind: "connected", relay: name };
    const state = link.stateOf(tag);
    return state === undefined ? { kind: "connecting", relay: name } : stateOfRetry(state, name);
  }

  wakeAtMs(): number {
    if (!this.#on || this.#closed) return Number.POSITIVE_INFINITY;
    let wakeAtMs = Number.POSITIVE_INFINITY;
    for (const relay of this.#relays.values()) {
      const link = linkOf(relay);
      const { state } = relay.retry;
      wakeAtMs = Math.min(wakeAtMs, checkDeadlineMs(relay));
      if (link !== undefined) {
        wakeAtMs = Math.min(wakeAtMs, link.wakeAtMs(), relay.pulse.wakeAtMs());
      }
      if (relay.phase.kind === "idle" && state.kind === "waiting" && this.#isUsed(relay)) {
        wakeAtMs = Math.min(wakeAtMs, state.untilMs);
      }
    }
    return wakeAtMs;
  }

  tick(): void {
    for (const relay of [...this.#relays.values()]) {
      if (this.#options.env.clock.now() >= checkDeadlineMs(relay)) {
        this.#drop(relay, codes.deadline, "no answer");
        relay.retry.reset();
      }
      linkOf(relay)?.tick();
      if (relay.phase.kind === "linked" && relay.pulse.tick())
        this.#openFailover(relay, relay.phase);
    }
    this.#reconcile();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#effects.close();
    for (const relay of this.#relays.values()) this.#drop(relay, codes.closed, "");
    this.#spaces.clear();
  }

  /** Opens the sockets that are needed and closes the others. */
  #reconcile(): void {
    for (const relay of [...this.#relays.values()]) {
      const wanted = this.#on && !this.#closed && this.#isUsed(relay);
      if (!wanted) this.#drop(relay, codes.closed, "");
      else if (relay.phase.kind === "idle" && relay.retry.due) this.#open(relay);
    }
  }

  #open(relay: Relay): void {
    const shared = this.#options.sharedAt?.(relay.origin) ?? [];
    const socket = this.#dial(relay, socketAddress(relay.origin, shared), (code) => {
      const end = isCode(code) ? code : codes.goingAway;
      this.#ended(relay, { code: end, retryAfterMs: 0, detail: "no connection" });
    });
    relay.phase = { kind: "opening", socket };
    this.#options.host.onChanged();
  }

  #openFailover(relay: Relay, { link, beside }: Extract<Phase, { kind: "linked" }>): void {
    // Ping the current relay too. If its heartbeats merely ended early, it replies first.
    if (beside.length === 0) link.connection.whenRead(() => {});
    beside.push(this.#dial(relay, failoverAddress(relay.origin), () => {}));
  }

  /** Opens a socket. The first one to open becomes the relay's connection. */
  #dial(relay: Relay, address: string, onFailed: (code: number) => void): RelaySocket {
    const { newSocket, host, env } = this.#options;
    const dialledAtMs = env.clock.now();
    let link: RelayLink | undefined;
    const socket = openRelaySocket(address, newSocket, {
      onOpen: (wire) => {
        const { phase } = relay;
        relay.openingMs = env.clock.now() - dialledAtMs;
        relay.pulse.opened(relay.openingMs);
        link = this.#link(relay, wire);
        relay.phase = { kind: "linked", link, beside: [] };
        if (phase.kind === "linked") {
          for (const other of phase.beside) if (other !== socket) other.close(failoverLingerMs);
          phase.link.connection.end(codes.closed, "another relay was sooner");
        }
        // A relay allows few failed proofs before a valid one, so the likeliest go first.
        const spaces = [...this.#spaces.values()].filter((each) => this.#relayOf(each) === relay);
        spaces.sort((a, b) => (a.refusal ?? 0) - (b.refusal ?? 0));
        for (const { access, refusal } of spaces) link.add(access, refusal !== undefined);
        host.onChanged();
      },
      onFrame: (frame) => {
        const wakeAtMs = relay.pulse.wakeAtMs();
        if (link !== undefined && linkOf(relay) === link) this.#onFrame(relay, frame);
        const quietFrames = link?.watches.quietFrames;
        link?.connection.receive(frame);
        const isQuiet = isHeartbeat(frame) || link?.watches.quietFrames !== quietFrames;
        // Most heartbeats change nothing, but the first one starts the failure detector's timer.
        if (!isQuiet || relay.pulse.wakeAtMs() < wakeAtMs) host.onChanged();
      },
      onClosed: (code, reason) => {
        if (link === undefined) return onFailed(code);
        link.connection.wireClosed(code, reason === "" ? "the connection was lost" : reason);
      },
    });
    return socket;
  }

  #onFrame(relay: Relay, frame: Uint8Array): void {
    // Extend the deadline: the reply may be behind this frame, which may also predate an outage.
    if (relay.check) relay.check.untilMs = this.#options.env.clock.now() + checkMs;
    relay.pulse.heard(frame);
    for (const socket of takeFailovers(relay)) socket.closeOnceOpen(failoverLingerMs);
  }

  #link(relay: Relay, wire: Wire): RelayLink {
    const { env, suite, durable, host, fetch } = this.#options;
    const linkHost: LinkHost = {
      onGreeted: () => {
        relay.mismatch = undefined;
        relay.retry.connected();
        host.onChanged();
      },
      onEnded: (link, end) => {
        if (linkOf(relay) === link) this.#ended(relay, end);
      },
      onSpaceState: (tag) => this.#spaceState(tag),
      onPresent: (session, present) => host.onPresent(session, present),
      onRotation: (tag, rotation) => host.onRotation?.(tag, rotation),
    };
    return new RelayLink({
      env,
      suite,
      wire: {
        send(frame) {
          wire.send(frame);
          const wakeAtMs = relay.pulse.wakeAtMs();
          const onRead = relay.pulse.said(frame);
          if (onRead !== undefined) linkOf(relay)?.connection.whenRead(onRead);
          // On a dead connection, no later event would start the failure detector's timer.
          if (relay.pulse.wakeAtMs() < wakeAtMs) host.onChanged();
        },
        close: (code) => wire.close(code),
        hearsBeats: true,
      },
      origin: relay.origin,
      durable,
      effects: this.#effects,
      blobsAside: (access) => blobsOverHttp({ env, suite, fetch, origin: relay.origin, access }),
      host: linkHost,
    });
  }

  #ended(relay: Relay, end: Omit<Ending, "by">): void {
    for (const socket of takeFailovers(relay)) socket.close();
    relay.phase = { kind: "idle" };
    if (this.#closed) return;
    // Too many failed proofs end the connection, but say nothing about the other spaces.
    relay.retry.ended(end.code === codes.unproven ? { ...end, code: codes.goingAway } : end);
    const { outdated } = end;
    const state = stateOfRetry(relay.retry.state, relayName(relay.origin));
    relay.mismatch = outdated && state.kind === "waiting" ? { ...state, outdated } : undefined;
    for (const space of this.#spaces.values()) {
      if (this.#relayOf(space) === relay) this.#moveToNextRelay(space);
    }
    this.#reconcile();
    this.#options.host.onChanged();
  }

  #spaceState(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space !== undefined) {
      const relay = this.#relayOf(space);
      const state = linkOf(relay)?.stateOf(tag);
      if (state?.kind === "refused") {
        space.refusedBy.set(relay.origin, state);
        space.refusal = ++this.#refusals;
        this.#moveToNextRelay(space);
        this.#reconcile();
      } else if (state?.kind === "up") {
        space.refusedBy.delete(relay.origin);
        space.refusal = undefined;
      } else if (isSocketFull(state) && space.socket + 1 < socketsMax) {
        linkOf(relay)?.remove(tag);
        space.socket++;
        this.#place(space);
      }
    }
    this.#options.host.onChanged();
  }

  /** Moves the space to the next relay that has not refused it, if any. */
  #moveToNextRelay(space: PlacedSpace): void {
    const { relays, refusedBy, access } = space;
    for (let step = 1; step < relays.length; step++) {
      const at = (space.at + step) % relays.length;
      const origin = relays[at];
      if (origin === undefined || refusedBy.has(origin)) continue;
      if (this.#relay(origin).retry.state.kind === "refused") continue;
      linkOf(this.#relayOf(space))?.remove(access.tag);
      space.at = at;
      space.socket = 0;
      this.#place(space);
      return;
    }
  }

  #place(space: PlacedSpace): void {
    linkOf(this.#relayOf(space))?.add(space.access);
    this.#reconcile();
    this.#options.host.onChanged();
  }

  /** Closes the relay's socket or pending attempt, without reconnecting. */
  #drop(relay: Relay, code: Code, detail: string): void {
    const { phase } = relay;
    for (const socket of takeFailovers(relay)) socket.close();
    relay.phase = { kind: "idle" };
    if (phase.kind === "opening") phase.socket.close();
    if (phase.kind === "linked") phase.link.connection.end(code, detail);
    // A close by the user or the system starts the usual backoff, unless the caller resets it.
    if (phase.kind !== "idle" && !this.#closed)
      relay.retry.ended({ code, retryAfterMs: 0, detail });
  }

  #isUsed(relay: Relay): boolean {
    for (const space of this.#spaces.values()) {
      if (this.#relayOf(space) === relay && !space.refusedBy.has(relay.origin)) return true;
    }
    return false;
  }

  #relayOf({ relays, at, socket }: PlacedSpace): Relay {
    const origin = relays[at];
    if (origin === undefined)
      throw new Error(`there is no relay at index ${at} of ${relays.length}`);
    return this.#relay(origin, socket);
  }

  #relay(origin: RelayOrigin, socket = 0): Relay {
    const key = `${origin} ${socket}`;
    let relay = this.#relays.get(key);
    if (relay === undefined) {
      const { env } = this.#options;
      const pulse = new Pulse(env);
      relay = { origin, retry: new Retry(env), pulse, openingMs: 0, phase: { kind: "idle" } };
      this.#relays.set(key, relay);
    }
    return relay;
  }
}

/** Other limits share the code, so the protocol fixes this text. */
const isSocketFull = (state: RetryState | undefined): boolean =>
  state?.kind === "waiting" &&
  state.code === codes.tooLarge &&
  state.detail.endsWith("spaces are the most");

const checkDeadlineMs = ({ check, phase, openingMs }: Relay): number =>
  check?.phase === phase ? check.untilMs + openingMs : Infinity;

const linkOf = ({ phase }: Relay): RelayLink | undefined =>
  phase.kind === "linked" ? phase.link : undefined;

/** Removes the failover attempts, because the relay responded or its connection ended. */
const takeFailovers = ({ phase }: Relay): RelaySocket[] =>
  phase.kind === "linked" ? phase.beside.splice(0) : [];

function stateOfRetry(state: RetryState, relay: string): RelayState {
  switch (state.kind) {
    case "ready":
    case "up":
      return { kind: "connecting", relay };
    case "waiting":
      return { kind: "waiting", relay, retryAtMs: state.untilMs, reason: state.detail };
    case "refused":
      return { kind: "refused", relay, code: state.code, reason: state.detail };
  }
}
