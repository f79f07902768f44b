/**
 * How a device reaches relays: one socket for each relay in use, and another when that one is full; each
 * space at one of its relays, and at the next when that one fails. The only place that tries again
 * (sync/retry.ts says when).
 *
 *   per relay:  idle ──due──▶ opening ──open──▶ linked ──ended──▶ idle
 *
 * Behind one address there may be many relays: when the one we are linked to falls silent while somebody
 * writes (pulse.ts), others are tried beside it, and whoever answers first has us.
 *
 * Invariants:
 *  1. A relay has a socket only while the transport is on and a space is at it that it has not refused.
 *  2. A space is at one relay at a time; it moves on only when that one failed or refused it.
 *  3. After `close` nothing is opened and nothing is told.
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
import type { Ending, Wire } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { Retry, type RetryState } from "@skein/shared/sync/retry.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { besideAddress, type RelayOrigin, relayName, socketAddress } from "./address.ts";
import type { Sleeper } from "./alarm.ts";
import { blobsOverHttp, type Fetch } from "./blobs-over-http.ts";
import { isBeat, Pulse } from "./pulse.ts";
import { openRelaySocket } from "./relay-socket.ts";

/** How a space's way to its relay stands, as runtime/api/sync.ts tells it. */
export type RelayState =
  | { readonly kind: "off" }
  | { readonly kind: "connecting"; readonly relay: string }
  | { readonly kind: "connected"; readonly relay: string }
  | {
      readonly kind: "waiting";
      readonly relay: string;
      readonly retryAtMs: number;
      readonly reason: string;
    }
  | {
      readonly kind: "refused";
      readonly relay: string;
      readonly code: Code;
      readonly reason: string;
    };

export interface RelayTransportHost {
  /** A socket or a space changed its state. */
  onChanged(): void;
  /** Replicas that were at the relay when we came. */
  onPresent(session: Session, present: readonly ReplicaId[]): void;
  /** The space's keys are others now: what its relay has of them. */
  onRotation?(tag: SpaceTag, rotation: Uint8Array): void;
}

export interface RelayTransportOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly newSocket: (address: string) => WebSocket;
  readonly fetch: Fetch;
  /** Whether what this device stores survives: a private window's does not. */
  readonly durable: boolean;
  readonly on: boolean;
  /** Spaces at that relay which others are in, too: where the balancer of a fleet may let us meet. */
  readonly sharedAt?: (relay: RelayOrigin) => readonly SpaceTag[];
  readonly host: RelayTransportHost;
  readonly onBug: (error: unknown) => void;
}

type Phase =
  | { readonly kind: "idle" }
  | { readonly kind: "opening"; readonly quit: Quit }
  | {
      readonly kind: "linked";
      readonly link: RelayLink;
      /** Ends connections that are being opened beside it. */
      readonly beside: Quit[];
    };

type Quit = (afterMs?: number) => void;

/**
 * A balancer that counts connections would lead whoever comes next right to the relay that does not answer,
 * if those that hang there were taken away.
 */
const hangsMs = 2_000;

/** How long `check` waits in silence for its answer, plus the time that connecting took. */
const checkMs = 3_000;

/** At one relay, for 512 spaces each. A relay must not make a device open sockets without end. */
const socketsMax = 16;

interface Relay {
  readonly origin: RelayOrigin;
  readonly retry: Retry;
  readonly pulse: Pulse;
  phase: Phase;
  openingMs: number;
  /** The deadline of a `check` of that phase. */
  check?: { readonly phase: Phase; untilMs: number } | undefined;
}

type Refusal = Extract<RetryState, { kind: "refused" }>;

interface PlacedSpace {
  access: SpaceAccess;
  readonly relays: readonly RelayOrigin[];
  /** Index of the relay it is at. */
  at: number;
  /** Index of its socket there. */
  socket: number;
  /** Relays that refused it for good. */
  readonly refusedBy: Map<RelayOrigin, Refusal>;
}

export class RelayTransport implements Sleeper {
  readonly #options: RelayTransportOptions;
  readonly #effects: Effects;
  readonly #relays = new Map<string, Relay>();
  readonly #spaces = new Map<SpaceTag, PlacedSpace>();
  #on: boolean;
  #closed = false;

  constructor(options: RelayTransportOptions) {
    this.#options = options;
    this.#effects = new Effects(options.onBug);
    this.#on = options.on;
  }

  /** @param relays in the order of preference. */
  add(access: SpaceAccess, relays: readonly RelayOrigin[]): void {
    if (relays.length === 0) throw new Error("a space without a relay");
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
    this.#decide();
  }

  /** Changes the relays of a space. No effect if they are the same. */
  move(tag: SpaceTag, relays: readonly RelayOrigin[]): void {
    const space = this.#spaces.get(tag);
    if (space === undefined || space.relays.join() === relays.join()) return;
    this.remove(tag);
    this.add(space.access, relays);
  }

  /** Asks again for one space that was refused. */
  retry(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space === undefined || this.session(tag) !== undefined) return;
    space.refusedBy.clear();
    linkOf(this.#relayOf(space))?.remove(tag);
    this.#place(space);
  }

  /** Other keys open the space: relays that refused the ones before are asked again. */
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
    this.#decide();
    this.#options.host.onChanged();
  }

  /** The person's switch "Work offline". */
  setOn(on: boolean): void {
    if (this.#on === on || this.#closed) return;
    this.#on = on;
    for (const relay of this.#relays.values()) {
      if (on) relay.retry.reset();
      else this.#drop(relay, codes.closed, "working offline");
    }
    this.#decide();
    this.#options.host.onChanged();
  }

  /** Something changed: whoever waits or was refused tries again at once. */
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
    this.#decide();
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
    this.#decide();
    this.#options.host.onChanged();
  }

  /**
   * The system lost its network: sockets would hang for a minute. Relays on this very machine are
   * reached again by the first retry.
   */
  networkLost(): void {
    for (const relay of this.#relays.values()) this.#drop(relay, codes.goingAway, "network lost");
    this.#decide();
  }

  /** At which of its relays a space is. */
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

  /** Puts an invite at the space's relay, or takes it away. */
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
    const refusal = space.refusedBy.get(relay.origin);
    // It stays refused while it is asked for again, along with others.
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
      if (relay.phase.kind === "linked" && relay.pulse.tick()) this.#openBeside(relay, relay.phase);
    }
    this.#decide();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#effects.close();
    for (const relay of this.#relays.values()) this.#drop(relay, codes.closed, "");
    this.#spaces.clear();
  }

  /** Opens what should be open and closes what nobody needs. */
  #decide(): void {
    for (const relay of [...this.#relays.values()]) {
      const wanted = this.#on && !this.#closed && this.#isUsed(relay);
      if (!wanted) this.#drop(relay, codes.closed, "");
      else if (relay.phase.kind === "idle" && relay.retry.due) this.#open(relay);
    }
  }

  #open(relay: Relay): void {
    const shared = this.#options.sharedAt?.(relay.origin) ?? [];
    const quit = this.#dial(relay, socketAddress(relay.origin, shared), (code) => {
      const end = isCode(code) ? code : codes.goingAway;
      this.#ended(relay, { code: end, retryAfterMs: 0, detail: "no connection" });
    });
    relay.phase = { kind: "opening", quit };
    this.#options.host.onChanged();
  }

  #openBeside(relay: Relay, { link, beside }: Extract<Phase, { kind: "linked" }>): void {
    // One that has only ended its beats sooner than we thought answers before another can.
    if (beside.length === 0) link.connection.whenRead(() => {});
    beside.push(this.#dial(relay, besideAddress(relay.origin), () => {}));
  }

  /** The first that opens is the connection to that relay from then on. */
  #dial(relay: Relay, address: string, onFailed: (code: number) => void): Quit {
    const { newSocket, host, env } = this.#options;
    const dialledAtMs = env.clock.now();
    let link: RelayLink | undefined;
    const quit = openRelaySocket(address, newSocket, {
      onOpen: (wire) => {
        const { phase } = relay;
        relay.openingMs = env.clock.now() - dialledAtMs;
        relay.pulse.opened(relay.openingMs);
        link = this.#link(relay, wire);
        relay.phase = { kind: "linked", link, beside: [] };
        if (phase.kind === "linked") {
          for (const other of phase.beside) if (other !== quit) other(hangsMs);
          phase.link.connection.end(codes.closed, "another relay was sooner");
        }
        for (const space of this.#spaces.values()) {
          if (this.#relayOf(space) === relay) link.add(space.access);
        }
        host.onChanged();
      },
      onFrame: (frame) => {
        const wakeAtMs = relay.pulse.wakeAtMs();
        if (link !== undefined && linkOf(relay) === link) this.#heard(relay, frame);
        const quietFrames = link?.watches.quietFrames;
        link?.connection.receive(frame);
        const isQuiet = isBeat(frame) || link?.watches.quietFrames !== quietFrames;
        // Most beats change nothing; the first one is when others begin to be missed.
        if (!isQuiet || relay.pulse.wakeAtMs() < wakeAtMs) host.onChanged();
      },
      onClosed: (code, reason) => {
        if (link === undefined) return onFailed(code);
        link.connection.wireClosed(code, reason === "" ? "the connection was lost" : reason);
      },
    });
    return quit;
  }

  #heard(relay: Relay, frame: Uint8Array): void {
    // The answer may be queued behind this frame, but the frame may also predate the cut.
    if (relay.check) relay.check.untilMs = this.#options.env.clock.now() + checkMs;
    relay.pulse.heard(frame);
    endBeside(relay);
  }

  #link(relay: Relay, wire: Wire): RelayLink {
    const { env, suite, durable, host, fetch } = this.#options;
    const linkHost: LinkHost = {
      onGreeted: () => {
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
          const onRead = relay.pulse.said(frame);
          if (onRead !== undefined) linkOf(relay)?.connection.whenRead(onRead);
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

  #ended(relay: Relay, end: Pick<Ending, "code" | "retryAfterMs" | "detail">): void {
    endBeside(relay);
    relay.phase = { kind: "idle" };
    if (this.#closed) return;
    relay.retry.ended(end);
    for (const space of this.#spaces.values()) {
      if (this.#relayOf(space) === relay) this.#moveOn(space);
    }
    this.#decide();
    this.#options.host.onChanged();
  }

  #spaceState(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space !== undefined) {
      const relay = this.#relayOf(space);
      const state = linkOf(relay)?.stateOf(tag);
      if (state?.kind === "refused") {
        space.refusedBy.set(relay.origin, state);
        this.#moveOn(space);
        this.#decide();
      } else if (state?.kind === "up") space.refusedBy.delete(relay.origin);
      else if (isSocketFull(state) && space.socket + 1 < socketsMax) {
        linkOf(relay)?.remove(tag);
        space.socket++;
        this.#place(space);
      }
    }
    this.#options.host.onChanged();
  }

  /** To the next relay that has not refused the space, if there is another. */
  #moveOn(space: PlacedSpace): void {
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
    this.#decide();
    this.#options.host.onChanged();
  }

  /** Ends what there is of a socket, without trying again. */
  #drop(relay: Relay, code: Code, detail: string): void {
    const { phase } = relay;
    endBeside(relay);
    relay.phase = { kind: "idle" };
    if (phase.kind === "opening") phase.quit();
    if (phase.kind === "linked") phase.link.connection.end(code, detail);
    // What a person or the system ended is no failure of the relay.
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
    if (origin === undefined) throw new Error(`relay ${at} of ${relays.length}`);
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

/** Other limits share the code. Every released relay sends this text. */
const isSocketFull = (state: RetryState | undefined): boolean =>
  state?.kind === "waiting" &&
  state.code === codes.tooLarge &&
  state.detail.endsWith("spaces are the most");

const checkDeadlineMs = ({ check, phase, openingMs }: Relay): number =>
  check?.phase === phase ? check.untilMs + openingMs : Infinity;

const linkOf = ({ phase }: Relay): RelayLink | undefined =>
  phase.kind === "linked" ? phase.link : undefined;

/** It has answered after all, or there is nothing left to be beside of. */
function endBeside({ phase }: Relay): void {
  if (phase.kind === "linked") for (const quit of phase.beside.splice(0)) quit();
}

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
